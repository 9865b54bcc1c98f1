package imports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// table describes the list that was found in a sheet: its header, its columns and a sample of its first rows.
type table struct {
	sheet    *sheet.Sheet
	header   sheet.Row      // number 0: the list has no headings
	headings []string       // by column; its letter where it has none
	columns  map[string]int // where each wanted column was found
	twice    string         // a wanted column that two headings name equally well
	sample   []sheet.Row    // the first rows below the header
	widths   []int          // how many values a row of delimited text may have; nil for other files
	marks    int            // the hidden column of an export; -1: none
	others   []string       // sheets that seem to hold such lists too
	unread   []string       // the other sheets that aren't empty
	basic    bool           // it is read by the first release's rules

	choice            listrows.SheetChoice
	isUnattended      bool        // nobody is shown the layout
	wasChosen         bool        // a person chose its sheet
	head              []sheet.Row // the sheet's first rows
	headerRows        []sheet.Row // all rows of the header, once they are stacked
	paths             [][]string  // by column: its headings in those rows, from the top down
	isStackedByLayout bool        // its words alone would have given a lower header
	leftovers         leftovers
	unsure            map[string]bool // wanted columns that were found by a vague heading, or by one of two alike
}

// lexicon maps normalised headings to the wanted columns that they may name.
type lexicon map[string][]alias

type alias struct {
	wanted, name string
	rank         int // the lowest wins
}

func (l lexicon) add(wanted string, rank int, names ...string) {
	for i, name := range names {
		l[plainName(name)] = append(l[plainName(name)], alias{wanted, name, rank + i})
	}
}

func (l lexicon) knows(name string) bool { return l[plainName(name)] != nil }

// plainName is a name without accents, case, signs and spaces, unless it has nothing else.
func plainName(s string) string { return cmp.Or(strings.Join(fold.Words(s), ""), s) }

var brackets = lazyregexp.New(`\(.*?\)`)

// claim is a candidate match between a column of the file and a wanted column.
type claim struct {
	wanted       string
	column, rank int
}

// percentPenalty keeps apart the headings that differ only in that sign, such as "Thực hiện" and "% thực hiện".
const percentPenalty = 100

func (l lexicon) claims(column int, heading string) (all []claim) {
	if heading == "" {
		return nil
	}
	for loose, form := range []string{heading, brackets.ReplaceAllString(heading, "")} {
		for _, a := range l[plainName(form)] {
			distance := 2 + loose
			if a.name == heading {
				distance = 0
			} else if strings.EqualFold(a.name, heading) {
				distance = 1
			}
			if strings.Contains(a.name, "%") != strings.Contains(heading, "%") {
				distance += percentPenalty
			}
			all = append(all, claim{a.wanted, column, 4*a.rank + distance})
		}
	}
	return all
}

// headed returns the table that results from taking row as the header. The row above may name groups of columns, and
// the columns that this row leaves empty. basic selects the first release's rules for matching headings.
func (l lexicon) headed(row, above sheet.Row, basic bool) *table {
	t := &table{header: row}
	var claims []claim
	group := ""
	for i := range max(len(row.Cells), len(above.Cells)) {
		heading := asHeading(cmp.Or(row.At(i).Text, above.At(i).Text))
		group = cmp.Or(asHeading(above.At(i).Text), group)
		if whole := group + " " + heading; group != "" && row.At(i).Text != "" && l.knows(whole) {
			heading = whole
		}
		t.headings = append(t.headings, cmp.Or(heading, sheet.Letter(i)))
		if !basic || !hasEth(heading) {
			claims = append(claims, l.looseClaims(i, heading)...)
		}
	}
	t.settle(claims)
	return t
}

// settle assigns each wanted column to the file's column whose heading matches it best.
func (t *table) settle(claims []claim) {
	t.columns, t.unsure, t.twice = map[string]int{}, map[string]bool{}, ""
	slices.SortStableFunc(claims, func(a, b claim) int { return a.rank - b.rank })
	ranks, taken := map[string]int{}, map[int]bool{}
	for _, c := range claims {
		if rank, found := ranks[c.wanted]; !found && !taken[c.column] {
			t.columns[c.wanted], ranks[c.wanted], taken[c.column] = c.column, c.rank, true
			t.unsure[c.wanted] = c.rank >= guessPenalty
		} else if !taken[c.column] && rank == c.rank {
			t.twice, t.unsure[c.wanted] = c.wanted, true
		}
	}
}

// asHeading normalises a cell's text as a heading, so that it can be compared and safely printed on a terminal.
func asHeading(text string) string {
	text = strings.Map(plainWidth, fmt.Sprintf("%.300s", text))
	return clean(strings.Join(strings.FieldsFunc(text, unicode.IsControl), " "))
}

// findTable returns the table of the sheet with the most known headings, unless a person has chosen a sheet. basic
// selects the first release's rules for matching headings.
func findTable(book *sheet.Book, l lexicon, chosen Choices, basic bool) (*table, error) {
	var best *table
	var names []string
	known := map[string]int{}
	chosen.Sheet = cmp.Or(chosen.Sheet, chosen.Sheets.Taken())
	for _, s := range book.Sheets {
		names = append(names, s.Name)
		if chosen.Sheet != "" && !strings.EqualFold(clean(chosen.Sheet), clean(s.Name)) {
			continue
		}
		choice := chosen.ofSheet(s.Name)
		head, err := headOf(s, choice.Header)
		if err != nil {
			return nil, err
		}
		if len(head) == 0 {
			continue
		}
		t := l.tableIn(head, choice, basic)
		t.sheet, t.head, t.basic, t.choice, known[s.Name] = s, head, basic, choice, len(t.columns)
		if best == nil || t.worth() > best.worth() {
			best = t
		}
	}
	switch {
	case best == nil && chosen.Sheet != "":
		return nil, refuse("trang tính %q trống hoặc không có; tệp có: %s", "the sheet %q is empty or missing; the file has: %s", chosen.Sheet, quoted(names))
	case best == nil:
		return nil, refuse("tệp không có dòng nào; hãy xuất lại từ hệ thống nguồn", "the file has no rows; export it again from its source")
	case book.Delimiter != 0:
		best.widths = []int{len(best.headings), commonWidth(best.sample, len(best.header.Filled()))}
	}
	best.hideMarks()
	best.dropLeftovers()
	best.wasChosen, best.isUnattended = chosen.Sheet != "", chosen.Sheets == nil
	for _, name := range names {
		n, hasRows := known[name]
		if (hasRows || best.wasChosen) && name != best.sheet.Name && 2*n <= len(best.columns) {
			best.unread = append(best.unread, name)
		}
	}
	best.others = slices.DeleteFunc(names, func(name string) bool { return name == best.sheet.Name || 2*known[name] <= len(best.columns) })
	return best, nil
}

func (t *table) worth() int { return 2*len(t.columns) + min(1, len(t.sample)) }

// tableIn finds the table in head, a sheet's first rows. Its header is the chosen row if any, else the row with the
// most known headings, else the first that fills most columns. basic selects the first release's rules.
func (l lexicon) tableIn(head []sheet.Row, choice listrows.SheetChoice, basic bool) *table {
	widest, said := 0, choice.Header
	for _, row := range head {
		widest = max(widest, len(row.Filled()))
	}
	full := func(row sheet.Row) bool { return 2*len(row.Filled()) > widest }
	t, at := &table{}, slices.IndexFunc(head, full)
	for i, row := range head[:min(len(head), sheet.TitleRows+1)] {
		var above sheet.Row
		if i > 0 && head[i-1].Number == row.Number-1 && len(head[i-1].Filled()) > 1 {
			above = head[i-1]
		}
		next := l.headed(row, above, basic)
		if n := len(next.columns); said == row.Number || said == 0 && n > len(t.columns) && (n > 1 || full(row)) {
			t, at = next, i
		}
	}
	isData := slices.Contains(choice.TakeRows, head[at].Number) && (at == 0 || !headsGroups(head[at-1], head[at], true))
	if t.columns == nil {
		t = l.headed(head[at], sheet.Row{}, basic)
		isData = isData || slices.ContainsFunc(head[at].Filled(), dataLike.MatchString) || !basic && recurs(head[at:])
	}
	if isData {
		t, at = l.headed(sheet.Row{Cells: make([]sheet.Cell, len(head[at].Cells))}, sheet.Row{}, basic), at-1
	}
	t.sample = slices.Clone(head[at+1:])
	return t
}

// recurs reports whether the first row has a number and a value that most other rows have too, or a web address above
// others.
func recurs(rows []sheet.Row) bool {
	for i, first := range rows[0].Cells {
		same, isLink := 0, isWebAddress(first.Text)
		for _, row := range rows[1:] {
			if c := row.At(i); c.Text != "" && c.Text == first.Text && !c.Repeated || isLink && isWebAddress(c.Text) {
				same++
			}
		}
		if 2*same > len(rows) && !couldBeHeadings(rows[0]) || isLink && same > 0 {
			return true
		}
	}
	return false
}

func isWebAddress(text string) bool { return text != "" && webAddress.FindString(text) == text }

var dataLike = lazyregexp.New(`^\d[\d/. :-]{5,}$`)

// commonWidth returns the number of cells in most rows, or 0 if there is none or it is below least. Some programs end
// every row with a delimiter but not the header, or the other way round.
func commonWidth(rows []sheet.Row, least int) int {
	counts := map[int]int{}
	for _, row := range rows {
		if counts[len(row.Cells)]++; 2*counts[len(row.Cells)] > len(rows) && len(row.Cells) >= least && len(rows) > 1 {
			return len(row.Cells)
		}
	}
	return 0
}

// fits reports whether a delimited row has the expected width and no value beyond the headings. Other rows always fit.
func (t *table) fits(row sheet.Row) bool {
	beyond := sheet.Row{Cells: row.Cells[min(len(row.Cells), len(t.headings)):]}
	return t.widths == nil || slices.Contains(t.widths, len(row.Cells)) && len(beyond.Filled()) == 0
}

// samples returns the filled cells among the first rows of data, for each heading.
func (t *table) samples() [][]sheet.Cell {
	columns := make([][]sheet.Cell, len(t.headings))
	for _, row := range listrows.New(t.rowHeader()).ClassifyAll(t.sample) {
		// Whether a lone phrase is data depends on the fields, which these samples are to choose. Leaving a row out
		// must not change the fields, because the other rows' keys depend on them.
		if row.Kind.IsFrame() && row.Kind != listrows.Remark && row.Kind != listrows.Left {
			continue
		}
		for i := range columns {
			if cell := row.At(i); cell.Text != "" {
				columns[i] = append(columns[i], cell)
			}
		}
	}
	return columns
}

// mostly reports whether more than half of some cells pass a test.
func mostly(cells []sheet.Cell, is func(string) bool) bool {
	n := 0
	for _, c := range cells {
		if is(c.Text) {
			n++
		}
	}
	return 2*n > len(cells)
}

// quoted joins up to 30 names for an error message, each quoted and truncated.
func quoted(names []string) string {
	const shown = 30
	var out []string
	for _, n := range names[:min(shown, len(names))] {
		out = append(out, fmt.Sprintf("%.60q", n))
	}
	if len(names) > shown {
		out = append(out, "…")
	}
	return strings.Join(out, ", ")
}
