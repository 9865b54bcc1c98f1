package form

import (
	"fmt"
	"maps"
	"slices"
)

// This file passes "incomplete" from a cell to every formula that reads it.

// gap says what is known of a number's true value.
type gap int

const (
	complete  gap = iota
	atLeast       // a part is missing, so the true value may be larger
	eitherWay     // the true value may be larger or smaller, as that of a share of an incomplete sum
)

const (
	notCounted     = "chưa có số" // stands for a number of which no part is known yet
	incompleteMark = " (chưa đủ)"
)

func gapIf(missing bool) gap {
	if missing {
		return atLeast
	}
	return complete
}

// undirected returns the gap of a result that doesn't simply grow with a value that has gap g.
func (g gap) undirected() gap { return min(2*g, eitherWay) }

// mark returns a number's text with the sign of its gap.
func (g gap) mark(text string) string { return []string{text, "≥ " + text, text + incompleteMark}[g] }

// format returns a number format that marks an incomplete value as the page does.
func (g gap) format(plain string) *string {
	if g == atLeast {
		return new(fmt.Sprintf(`"≥ "%s;"≥ "-%[1]s;"%s"`, plain, notCounted))
	}
	return new(fmt.Sprintf(`%s"%s";-%[1]s"%[2]s";"%[3]s";@"%[2]s"`, plain, incompleteMark, notCounted))
}

// gapFinder finds the gaps of formulas that have been computed.
type gapFinder struct {
	*calculator
	visited map[Ref]bool
}

func (c *calculator) spreadGaps(formulas []Ref) {
	isGap := func(g gap) bool { return g != complete }
	if len(c.leastGaps) == 0 && !slices.ContainsFunc(slices.Collect(maps.Values(c.gaps)), isGap) {
		return
	}
	c.room = maxSteps
	finder := gapFinder{c, map[Ref]bool{}}
	for _, r := range formulas {
		finder.ofCell(r)
	}
}

func (c gapFinder) ofCell(r Ref) gap {
	if formula, is := c.formulas[r]; is && !c.visited[r] {
		c.visited[r] = true
		g := complete
		if e := c.expression(r); e != nil {
			g = c.of(e, r)
		} else {
			rewrite(formula, func(u *span) { g = max(g, c.of(&expression{value: *u}, r)) })
		}
		if _, isNumber := c.results[r].(float64); !isNumber {
			g = g.undirected()
		}
		c.gaps[r] = max(g, c.leastGaps[r])
	}
	return c.gaps[r]
}

func (c gapFinder) of(e *expression, at Ref) (g gap) {
	c.depth++
	defer func() { c.depth-- }()
	if c.depth > maxDepth {
		return eitherWay
	}
	if u, isReference := e.value.(span); isReference {
		cells, ok := c.cells(u, at)
		if !ok {
			return eitherWay
		}
		for _, r := range cells {
			g = max(g, c.ofCell(r))
		}
	}
	for i, arg := range e.args {
		if own := c.of(arg, at); own == atLeast && !c.growsWith(e, i, at) {
			g = eitherWay
		} else {
			g = max(g, own)
		}
	}
	if e.op == "ROW" {
		return complete
	}
	return g
}

// growsWith reports whether a result can't fall when its i-th argument rises.
func (c gapFinder) growsWith(e *expression, i int, at Ref) bool {
	switch e.op {
	case "+", "SUM", "SUBTOTAL", "N", "MAX", "INT":
		return true
	case "-", "ROUND", "ROUNDUP", "ROUNDDOWN":
		return i == 0
	case "IF":
		return i > 0
	case "IFERROR":
		return worst(c.value(e.args[0], at)) == nil
	case "*", "/":
		other, isNumber := numberOf(c.value(e.args[1-i], at)).(float64)
		return isNumber && other >= 0 && (e.op == "*" || i == 0)
	}
	return false
}

// MarkUnknown marks the formulas that read some empty cells as incomplete, since those cells don't stand for 0.
func (b *Book) MarkUnknown(cells []Ref) {
	for _, r := range cells {
		b.gaps[r] = atLeast
	}
	b.compute()
}

// LowerBounds returns the address and the text of each number that lacks a part, in reading order.
func (b *Book) LowerBounds() (cells [][]string) {
	for _, r := range slices.SortedFunc(maps.Keys(b.gaps), Ref.compare) {
		if b.isMarked(r) {
			sheet, cell := b.place(r)
			cells = append(cells, []string{sheet + "!" + cell, b.Text(r)})
		}
	}
	return cells
}

// isMarked reports whether a cell is shown as incomplete. Words that were typed for a number speak for themselves.
func (b *Book) isMarked(r Ref) bool {
	_, isNumber := b.shown[r].(float64)
	return b.gaps[r] != complete && (isNumber || b.formulas[r] != "")
}
