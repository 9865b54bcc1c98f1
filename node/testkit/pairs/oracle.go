package pairs

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// The ways in which a trial fails.
const (
	dropped   = "dropped"   // Some order accepts all actions, but none shows the merge, and nobody is asked.
	unasked   = "unasked"   // Every order refuses or questions an action, and nobody is asked.
	needless  = "needless"  // Independent actions raise a question.
	unsafe    = "unsafe"    // The safe reading doesn't hold.
	diverged  = "diverged"  // The machines show or ask different things.
	unsettled = "unsettled" // A choice doesn't settle its question.
)

// fault is why a trial has failed. Faults of one subject with the same kind and cause are reported together.
type fault struct{ kind, cause, detail string }

// outcome is the result of one order of the actions on one machine.
type outcome struct {
	view    view
	outside view   // what the province and the citizen see
	refusal string // of the first action that was refused or questioned
}

// merge is the result of the actions on two machines.
type merge struct {
	start     view
	sides     [2]view // before the sync
	view      view
	outside   view
	questions []string // their kinds

	// passing are the facts that each step replaces without contradicting the one before: the status and the remarks.
	// It is nil unless all actions are steps.
	passing     []string
	isRepeat    bool // both machines have taken one action
	contradicts bool // see contradictions
}

// judge compares a merge with all orders on one machine, and returns nil if it keeps the promise.
func judge(m merge, orders []outcome) *fault {
	accepted := slices.DeleteFunc(slices.Clone(orders), func(o outcome) bool { return o.refusal != "" })
	if len(m.questions) > 0 {
		return m.judgeQuestions(orders, accepted)
	}
	matches := func(o outcome) bool { return maps.Equal(o.view, m.view) }
	if i := slices.IndexFunc(orders, matches); i >= 0 && !maps.Equal(orders[i].outside, m.outside) {
		return &fault{diverged, "outside the office", m.outside.describe(orders[i].outside)}
	}
	// One machine refuses to do again what is done. That refusal protects nothing if both have got what they wanted.
	if slices.ContainsFunc(accepted, matches) || m.repeatsAStep(orders) ||
		slices.ContainsFunc(orders, matches) && m.keepsAllChanges(m.view, nil) {
		return nil
	}
	if len(accepted) == 0 {
		return &fault{unasked, "no order accepts all", orders[0].refusal + "; " + m.view.describe(orders[0].view)}
	}
	nearest := slices.MinFunc(accepted, func(a, b outcome) int {
		return len(m.view.differences(a.view)) - len(m.view.differences(b.view))
	})
	facts := strings.Join(m.view.differences(nearest.view), " ")
	return &fault{dropped, fmt.Sprintf("%.120s", facts), m.view.describe(nearest.view)}
}

// judgeQuestions accepts a question only if the actions can't all stand, or if their order would decide something.
func (m merge) judgeQuestions(orders, accepted []outcome) *fault {
	kinds := strings.Join(m.questions, ", ")
	differs := func(o outcome) bool { return !maps.Equal(o.view, accepted[0].view) }
	keepsAll := func(o outcome) bool { return m.keepsAllChanges(o.view, m.passing) }
	switch {
	case m.misleadsCitizen():
		return &fault{unsafe, "the citizen is misled", fmt.Sprint(m.outside)}
	case len(accepted) == len(orders) && !slices.ContainsFunc(accepted, differs):
		return &fault{needless, kinds, "all orders agree"}
	case m.contradicts || m.passing == nil:
		return nil
	case slices.ContainsFunc(accepted, keepsAll):
		return &fault{needless, kinds, "an order keeps all steps"}
	case maps.Equal(m.sides[0].withoutAuthors(), m.sides[1].withoutAuthors()):
		return &fault{needless, kinds, "both did the same"}
	}
	return nil
}

// repeatsAStep reports whether both sides have made the same change, which the merge shows as one machine does.
func (m merge) repeatsAStep(orders []outcome) bool {
	if m.passing == nil {
		return false
	}
	plain := merge{start: m.start.withoutAuthors(), view: m.view.withoutAuthors()}
	plain.sides = [2]view{m.sides[0].withoutAuthors(), m.sides[1].withoutAuthors()}
	var overtaken []string
	if m.isRepeat { // The other machine may have gone further after the same step.
		overtaken = m.passing
	}
	return plain.keepsAllChanges(plain.view, overtaken) && slices.ContainsFunc(orders, func(o outcome) bool {
		return maps.Equal(o.view.withoutAuthors(), plain.view) && maps.Equal(o.outside, m.outside)
	})
}

// withoutAuthors returns a view without the facts that only say who made a change, and by which button.
func (v view) withoutAuthors() view {
	v = maps.Clone(v)
	maps.DeleteFunc(v, func(name, _ string) bool {
		return name == primary+".NguoiTra" || strings.Contains(name, ".step:")
	})
	return v
}

// keepsAllChanges reports whether a result shows every fact that either side has changed, as that side left it.
func (m merge) keepsAllChanges(result view, except []string) bool {
	for _, side := range m.sides {
		for _, name := range side.differences(m.start) {
			role, fact, _ := strings.Cut(name, ".")
			revealed := m.start[role+".deleted"] != "" && fact != "deleted" // Restoring shows values, but changes none.
			if !revealed && result[name] != side[name] && !slices.Contains(except, name) {
				return false
			}
		}
	}
	return true
}
