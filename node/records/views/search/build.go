package search

import (
	"bytes"
	"cmp"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Limits on one transaction of an index build, because officers' saves wait for it.
const (
	buildRecords = 64
	buildKeys    = 1200
)

// keyCount estimates how many keys the rows of some records take, since packed rows of one term share a block.
type keyCount struct {
	keys  int
	terms map[string]bool
}

func (k *keyCount) add(rows [][]byte) {
	for _, row := range rows {
		if !isPacked(row) {
			k.keys++
		} else if !k.terms[string(termOf(row))] {
			k.keys, k.terms[string(termOf(row))] = k.keys+1, true
		}
	}
}

// The names of the index's stored metadata: its definition, and the number of visible records of a collection.
const (
	itemMade  = "made"
	itemCount = "count/"
)

// Plan makes sure that the index matches the current pack. If it doesn't, Plan starts a new generation for Step to fill
// in the background. An unfinished build continues if it is for the current pack. On a full disk nothing is started;
// the first save that finds room does that.
func (x *Index) Plan() error {
	planned := false
	err := x.cfg.Store.View(func(tx *store.Tx) (err error) {
		planned, err = x.planned(tx)
		return err
	})
	if err == nil && !planned {
		err = x.cfg.Store.Update(x.plan)
	}
	if err != nil {
		return err
	}
	return x.cfg.Store.View(x.noteMatching)
}

// noteMatching spares each later save and search from reading the index's definition, which takes 40 KB.
func (x *Index) noteMatching(tx *store.Tx) error {
	g, err := tx.Generations()
	if err != nil {
		return err
	}
	newest := cmp.Or(g.Build.Number, g.Index)
	made, err := x.madeOf(tx, newest)
	if made == x.today {
		x.matching.Store(newest)
	}
	return err
}

// planned reports whether the index, or the one being built, matches the current pack.
func (x *Index) planned(tx *store.Tx) (bool, error) {
	g, err := tx.Generations()
	if err != nil {
		return false, err
	}
	number := g.Index
	if g.Build.Number != 0 {
		number = g.Build.Number
	}
	made, err := x.madeOf(tx, number)
	if err != nil || g.Build.Number != 0 {
		return made == x.today && !g.Build.Records, err
	}
	p, err := readPatch(tx, g)
	if p != nil && len(p.Of) > 0 {
		return bytes.Equal(p.Of, x.today.digest()), err
	}
	return made == x.today, err
}

func (x *Index) plan(tx *store.Tx) error {
	if begun, err := x.beginPatch(tx); begun || err != nil {
		return err
	}
	if err := x.begin(tx, false); err != nil {
		return err
	}
	places, err := tx.NextPlaces(nil, 1)
	if err != nil || len(places) > 0 {
		return err
	}
	g, err := tx.Generations()
	if err != nil {
		return err
	}
	return tx.PutGenerations(g.Switched()) // nothing to index: it is there
}

// begin starts building a new generation of the index, and abandons any build under way. If records is true, the
// records are loaded into the new generation too, as from a snapshot.
func (x *Index) begin(tx *store.Tx, records bool) error {
	g, err := tx.Generations()
	if err != nil {
		return err
	}
	if g.Build.Number != 0 {
		g.Drop = append(g.Drop, g.Build.Number)
	}
	if err := x.trim(tx, g.Index); err != nil {
		return err
	}
	if g.Index != 0 {
		if err := new(patch).write(tx, g); err != nil {
			return err
		}
	}
	g.Last++
	g.Build = store.Build{Number: g.Last, Records: records}
	if err := tx.PutGenerations(g); err != nil {
		return err
	}
	return x.putParts(tx.In(g.Records, g.Last), x.today)
}

// trim limits the current index's definition to the parts that stay valid during a build: only those that the current
// pack defines identically are maintained.
func (x *Index) trim(tx *store.Tx, number uint32) error {
	made, err := x.madeOf(tx, number)
	if err != nil || made == nil || made == x.today {
		return err
	}
	left, err := made.both(x.today)
	if err != nil {
		return err
	}
	return x.putParts(tx.In(0, number), left)
}

// Begin starts a new generation into which all records and their index rows will be loaded, and returns its number.
func (x *Index) Begin(tx *store.Tx) (number uint32, err error) {
	if err := x.begin(tx, true); err != nil {
		return 0, err
	}
	g, err := tx.Generations()
	return g.Build.Number, err
}

// Step does the next piece of a background build. more reports whether there was any work, and ready whether the index
// can now answer more queries.
func (x *Index) Step(tx *store.Tx) (more, ready bool, err error) {
	g, err := tx.Generations()
	if err != nil {
		return false, false, err
	}
	p, err := x.patching(tx, g)
	if err != nil {
		return false, false, err
	}
	foreign, err := x.buildsOther(tx, g)
	if err != nil {
		return false, false, err
	}
	made, err := x.madeOf(tx, g.Index)
	switch {
	case err != nil:
		return false, false, err
	case p != nil:
		ready, err = x.advance(tx, g, p)
		return true, ready, err
	case foreign, g.Build.Number == 0 && made != x.today: // there was no room for it before
		return true, true, x.plan(tx)
	case g.Build.Number != 0 && !g.Build.Records:
		ready, err = x.build(tx, g)
		return true, ready, err
	}
	return false, false, nil
}

// buildsOther reports whether the build under way is for another pack or release, because Plan found no room to replace
// it. It must not go on: whoever began it would take today's rows for their own.
func (x *Index) buildsOther(tx *store.Tx, g store.Generations) (bool, error) {
	if g.Build.Number == 0 || g.Build.Records {
		return false, nil
	}
	made, err := x.madeOf(tx, g.Build.Number)
	return made != x.today, err
}

// HasStaleRows reports whether the store may hold rows that no longer follow their records, and so keep what was erased
// from those: in a part that is being rebuilt, or in a generation that is still to be removed.
func (x *Index) HasStaleRows(tx *store.Tx) (bool, error) {
	g, err := tx.Generations()
	if err != nil {
		return false, err
	}
	made, err := x.madeOf(tx, g.Index)
	return len(g.Drop) > 0 || made != nil && made != x.today, err
}

// build indexes the next batch of records for a new generation. When none are left, it switches reads to that index.
func (x *Index) build(tx *store.Tx, g store.Generations) (switched bool, err error) {
	places, err := tx.NextPlaces(g.Build.At, buildRecords)
	if err != nil {
		return false, err
	}
	if len(places) == 0 {
		return true, tx.PutGenerations(g.Switched())
	}
	var changes []rowChange
	written := keyCount{terms: map[string]bool{}}
	for i, place := range places {
		read, err := x.readAt(tx, place)
		if err != nil {
			return false, err
		}
		next := x.rowChanges([]views.Change{{Before: &views.Record{}, After: read}})
		for _, c := range next {
			written.add(c.after)
		}
		if i > 0 && written.keys > buildKeys { // A record with a long text may fill a transaction by itself.
			break
		}
		changes = append(changes, next...)
		g.Build.At, g.Build.Done = place, g.Build.Done+1
	}
	if err := x.put(tx.In(g.Records, g.Build.Number), x.today, changes); err != nil {
		return false, err
	}
	return false, tx.PutGenerations(g)
}

// readAt reads the record with a store key. A damaged one reads as empty: it is on the damage list, and gets its rows
// back when it is repaired.
func (x *Index) readAt(tx *store.Tx, place []byte) (*views.Record, error) {
	r, err := tx.RecordAt(place)
	if node.CodeOf(err) == node.Damaged || (err == nil && r == nil) {
		return &views.Record{}, nil
	}
	if err != nil {
		return nil, err
	}
	read, err := x.cfg.Read(tx, r)
	return &read, err
}
