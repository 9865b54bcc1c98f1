// Package damages reads the register of the households that a disaster has hit.
//
// Officers fill it in on machines that are apart, so one household may have several entries. They are combined when
// they are read, and never in the store: all machines get the same list without anybody's decision, and an officer can
// separate namesakes again without a loss.
package damages

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/base/collation"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/names"
	"github.com/vungxa/vungxa/node/internal/people/households"
	"github.com/vungxa/vungxa/node/schema"
)

// Collection is the register's ID in the pack.
const Collection = "damages"

const (
	head     fields.Text   = "ChuHo"
	day      fields.Text   = "Ngay"
	listed   fields.Text   = households.FieldHousehold
	hamlet   fields.Text   = households.FieldHamlet
	born     fields.Number = "NamSinh"
	separate fields.Flag   = "HoKhac"
	house    fields.Text   = "Nha"
	note     fields.Text   = "GhiChu"
)

// uncompared are the fields in which the entries of one household may differ without a question.
var uncompared = []string{head.Name(), day.Name(), hamlet.Name(), separate.Name()}

// An entry can belong to a disaster from earlyDays before its first day until longestDays after it.
const earlyDays, longestDays = 3, 30

// Entry is a record of the register.
type Entry struct {
	ID     crdt.RecordID
	Values map[string]any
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

// List has the households of one disaster, by hamlet and given name.
type List struct {
	Households []*Household
	// Strays counts the entries whose day belongs to no disaster at all.
	Strays int
}

// Read returns the list of the disaster that began on a day. firstDays has the first day of each of the office's
// disasters. It checks nobody's rights.
func Read(from households.Reader, pack *schema.Pack, firstDay string, firstDays []string) (list List, err error) {
	var entries []Entry
	err = from.EachRecord(Collection, func(id crdt.RecordID, _ int64, values map[string]any) error {
		switch disasterOf(day.Get(values), firstDays) {
		case firstDay:
			entries = append(entries, Entry{id, maps.Clone(values)})
		case "":
			list.Strays++
		}
		return nil
	})
	list.Households = combine(pack, entries)
	slices.SortStableFunc(list.Households, func(a, b *Household) int {
		if a.Hamlet != b.Hamlet {
			order := bytes.Compare(collation.NumericKey(a.Hamlet), collation.NumericKey(b.Hamlet))
			return cmp.Or(order, cmp.Compare(a.Hamlet, b.Hamlet))
		}
		return bytes.Compare(a.sortKey(), b.sortKey())
	})
	return list, err
}

func (h *Household) sortKey() []byte {
	name := head.Get(h.Values)
	return collation.Key(name[strings.LastIndex(name, " ")+1:] + " " + name)
}

// disasterOf returns the first day of the last disaster that had begun by a day, or "" if there is no recent one.
// A disaster that is about to begin is preferred if it is nearer, since officers differ on which night it began.
func disasterOf(day string, firstDays []string) string {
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

// combine groups entries by household. A typed entry joins a household only if it fits exactly one.
func combine(pack *schema.Pack, entries []Entry) (all []*Household) {
	// The best known come first, so that a vague entry meets all its candidates. No clock has a part in the order.
	slices.SortFunc(entries, func(a, b Entry) int {
		return cmp.Or(b.certainty()-a.certainty(), bytes.Compare(a.ID[:], b.ID[:]))
	})
	byID, byName, spellings := map[string]*Household{}, map[string][]*Household{}, map[string]string{}
	for _, e := range entries {
		id, name := listed.Get(e.Values), names.Key(head.Get(e.Values))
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
		if id == "" && len(h.Entries) > 1 && (place == "") != (h.Hamlet == "") {
			h.markDiffering(hamlet.Name()) // It may be a namesake from another hamlet.
		}
		h.Hamlet = cmp.Or(h.Hamlet, place)
	}
	return all
}

// certainty ranks how well an entry identifies its household.
func (e Entry) certainty() (rank int) {
	v := e.Values
	accented := hasAccents(head.Get(v))
	for _, holds := range []bool{listed.Has(v), !separate.Get(v), hamlet.Has(v), born.Has(v), accented} {
		rank *= 2
		if holds {
			rank++
		}
	}
	return rank
}

func hasAccents(name string) bool { return !names.SameWithAccents(name, names.Folded(name)) }

// hasOtherHead reports whether the accents or the year of birth tell the entry's head from a namesake.
func (e Entry) hasOtherHead(h *Household) bool {
	for _, other := range h.Entries {
		a, b := head.Get(e.Values), head.Get(other.Values)
		if names.Same(a, b) && hasAccents(a) && hasAccents(b) && !names.SameWithAccents(a, b) {
			return true
		}
	}
	return born.Has(e.Values) && born.Has(h.Values) && born.Get(e.Values) != born.Get(h.Values)
}

func (h *Household) add(e Entry) {
	h.Entries = append(h.Entries, e)
	for _, field := range slices.Sorted(maps.Keys(e.Values)) {
		value, before := e.Values[field], h.Values[field]
		if before == nil {
			h.Values[field] = value
		}
		if before == nil || value == nil || value == before || slices.Contains(uncompared, field) {
			continue
		}
		h.markDiffering(field)
		if amount(value) > amount(before) || field == house.Name() && house.Get(e.Values) > house.Get(h.Values) {
			h.Values[field] = value
		}
		if field == note.Name() {
			h.Values[field] = h.notes()
		}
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
