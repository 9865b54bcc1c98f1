package imports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxHeaderRows is how many rows the headings of a list may take.
const maxHeaderRows = 4

// These patterns recognise letterheads, and headings that are too vague by themselves, in folded text.
var (
	letterhead = lazyregexp.New(`^(?:uy ban|ubnd|cong hoa|doc lap|don vi tinh|dvt|danh sach|so theo doi|bieu |` +
		`mau so)`)
	// A heading that needs its group to mean anything: a date, a name, or something else.
	vagueDate  = lazyregexp.New(`^(?:ngay|ngaygio|ngaythang(?:nam)?|thoigian)$`)
	vagueName  = lazyregexp.New(`^(?:ten|ho(?:va)?ten|sotien|noidung|tomtat)$`)
	vagueOther = lazyregexp.New(`^(?:so|ma|maso|soluong)$`)
)

// These penalties lower the priority of a match between column and field that uses only part of a multi-row heading.
const (
	leafPenalty  = 200
	groupPenalty = 400
	guessPenalty = 2000
)

// stackHeadings extends the header that findTable found to all rows of a multi-row one, and matches the columns again.
func (v *converter) stackHeadings(l lexicon) {
	t := v.table
	at := slices.IndexFunc(t.head, func(row sheet.Row) bool { return row.Number == t.header.Number })
	if at < 0 {
		t.nameByLetters(l)
		return
	}
	top, end := at, at+1
	for top > 0 && end-top < maxHeaderRows {
		if !headsGroups(t.head[top-1], t.head[top], top == at) {
			if v.stacksByWords || !beginsHeader(t.head[top-1], t.head[top]) {
				break
			}
			t.isStackedByLayout = true
		}
		top--
	}
	for end < len(t.head) && end-top < maxHeaderRows && continuesHeader(t.head[top:end], t.head[end]) &&
		!slices.Contains(t.choice.TakeRows, t.head[end].Number) {
		end++
	}
	t.headerRows, t.paths = t.head[top:end], pathsOf(t.head[top:end])
	t.sample = slices.DeleteFunc(t.sample, func(row sheet.Row) bool { return row.Number <= t.head[end-1].Number })
	if top > 0 && t.head[top-1].Number == t.head[top].Number-1 {
		t.lowerHeadings(t.head[top-1])
	}
	t.header, t.headings = sheet.Row{Number: t.head[end-1].Number}, nil
	var claims []claim
	for i, path := range t.paths {
		heading := l.headingOf(path)
		t.header.Cells = append(t.header.Cells, sheet.Cell{Text: heading})
		t.headings = append(t.headings, cmp.Or(heading, sheet.Letter(i)))
		if !t.isMergedWithLeft(i) {
			claims = append(claims, v.claimsOf(l, i, path)...)
		}
	}
	t.settle(claims)
	t.dropLeftovers()
}

// lowerHeadings takes the headings that were typed one row too high. That row has nothing else, and each of its cells
// stands above a column that has values and no heading.
func (t *table) lowerHeadings(above sheet.Row) {
	var lowered []int
	for i, c := range above.Cells {
		if c.Text == "" {
			continue
		}
		isHeaded := i < len(t.paths) && len(t.paths[i]) > 0
		hasValues := slices.ContainsFunc(t.sample, func(row sheet.Row) bool { return row.At(i).Text != "" })
		isRemark := c.Across > 0 || strings.Contains(c.Text, ":") || notATitle.MatchString(fold.Text(c.Text))
		if i == 0 || isHeaded || !hasValues || isRemark || !couldBeHeadings(above) {
			return
		}
		lowered = append(lowered, i)
	}
	for _, i := range lowered {
		t.paths = append(t.paths, make([][]string, max(i+1-len(t.paths), 0))...)
		t.paths[i] = []string{asHeading(above.Cells[i].Text)}
	}
}

// letteredHeading names a column of a list without headings.
func letteredHeading(column int) string { return "Cột " + sheet.Letter(column) }

// nameByLetters matches a list without headings to a register that was proposed from such a list.
func (t *table) nameByLetters(l lexicon) {
	var claims []claim
	for i := range t.headings {
		claims = append(claims, l.claims(i, letteredHeading(i))...)
	}
	t.settle(claims)
}

// beginsHeader reports whether a row belongs to the headings below it whatever its words are: it heads the serials, or
// several of its cells are merged into them.
func beginsHeader(row, below sheet.Row) bool {
	signs := 0
	for i, c := range row.Cells {
		if below.At(i).Repeated {
			signs++
		}
		if isSerial(c.Text) && (below.At(i).Text == "" || below.At(i).Repeated) {
			signs += 2
		}
	}
	return row.Number == below.Number-1 && signs > 1
}

func couldBeHeadings(row sheet.Row) bool {
	isData := func(text string) bool { return isDigits(text) || dataLike.MatchString(text) }
	return !slices.ContainsFunc(row.Filled(), isData)
}

// headsGroups reports whether row names groups of the columns in the row below. next means that row is directly above
// the header; one further up must also head some column alone.
func headsGroups(row, below sheet.Row, next bool) bool {
	texts := row.Filled()
	if row.Number != below.Number-1 || len(texts) < 2 || !couldBeHeadings(row) || isSubtitle(row, below) ||
		slices.ContainsFunc(texts, func(text string) bool { return letterhead.MatchString(fold.Text(text)) }) {
		return false
	}
	for i, c := range row.Cells {
		if c.Text != "" && (below.At(i).Text == "" || below.At(i).Repeated) {
			return true
		}
	}
	return next
}

// isSubtitle reports whether a row is one line about the whole table with stray cells beside it. The line begins with
// the headings below it, and no other cell is a group of several of them.
func isSubtitle(row, below sheet.Row) bool {
	var cells, headed []int
	for i := range max(len(row.Cells), len(below.Cells)) {
		if below.At(i).Repeated {
			return false
		} else if below.At(i).Text != "" {
			headed = append(headed, i)
		}
		if row.At(i).Text != "" {
			cells = append(cells, i)
		}
	}
	if len(headed) < 2 {
		return false
	}
	first, last, line := headed[0], headed[len(headed)-1], row.At(cells[0])
	hasSerial := isSerial(below.At(first).Text)
	if hasSerial && cells[0] <= first { // No group has the serials, unless all columns are in groups.
		isGroup := func(i int) bool { return i < last && (row.At(i).Across > 0 || line.Across == 0) }
		return strings.Contains(line.Text, ":") || !slices.ContainsFunc(cells[1:], isGroup)
	} else if hasSerial {
		headed = headed[1:]
	}
	isApart := cells[1] > last+1 && cells[0] >= first // An empty column lies between the table and the stray cells.
	return isApart || cells[1] > last && len(headed) > 2 && cells[0] == headed[0]
}

// continuesHeader reports whether a row divides the headings above it. In a workbook, cells are merged into it. In a
// text it leaves the first column empty, and fills at least two columns under each heading that it divides.
func continuesHeader(header []sheet.Row, row sheet.Row) bool {
	last := header[len(header)-1]
	if row.Number != last.Number+1 || !couldBeHeadings(row) {
		return false
	}
	if slices.ContainsFunc(row.Cells, func(c sheet.Cell) bool { return c.Repeated }) {
		return true
	}
	divides := false
	for i, c := range row.Cells {
		under := last.At(i).Text == "" && i > 0 && row.At(i-1).Text != ""
		starts := last.At(i).Text != "" && last.At(i+1).Text == "" && row.At(i+1).Text != ""
		if c.Text != "" && !under && !starts && !listrows.IsUnit(c.Text) {
			return false
		}
		divides = divides || c.Text != "" && under
	}
	return divides
}

// pathsOf returns the headings above each column, from the top down.
func pathsOf(rows []sheet.Row) [][]string {
	width, merged := 0, false
	for _, row := range rows {
		for i, c := range row.Cells {
			width, merged = max(width, i+1+int(c.Across)), merged || c.Across > 0
		}
	}
	paths := make([][]string, min(width, sheet.MaxColumns))
	for r, row := range rows {
		filledIn := func(rows []sheet.Row, i int) bool {
			return slices.ContainsFunc(rows, func(row sheet.Row) bool { return row.At(i).Text != "" })
		}
		text, until := "", -1
		for i := range paths {
			// Without merged cells, a group goes on for as long as its columns have headings of their own below it.
			goesOn := !merged && filledIn(rows[r+1:], i) && i > 0 && filledIn(rows[r+1:], i-1) && !filledIn(rows[:r], i)
			if c := row.At(i); c.Text != "" {
				text, until = asHeading(c.Text), i+int(c.Across)
			} else if i > until && !goesOn {
				text = ""
			}
			switch path := paths[i]; {
			case text == "", len(path) > 0 && path[len(path)-1] == text:
			case len(path) > 0 && brackets.FindString(text) == text: // a unit belongs to the heading above it
				path[len(path)-1] += " " + text
			default:
				paths[i] = append(path, text)
			}
		}
	}
	return paths
}

// isMergedWithLeft reports whether a column shares its whole heading with the one before it, by a merged cell.
func (t *table) isMergedWithLeft(i int) bool {
	own := slices.ContainsFunc(t.headerRows, func(row sheet.Row) bool { return row.At(i).Text != "" })
	return i > 0 && i < len(t.paths) && !own && len(t.paths[i]) > 0 && slices.Equal(t.paths[i], t.paths[i-1])
}

// split returns the last two of a column's stacked headings: its group's and its own. Either may be empty.
func split(path []string) (group, leaf string) {
	padded := slices.Concat([]string{"", ""}, path)
	return padded[len(padded)-2], padded[len(padded)-1]
}

func bareName(heading string) string { return plainName(brackets.ReplaceAllString(heading, "")) }

func isVague(heading string) bool {
	name := bareName(heading)
	return vagueDate.MatchString(name) || vagueName.MatchString(name) || vagueOther.MatchString(name)
}

// headingOf returns a column's name for the preview and the report, given its stacked headings from the top down.
func (l lexicon) headingOf(path []string) string {
	group, leaf := split(path)
	if group != "" && (l.knows(group+" "+leaf) || isVague(leaf)) {
		return group + " " + leaf
	}
	return leaf
}

// claimsOf returns the candidate fields for a column with stacked headings. What a heading means together with the
// group above it ranks before what either means alone.
func (v *converter) claimsOf(l lexicon, column int, path []string) (all []claim) {
	add := func(heading string, penalty int, suits func(*schema.Field) bool) {
		for _, c := range l.looseClaims(column, heading) {
			if f, ok := v.Collection.Field(c.wanted); suits == nil || ok && suits(f) {
				c.rank += penalty
				all = append(all, c)
			}
		}
	}
	group, leaf := split(path)
	if group == "" {
		add(leaf, 0, nil)
		return all
	}
	add(strings.Join(path, " "), 0, nil)
	for _, above := range path[:len(path)-1] {
		add(above+" "+leaf, 0, nil)
		add(leaf+" "+above, 0, nil)
		if alias := brackets.FindString(above); alias != "" { // as in "Bên bán (Bên A)"
			add(leaf+" "+strings.Trim(alias, "()"), 0, nil)
		}
	}
	if !isVague(leaf) {
		add(leaf, leafPenalty, nil)
		return all
	}
	if name := bareName(leaf); !vagueOther.MatchString(name) {
		add(group, groupPenalty, func(f *schema.Field) bool { return isDate(f) == vagueDate.MatchString(name) })
	}
	add(leaf, guessPenalty, nil)
	return all
}

func isDate(f *schema.Field) bool { return f.Type == schema.Date || f.Type == schema.Datetime }

// saidAbout returns, folded, all that the header says about a column, with the line of units below it.
func (t *table) saidAbout(column int) string {
	return fold.Text(strings.Join(t.wordsAbout(column), " "))
}

// wordsAbout returns a column's headings and its unit, as they are written.
func (t *table) wordsAbout(column int) []string {
	said := []string{t.headings[column]}
	if column < len(t.paths) {
		said = slices.Clone(t.paths[column])
	}
	for _, row := range t.sample[:min(2, len(t.sample))] {
		if every(row.Filled(), listrows.IsUnit) {
			said = append(said, row.At(column).Text)
		}
	}
	return said
}
