package lists

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// record is a stored household, resident, review or payment, with what matching needs of it.
type record struct {
	person
	id             households.ID
	value          households.Record
	madeMS         int64
	byHand, erased []string // fields
	deleted        bool
	matched        bool

	household households.ID // of a resident or a review
	isHead    bool
	isMerged  bool      // another record counts for this resident, or for each member of this household
	code      string    // of a household
	members   []*record // of a household
}

// isByHand reports whether an officer wrote a field. The date and the year of birth count as one field.
func (s *record) isByHand(field string) bool {
	if field == "NgaySinh" || field == "NamSinh" {
		return slices.Contains(s.byHand, "NgaySinh") || slices.Contains(s.byHand, "NamSinh")
	}
	return slices.Contains(s.byHand, field)
}

const fieldNote = "GhiChu"

// noteAfter returns a record's note once a list has had its say. An officer's note stays, and so does what a list of
// another kind has noted. An earlier list's stays while the new one has none, unless it tells of a death.
func (p *planner) noteAfter(s *record, stored, listed string) string {
	reported, rest := households.SplitNote(stored)
	switch died, _ := households.DeathIn(rest); {
	case s.isByHand(fieldNote) && stored != "":
		return stored
	case p.kind == households.PovertyList:
		reported = cut(listed, maxNote/2)
	case listed != "" || died:
		rest = listed
	}
	return cut(households.JoinNote(reported, rest), maxNote)
}

// register is the records of a collection.
type register struct {
	collection string
	byID       map[households.ID]*record
	live       []*record // neither deleted nor erased, in the order of their IDs
	deleted    candidates
	erased     []*record
}

func (p *planner) load(collection string) (*register, error) {
	in := &register{collection: collection}
	c, _ := p.pack.Collection(collection)
	stored := cmp.Or(p.kept[collection], &storedRecords{})
	if err := stored.update(p.engine, c, p.scope); err != nil {
		stored.devices = nil
		return nil, err
	}
	var deleted []*record
	copies := make([]record, len(stored.all)) // Matching changes them.
	in.byID, in.live = make(map[households.ID]*record, len(copies)), make([]*record, 0, len(copies))
	for i, original := range stored.all {
		s := &copies[i]
		*s = *original
		s.hamletToday = p.successor(s.hamlet)
		if p.merged.Whereabouts(s.id) == s.id { // A record that was merged away still shows which households are one.
			s.household = p.merged.Home(s.household)
		}
		switch in.byID[s.id] = s; {
		case s.isErased():
			in.erased = append(in.erased, s)
		case s.deleted:
			deleted = append(deleted, s)
		default:
			in.live = append(in.live, s)
		}
	}
	in.deleted = indexOf(deleted)
	return in, nil
}

// storedRecords has a collection's records as of one revision.
type storedRecords struct {
	revision uint64
	all      []*record                     // in the order of their IDs
	devices  map[households.ID]crdt.Device // that created them, as far as they were needed; nil until all are read
}

// update reads the records that have changed, and at first all of them.
func (r *storedRecords) update(from *engine.Engine, c *schema.Collection, scope crdt.Scope) error {
	find := func(id households.ID) (int, bool) {
		return slices.BinarySearchFunc(r.all, id[:], func(s *record, id []byte) int { return bytes.Compare(s.id[:], id) })
	}
	add := func(held engine.Held) {
		at, _ := find(held.ID)
		r.all = slices.Insert(r.all, at, recordOf(c.ID, held))
	}
	changed, now, known := from.ChangedSince(c.ID, r.revision)
	if r.revision = now; r.devices == nil || !known {
		r.all, r.devices = nil, map[households.ID]crdt.Device{}
		return from.EachHeld(c, scope, add)
	}
	for _, id := range changed {
		if at, found := find(id); found {
			r.all = slices.Delete(r.all, at, at+1)
		}
		delete(r.devices, id)
		if held, err := from.GetHeld(c, id); err == nil && cmp.Or(scope, held.Scope) == held.Scope {
			add(held)
		} else if err != nil && node.CodeOf(err) != node.NotFound {
			return err
		}
	}
	return nil
}

// isErased reports whether a resident or a payee has lost her name, which nothing but an erasure takes away.
func (s *record) isErased() bool {
	switch s.value.(type) {
	case households.Resident, households.Payment:
		return s.name == "" && (!s.deleted || len(s.erased) > 0)
	}
	return false
}

func recordOf(collection string, held engine.Held) *record {
	s := &record{id: held.ID, madeMS: held.MadeMS, byHand: held.ByHand, erased: held.Erased, deleted: held.Deleted}
	switch collection {
	case households.Households:
		h := households.HouseholdOf(held.ID, held.Values)
		s.value, s.name, s.hamlet, s.code = h, h.Head, h.Hamlet, h.Number
	case households.Residents:
		r := households.ResidentOf(held.ID, held.Values)
		s.value, s.household, s.isHead = r, r.Household, r.Relation == households.RelationHead
		s.person = person{name: r.Name, born: r.Born, sex: r.Sex, number: schema.Number(r.Number), hamlet: r.Hamlet}
	case households.Reviews:
		r := households.ReviewOf(held.ID, held.Values)
		s.value, s.household, s.person = r, r.Household, person{name: r.Name, born: r.Born, hamlet: r.Hamlet}
	case households.Payments:
		r := households.PaymentOf(held.ID, held.Values)
		s.value = r
		s.person = person{name: r.Name, born: r.Born, sex: r.Sex, number: schema.Number(r.Number), hamlet: r.Hamlet}
	}
	s.key = names.Key(s.name)
	return s
}

// loadHouseholds reads the households with their members.
func (p *planner) loadHouseholds() (err error) {
	if p.households, err = p.load(households.Households); err != nil {
		return err
	}
	if p.residents, err = p.load(households.Residents); err != nil {
		return err
	}
	for _, s := range p.residents.live {
		s.isMerged = p.merged.Whereabouts(s.id) != s.id
		if home := p.households.byID[s.household]; home != nil {
			home.isMerged = s.isMerged && (home.isMerged || home.members == nil)
			home.members = append(home.members, s)
		}
	}
	return nil
}
