// Package normal decides whether two values are the same after normalisation. Two officers who type the same name
// haven't disagreed just because one writes "hòa" and the other "hoà", or one leaves a trailing space. The same goes
// for 1.000.000 and 1 000 000. Such concurrent values are shown as one, and aren't reported as a conflict.
//
// Normalisation is applied when values are read, and is never written back. So a later release may treat other values
// as equal without changing stored data. An ambiguous text such as "1.234" stays different, because a person
// can resolve a false conflict, while a missed one loses a value.
package normal

import (
	"bytes"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Same reports whether two canonical CBOR values are equal after normalisation.
func Same(a, b []byte) bool { return bytes.Equal(a, b) || Form(a) == Form(b) }

// Form returns the normal form of a canonical CBOR value. It is meant for comparing values, not for showing them.
func Form(value []byte) string {
	if text, ok := textOf(value); ok {
		return "t" + Text(text)
	}
	if number, ok := numberOf(value); ok {
		return "n" + number
	}
	return "v" + string(value)
}

// Text returns the normal form of a text: NFC, with spaces trimmed and collapsed, and tone marks placed by the newer
// convention. A text that is just a number is normalised by [Number].
func Text(s string) string {
	s = strings.Join(strings.FieldsFunc(norm.NFC.String(s), unicode.IsSpace), " ")
	if number, ok := Number(s); ok {
		return number
	}
	return tones(s)
}
