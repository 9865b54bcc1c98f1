package proposal

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
)

// column is what becomes one field: a column of the list, or several that hold one value between them.
type column struct {
	heading string // as the file has it
	label   string // without its unit
	unit    string // what stood in brackets after the heading, if that is a unit
	own     string // the unit that its own heading implies, unless that is money
	words   string // the whole heading, folded, with single spaces between its words
	cells   []sheet.Cell
	totals  []sheet.Cell
	options []string // the headings of ticked columns, which are the choices

	stated   []units.Unit // outside its heading, of which one may be its own
	question node.Text    // what a person has to confirm about its kind or its unit
}

var (
	lastBrackets = lazyregexp.New(`\s*\((?i:(?:đvt|đơn vị tính):? *)?([^()]{1,20})\)$`)

	// These match a heading's folded words.
	familyName    = lazyregexp.New(`(?:^| )ho(?: va)?(?:(?: ten| chu)? (?:dem|lot))?$`)
	communeColumn = lazyregexp.New(`^(?:ten |thuoc )?(?:xa|phuong|xa phuong|xa phuong dac khu|xa thi tran)$`)
	signature     = lazyregexp.New(`^(?:ky|chu ky|ky ten|ky nhan|ky xac nhan)$`)
)

// columnsOf returns the columns that become fields, and the headings of those that are left out.
func columnsOf(list *imports.List) (columns []column, dropped []string) {
	for rest := list.Columns; len(rest) > 0; {
		first, n := rest[0], 1
		heading := strings.Join(first.Headings, " ")
		switch words := names.Folded(heading); {
		case heading == "":
			if len(first.Cells) > 0 {
				dropped = append(dropped, first.Letter)
			}
		case first.Label != "":
			implied := newColumn([]string{first.Label}, first.Cells)
			// Headings of one level are of one kind, even if only some say which.
			if implied.kindOf() == kindHamlet || slices.ContainsFunc(first.Cells, namesHamlet) {
				implied = newColumn([]string{"Thôn"}, first.Cells)
			}
			implied.heading, implied.options = heading, first.Choices
			columns = append(columns, implied)
		case first.Serial, communeColumn.MatchString(words), signature.MatchString(words):
			dropped = append(dropped, heading)
		default:
			var joined column
			joined, n = join(rest)
			inherits := len(first.Headings) > 1 && joined.isAboutMoney() ||
				joined.stated != nil && joined.unit == "" && joined.own == ""
			if inherits && joined.isShareOf(columns) {
				joined.unit = units.Percent
			}
			columns = append(columns, joined)
		}
		rest = rest[n:]
	}
	return columns, dropped
}

// Unheaded is a column that has values and no heading. No import can tell what it holds.
type Unheaded struct {
	Letter string `json:"letter"`
	Cells  int    `json:"cells"`
}

func unheadedIn(list *imports.List) (found []Unheaded) {
	for _, c := range list.Columns {
		if len(c.Headings) == 0 && len(c.Cells) > 0 {
			found = append(found, Unheaded{c.Letter, len(c.Cells)})
		}
	}
	return found
}

// isShareOf reports whether in each row a column has what one of the columns before it is of another, in percent.
func (c column) isShareOf(before []column) bool {
	const nearest = 4
	before = before[max(len(before)-nearest, 0):]
	isShare := func(part, whole column) bool {
		seen := map[float64]bool{}
		for i, cell := range c.cells[:min(len(c.cells), len(part.cells), len(whole.cells))] {
			share, _, isGiven := numberIn(cell)
			a, _, _ := numberIn(part.cells[i])
			b, _, _ := numberIn(whole.cells[i])
			if !isGiven || b == 0 {
				continue
			} else if math.Abs(100*a/b-share) > 0.5 {
				return false
			} else if share != 0 && b != 100 {
				seen[share] = true
			}
		}
		return len(seen) > 1 // One number may fit by chance.
	}
	return slices.ContainsFunc(before, func(part column) bool {
		return slices.ContainsFunc(before, func(whole column) bool { return isShare(part, whole) })
	})
}

// namesHamlet tells "Bản Nà Một" from "Bản vẽ thi công" by its capitals.
func namesHamlet(c sheet.Cell) bool {
	return hamletName.MatchString(c.Text) && (isCapitalised(c) || shouts(c.Text) == 1)
}

// join makes one column of the first of some, and of those after it that an import reads into the same field. It
// returns how many it has used.
func join(all []imports.ListColumn) (column, int) {
	first := all[0]
	group := first.Headings[:len(first.Headings)-1]
	siblings := 1
	for siblings < len(all) && len(all[siblings].Headings) == len(first.Headings) &&
		slices.Equal(all[siblings].Headings[:len(group)], group) {
		siblings++
	}
	leaves := leavesOf(all[:siblings])
	switch parts := names.Folded(strings.Join(leaves, " ")); {
	case len(all) > 1 && all[1].Joined && !slices.ContainsFunc(first.Cells, isNumber):
		return newColumn(first.Headings, joinCells(all[:2], " ")), 2
	case siblings > 1 && familyName.MatchString(names.Folded(leaves[0])) && names.Folded(leaves[1]) == "ten":
		if len(group) == 0 {
			group = []string{"Họ và tên"}
		}
		return newColumn(group, joinCells(all[:2], " ")), 2
	case len(group) == 0 || siblings == 1:
	case parts == "ngay thang nam":
		return newColumn(group, joinCells(all[:siblings], "/")), siblings
	case parts == "nam nu" && birthWords.MatchString(names.Folded(strings.Join(group, " "))):
		return newColumn(group, joinCells(all[:siblings], " ")), siblings
	default:
		if cells, ok := ticked(all[:siblings], leaves); ok {
			choice := newColumn(group, cells)
			choice.options = leaves
			return choice, siblings
		}
	}
	alone := newColumn(first.Headings, first.Cells)
	alone.totals, alone.stated = first.Totals, first.Units
	return alone, 1
}

func leavesOf(columns []imports.ListColumn) (leaves []string) {
	for _, c := range columns {
		leaves = append(leaves, c.Headings[len(c.Headings)-1])
	}
	return leaves
}

func joinCells(columns []imports.ListColumn, between string) []sheet.Cell {
	cells := slices.Clone(columns[0].Cells)
	for _, next := range columns[1:] {
		for i, cell := range next.Cells {
			if cells[i].Text == "" {
				cells[i] = cell
			} else if cell.Text != "" {
				cells[i] = sheet.Cell{Text: cells[i].Text + between + cell.Text}
			}
		}
	}
	return cells
}

// ticked reads columns of which each row has at most one ticked, and returns the heading of that one for each row.
func ticked(columns []imports.ListColumn, headings []string) (cells []sheet.Cell, ok bool) {
	cells = make([]sheet.Cell, len(columns[0].Cells))
	for c, column := range columns {
		for i, cell := range column.Cells {
			if isBlank(cell) {
				continue
			}
			// Columns of ones are more likely counts.
			if yes, _ := imports.Answer(cell.Text); !yes || cell.Text == "1" || cells[i].Text != "" {
				return nil, false
			}
			cells[i].Text, ok = headings[c], true
		}
	}
	return cells, ok
}

func newColumn(headings []string, cells []sheet.Cell) column {
	c := column{cells: cells, heading: shorten(strings.Join(headings, " "), definitions.MaxAlsoLength)}
	c.words = names.Folded(c.heading)
	var parts []string
	for _, heading := range headings {
		m := lastBrackets.FindStringSubmatch(heading)
		if m != nil && units.IsKnown(m[1]) {
			heading, c.unit = cmp.Or(strings.TrimSuffix(heading, m[0]), heading), strings.ToLower(m[1])
		}
		parts = append(parts, sentenceCase(heading))
	}
	c.label, c.own = strings.Join(parts, ": "), units.Own(headings...)
	if c.own != "" && (c.unit != "" || c.own == units.Percent && strings.Contains(c.heading, units.Percent)) {
		c.unit = c.own
	}
	return c
}

// sentenceCase capitalises the first letter, and lowers a text in capitals unless it could be an abbreviation.
func sentenceCase(text string) string {
	hasVowelMark := fold.Text(text) != strings.ToLower(strings.NewReplacer("Đ", "D").Replace(text))
	if text == strings.ToUpper(text) && (hasVowelMark || strings.Count(text, " ") > 1) {
		words := strings.Fields(text)
		for i, word := range words {
			if strings.ContainsAny(fold.Text(word), "aeiouy") && word != "UBND" && strings.Trim(word, "IVX") != "" {
				words[i] = strings.ToLower(word)
			}
		}
		text = strings.Join(words, " ")
	}
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return text
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

func isBlank(c sheet.Cell) bool {
	return strings.Trim(c.Text, "-–—.…") == "" || c.Kind == sheet.Failed
}

// filled returns the cells that have a value.
func (c column) filled() []sheet.Cell { return slices.DeleteFunc(slices.Clone(c.cells), isBlank) }
