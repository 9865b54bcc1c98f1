// Package succession works out what has become of communes or hamlets that were renamed or merged.
//
// A unit is known by its code, which stored records keep for good. A [Change] says that, from some day on, some units
// are part of another one, or that a unit has a new name, or both. [On] replays the changes up to a day, and the
// resulting [Map] answers which unit succeeds a code, which codes a unit is made of, and what it is called.
//
// Chains work: if A goes into B, and B later into C, then C succeeds all three. A change that names a unit which was
// already merged away can't be applied, so there are no cycles. [Check] refuses such a change beforehand. Two machines
// that were out of touch can still each store one half of a cycle, and every machine then skips the same half.
//
// The package is pure: it reads no files and no clock.
package succession

import (
	"slices"
	"strings"
)

// Forever is later than every day of a change.
const Forever = "9999-12-31"

// Change is one decision to merge or rename.
type Change struct {
	ID     string
	From   string   // the first day on which it holds, as 2027-01-01
	Merged []string // the units that cease to exist; none if it only renames
	Into   string   // the unit that continues
	Name   string   // its new name; empty if it keeps its name
}

// Step is a change with the names that its units had just before it.
type Step struct {
	Change
	MergedNames []string
	FormerName  string // of Into
	// Obstacle is the code of a unit that was already merged away, or is named twice. The change is then skipped.
	Obstacle string
}

// Map is the state of some units on one day. It never changes. A nil Map is one without changes.
type Map struct {
	into  map[string]string // the direct successor of each merged unit
	names map[string]string // the latest name of each unit that a change mentions
	steps []Step
}

// On applies the changes that hold on a day, in the order of their days. Changes of the same day keep their order.
// originalName returns a unit's name before any change.
func On(day string, changes []Change, originalName func(code string) string) *Map {
	changes = slices.DeleteFunc(slices.Clone(changes), func(c Change) bool { return c.From > day })
	if len(changes) == 0 {
		return nil
	}
	slices.SortStableFunc(changes, func(a, b Change) int { return strings.Compare(a.From, b.From) })
	m := &Map{into: map[string]string{}, names: map[string]string{}}
	for _, change := range changes {
		m.apply(change, originalName)
	}
	return m
}

func (m *Map) apply(c Change, originalName func(string) string) {
	step := Step{Change: c}
	units := append([]string{c.Into}, c.Merged...)
	for i, code := range units {
		if _, known := m.names[code]; !known {
			m.names[code] = originalName(code)
		}
		if step.Obstacle == "" && (m.IsMerged(code) || slices.Contains(units[:i], code)) {
			step.Obstacle = code
		}
	}
	step.FormerName = m.names[c.Into]
	for _, code := range c.Merged {
		step.MergedNames = append(step.MergedNames, m.names[code])
	}
	m.steps = append(m.steps, step)
	if step.Obstacle != "" {
		return
	}
	for _, code := range c.Merged {
		m.into[code] = c.Into
	}
	if c.Name != "" {
		m.names[c.Into] = c.Name
	}
}

// Check reports whether a change can be added to others. If it can't, the step is the one that would be skipped:
// the new change itself, or one with a later day that the new change would make impossible.
func Check(changes []Change, next Change, originalName func(code string) string) (skipped Step, ok bool) {
	before := On(Forever, changes, originalName).Steps()
	for _, step := range On(Forever, append(slices.Clone(changes), next), originalName).Steps() {
		wasSkipped := slices.ContainsFunc(before, func(s Step) bool { return s.ID == step.ID && s.Obstacle != "" })
		if step.Obstacle != "" && !wasSkipped {
			return step, false
		}
	}
	return Step{}, true
}

// Steps returns the changes up to the map's day in their order, including those that were skipped.
func (m *Map) Steps() []Step {
	if m == nil {
		return nil
	}
	return m.steps
}

// IsMerged reports whether a unit has become part of another one.
func (m *Map) IsMerged(code string) bool { return m != nil && m.into[code] != "" }

// MergedCount returns how many units have ceased to exist.
func (m *Map) MergedCount() int {
	if m == nil {
		return 0
	}
	return len(m.into)
}

// Successor returns the existing unit that a code belongs to. That is the unit itself unless it was merged.
func (m *Map) Successor(code string) string {
	for m.IsMerged(code) {
		code = m.into[code]
	}
	return code
}

// Members returns a unit's own code, followed by those of all units that went into it, directly or not.
func (m *Map) Members(code string) []string {
	members := []string{code}
	for _, step := range m.Steps() {
		if step.Obstacle != "" || step.Into != code {
			continue
		}
		for _, merged := range step.Merged {
			members = append(members, m.Members(merged)...)
		}
	}
	return members
}

// OwnName returns a unit's latest name, even if it was merged since. It is original if no change mentions the unit.
func (m *Map) OwnName(code, original string) string {
	if m != nil && m.names[code] != "" {
		return m.names[code]
	}
	return original
}

// Name returns the name of a unit's successor. It is original if no change mentions the unit.
func (m *Map) Name(code, original string) string { return m.OwnName(m.Successor(code), original) }

// PartName is like Name, but tells a merged unit apart from the rest of its successor: "Xã Bảo Lâm (Xã Nam Quang cũ)".
func (m *Map) PartName(code, original string) string {
	if !m.IsMerged(code) {
		return m.Name(code, original)
	}
	return m.Name(code, original) + " (" + m.OwnName(code, original) + " cũ)"
}
