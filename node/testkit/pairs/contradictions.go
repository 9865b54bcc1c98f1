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
	{`petitions`, `reopen|close`, `publish|confirm|close`, "A poor rating reopens what the other treats as settled."},
	{`tasks`, `start`, `pause`, "One lets the work run, and the other stops it."},
	{`dossiers`, `receive-signed`, `refuse|withdraw`, "The office drops a draft that the citizen has handed in."},
	{`.*`, `assign.*`, `sign|finish|hand-over|submit|approve|resolve|pass|keep|forward`,
		"The work would count for an officer who hasn't done it."},
	{`petitions`, `accept`, `resolve|forward`, "Accepting a petition may name another holder, as assigning does."},
	{`outgoing|documents`, `issue|record|register`, `record|register`, "Each has given a number, which the view hides."},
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
