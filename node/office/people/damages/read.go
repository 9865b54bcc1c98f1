package damages

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/collation"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// Records is the part of the engine that the list is read from. It must hide no record.
type Records interface {
	EachHeld(*schema.Collection, crdt.Scope, func(engine.Held)) error
	GetHeld(*schema.Collection, crdt.RecordID) (engine.Held, error)
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	HeldHeads(crdt.Scope) (map[crdt.LogID]crdt.Head, error)
	Revision(collection string) uint64
}

// Disaster is one of an office's disasters.
type Disaster struct {
	ID, FirstDay string
	// Wanted is set for those whose list is read. They are several after a merge.
	Wanted bool
	// Unused is set if the office was asked about it, but has neither begun nor answered it.
	Unused bool
}

// List has the households of one disaster, by hamlet and given name.
type List struct {
	Households []*Household
	// Strays counts the entries whose day belongs to no disaster at all.
	Strays int
	// Version names the saves that the register was read from, and Held all that the machine has.
	Version, Held Version
}

// DayOf returns the day of the disaster as an entry gives it, and whether the list has that entry.
func (l List) DayOf(entry crdt.RecordID) (date string, listed bool) {
	for _, h := range l.Households {
		for _, e := range h.Entries {
			if e.ID == entry {
				return day.Get(e.Values), true
			}
		}
	}
	return "", false
}

// Read returns the list of the wanted disasters. It checks nobody's rights.
func Read(ctx context.Context, from Records, pack *schema.Pack, scope crdt.Scope, all []Disaster) (List, error) {
	c, kept := pack.Collection(Collection)
	if !kept {
		return List{}, nil
	}
	heads, err := from.HeldHeads(scope) // This comes first, so that the version claims no save that wasn't read.
	if err != nil {
		return List{}, err
	}
	register, err := Open(ctx, from, c, scope)
	if err != nil {
		return List{}, err
	}
	var list List
	list.Version, list.Held = versions(register.records, heads)
	entries := make([]Entry, 0, len(register.records))
	byNamed := map[[2]string][]Disaster{}
	for _, id := range derived.InOrder(register.records) {
		record := register.records[id]
		named := [2]string{day.Get(record.Values), disaster.Get(record.Values)}
		possible, known := byNamed[named]
		if !known {
			possible = disastersOf(record.Values, all)
			byNamed[named] = possible
		}
		if len(possible) == 0 && !record.Deleted {
			list.Strays++
		}
		wanted := slices.IndexFunc(possible, func(d Disaster) bool { return d.Wanted })
		if wanted < 0 || record.entry == nil {
			continue
		}
		e := *record.entry
		e.Values = maps.Clone(e.Values)
		if e.unassigned = slices.ContainsFunc(possible, func(d Disaster) bool { return !d.Wanted }); e.unassigned {
			// Settling the household saves these.
			e.Values[disaster.Name()], e.Values[day.Name()] = possible[wanted].ID, possible[wanted].FirstDay
		}
		entries = append(entries, e)
	}
	list.Households = combine(pack, entries)
	sortHouseholds(list.Households)
	return list, nil
}

// Find returns the first household that a new entry may be about, or nil.
func (l List) Find(pack *schema.Pack, values map[string]any) *Household {
	name := names.Key(head.Get(values))
	place := households.HamletName(pack, pack.Successors.Hamlets.Successor(hamlet.Get(values)))
	for _, h := range l.Households {
		if name == "" || name != h.Entries[0].name {
			continue
		}
		isNear := place == "" || h.Hamlet == "" || names.Same(place, h.Hamlet)
		if isNear && !(Entry{Values: values}).hasOtherHead(h) {
			return h
		}
	}
	return nil
}

// ByEntry returns each entry's household.
func (l List) ByEntry() map[crdt.RecordID]*Household {
	byEntry := make(map[crdt.RecordID]*Household, len(l.Households))
	for _, h := range l.Households {
		for _, e := range h.Entries {
			byEntry[e.ID] = h
		}
	}
	return byEntry
}

// With returns the list with a further household, whose entry was just saved.
func (l List) With(view *engine.View, hamlet string) List {
	h := &Household{Entries: []Entry{entryOf(view)}, Values: view.Values, Hamlet: hamlet}
	l.Households = append(slices.Clip(l.Households), h)
	return l
}

func entryOf(view *engine.View) Entry {
	e := Entry{ID: view.ID, Values: maps.Clone(view.Values), Deleted: view.Edited, rivals: map[string][]any{}}
	name := head.Get(e.Values)
	e.name, e.accented = names.Key(name), names.HasAccents(name)
	e.order = collation.Key(name[strings.LastIndex(name, " ")+1:] + " " + name)
	if picks := view.Cells[listed.Name()].Siblings; len(picks) > 0 {
		e.tied = picks[0].Officer == engine.CopyAuthor
	}
	for _, field := range view.Conflicts {
		for _, sibling := range view.Cells[field].Siblings {
			e.rivals[field] = append(e.rivals[field], sibling.Value)
		}
	}
	return e
}

func sortHouseholds(all []*Household) {
	keys := map[string][]byte{}
	for _, h := range all {
		if keys[h.Hamlet] == nil {
			keys[h.Hamlet] = collation.NumericKey(h.Hamlet)
		}
	}
	slices.SortStableFunc(all, func(a, b *Household) int {
		if a.Hamlet != b.Hamlet {
			return cmp.Or(bytes.Compare(keys[a.Hamlet], keys[b.Hamlet]), cmp.Compare(a.Hamlet, b.Hamlet))
		}
		return bytes.Compare(a.Entries[0].order, b.Entries[0].order)
	})
}

// An entry that names no disaster can belong to one from earlyDays before its first day until longestDays after it.
const earlyDays, longestDays = 3, 30

// disastersOf returns the disasters that an entry may belong to. That is the one that it names, unless an officer has
// changed its day since. An entry from an import or an earlier release has only a day.
func disastersOf(values map[string]any, all []Disaster) []Disaster {
	ids := strings.Fields(disaster.Get(values)) // They are several if it was entered while they were merged.
	named := slices.DeleteFunc(slices.Clone(all), func(d Disaster) bool { return !slices.Contains(ids, d.ID) })
	if slices.ContainsFunc(named, func(d Disaster) bool { return d.ID == ids[0] && d.FirstDay == day.Get(values) }) {
		return named
	}
	var firstDays []string
	for _, d := range all {
		if !d.Unused || d.FirstDay == day.Get(values) {
			firstDays = append(firstDays, d.FirstDay)
		}
	}
	nearest := nearestDay(day.Get(values), firstDays)
	possible := slices.DeleteFunc(slices.Clone(all), func(d Disaster) bool { return d.FirstDay != nearest })
	if used := slices.DeleteFunc(slices.Clone(possible), func(d Disaster) bool { return d.Unused }); len(used) > 0 {
		return used
	}
	return possible
}

// nearestDay returns the first day of the last disaster that had begun by a day, or "" if there is no recent one.
// A disaster that is about to begin is preferred if it is nearer, since officers differ on which night it began.
func nearestDay(day string, firstDays []string) string {
	date, err := time.Parse(time.DateOnly, day)
	if err != nil {
		return ""
	}
	for distance := range longestDays + 1 {
		if before := date.AddDate(0, 0, -distance).Format(time.DateOnly); slices.Contains(firstDays, before) {
			return before
		}
		after := date.AddDate(0, 0, distance).Format(time.DateOnly)
		if distance <= earlyDays && slices.Contains(firstDays, after) {
			return after
		}
	}
	return ""
}
