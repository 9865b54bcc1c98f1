package portal

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// namesAnother reports whether a row seems to be about another person than the dossier with its code, if that has some
// values. One of the two may have a mistyped code.
func (p *comparing) namesAnother(listed imports.Row, v *engine.View, values map[string]any) bool {
	row, name := listed.Values, fields.Text(p.c.Person.Name)
	theirs, ours := name.Get(row), name.Get(values)
	number, hasBoth := p.sameNumber(row, values)
	switch {
	case number == no:
		return true
	case theirs == "" || ours == "" || names.Same(theirs, ours):
		return false
	case hasBoth:
		return number != yes
	}
	// The portal goes on listing a name that an officer has corrected here.
	wasRenamed := naturalkey.DossierOf(p.c, v.Values).FromList && slices.Contains(p.byHand[v.ID], p.c.Person.Name)
	if wasRenamed && p.sameDay(row, values) == yes {
		return false
	}
	isOtherDay := p.received(row) != nil && p.received(values) != nil && p.sameDay(row, values) != yes
	return !isSmallCorrection(theirs, ours) || isOtherDay || p.agreeOnProcedure(listed, v) == no
}

// sameNumber returns how surely a row and a dossier have one person's identity number, and whether both have a number.
// An old card's nine digits can't be compared with a new one's twelve, of which a spreadsheet may have dropped zeros.
func (p *comparing) sameNumber(theirs, ours map[string]any) (_ answer, hasBoth bool) {
	numberIn := func(values map[string]any) string {
		return plain(households.WithoutFiller(fields.Text(p.c.Person.Number).Get(values)))
	}
	kindOf := func(number string) [2]bool {
		return [2]bool{strings.ContainsFunc(number, unicode.IsLetter), len(number) > 9}
	}
	switch a, b := numberIn(theirs), numberIn(ours); {
	case a == "" || b == "":
		return perhaps, false
	case a == b:
		return yes, true
	case kindOf(a) != kindOf(b):
		return perhaps, true
	}
	return no, true
}

// otherProcedure returns a row's procedure, its code first, if that and the dossier's are two recognised procedures.
// The same written name is one procedure, whichever code it has been given.
func (p *comparing) otherProcedure(row imports.Row, ours map[string]any) []Change {
	field, name := fields.Text(p.c.Clock.Procedure), p.asked(row.Values)
	theirs := cmp.Or(field.Get(row.Values), p.meanings[plain(name)].code, field.Get(row.Defaults))
	a, b := naturalkey.NationalCode(theirs), naturalkey.NationalCode(field.Get(ours))
	among := p.desk.Pack().Successors.Procedures.Among
	if !nationalCode.MatchString(a) || !nationalCode.MatchString(b) || among(a, b) != "" || among(b, a) != "" ||
		name != "" && plain(name) == plain(p.asked(ours)) {
		return nil
	}
	changes := []Change{{Field: field.Name(), Theirs: theirs}}
	if name != "" {
		changes = append(changes, Change{Field: procedureName, Theirs: name})
	}
	return changes
}

var nationalCode = lazyregexp.New(`^\d\.\d{6}$`)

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
