package hamletforms

import (
	"bytes"
	"cmp"
	"hash/crc32"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file keeps a little of each form, so that one more form doesn't have all others read again, and works out which
// forms replace which.

// row is what is kept of a form. It has nothing that anybody has typed.
type row struct {
	ID, Corrects, Record crdt.RecordID
	Own                  crdt.RecordID // the record that any machine would make of it
	Scope                crdt.Scope
	Hamlet, Form, Danger string
	State                string
	ReceivedMS           int64
	Erased               bool
	Who                  uint32 // a checksum of the name

	Says               toll
	Answered           bool // it has a number of casualties, which may be 0
	Reported, Unharmed bool
	Items              []string // of [note.item]
	Notes              []note   // those of the items that are about its record
	Compared           string
}

func rowOf(pack *schema.Pack, id crdt.RecordID, scope crdt.Scope, v map[string]any) row {
	r := row{
		ID: id, Corrects: idIn(forms.Corrects.Get(v)), Record: idIn(forms.Record.Get(v)), Scope: scope,
		Own: receivedOf(pack, id, v).ownID(scope), Hamlet: forms.Hamlet.Get(v), Form: forms.Form.Get(v),
		Danger: forms.Danger.Get(v), State: stateOf(v), ReceivedMS: forms.Received.Get(v), Erased: isErased(v),
		Who: crc32.ChecksumIEEE([]byte(names.Key(forms.Name.Get(v)))), Answered: answered(v) > 0,
		Reported: forms.Reported.Get(v), Unharmed: forms.Unharmed.Get(v), Compared: forms.Compared.Get(v),
		Items: slices.Sorted(slices.Values(forms.Notes.Get(v))),
	}
	if r.State == stateEntered {
		r.Notes = notesIn(r.Items, r.Record)
	}
	for i, field := range casualtyFields {
		r.Says[i] = damages.Exact(float64(field.Get(v)))
	}
	return r
}

// idIn returns the zero ID for a text that is none.
func idIn(text string) crdt.RecordID {
	if id, err := crdt.ParseRecordID(text); err == nil {
		return id
	}
	return crdt.RecordID{}
}

func (r row) isCorrection() bool { return r.Corrects != crdt.RecordID{} }

// tableOf follows a value for each form for which keep returns one.
func tableOf[T any](from *engine.Engine, key string, keep func(engine.Placed) (T, bool)) (map[crdt.RecordID]T, error) {
	read := func(only []crdt.RecordID, add func(crdt.RecordID, T)) error {
		var records fields.Records = from
		if only != nil {
			records = fields.Candidates{Of: from, Subsets: []subset.Subset{subset.Named{IDs: only}}}
		}
		return records.EachPlaced(Collection, func(form engine.Placed) error {
			if value, wanted := keep(form); wanted {
				add(form.ID, value)
			}
			return nil
		})
	}
	return derived.Table(derived.Of(from), key, []string{Collection}, read)
}

// index has some forms. Each form that they correct counts only if it is of the same hamlet and the same kind.
type index struct {
	pack *schema.Pack
	rows map[crdt.RecordID]row
	// replaced has the forms that a correction names, directly or not, unless that was returned. The value is true if
	// such a correction is entered.
	replaced map[crdt.RecordID]bool
	parents  map[crdt.RecordID]crdt.RecordID
	chains   map[chainKey][]row // without the first form of each
}

// chainKey names the first form of a chain, which may not have arrived.
type chainKey struct {
	place
	form  string
	first crdt.RecordID
}

// allForms returns the index of an office's forms.
func allForms(from *engine.Engine, pack *schema.Pack) (index, error) {
	rows, err := tableOf(from, "hamlet forms", func(f engine.Placed) (row, bool) {
		return rowOf(pack, f.ID, f.Scope, f.Values), !f.Forged
	})
	return newIndex(pack, rows), err
}

func newIndex(pack *schema.Pack, rows map[crdt.RecordID]row) index {
	x := index{pack, rows, map[crdt.RecordID]bool{}, map[crdt.RecordID]crdt.RecordID{}, map[chainKey][]row{}}
	corrections := x.where(row.isCorrection)
	for _, r := range corrections {
		old, here := rows[r.Corrects]
		// A phone chooses its IDs, so it could make a circle in which every form is replaced.
		isCircle := r.Corrects == r.ID || slices.Contains(x.ancestors(r.Corrects), r.ID)
		if !isCircle && (!here || old.Form == r.Form && x.placeOf(old) == x.placeOf(r)) {
			x.parents[r.ID] = r.Corrects
		}
	}
	for _, r := range corrections {
		if key := x.keyOf(r); key.first != r.ID {
			x.chains[key] = append(x.chains[key], r)
		}
		if r.State != stateReturned {
			for _, id := range x.ancestors(r.ID) {
				x.replaced[id] = x.replaced[id] || r.State == stateEntered
			}
		}
	}
	return x
}

// where returns some rows in the order of their IDs, which is the same on all machines.
func (x index) where(wanted func(row) bool) []row {
	var ids []crdt.RecordID
	for id, r := range x.rows {
		if wanted(r) {
			ids = append(ids, id)
		}
	}
	return x.inOrder(ids)
}

// inOrder sorts the IDs and not the rows, which are large.
func (x index) inOrder(ids []crdt.RecordID) []row {
	slices.SortFunc(ids, func(a, b crdt.RecordID) int { return bytes.Compare(a[:], b[:]) })
	some := make([]row, len(ids))
	for i, id := range ids {
		some[i] = x.rows[id]
	}
	return some
}

func (x index) placeOf(r row) place {
	return place{r.Scope, x.pack.Successors.HamletsIn(downlink.CommuneOf(r.Scope)).Successor(r.Hamlet)}
}

// ancestors returns the forms that one corrects, the nearest first. The last may not have arrived.
func (x index) ancestors(id crdt.RecordID) (ids []crdt.RecordID) {
	for id, ok := x.parents[id]; ok; id, ok = x.parents[id] {
		ids = append(ids, id)
	}
	return ids
}

func (x index) keyOf(r row) chainKey {
	ids := append([]crdt.RecordID{r.ID}, x.ancestors(r.ID)...)
	return chainKey{x.placeOf(r), r.Form, ids[len(ids)-1]}
}

// chain returns a form and all that corrections connect it with.
func (x index) chain(r row) []row {
	key := x.keyOf(r)
	if first, here := x.rows[key.first]; here {
		return append([]row{first}, x.chains[key]...)
	}
	return x.chains[key]
}

// firsts returns one form of each chain that has a wanted one.
func (x index) firsts(wanted func(row) bool) []row {
	ids := map[crdt.RecordID]bool{}
	for _, r := range x.rows {
		if wanted(r) {
			ids[x.chain(r)[0].ID] = true
		}
	}
	return x.inOrder(slices.Collect(maps.Keys(ids)))
}

func (x index) isReplaced(r row) bool {
	_, is := x.replaced[r.ID]
	return is
}

// waits reports whether an officer has yet to decide on a form. One that is replaced is decided with its correction.
func (x index) waits(r row) bool { return r.State == stateWaiting && !x.isReplaced(r) }

// inListOrder has the waiting forms first: dangers and casualties, and then the oldest. Of the others the newest lead.
func inListOrder(a, b row) int {
	order := func(r row) (rank int, at int64) {
		switch {
		case r.State != stateWaiting:
			return 2, -r.ReceivedMS
		case r.isUrgent():
			return 0, r.ReceivedMS
		}
		return 1, r.ReceivedMS
	}
	rankA, atA := order(a)
	rankB, atB := order(b)
	return cmp.Or(cmp.Compare(rankA, rankB), cmp.Compare(atA, atB), bytes.Compare(a.ID[:], b.ID[:]))
}

func (r row) isUrgent() bool { return r.Danger != "" || r.Says.hasAnybody() }
