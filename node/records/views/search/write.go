package search

import (
	"bytes"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Write updates the index rows of changed records: in the current index, for the parts that match the pack, and in the
// one being built, for the records that the build has passed.
func (x *Index) Write(tx *store.Tx, changes []views.Change) error { return x.Prepare(changes)(tx) }

// Prepare returns a function that does what Write does. If there are many changes, another processor works out their
// rows until it is called, so they must not be modified any more.
func (x *Index) Prepare(changes []views.Change) (write func(*store.Tx) error) {
	const many = 8
	rows := sync.OnceValue(func() []rowChange { return x.rowChanges(changes) })
	if len(changes) >= many {
		go func() {
			defer func() { _ = recover() }() // write panics again, and the store makes an error of that.
			rows()
		}()
	}
	return func(tx *store.Tx) error { return x.write(tx, rows()) }
}

func (x *Index) write(tx *store.Tx, all []rowChange) error {
	g, err := tx.Generations()
	if err != nil {
		return err
	}
	foreign, err := x.buildsOther(tx, g)
	if err != nil {
		return err
	}
	made, err := x.madeOf(tx, g.Index)
	if err != nil {
		return err
	}
	if foreign || made != x.today && g.Build.Number == 0 { // A patch is under way, or Plan found no room.
		p, err := x.patching(tx, g)
		if err != nil {
			return err
		}
		if p != nil {
			return x.writeDuring(p, tx.In(g.Records, g.Index), made, all)
		}
		if err := x.begin(tx, false); err != nil {
			return err
		}
		return x.write(tx, all)
	}
	if made != nil {
		if err := x.put(tx.In(g.Records, g.Index), made, all); err != nil {
			return err
		}
	}
	if g.Build.Number == 0 || g.Build.Records {
		return nil
	}
	yetToCome := func(c rowChange) bool { return bytes.Compare(store.Place(c.Collection, c.ID), g.Build.At) > 0 }
	return x.put(tx.In(g.Records, g.Build.Number), x.today, slices.DeleteFunc(all, yetToCome))
}

// Load writes the index rows of records that are being loaded, as from a snapshot, into the generation that tx uses.
func (x *Index) Load(tx *store.Tx, changes []views.Change) error {
	return x.put(tx, x.today, x.rowChanges(changes))
}

// rowChange is a record's index rows before and after a change.
type rowChange struct {
	Hit
	before, after [][]byte
	shown         int  // the change in the number of visible records
	visible       bool // the record is shown afterwards

	keysBefore, keysAfter [][]byte // see keysOf
}

func (x *Index) rowChanges(changes []views.Change) []rowChange {
	all := make([]rowChange, 0, len(changes))
	for _, c := range changes {
		r := c.After
		if r.Collection == nil {
			r = c.Before
		}
		if r.Collection == nil {
			continue
		}
		all = append(all, rowChange{
			Hit{r.Collection.ID, r.ID}, x.rowsOf(c.Before), x.rowsOf(c.After),
			shown(c.After) - shown(c.Before), c.After.Shown(), x.keysOf(c.Before), x.keysOf(c.After),
		})
	}
	return all
}

func shown(r *views.Record) int {
	if r.Shown() {
		return 1
	}
	return 0
}

// put writes changed rows into the index whose definition is made, but only for the parts that match the current pack.
func (x *Index) put(tx *store.Tx, made *parts, changes []rowChange) error {
	counts, p := map[string]int{}, newPacker(tx)
	for _, c := range changes {
		if made == x.today { // an older index may have no slots at all
			if err := c.addIfSkipped(tx); err != nil {
				return err
			}
		}
		c.before, c.after = made.shared(x.today, c.before), made.shared(x.today, c.after)
		if err := p.put(c); err != nil {
			return err
		}
		keysBefore, keysAfter := made.shared(x.today, c.keysBefore), made.shared(x.today, c.keysAfter)
		if err := x.putKeys(tx, c.Collection, keysBefore, keysAfter); err != nil {
			return err
		}
		counts[c.Collection] += c.shown
	}
	if err := p.flush(); err != nil {
		return err
	}
	return addCounts(tx, counts)
}

// addIfSkipped treats a record as new if it should have rows but has no slot: it was damaged
// when the index was built.
func (c *rowChange) addIfSkipped(tx *store.Tx) error {
	if len(c.before) == 0 {
		return nil
	}
	if _, has, err := readNumber(tx, slotName(c.Hit)); has || err != nil {
		return err
	}
	c.before, c.keysBefore, c.shown = nil, nil, 0
	if c.visible {
		c.shown = 1
	}
	return nil
}

// addCounts adds the given differences to the stored number of visible records of each collection.
func addCounts(tx *store.Tx, counts map[string]int) error {
	for collection, n := range counts {
		if n == 0 {
			continue
		}
		old, err := count(tx, collection)
		if err != nil {
			return err
		}
		b, err := wire.Marshal(old + n)
		if err != nil {
			return err
		}
		if err := tx.PutIndexItem(itemCount+collection, b); err != nil {
			return err
		}
	}
	return nil
}

func count(tx *store.Tx, collection string) (int, error) {
	b, err := tx.IndexItem(itemCount + collection)
	if err != nil || b == nil {
		return 0, err
	}
	var n int
	return n, wire.Unmarshal(b, 16, &n)
}

// containsKey reports whether the sorted keys contain k.
func containsKey(keys [][]byte, k []byte) bool {
	_, ok := slices.BinarySearchFunc(keys, k, bytes.Compare)
	return ok
}
