// Package roadmap takes a province's communes through the phases defined in deploy/roadmap. It rolls out releases,
// rules and phases in the waves that package waves plans.
//
// A [Province] assesses each commune from data that it already has: heartbeats, figures and records. It stores a
// commune's phase as a record in that commune's scope, so the [Office] learns which pages to show over any connection
// or by USB drive. Rollout events are records in the province's own scope. All writes go through Raft, and an
// interrupted round is simply repeated.
package roadmap

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

// FileName is the file in a province's directory that replaces the roadmap that ships.
const FileName = "roadmap.yaml"

// Map is the parsed roadmap: the phases in which communes adopt the program, and the policy for waves.
type Map struct {
	Phases []Phase      `yaml:"phases"`
	Waves  waves.Policy `yaml:"waves"`
}

// Phase is one stage of the roadmap, with the pages that it adds to an office. Phases are numbered from 1.
type Phase struct {
	Label node.Text    `json:"label" yaml:"label"`
	Pages []string     `json:"-" yaml:"pages"`
	Needs []PhaseCheck `json:"needs" yaml:"needs" nullable:"false"` // conditions for entering it
	Proof []PhaseCheck `json:"proof" yaml:"proof" nullable:"false"` // conditions for completing it
}

// PhaseCheck is a condition for a phase: a minimum or maximum for a measure or a figure.
type PhaseCheck struct {
	ID      string    `json:"id" yaml:"id"`
	Label   node.Text `json:"label" yaml:"label"`
	Measure string    `json:"measure,omitempty" yaml:"measure"`
	Figure  string    `json:"figure,omitempty" yaml:"figure"`
	AtLeast *int      `json:"at_least,omitempty" yaml:"at_least"`
	AtMost  *int      `json:"at_most,omitempty" yaml:"at_most"`
}

func (c PhaseCheck) of() string { return c.Measure + c.Figure }

// holds reports whether the check passes. An unknown value fails.
func (c PhaseCheck) holds(values map[string]float64) bool {
	v, known := values[c.of()]
	return known && (c.AtLeast == nil || v >= float64(*c.AtLeast)) && (c.AtMost == nil || v <= float64(*c.AtMost))
}

// Read parses and validates a roadmap. Errors name the offending key.
func Read(b []byte, pack *schema.Pack) (*Map, error) {
	m := &Map{}
	_, err := yamlfile.Read(FileName, b, m)
	if err == nil {
		err = m.check(pack)
	}
	if err != nil {
		return nil, node.Errorf(node.Invalid, "Tệp lộ trình có chỗ cần sửa: %v", "the roadmap has to be corrected: %v", err.Error())
	}
	return m, nil
}

func (m *Map) check(pack *schema.Pack) error {
	wrong := func(key, what string) error { return &yamlfile.Problem{File: FileName, Key: key, What: what} }
	seen := map[string]bool{}
	for i, p := range m.Phases {
		key := fmt.Sprintf("phases[%d]", i)
		m.Phases[i].Needs, m.Phases[i].Proof = append([]PhaseCheck{}, p.Needs...), append([]PhaseCheck{}, p.Proof...)
		for _, c := range slices.Concat(p.Needs, p.Proof) {
			_, figure := pack.Figure(c.Figure)
			switch {
			case c.ID == "" || seen[c.ID] || c.Label.VI == "" || p.Label.VI == "":
				return wrong(key, "a phase needs a label, and each check a label and an id of its own")
			case !(figure && c.Measure == "" || c.Figure == "" && measures[c.Measure] != nil):
				return wrong(key, fmt.Sprintf("%s: name one measure or one figure that exists", c.ID))
			case c.AtLeast == nil && c.AtMost == nil:
				return wrong(key, fmt.Sprintf("%s: give at_least or at_most", c.ID))
			}
			seen[c.ID] = true
		}
	}
	w := m.Waves
	switch {
	case len(m.Phases) == 0:
		return wrong("phases", "there is none")
	case slices.Min(append([]int{w.WorkDays, w.Well, w.LeastWell, w.Faults, w.FaultShare, w.SilentDays}, w.Shares...)) < 1 || w.Well > 100:
		return wrong("waves", "give every number, from 1; well is at most 100")
	}
	return nil
}

// toLeave returns the checks for advancing from a phase: its proof, and the next phase's needs.
func (m *Map) toLeave(phase int) []PhaseCheck {
	if phase >= len(m.Phases) {
		return m.Phases[len(m.Phases)-1].Proof
	}
	return slices.Concat(m.Phases[phase-1].Proof, m.Phases[phase].Needs)
}

// proved returns the last phase that values prove together with all before it, or else the first phase.
func (m *Map) proved(values map[string]float64) int {
	for i, p := range m.Phases {
		if slices.ContainsFunc(p.Proof, func(c PhaseCheck) bool { return !c.holds(values) }) {
			return max(1, i)
		}
	}
	return len(m.Phases)
}

// pagesAfter lists the pages that later phases bring.
func (m *Map) pagesAfter(phase int) string {
	var pages []string
	for _, p := range m.Phases[phase:] {
		pages = append(pages, p.Pages...)
	}
	return strings.Join(pages, " ")
}

func (m *Map) figures() (ids []string) {
	for _, p := range m.Phases {
		for _, c := range slices.Concat(p.Needs, p.Proof) {
			if c.Figure != "" && !slices.Contains(ids, c.Figure) {
				ids = append(ids, c.Figure)
			}
		}
	}
	return ids
}
