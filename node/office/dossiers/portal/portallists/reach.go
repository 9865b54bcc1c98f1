package portallists

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ShortSource is a source whose lists begin after a period does, or end before it. One that does both is named twice.
type ShortSource struct {
	Name    string    `json:"name" doc:"The source's name."`
	From    string    `json:"from,omitempty" doc:"The first day that its lists reach, if the beginning is missing."`
	Until   string    `json:"until" doc:"The last day, if the end is missing. Empty, without from: none was complete."`
	Commune string    `json:"commune,omitempty" doc:"Its commune's name, where several communes have lists."`
	Recent  bool      `json:"recent,omitempty" doc:"The period is running, and the list is at most a week old."`
	Says    node.Text `json:"says" doc:"The same in a sentence."`
}

// Described returns s with its sentence.
func (s ShortSource) Described() ShortSource {
	name := s.Name
	if s.Commune != "" {
		name += " (" + s.Commune + ")"
	}
	day, err := time.Parse(time.DateOnly, cmp.Or(s.From, s.Until))
	switch shown := day.Format("02/01/2006"); {
	case err != nil:
		s.From, s.Until = "", ""
		s.Says = node.Textf("Số liệu từ %s chưa đầy đủ.", "No list from %s has been complete.", name)
	case s.From != "":
		s.Says = node.Textf("Số liệu từ %s chỉ có từ ngày %s.", "The lists from %s begin only on %s.", name, shown)
	default:
		s.Says = node.Textf("Số liệu từ %s mới có đến ngày %s.", "The lists from %s reach only to %s.", name, shown)
	}
	return s
}

// Reach knows from when to when the lists of each source in use reach. It is the only judge of whether that falls short
// of a period. Days are written as 2026-12-31.
type Reach struct {
	now     time.Time
	sources map[string][]System // by scope
	pack    *schema.Pack
}

// ReadReach returns the reach of the lists of all communes whose records are here.
func ReadReach(records fields.Records, pack *schema.Pack, now time.Time) (Reach, error) {
	r := Reach{now.In(pack.Zone()), map[string][]System{}, pack}
	if !slices.ContainsFunc(pack.Collections, naturalkey.HasLists) {
		return r, nil
	}
	all, err := SystemsByScope(records)
	for scope, systems := range all {
		if systems = slices.DeleteFunc(systems, func(s System) bool { return s.Ended }); len(systems) > 0 {
			r.sources[string(scope)] = slices.SortedFunc(slices.Values(systems), compareSystems)
		}
	}
	return r, err
}

// Of narrows a reach to a count of some registers in some scopes, or with nil in all.
func (r Reach) Of(scopes []string, registers ...*schema.Collection) Reach {
	isListed := slices.ContainsFunc(registers, naturalkey.HasLists)
	r.sources = maps.Clone(r.sources)
	maps.DeleteFunc(r.sources, func(scope string, _ []System) bool {
		return !isListed || scopes != nil && !slices.Contains(scopes, scope)
	})
	return r
}

// OfFigures is like [Reach.Of] for the registers that some figures count.
func (r Reach) OfFigures(scopes []string, figures ...*schema.Figure) Reach {
	var registers []*schema.Collection
	for _, f := range figures {
		for _, count := range f.Counts() {
			registers = append(registers, count.Counted.Collection)
		}
	}
	return r.Of(scopes, registers...)
}

// byCommune returns the sources by today's communes. Of merged offices, the one that goes on importing stands for all.
func (r Reach) byCommune() map[string][]System {
	all := map[string][]System{}
	for _, scope := range slices.Sorted(maps.Keys(r.sources)) {
		code := r.pack.Successors.Communes.Successor(strings.TrimPrefix(scope, "c/"))
		if all[code] == nil || furthestBehind(r.sources[scope]) > furthestBehind(all[code]) {
			all[code] = r.sources[scope]
		}
	}
	return all
}

func furthestBehind(systems []System) (ms int64) {
	for _, s := range systems {
		if s.UntilMS > 0 {
			ms = min(cmp.Or(ms, s.UntilMS), s.UntilMS)
		}
	}
	return ms
}

// UntilMS returns how far the lists of the source that is furthest behind reach, or 0 if no list was complete.
func (r Reach) UntilMS() int64 {
	return furthestBehind(slices.Concat(slices.Collect(maps.Values(r.byCommune()))...))
}

// UntilByScope is like [Reach.UntilMS] for each office that imports lists.
func (r Reach) UntilByScope() map[crdt.Scope]int64 {
	all := map[crdt.Scope]int64{}
	for scope, systems := range r.sources {
		all[crdt.Scope(scope)] = furthestBehind(systems)
	}
	return all
}

// Short returns the sources that fall short of a period, for numbers that are only looked at.
func (r Reach) Short(from, to string) []ShortSource {
	return slices.DeleteFunc(r.ShortOnceFixed(from, to), func(s ShortSource) bool { return s.Recent })
}

// ShortOnceFixed is like Short for numbers that somebody may send or confirm, which no later list corrects. It also
// has the recent lists of a running period.
func (r Reach) ShortOnceFixed(from, to string) (short []ShortSource) {
	day := func(ms int64) string { return time.UnixMilli(ms).In(r.now.Location()).Format(time.DateOnly) }
	today, weekAgo := r.now.Format(time.DateOnly), r.now.AddDate(0, 0, -7).Format(time.DateOnly)
	hasEnded, communes := to < today, r.byCommune()
	for _, code := range slices.Sorted(maps.Keys(communes)) {
		for _, s := range communes[code] {
			source := ShortSource{Name: s.Name}
			if commune, ok := places.Member(code); ok && len(communes) > 1 {
				source.Commune = commune.Name
			}
			if begins := source; s.FromMS > 0 && from < day(s.FromMS) {
				begins.From = day(s.FromMS)
				short = append(short, begins.Described())
			}
			// A reach in the future counts as none, but only once the period has ended: this clock may be the slow one.
			if s.UntilMS > 0 && (s.UntilMS <= savetime.Horizon(r.now.UnixMilli()) || !hasEnded) {
				source.Until = day(s.UntilMS)
			}
			if source.Until < to {
				source.Recent = !hasEnded && (weekAgo <= source.Until || today < from)
				short = append(short, source.Described())
			}
		}
	}
	return short
}
