package doctor

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// A finding may name a machine, a path or an error, and any of those may hold a person's name. So each finding is also
// worded for readers outside the office. That wording has only the fixed sentence, numbers, and a [phrase].

// phrase is an argument of a finding that says what readers outside the office get in its place.
type phrase struct{ inside, outside node.Text }

// impersonal marks a text that can't identify anybody.
func impersonal(text node.Text) phrase { return phrase{text, text} }

// constant marks a string that nobody in the office has chosen freely, such as a port or a background task's name.
func constant(s string) phrase { return impersonal(node.Text{VI: s, EN: s}) }

var (
	withheld  = node.Text{VI: "[đã ẩn]", EN: "[withheld]"}
	peerKinds = map[string]node.Text{
		"box":      {VI: "máy chính", EN: "the main machine"},
		"laptop":   {VI: "một máy của cán bộ", EN: "an officer's PC"},
		"province": {VI: "máy chủ tỉnh", EN: "the province's server"},
		"centre":   {VI: "máy chủ trung ương", EN: "the centre's server"},
	}
)

// label names a peer inside the office, and gives only its kind outside.
func (p PeerStatus) label() phrase {
	return phrase{node.Text{VI: p.Name, EN: p.Name}, cmp.Or(peerKinds[p.Kind], withheld)}
}

// word formats a sentence for both kinds of readers.
func word(vi, en string, args ...any) phrase {
	inside, outside := slices.Clone(args), slices.Clone(args)
	for i, arg := range args {
		if p, ok := arg.(phrase); ok {
			inside[i], outside[i] = p.inside, p.outside
		} else if value := reflect.ValueOf(arg); !value.CanInt() && !value.CanUint() {
			outside[i] = withheld
		}
	}
	return phrase{node.Textf(vi, en, inside...), node.Textf(vi, en, outside...)}
}

// AnonymousProblems returns the failures and then the warnings, without any name, address, path or error's text.
func (d *Diagnosis) AnonymousProblems() (problems []HealthCheck) {
	for _, result := range []string{Failed, Warning} {
		for _, c := range d.Checks {
			if c.Result != result {
				continue
			}
			problem := HealthCheck{ID: c.ID, Result: c.Result, Finding: cmp.Or(c.anonymousFinding, withheld)}
			if c.anonymousAdvice != (node.Text{}) {
				problem.Advice = &c.anonymousAdvice
			}
			problems = append(problems, problem)
		}
	}
	return problems
}
