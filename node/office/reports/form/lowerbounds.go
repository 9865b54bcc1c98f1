package form

import (
	"strings"

	"github.com/vungxa/vungxa/node"
)

// This file has an office's number that lacks a part, such as the sum of the hamlets that have answered. It is stored
// as "≥ 18". Release 1.3.0 takes that for words about a number still to come, so it leaves the 18 out of its total, and
// marks the total with ≥.

// StillCounting stands for a number of which nothing is known yet.
const StillCounting = "Đang thống kê"

// IsUnknown reports whether a value is a lower bound, or words for a number still to come.
func IsUnknown(value string) bool { return unknown(value) }

func cutAtLeast(value string) (number string, found bool) {
	if number, found = strings.CutPrefix(value, "≥"); !found {
		number, found = strings.CutPrefix(value, ">=")
	}
	return strings.TrimSpace(number), found
}

// LowerBound reads the number of a value such as "≥ 18". The template's own words, such as a target, are none.
func (in *Input) LowerBound(value string) (float64, bool) {
	number, found := cutAtLeast(value)
	if !found || in.Kind != Number || value == in.Preset || nothing.MatchString(number) {
		return 0, false
	}
	return ParseNumber(number)
}

// knownPart returns what a value adds to a sum.
func (in *Input) knownPart(value string) (float64, bool) {
	if n, is := in.LowerBound(value); is {
		return n, true
	}
	return ParseNumber(value)
}

// cleanLowerBound is like [Input.Clean], for the number after a typed ≥.
func (in *Input) cleanLowerBound(number string) (string, *node.Text) {
	number, fault := in.Clean(strings.TrimLeft(number, "≥>= "))
	return atLeast.mark(number), fault
}
