// Package damages reads the register of the households that a disaster has hit.
//
// Officers fill it in on machines that are apart, so one household may have several entries. They are combined when
// they are read, and never in the store: all machines get the same list without anybody's decision, and an officer can
// separate namesakes again without a loss.
//
// Two picked entries are one household if the same one was picked. A typed entry joins another if their names agree,
// and neither hamlet nor year of birth differs. One that fits several namesakes counts as a further household. Only an
// erasure, which takes the names, stores the result.
package damages

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Collection is the register's ID in the pack.
const Collection = "damages"

const (
	head     fields.Text   = "ChuHo"
	day      fields.Text   = "Ngay"
	disaster fields.Text   = "Dot"
	listed   fields.Text   = households.FieldHousehold
	hamlet   fields.Text   = households.FieldHamlet
	born     fields.Number = "NamSinh"
	separate fields.Flag   = "HoKhac"
	house    fields.Text   = "Nha"
	note     fields.Text   = "GhiChu"
)

// uncompared are the fields in which the entries of one household may differ without a question.
var uncompared = []string{head.Name(), day.Name(), disaster.Name(), hamlet.Name(), separate.Name()}

// Entry is a record of the register.
type Entry struct {
	ID     crdt.RecordID
	Values map[string]any
	// Deleted is set if one machine has deleted it while another edited it.
	Deleted bool

	rivals     map[string][]any // the values that machines gave a field while they were apart
	unassigned bool             // it may belong to another disaster instead
	tied       bool             // it was typed, and an erasure has stored its household
	rank       int              // its certainty, while entries are combined

	// These follow from the head's name, and are worked out once for each change of the entry.
	name     string // its key
	order    []byte // by given name
	accented bool
}

// valuesOf returns all that the entry says in a field.
func (e Entry) valuesOf(field string) []any {
	if len(e.rivals[field]) == 0 && e.Values[field] != nil {
		return []any{e.Values[field]}
	}
	return e.rivals[field]
}

// Household is what the entries of one household say together.
type Household struct {
	Entries []Entry
	// Values has the greatest of each number, the worst damage to the house and all the notes, and otherwise the first
	// entry's values.
	Values map[string]any
	// Differing names the fields in which the entries contradict each other.
	Differing []string
	// Hamlet is the hamlet's name today.
	Hamlet string
	// Namesake is set if another household of the hamlet has a head of the same name.
	Namesake bool
}

// combine groups entries by household. A typed entry joins a household only if it fits exactly one.
func combine(pack *schema.Pack, entries []Entry) (all []*Household) {
	// The best known come first, so that a vague entry meets all its candidates. No clock has a part in the order.
	for i, e := range entries {
		entries[i].rank = e.certainty()
	}
	slices.SortFunc(entries, func(a, b Entry) int { return cmp.Or(b.rank-a.rank, bytes.Compare(a.ID[:], b.ID[:])) })
	byID, byName, spellings := map[string]*Household{}, make(map[string][]*Household, len(entries)), map[string]string{}
	for _, e := range entries {
		id, name := listed.Get(e.Values), e.name
		place := households.HamletName(pack, pack.Successors.Hamlets.Successor(hamlet.Get(e.Values)))
		if _, known := pack.CodeLists[schema.HamletList].Item(hamlet.Get(e.Values)); !known {
			place = cmp.Or(spellings[names.Key(place)], place)
		}
		spellings[names.Key(place)] = place

		namesakes := slices.DeleteFunc(slices.Clone(byName[name]), func(h *Household) bool {
			return name == "" || place != "" && h.Hamlet != "" && !names.Same(place, h.Hamlet)
		})
		fitting := slices.DeleteFunc(slices.Clone(namesakes), e.hasOtherHead)
		h := byID[id]
		if id == "" && len(fitting) == 1 && !separate.Get(e.Values) && !separate.Get(fitting[0].Values) {
			h = fitting[0]
		}
		if h == nil {
			h = &Household{Values: map[string]any{}, Namesake: len(namesakes) > 0}
			all, byName[name] = append(all, h), append(byName[name], h)
			for _, other := range namesakes {
				other.Namesake = true
			}
		}
		if id != "" {
			byID[id] = h
		}
		h.add(e)
		if !e.isPicked() && len(h.Entries) > 1 && (place == "") != (h.Hamlet == "") {
			h.markDiffering(hamlet.Name()) // It may be a namesake from another hamlet.
		}
		h.Hamlet = cmp.Or(h.Hamlet, place)
	}
	return all
}

func (e Entry) isPicked() bool { return listed.Has(e.Values) && !e.tied }

// certainty ranks how well an entry identifies its household.
func (e Entry) certainty() (rank int) {
	v := e.Values
	for _, holds := range []bool{e.isPicked(), e.tied, !separate.Get(v), hamlet.Has(v), born.Has(v), e.accented} {
		rank *= 2
		if holds {
			rank++
		}
	}
	return rank
}

// hasOtherHead reports whether the accents or the year of birth tell the entry's head from a namesake.
func (e Entry) hasOtherHead(h *Household) bool {
	for _, other := range h.Entries {
		if names.AccentsDiffer(head.Get(e.Values), head.Get(other.Values)) {
			return true
		}
	}
	return born.Has(e.Values) && born.Has(h.Values) && born.Get(e.Values) != born.Get(h.Values)
}

func (h *Household) add(e Entry) {
	h.Entries = append(h.Entries, e)
	var compared []string
	for field, value := range e.Values {
		if h.Values[field] == nil {
			h.Values[field] = value
		} else {
			compared = append(compared, field)
		}
	}
	slices.Sort(compared)
	for _, field := range compared {
		h.addValue(field, e.Values[field])
	}
	for _, field := range slices.Sorted(maps.Keys(e.rivals)) {
		for _, value := range e.rivals[field] {
			h.addValue(field, value)
		}
		if !slices.Contains(uncompared, field) {
			h.markDiffering(field)
		}
	}
	if e.unassigned {
		h.markDiffering(disaster.Name())
		h.markDiffering(day.Name())
	}
}

func (h *Household) addValue(field string, value any) {
	before := h.Values[field]
	if before == nil {
		h.Values[field] = value
	}
	if before == nil || value == nil || value == before || slices.Contains(uncompared, field) {
		return
	}
	h.markDiffering(field)
	class, _ := value.(string)
	if amount(value) > amount(before) || field == house.Name() && class > house.Get(h.Values) {
		h.Values[field] = value
	}
	if field == note.Name() {
		h.Values[field] = h.notes()
	}
}

// notes joins the entries' different notes, so that settling the household loses none of them.
func (h *Household) notes() string {
	var all []string
	for _, e := range h.Entries {
		for text := range strings.SplitSeq(note.Get(e.Values), "; ") {
			if text != "" && !slices.Contains(all, text) {
				all = append(all, text)
			}
		}
	}
	return strings.Join(all, "; ")
}

func (h *Household) markDiffering(field string) {
	if !slices.Contains(h.Differing, field) {
		h.Differing = append(h.Differing, field)
	}
}

// amount returns a stored number, or 1 for a ticked box.
func amount(value any) int64 {
	if ticked, _ := value.(bool); ticked {
		return 1
	}
	if n, ok := value.(schema.Fixed); ok {
		return int64(n)
	}
	n, _ := value.(int64)
	return n
}
