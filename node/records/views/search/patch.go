package search

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A province changes its registers far more often than the program changes, and they are small beside its dossiers.
// So such a change builds no second generation. The parts that differ are removed from the index that is read, and
// written again from the records of their own collections. All other parts go on answering, as during a build.

// itemPatch is the name under which the index stores the progress of an update in place; see patch.
const itemPatch = "patch"

// patch is the remaining work of updating the index in place after a change of the pack. The zero patch marks an index
// that must be rebuilt instead: during a build, the counts and rows of the parts that it lacks aren't maintained.
type patch struct {
	_           struct{} `cbor:",toarray"`
	Of          []byte   // the digest of the parts that it leads to
	Stale       [][]byte // the names of parts whose old rows are still to be removed
	Collections []string // that are still to be indexed, in the order of their places
	At          []byte   // the place of the last record that was indexed
}

func readPatch(tx *store.Tx, g store.Generations) (p *patch, err error) {
	if g.Index == 0 {
		return nil, nil
	}
	b, err := tx.In(0, g.Index).IndexItem(itemPatch)
	if err != nil || b == nil {
		return nil, err
	}
	p = &patch{}
	return p, wire.Unmarshal(b, store.MaxValue, p)
}

func (p *patch) write(tx *store.Tx, g store.Generations) error {
	b, err := wire.Marshal(p)
	if err != nil {
		return err
	}
	return tx.In(0, g.Index).PutIndexItem(itemPatch, b)
}

func (p *parts) digest() []byte { sum := sha256.Sum256(p.bytes); return sum[:] }

// patching returns the unfinished in-place update of the index to the current pack, or nil if none is under way.
func (x *Index) patching(tx *store.Tx, g store.Generations) (*patch, error) {
	p, err := readPatch(tx, g)
	if err != nil || p == nil || g.Build.Number != 0 || !bytes.Equal(p.Of, x.today.digest()) {
		return nil, err
	}
	return p, nil
}

// beginPatch begins a patch if only the province's registers and extensions have changed, and reports whether it did.
func (x *Index) beginPatch(tx *store.Tx) (begun bool, err error) {
	g, err := tx.Generations()
	if err != nil || g.Build.Number != 0 {
		return false, err
	}
	made, errMade := x.madeOf(tx, g.Index)
	earlier, errEarlier := readPatch(tx, g)
	if err := errors.Join(errMade, errEarlier); err != nil || made == nil || earlier != nil {
		return false, err
	}
	names := maps.Clone(made.digests)
	maps.Copy(names, x.today.digests)
	p := &patch{Of: x.today.digest()}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		if made.isFuller(x.today, name) { // It can go on answering only beside a second generation.
			return false, nil
		}
		if made.has(x.today, []byte(name)) {
			continue
		}
		c, known := x.cfg.Pack.Collection(store.CollectionOf([]byte(name)))
		if !known || !ofProvince(c) || !made.counts(x.today, c.ID) && made.mentions(c.ID) {
			return false, nil
		}
		p.Stale, p.Collections = append(p.Stale, []byte(name)), append(p.Collections, c.ID)
	}
	p.Collections = slices.Compact(p.Collections)
	if err := x.trim(tx, g.Index); err != nil {
		return false, err
	}
	_, err = x.advance(tx, g, p) // A register without records is ready at once.
	return true, err
}

func ofProvince(c *schema.Collection) bool {
	return slices.ContainsFunc(c.Fields, func(f *schema.Field) bool { return f.ID >= schema.FirstProvinceField })
}

// counts reports whether the index's bitmap slots and record count for a collection are valid under today's pack.
func (p *parts) counts(today *parts, collection string) bool {
	return p.has(today, store.Row(collection, []byte{indexScope}))
}

func (p *parts) mentions(collection string) bool {
	for name := range p.digests {
		if strings.HasPrefix(name, string(store.Row(collection))) {
			return true
		}
	}
	return false
}

// advance does one transaction's share of updating the index in place, and reports whether that has finished p.
func (x *Index) advance(tx *store.Tx, g store.Generations, p *patch) (done bool, err error) {
	index, budget := tx.In(g.Records, g.Index), buildKeys
	for len(p.Stale) > 0 && budget > 0 {
		removed, err := removePart(index, p.Stale[0], budget)
		if err != nil {
			return false, err
		}
		if budget -= removed; budget > 0 {
			p.Stale = p.Stale[1:]
		}
	}
	if len(p.Stale) == 0 {
		if err := x.patchRecords(tx, g, p); err != nil {
			return false, err
		}
	}
	if len(p.Collections) > 0 {
		return false, p.write(tx, g)
	}
	return true, errors.Join(x.putParts(index, x.today), index.PutIndexItem(itemPatch, nil))
}

var errEnough = errors.New("enough keys")

// removePart removes at most limit rows and blocks of a part, and returns how many.
func removePart(index *store.Tx, name []byte, limit int) (removed int, err error) {
	var rows [][]byte
	var blocks []string
	err = index.ScanRows(store.Scan{Prefix: name}, func(row []byte) (bool, error) {
		rows = append(rows, bytes.Clone(row))
		return len(rows) < limit, nil
	})
	if err != nil {
		return 0, err
	}
	for _, kind := range []string{itemBits, itemKey, itemShared} {
		err = index.IndexItems(kind+string(name), func(item, _ []byte) error {
			if len(rows)+len(blocks) >= limit {
				return errEnough
			}
			blocks = append(blocks, string(item))
			return nil
		})
		if err != nil && !errors.Is(err, errEnough) {
			return 0, err
		}
	}
	for _, row := range rows {
		if err := index.DeleteRow(row); err != nil {
			return 0, err
		}
	}
	for _, block := range blocks {
		if err := index.PutIndexItem(block, nil); err != nil {
			return 0, err
		}
	}
	return len(rows) + len(blocks), nil
}

// patchRecords writes the missing rows of the next records, and moves on past the collections that have no more.
func (x *Index) patchRecords(tx *store.Tx, g store.Generations, p *patch) error {
	made, err := x.madeOf(tx, g.Index)
	if err != nil {
		return err
	}
	var changes []rowChange
	for rows := 0; len(p.Collections) > 0 && len(changes) < buildRecords && rows < buildKeys; {
		start := store.Row(p.Collections[0])
		if bytes.Compare(p.At, start) < 0 {
			p.At = start
		}
		places, err := tx.NextPlaces(p.At, 1)
		if err != nil {
			return err
		}
		if len(places) == 0 || !bytes.HasPrefix(places[0], start) {
			p.Collections = p.Collections[1:]
			continue
		}
		read, err := x.readAt(tx, places[0])
		if err != nil {
			return err
		}
		for _, c := range x.rowChanges([]views.Change{{Before: &views.Record{}, After: read}}) {
			c.after = slices.DeleteFunc(c.after, func(row []byte) bool { return made.has(x.today, row) })
			if made.counts(x.today, c.Collection) {
				c.shown = 0
			}
			changes, rows = append(changes, c), rows+len(c.after)
		}
		p.At = places[0]
	}
	return x.put(tx.In(g.Records, g.Index), x.today, changes)
}

// writeDuring is Write while a patch is under way. A record that the patch has passed gets all its rows. Any other gets
// those of the parts that stayed, and none at all if its collection is new.
func (x *Index) writeDuring(p *patch, index *store.Tx, made *parts, changes []rowChange) error {
	var passed, ahead []rowChange
	for _, c := range changes {
		switch {
		case !slices.Contains(p.Collections, c.Collection) || bytes.Compare(store.Place(c.Collection, c.ID), p.At) <= 0:
			passed = append(passed, c)
		case made.counts(x.today, c.Collection):
			ahead = append(ahead, c)
		}
	}
	if err := x.put(index, x.today, passed); err != nil {
		return err
	}
	return x.put(index, made, ahead)
}
