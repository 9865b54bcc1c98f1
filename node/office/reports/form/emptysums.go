package form

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
)

// findEmptySums notes the formulas that only add up empty cells. A spreadsheet gives 0 there, which nobody has said.
func (c *calculator) findEmptySums(formulas []Ref) {
	c.room = maxSteps
	finder := emptyFinder{c, map[Ref]bool{}}
	for _, r := range formulas {
		finder.isEmptyCell(r)
	}
}

type emptyFinder struct {
	*calculator
	visited map[Ref]bool
}

func (c emptyFinder) isEmptyCell(r Ref) bool {
	if _, isFormula := c.formulas[r]; !isFormula {
		text, isText := c.stored(r).(string)
		return c.empty[r] || c.stored(r) == nil || isText && blank(text)
	}
	if !c.visited[r] {
		c.visited[r] = true
		e := c.expression(r)
		c.empty[r] = c.shown[r] == 0.0 && c.gaps[r] == complete && e != nil && c.isEmpty(e, r)
	}
	return c.empty[r] || c.shown[r] == ""
}

func (c emptyFinder) isEmpty(e *expression, at Ref) bool {
	c.depth++
	defer func() { c.depth-- }()
	if c.depth > maxDepth {
		return false
	}
	if u, isReference := e.value.(span); isReference {
		cells, ok := c.cells(u, at)
		return ok && !slices.ContainsFunc(cells, func(r Ref) bool { return !c.isEmptyCell(r) })
	}
	isEmpty := func(arg *expression) bool { return c.isEmpty(arg, at) }
	isFilled := func(arg *expression) bool { return !isEmpty(arg) }
	switch e.op {
	case "+", "-", "SUM", "N":
		return !slices.ContainsFunc(e.args, isFilled)
	case "SUBTOTAL":
		return !slices.ContainsFunc(e.args[1:], isFilled)
	case "*", "SUMPRODUCT":
		return slices.ContainsFunc(e.args, isEmpty)
	case "/", "ROUND", "ROUNDUP", "ROUNDDOWN", "IFERROR", "SUMIFS":
		return isEmpty(e.args[0])
	case "SUMIF":
		return isEmpty(e.args[len(e.args)/3*2])
	}
	return false
}

// isEmptySum reports whether a cell is shown empty, although it counts as 0.
func (b *Book) isEmptySum(r Ref) bool { return b.empty[r] && b.shown[r] == 0.0 && !b.isMarked(r) }

// formatEmptySums hides their 0 in the workbook. The formulas stay, and show whatever is typed above them later.
func (b *Book) formatEmptySums() {
	for _, r := range slices.SortedFunc(maps.Keys(b.empty), Ref.compare) {
		if format := cmp.Or(b.form.cell(r).format, "General"); b.isEmptySum(r) {
			parts := append(strings.Split(format, ";"), "-"+format)
			b.restyle(r, func(s *excelize.Style) {
				s.CustomNumFmt, s.DecimalPlaces = new(parts[0]+";"+parts[1]+`;""`), nil
			})
		}
	}
}
