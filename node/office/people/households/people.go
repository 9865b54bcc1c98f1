package households

import (
	"strings"

	"github.com/vungxa/vungxa/node/records/schema"
)

// This file has the rules that every comparison of two people shares, beside those of package names. How much
// evidence is enough differs with what is at stake, so each feature weighs that itself.

// WithoutFiller returns an identity number as it is, or "" for what lists and forms have in the place of one: a digit
// repeated, such as 111111111, or "0", or words such as "không có". Those neither make one person of two nor tell two
// apart.
func WithoutFiller(number string) string {
	digits := schema.Number(number)
	if !strings.ContainsAny(number, "123456789") || digits != "" && strings.Trim(digits, digits[:1]) == "" {
		return ""
	}
	return number
}

// NumbersDiffer reports whether two identity numbers belong to different people. Numbers of different lengths can't be
// compared: one person may have had an old card of 9 digits and a new one of 12.
func NumbersDiffer(a, b string) bool {
	a, b = schema.Number(WithoutFiller(a)), schema.Number(WithoutFiller(b))
	return len(a) == len(b) && a != b
}
