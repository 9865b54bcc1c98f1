package form

import (
	"cmp"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
)

// An array formula is entered with Ctrl+Shift+Enter, and computes with whole ranges, as in SUM(C4:C6*D4:D6). Its
// results may fill several cells. All of them count as having the formula, but the file states it only in the first.

// markArrays gives every cell in an array formula's range that range and the formula of its first cell.
func (s *sheet) markArrays(arrays []area) {
	for _, a := range arrays {
		if formula := s.at(a.top, a.left).formula; formula != "" {
			s.each(a, func(row, col int) { s.at(row, col).array, s.at(row, col).formula = a, formula })
		}
	}
}

func (c *cell) inArray() bool { return c.array != area{} }

// setArrayFormula writes an array formula if the cell is its first. One that runs down a list reaches the added rows,
// and one within a row is copied into each of them.
func (b *Book) setArrayFormula(r Ref, formula string) {
	a, row := b.form.cell(r).array, b.rowOf(r.Sheet, r.Row)+r.Extra
	if r.Row != a.top || r.Col != a.left || r.Extra > 0 && a.bottom > a.top {
		return
	}
	if a.bottom > a.top {
		a = b.stretched(r.Sheet, a)
	} else {
		a.top, a.bottom = row, row
	}
	sheet, cell := b.place(r)
	// Given together, these would make the library work out a formula for each cell.
	kind, cells := excelize.FormulaOpts{Type: new(excelize.STCellFormulaTypeArray)}, excelize.FormulaOpts{Ref: new(a.String())}
	b.try(b.file.SetCellFormula(sheet, cell, formula, kind, cells))
}

// byElement reports whether an operator or a function is applied to each cell of a range in an array formula.
func byElement(op string) bool {
	_, isFunction := arity[op]
	return !isFunction || strings.HasPrefix(op, "ROUND") ||
		slices.Contains([]string{"IF", "IFERROR", "ISERROR", "ISNUMBER", "ISBLANK", "NOT", "ABS", "INT"}, op)
}

// element returns an array expression with each range, which it passes to found, replaced by its cell at an offset.
func (e *expression) element(row, col int, found func(area)) *expression {
	if u, ok := e.value.(span); ok && u.ranged {
		found(u.area)
		u.area, u.ranged = area{u.top + row, u.left + col, u.top + row, u.left + col}, false
		return &expression{value: u}
	}
	if len(e.args) == 0 || !byElement(e.op) {
		return e
	}
	one := &expression{op: e.op}
	for _, arg := range e.args {
		one.args = append(one.args, arg.element(row, col, found))
	}
	return one
}

// arrayOrList is like list, but in an array formula it computes an argument for each place in its ranges.
func (c *calculator) arrayOrList(e *expression, at Ref) (values []any, isRange bool) {
	if e.op == "" || !c.form.cell(at).inArray() {
		return c.list(e, at)
	}
	var sizes [][2]int
	e.element(0, 0, func(a area) { sizes = append(sizes, [2]int{a.bottom - a.top + 1, a.right - a.left + 1}) })
	if sizes = slices.Compact(sizes); len(sizes) != 1 || min(sizes[0][0], sizes[0][1]) < 1 {
		return c.list(e, at)
	}
	for row := range sizes[0][0] {
		for col := range sizes[0][1] {
			c.room -= e.size()
			v := c.value(e.element(row, col, func(area) {}), at)
			if _, isTruth := v.(bool); isTruth || c.room <= 0 { // LibreOffice adds up TRUE, and Excel doesn't
				return []any{uncertain}, true
			}
			values = append(values, cmp.Or(v, any(0.0)))
		}
	}
	return values, true
}

func (e *expression) size() int {
	n := 1
	for _, arg := range e.args {
		n += arg.size()
	}
	return n
}
