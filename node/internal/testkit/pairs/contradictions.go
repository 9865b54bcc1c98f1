package pairs

import (
	"regexp"
	"slices"
)

// contradiction names actions that one machine accepts in some order, but only from an officer who knows of the other.
// Taken apart, they may be asked about. The fields are regular expressions.
type contradiction struct{ subjects, one, other, reason string }

var contradictions = []contradiction{
	{`dossiers`, `send-back`, `finish|hand-over`, "The leader has rejected the result that goes out."},
	{`tasks|outgoing`, `return`, `approve|pass|sign|issue|record|status-.*`, "One accepts what the other sends back."},
	{`petitions`, `reopen`, `publish|confirm|close`, "One holds the matter to be settled, and the other doesn't."},
	{`tasks`, `start`, `pause`, "One lets the work run, and the other stops it."},
	{`.*`, takeBack, `.*`, "One has built on the step that the other takes back."},
}

// contradicts reports whether a trial has two actions that are listed as contradicting each other.
func (t trial) contradicts() bool {
	return slices.ContainsFunc(contradictions, func(c contradiction) bool {
		return matches(c.subjects, t.subject.name) && slices.ContainsFunc(t.first, func(first string) bool {
			return matches(c.one, first) && matches(c.other, t.second) || matches(c.other, first) && matches(c.one, t.second)
		})
	})
}

func matches(pattern, text string) bool {
	return regexp.MustCompile("^(" + pattern + ")$").MatchString(text)
}
