package overview

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/kpi/change"
	"github.com/vungxa/vungxa/node/records/schema"
)

// terms is a weighted sum of figures that count records.
type terms map[*schema.Figure]float64

func (a terms) plus(b terms, weight float64) terms {
	sum := maps.Clone(a)
	for count, w := range b {
		if sum[count] += weight * w; sum[count] == 0 {
			delete(sum, count)
		}
	}
	return sum
}

// ratio is a figure in the form offset + scale × events / cases, which can be tested and split into parts. It is read
// from the figure's formula, so that a province's own figures need no further definition.
type ratio struct {
	kind          change.Kind
	events, cases terms // a sum has no cases, and a constant has neither
	offset, scale float64
}

func (r ratio) value(rate float64) float64 { return r.offset + r.scale*rate }
func (r ratio) isSum() bool {
	return r.events != nil && r.cases == nil && r.offset == 0 && r.scale == 1
}

// ratioOf returns a figure as a ratio. If its formula has another form, the result is an amount without events.
func ratioOf(f *schema.Figure) ratio {
	r, ok := readFigure(f)
	if !ok || r.events == nil {
		return ratio{scale: 1}
	}
	// The events of a share are the records listed behind it: the late ones, for the share on time.
	isEvent := func(count *schema.Figure) bool { return r.events[count] != 0 }
	if r.kind == change.Share && !slices.ContainsFunc(f.Listed.Counts(), isEvent) {
		r.events, r.offset, r.scale = r.cases.plus(r.events, -1), r.offset+r.scale, -r.scale
	}
	return r
}

func readFigure(f *schema.Figure) (ratio, bool) {
	if f.Counted != nil && f.Sum != "" {
		return ratio{kind: change.Amount, events: terms{f: 1}, scale: 1}, true
	}
	if f.Counted != nil {
		return ratio{kind: change.Count, events: terms{f: 1}, scale: 1}, true
	}
	tree, err := parser.ParseExpr(f.Value)
	if err != nil {
		return ratio{}, false
	}
	return readFormula(f, tree)
}

func readFormula(f *schema.Figure, e ast.Expr) (ratio, bool) {
	switch e := e.(type) {
	case *ast.ParenExpr:
		return readFormula(f, e.X)
	case *ast.BasicLit:
		n, err := strconv.ParseFloat(e.Value, 64)
		return ratio{offset: n}, err == nil
	case *ast.Ident, *ast.SelectorExpr:
		register, _, _ := strings.Cut(f.ID, ".")
		for _, input := range f.Inputs {
			if name := nameIn(e); input.ID == name || input.ID == register+"."+name {
				return readFigure(input)
			}
		}
	case *ast.BinaryExpr:
		a, okA := readFormula(f, e.X)
		if b, okB := readFormula(f, e.Y); okA && okB {
			return combine(a, e.Op, b)
		}
	case *ast.CallExpr:
		if nameIn(e.Fun) == "first" { // Its second value only stands in for a count that an older release doesn't send.
			return readFormula(f, e.Args[0])
		}
		if nameIn(e.Fun) == "share" {
			part, okPart := readFormula(f, e.Args[0])
			whole, okWhole := readFormula(f, e.Args[1])
			r := ratio{kind: change.Mean, events: part.events, cases: whole.events, scale: 100}
			if part.kind == change.Count && whole.kind == change.Count {
				r.kind = change.Share
			}
			return r, okPart && okWhole && part.isSum() && whole.isSum()
		}
	}
	return ratio{}, false
}

func combine(a ratio, op token.Token, b ratio) (ratio, bool) {
	switch sums := a.isSum() && b.isSum(); {
	case sums && op == token.ADD:
		if a.events = a.events.plus(b.events, 1); a.kind != b.kind {
			a.kind = change.Amount
		}
	case sums && op == token.SUB:
		a.kind, a.events = change.Amount, a.events.plus(b.events, -1)
	case sums && op == token.QUO:
		a.kind, a.cases = change.Mean, b.events
	case a.events == nil && op == token.SUB:
		a = ratio{b.kind, b.events, b.cases, a.offset - b.offset, -b.scale}
	case b.events == nil && op == token.MUL:
		a.offset, a.scale = a.offset*b.offset, a.scale*b.offset
	case a.events == nil && op == token.MUL:
		return combine(b, op, a)
	case b.events == nil && op == token.QUO && b.offset != 0:
		a.offset, a.scale = a.offset/b.offset, a.scale/b.offset
	default:
		return a, false
	}
	return a, true
}

// nameIn returns the name that an expression consists of, with its register if it has one.
func nameIn(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return nameIn(e.X) + "." + e.Sel.Name
	}
	return ""
}
