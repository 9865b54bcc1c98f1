package lint

import (
	"fmt"
	"go/types"
	"strings"
)

// standIn takes an argument's place when a format is tried. Like fmt, it prints "%!" for a verb that doesn't fit.
type standIn struct{ of types.Type }

// Format implements fmt.Formatter.
func (s standIn) Format(w fmt.State, verb rune) {
	if verb == 'v' || accepts(s.of, verb) {
		fmt.Fprint(w, "…")
	} else {
		fmt.Fprintf(w, "%%!%c(%s)", verb, s.of)
	}
}

// errorStandIn also fits %w.
type errorStandIn struct{ standIn }

func (errorStandIn) Error() string { return "…" }

func standInFor(t types.Type) any {
	switch {
	case t == nil || t == types.Typ[types.Invalid]: // It comes from another module.
		return errorStandIn{standIn{types.Typ[types.Invalid]}}
	case t == types.Typ[types.Int]: // Only a real int can be the width in %*s.
		return 1
	case hasMethod(t, "Error"):
		return errorStandIn{standIn{t}}
	}
	return standIn{t}
}

func hasMethod(t types.Type, name string) bool { return types.NewMethodSet(t).Lookup(nil, name) != nil }

// accepts reports whether fmt can print a value of a type with a verb other than %v. In doubt, it can.
func accepts(t types.Type, verb rune) bool {
	isText := strings.ContainsRune("sqxX", verb)
	hasText := hasMethod(t, "String") || hasMethod(t, "Error")
	if isText && hasText {
		return true
	}
	switch t := t.Underlying().(type) {
	case *types.Basic:
		is := func(kind types.BasicInfo, verbs string) bool {
			return t.Info()&kind != 0 && strings.ContainsRune(verbs, verb)
		}
		return t.Kind() == types.Invalid || is(types.IsString, "sqxX") || is(types.IsInteger, "bcdoOqxXU") ||
			is(types.IsFloat, "eEfFgG") || is(types.IsBoolean, "t")
	case *types.Interface:
		return !hasText
	case *types.Pointer:
		return false
	case *types.Struct:
		for field := range t.Fields() {
			if !accepts(field.Type(), verb) {
				return false
			}
		}
	case interface{ Elem() types.Type }:
		return isText && types.Identical(t.Elem(), types.Typ[types.Byte]) || accepts(t.Elem(), verb)
	}
	return true
}
