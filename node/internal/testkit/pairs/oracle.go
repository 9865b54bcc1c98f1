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
	refusal string // of the first action that was refused or questioned
}

// merge is the result of the actions on two machines.
type merge struct {
	start     view
	sides     [2]view // before the sync
	view      view
	questions []string // their kinds
}

// judge compares a merge with all orders on one machine, and returns nil if it keeps the promise.
func judge(m merge, orders []outcome) *fault {
	accepted := slices.DeleteFunc(slices.Clone(orders), func(o outcome) bool { return o.refusal != "" })
	if len(m.questions) > 0 {
		differs := func(o outcome) bool { return !maps.Equal(o.view, orders[0].view) }
		if len(accepted) < len(orders) || slices.ContainsFunc(orders, differs) {
			return nil
		}
		return &fault{needless, strings.Join(m.questions, ", "), "all orders agree"}
	}
	matches := func(o outcome) bool { return maps.Equal(o.view, m.view) }
	// One machine refuses to do again what is done. That refusal protects nothing if both have got what they wanted.
	if slices.ContainsFunc(accepted, matches) || slices.ContainsFunc(orders, matches) && m.keepsAllChanges() {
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

// keepsAllChanges reports whether the merge shows every fact that either side has changed, as that side left it.
func (m merge) keepsAllChanges() bool {
	for _, side := range m.sides {
		for _, name := range side.differences(m.start) {
			role, fact, _ := strings.Cut(name, ".")
			revealed := m.start[role+".deleted"] != "" && fact != "deleted" // Restoring shows values, but changes none.
			if !revealed && m.view[name] != side[name] {
				return false
			}
		}
	}
	return true
}
