// Package lineage resolves which administrative procedure has replaced which. It answers two questions.
//
// What a code means depends on no day: a dossier under a successor's code is a death registration whenever it was
// received ([Map.Chain], [Map.Among]). Which code the counter uses depends on the day of receipt ([Map.CurrentOn]).
//
// Rules from several hands may contradict each other, so any links are valid input. A procedure has one predecessor.
// Of two successors the later one is used, and in a circle the latest link wins.
package lineage

import (
	"cmp"
	"maps"
	"slices"
)

// Link says that the procedure New replaces Old for dossiers that are received on some days.
type Link struct {
	Old, New    string
	From, Until string // empty for no limit; a link whose Until is before its From was withdrawn
}

func (l Link) holdsOn(day string) bool { return l.From <= day && (l.Until == "" || day <= l.Until) }

// Map holds the replacements. It never changes, and a nil Map has none.
type Map struct {
	links       []Link
	predecessor map[string]string
}

// New returns the Map of some links, which come in order of increasing precedence.
func New(links []Link) *Map {
	if len(links) == 0 {
		return nil
	}
	m := &Map{links: links, predecessor: map[string]string{}}
	for _, link := range links {
		m.predecessor[link.New] = link.Old
	}
	return m
}

// Equal reports whether two maps have the same links.
func (m *Map) Equal(other *Map) bool {
	return m == other || m != nil && other != nil && slices.Equal(m.links, other.links)
}

// Successors returns the codes that have a predecessor, in ascending order.
func (m *Map) Successors() []string {
	if m == nil {
		return nil
	}
	return slices.Sorted(maps.Keys(m.predecessor))
}

// Chain returns a code and then its predecessors, the nearest first.
func (m *Map) Chain(code string) []string {
	chain := []string{code}
	for m != nil && m.predecessor[code] != "" && !slices.Contains(chain, m.predecessor[code]) {
		code = m.predecessor[code]
		chain = append(chain, code)
	}
	return chain
}

// Among returns the known code that a code is or descends from, or "" if there is none.
func (m *Map) Among(code string, known ...string) string {
	for _, former := range m.Chain(code) {
		if slices.Contains(known, former) {
			return former
		}
	}
	return ""
}

// WithSuccessors returns some codes and all that descend from them.
func (m *Map) WithSuccessors(codes ...string) []string {
	all := slices.Clone(codes)
	for _, code := range m.Successors() {
		if known := m.Among(code, codes...); known != "" && known != code {
			all = append(all, code)
		}
	}
	return all
}

// CurrentOn returns the code that stands in place of the given one on a day, which may be that code itself.
func (m *Map) CurrentOn(day, code string) string { return cmp.Or(m.ReplacedOn(day)[code].New, code) }

// ReplacedOn returns the codes that are replaced on a day, each with the last link of its chain.
func (m *Map) ReplacedOn(day string) map[string]Link {
	if m == nil {
		return nil
	}
	replaced, seen := map[string]Link{}, map[string]bool{}
	for _, link := range slices.Backward(m.links) {
		// A link only ever leads to a code that isn't replaced yet, so no circle can form.
		if _, gone := replaced[link.New]; gone || seen[link.New] || !link.holdsOn(day) {
			continue
		}
		seen[link.New] = true
		for _, old := range m.Chain(link.Old) {
			if _, gone := replaced[old]; !gone && old != link.New {
				replaced[old] = link
			}
		}
	}
	for old, link := range replaced {
		for replaced[link.New].New != "" {
			link = replaced[link.New]
		}
		replaced[old] = link
	}
	return replaced
}
