package damages

import (
	"bytes"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file keeps a list's households as they are when an erasure takes the names that tell them apart.
//
// The entries are tied by the field that names a picked household, so that earlier releases count them alike.

// Ties returns the changes after which the list has the same households when some entries are erased. Two machines that
// do so for one order write the same.
func (l List) Ties(pack *schema.Pack, erasing map[crdt.RecordID]bool) (changes []engine.Change) {
	ties := map[crdt.RecordID]string{}
	for count := -1; count != len(changes); { // Tying one household can change whom a namesake's entry fits.
		count = len(changes)
		after := l.regrouped(pack, erasing, ties)
		for _, h := range l.Households {
			first := after[h.Entries[0].ID]
			hasLeft := func(e Entry) bool { return after[e.ID] != first }
			if len(first.Entries) == len(h.Entries) && !slices.ContainsFunc(h.Entries, hasLeft) {
				continue
			}
			for _, e := range h.Entries {
				if !listed.Has(e.Values) && ties[e.ID] == "" && !e.Deleted { // A deleted one takes no change.
					ties[e.ID] = h.tie(erasing)
					values := map[string]any{listed.Name(): ties[e.ID]}
					changes = append(changes, engine.Change{Collection: Collection, Record: &e.ID, Values: values})
				}
			}
		}
	}
	return changes
}

// regrouped returns each entry's household as it would be after an erasure, with some ties.
func (l List) regrouped(
	pack *schema.Pack, erasing map[crdt.RecordID]bool, ties map[crdt.RecordID]string,
) map[crdt.RecordID]*Household {
	c, _ := pack.Collection(Collection) // The list was read by it.
	var entries []Entry
	for _, h := range l.Households {
		for _, e := range h.Entries {
			if e.Values = maps.Clone(e.Values); ties[e.ID] != "" {
				e.Values[listed.Name()], e.tied = ties[e.ID], true
			}
			if erasing[e.ID] {
				for _, f := range c.PersonalFields() {
					delete(e.Values, f.Name)
				}
				e.name, e.accented = "", false
			}
			entries = append(entries, e)
		}
	}
	return List{Households: combine(pack, entries)}.ByEntry()
}

// tie returns the household that was picked, or else the ID of one of the entries. An erased one is preferred, because
// every machine with the order knows of it.
func (h *Household) tie(erasing map[crdt.RecordID]bool) string {
	if listed.Has(h.Values) {
		return listed.Get(h.Values)
	}
	candidates := slices.DeleteFunc(slices.Clone(h.Entries), func(e Entry) bool { return !erasing[e.ID] })
	if len(candidates) == 0 {
		candidates = h.Entries
	}
	return slices.MinFunc(candidates, func(a, b Entry) int { return bytes.Compare(a.ID[:], b.ID[:]) }).ID.String()
}

// Around returns the list of a disaster that would have begun on an entry's day.
func Around(ctx context.Context, from Records, pack *schema.Pack, entry crdt.RecordID) (List, error) {
	view, err := from.Get(ctx, Collection, entry)
	if err != nil {
		return List{}, err
	}
	return Read(ctx, from, pack, view.Scope, []Disaster{{FirstDay: day.Get(view.Values), Wanted: true}})
}

// Join returns the changes that make one household of those that have some entries, whatever their names are. It leaves
// out those that an officer has told apart. Two machines that join the same entries write the same.
func (l List) Join(ids []crdt.RecordID) (changes []engine.Change) {
	joined, count := &Household{Values: map[string]any{}}, 0
	for _, h := range l.Households {
		isNamed := slices.ContainsFunc(h.Entries, func(e Entry) bool { return slices.Contains(ids, e.ID) })
		if isNamed && !separate.Get(h.Values) {
			count++
			for _, e := range h.Entries {
				joined.add(e)
			}
		}
	}
	for _, e := range joined.Entries {
		if count > 1 && !listed.Has(e.Values) && !e.Deleted { // A deleted one takes no change.
			values := map[string]any{listed.Name(): joined.tie(nil)}
			changes = append(changes, engine.Change{Collection: Collection, Record: &e.ID, Values: values})
		}
	}
	return changes
}
