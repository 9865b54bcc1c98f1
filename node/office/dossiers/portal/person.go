package portal

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// namesAnother reports whether a row seems to be about another person than the dossier with its code. One of the two
// may have a mistyped code.
func (p *comparing) namesAnother(listed imports.Row, v *engine.View) bool {
	row := listed.Values
	name, number := fields.Text(p.c.Person.Name), fields.Text(p.c.Person.Number)
	theirs, ours := name.Get(row), name.Get(v.Values)
	if theirs == "" || ours == "" || names.Same(theirs, ours) {
		return false
	}
	numberIn := func(values map[string]any) string { return plain(households.WithoutFiller(number.Get(values))) }
	if a, b := numberIn(row), numberIn(v.Values); a != "" && b != "" {
		return a != b
	}
	// The portal goes on listing a name that an officer has corrected here.
	wasRenamed := naturalkey.DossierOf(p.c, v.Values).FromList && slices.Contains(p.byHand[v.ID], p.c.Person.Name)
	if wasRenamed && p.sameDay(row, v.Values) == yes {
		return false
	}
	return !isSmallCorrection(theirs, ours) || p.agreeOnProcedure(listed, v) == no
}

// isSmallCorrection reports whether two names differ only by a remark in brackets, one slip of typing, or a middle name
// that one of them lacks.
func isSmallCorrection(a, b string) bool {
	a, _, _ = strings.Cut(a, "(")
	b, _, _ = strings.Cut(b, "(")
	x, y := unshared([]rune(names.Key(a)), []rune(names.Key(b)))
	if len(x) <= 1 && len(y) <= 1 || len(x) == 2 && slices.Equal(y, []rune{x[1], x[0]}) {
		return true
	}
	long, short := fold.Words(a), fold.Words(b)
	if len(long) < len(short) {
		long, short = short, long
	}
	_, own := unshared(long, short)
	return len(own) == 0 && len(short) > 1 && long[0] == short[0] && long[len(long)-1] == short[len(short)-1]
}

// unshared returns what is left of two sequences without their common beginning and end.
func unshared[T comparable](a, b []T) (_, _ []T) {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return a, b
}
