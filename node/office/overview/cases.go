package overview

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/node/records/schema"
)

// denominators returns each number of records by which a figure or one of its parts divides. Unlike [ratioOf], it also
// finds those inside a score.
func denominators(f *schema.Figure) (all []terms, err error) {
	for _, part := range f.Parts() {
		if part.Value == "" {
			continue
		}
		tree, err := parser.ParseExpr(part.Value)
		if err != nil {
			return nil, fmt.Errorf("reading the formula of %s: %w", part.ID, err)
		}
		for n := range ast.Preorder(tree) {
			var divisor ast.Expr
			if division, ok := n.(*ast.BinaryExpr); ok && division.Op == token.QUO {
				divisor = division.Y
			} else if call, ok := n.(*ast.CallExpr); ok && nameIn(call.Fun) == "share" {
				divisor = call.Args[1]
			}
			if r, ok := readFormula(part, divisor); ok && r.isSum() && r.events.countsRecords() {
				all = append(all, r.events)
			}
		}
	}
	return all, nil
}

// countsRecords reports whether no term adds up a field, such as hectares.
func (a terms) countsRecords() bool {
	for count := range a {
		if count.Sum != "" {
			return false
		}
	}
	return true
}

// countCases returns the largest denominator, given the values of the figures with these ids. With the smallest, one
// minor part of a score, such as rated petitions, would keep almost every commune out of its ranking.
func countCases(denominators []terms, ids []string, values []formula.Value) (cases *int) {
	for _, denominator := range denominators {
		sum := 0.0
		for count, weight := range denominator {
			value := values[slices.Index(ids, count.ID)]
			if value.State != formula.Known {
				return nil
			}
			sum += weight * value.N
		}
		cases = new(max(orZero(cases), int(sum)))
	}
	return cases
}
