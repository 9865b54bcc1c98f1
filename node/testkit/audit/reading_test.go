//go:build integration

package audit

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// allWork stands for all registers whose work takes time, as it does in the figures.
const allWork = "all"

var workRegisters = []string{"dossiers", "petitions", "tasks", "letters", "documents"}

// where returns the records of a register that meet a condition.
func (o *office) where(register string, meets func(*record) bool) (found []*record) {
	for _, r := range o.records {
		if (r.register == register || register == allWork && endings[r.register] != nil) && r.id != "" && meets(r) {
			found = append(found, r)
		}
	}
	return found
}

func (o *office) all(register string) []*record {
	return o.where(register, func(*record) bool { return true })
}

// having returns the records of which a month's facts meet a condition, such as "late -refused, open". A space means
// and, a comma means or, and a hyphen means not.
func (o *office) having(register string, m month, condition string) []*record {
	return o.where(register, func(r *record) bool {
		facts := r.facts(m)
		fails := func(word string) bool {
			name, negated := strings.CutPrefix(word, "-")
			holds, known := facts[name]
			if !known {
				o.t.Fatalf("the model has no fact %q", name)
			}
			return holds == negated
		}
		return slices.ContainsFunc(strings.Split(condition, ","), func(words string) bool {
			return !slices.ContainsFunc(strings.Fields(words), fails)
		})
	})
}

// reading is one visit to a reader, about one month.
type reading struct {
	*office
	*result
	month month
	desk  *machine // the office's machine that is asked this time
}

func (a *reading) count(register, condition string) int {
	return len(a.having(register, a.month, condition))
}

func (a *reading) fees(register string) (sum int) {
	for _, r := range a.all(register) {
		sum += r.paid(a.month.first, a.month.last)
	}
	return sum
}

func (a *reading) isOver() bool { return a.now().After(a.month.last) }

// days returns the month's first and last day.
func (a *reading) days() (first, last string) {
	return a.month.first.Format(time.DateOnly), monthOf(a.month.first).last.Format(time.DateOnly)
}

// ask reads from a node, with a POST if there is a body. A refusal counts as a difference.
func (a *reading) ask(m *machine, path string, body any) answer {
	officer, method := admin, "GET"
	if m != a.province && m != a.centre {
		officer = a.leader
	}
	if body != nil {
		method = "POST"
	}
	got, err := m.try(officer, method, path, body)
	if err != nil {
		a.equal("a request", err, "an answer")
	}
	return got
}

// equal notes a difference unless got and want print alike. It names the records that are concerned.
func (a *reading) equal(what string, got, want any, about ...*record) {
	a.compared++
	if fmt.Sprint(got) == fmt.Sprint(want) {
		return
	}
	key := fmt.Sprintf("%v, %s: got %v, want %v", a.month, what, got, want)
	line := key + " (asked on " + a.now().Format("Jan 2") + ")"
	for _, r := range about {
		key, line = key+r.id, fmt.Sprint(line, "\n    ", r)
	}
	if !a.seen[key] {
		a.seen[key], a.differences = true, append(a.differences, line)
	}
}

// lists compares a list's rows, which have a record's ID under a key, with the records that belong there.
func (a *reading) lists(what string, rows []answer, key string, want []*record) {
	got := map[string]int{}
	for _, row := range rows {
		got[row.text(key)]++
	}
	for _, r := range a.records {
		if slices.Contains(want, r) {
			a.equal(what+", rows of a record", got[r.id], 1, r)
		} else if got[r.id] > 0 {
			a.equal(what+", rows of a record", got[r.id], 0, r)
		}
		delete(got, r.id)
	}
	a.equal(what+", unknown records", len(got), 0)
}

// stays compares an answer about a past month with the first one that was given.
func (a *reading) stays(what, got string, about ...*record) {
	key := fmt.Sprint(a.month, what)
	for _, r := range about {
		key += fmt.Sprint(r.id, r.corrections) // A correction may change the past.
	}
	if want, asked := a.earlier[key]; asked {
		a.equal(what+" after later work", got, want, about...)
	} else if a.isOver() {
		a.earlier[key] = got
	}
}
