package form

import (
	"bytes"
	"cmp"
	"html"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// cornersOf reads a cell or a range without a sheet, such as "A1:XFD9". It returns the zero area for anything else.
func cornersOf(ref string) area {
	first, last, _ := strings.Cut(ref, ":")
	left, top, err := excelize.CellNameToCoordinates(first)
	right, bottom, lastErr := excelize.CellNameToCoordinates(cmp.Or(last, first))
	if err != nil || lastErr != nil {
		return area{}
	}
	return area{min(top, bottom), min(left, right), max(top, bottom), max(left, right)}
}

func (a area) String() string {
	if a.top == a.bottom && a.left == a.right {
		return address(a.top, a.left)
	}
	return address(a.top, a.left) + ":" + address(a.bottom, a.right)
}

func (a area) overlaps(b area) bool {
	return a.top <= b.bottom && b.top <= a.bottom && a.left <= b.right && b.left <= a.right
}

// stretched returns where an area of the template is in the book. If it ends with a list's last row, it takes in the
// added rows.
func (b *Book) stretched(sheet int, a area) area {
	a.top, a.bottom = b.rowOf(sheet, a.top), min(b.rowOf(sheet, a.bottom+1)-1, excelize.TotalRows)
	return a
}

// extended is like stretched for an area that the library has already moved.
func (b *Book) extended(sheet int, a area) area {
	for t, n := range b.extra {
		if t.Sheet == sheet && a.bottom == b.rowOf(sheet, t.Last) {
			return area{a.top, a.left, a.bottom + n, a.right}
		}
	}
	return a
}

// changeRanges changes each range in a list such as "A1:A5 C1".
func changeRanges(list string, change func(area) area) string {
	refs := strings.Fields(list)
	for i, ref := range refs {
		if a := cornersOf(ref); a != (area{}) {
			refs[i] = change(a).String()
		}
	}
	return strings.Join(refs, " ")
}

// replaceGroup replaces the text of pattern's only capture group, in each match, by change's result.
func replaceGroup(xml []byte, pattern *lazyregexp.Regexp, change func(string) string) []byte {
	return pattern.ReplaceAllFunc(xml, func(match []byte) []byte {
		at := pattern.FindSubmatchIndex(match)
		changed := html.EscapeString(change(html.UnescapeString(string(match[at[2]:at[3]]))))
		return []byte(string(match[:at[2]]) + changed + string(match[at[3]:]))
	})
}

// These match a sheet as the library writes it. It moves the first kind with the rows, and leaves the others alone.
var (
	movedRanges = lazyregexp.New(`<(?:(?:dataValidation|conditionalFormatting)\s(?:[^>]*\s)?sq|autoFilter )ref="([^"]*)"`)
	fixedRanges = lazyregexp.New(`<(?:protectedRange|ignoredError)\s(?:[^>]*\s)?sqref="([^"]*)"`)
	laterRanges = lazyregexp.New(`<xm:sqref>([^<]*)<`) // of the rules that came with Excel 2010
	ruleFormula = lazyregexp.New(`<(?:formula|xm:f)>([^<]*)<`)
)

// extendRules makes a sheet's validations, conditional formats and filter cover the rows that were added.
func (b *Book) extendRules(s *sheet, xml []byte) []byte {
	rows := bytes.LastIndex(xml, []byte("</sheetData>")) // the rules follow them
	if rows < 0 {
		return xml
	}
	by := func(change func(int, area) area) func(string) string {
		return func(list string) string { return changeRanges(list, func(a area) area { return change(s.index, a) }) }
	}
	rules := replaceGroup(xml[rows:], movedRanges, by(b.extended))
	rules = replaceGroup(rules, fixedRanges, by(b.stretched))
	rules = replaceGroup(rules, laterRanges, by(b.stretched))
	rules = replaceGroup(rules, ruleFormula, func(formula string) string { return b.movedRule(formula, s) })
	return append(xml[:rows:rows], rules...)
}

// movedRule returns the formula of a rule, which holds for many cells, after lists have grown.
func (b *Book) movedRule(formula string, own *sheet) string {
	return b.moveReferences(formula, own, func(*Table) bool { return true })
}
