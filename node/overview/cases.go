package overview

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/node/schema"
)

// caseCounter finds how many records a share or an average rests on. It reads that from the figure's formula, so that
// it also works for the figures that a province defines.
type caseCounter struct {
	ids []string // the figures whose values the compiled denominators take, in order
}

// denominators compiles each number of records by which a figure or one of its parts divides.
func (c *caseCounter) denominators(f *schema.Figure) (all []formula.Formula, err error) {
	for _, part := range f.Parts() {
		sources, err := divisors(part.Value)
		if err != nil {
			return nil, err
		}
		for _, source := range sources {
			var counts []*schema.Figure
			compiled, err := formula.Compile(source, formula.Number, func(name string) (formula.Name, error) {
				input, err := inputNamed(part, name)
				if err != nil {
					return formula.Name{}, err
				}
				counts = append(counts, input.Counts()...)
				if !slices.Contains(c.ids, input.ID) {
					c.ids = append(c.ids, input.ID)
				}
				return formula.Name{Slot: slices.Index(c.ids, input.ID), Type: formula.Number}, nil
			})
			if err != nil {
				return nil, err
			}
			// Neither a constant nor a sum, such as of hectares, is a number of records.
			if len(counts) > 0 && !slices.ContainsFunc(counts, func(f *schema.Figure) bool { return f.Sum != "" }) {
				all = append(all, compiled)
			}
		}
	}
	return all, nil
}

// divisors returns the text of each divisor in a formula, and of each share's whole.
func divisors(source string) (all []string, err error) {
	if source == "" {
		return nil, nil
	}
	tree, err := parser.ParseExpr(source)
	if err != nil {
		return nil, err
	}
	text := func(e ast.Expr) string { return source[e.Pos()-1 : e.End()-1] }
	for n := range ast.Preorder(tree) {
		if division, ok := n.(*ast.BinaryExpr); ok && division.Op == token.QUO {
			all = append(all, text(division.Y))
		} else if call, ok := n.(*ast.CallExpr); ok && text(call.Fun) == "share" {
			all = append(all, text(call.Args[1]))
		}
	}
	return all, nil
}

// inputNamed returns the figure that a name in f's formula stands for.
func inputNamed(f *schema.Figure, name string) (*schema.Figure, error) {
	collection, _, _ := strings.Cut(f.ID, ".")
	for _, id := range []string{collection + "." + name, name} {
		if i := slices.IndexFunc(f.Inputs, func(input *schema.Figure) bool { return input.ID == id }); i >= 0 {
			return f.Inputs[i], nil
		}
	}
	return nil, fmt.Errorf("figure %s has no input %s", f.ID, name)
}

// countCases returns the largest known denominator, or nil. With the smallest, one minor part of a score, such as
// rated petitions, would keep almost every commune out of its ranking.
func countCases(denominators []formula.Formula, values []formula.Value) (cases *int) {
	for _, denominator := range denominators {
		if v := denominator(values); v.State == formula.Known {
			cases = new(max(orZero(cases), int(v.N)))
		}
	}
	return cases
}
