// Package derived keeps small results that follow from records, until one of those records changes. Unlike package
// memo it sees every change, however large a sync is, and its results outlast a clean shutdown.
//
// [Get] keeps a result with the sources that it was read from. [Follow] and [Table] keep one about whole collections,
// and bring it up to date from the records that have changed.
//
// A result is shared, so nobody may change it. Only its exported fields are stored. It must not depend on the clock, on
// the caller or on receipts. Everything is read again after a crash, with another program or pack, and after a
// checkpoint or a snapshot has changed the records. A nil [Cache] keeps nothing.
package derived

import (
	"maps"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/views"
)

// Source names something that a result was read from.
type Source struct {
	_                        struct{} `cbor:",toarray"`
	Record                   crdt.RecordID
	Collection, Field, Value string
}

// Record is one record, which need not exist yet.
func Record(id crdt.RecordID) Source { return Source{Record: id} }

// Collection is all records of a collection.
func Collection(name string) Source { return Source{Collection: name} }

// Having is the records that have, had or get a text in a field, or as an item of it.
func Having(collection, field, value string) Source {
	return Source{Collection: collection, Field: field, Value: value}
}

// SharedKeys is the search index's list of the records that share a natural key.
func SharedKeys(collection string) Source {
	return Source{Collection: collection, Value: "shared keys"}
}

// maxChanged bounds the changes that wait for a followed result. Beyond it, the result is read again from all records.
const maxChanged = 1 << 16

type entry struct {
	key     string
	value   any    // nil until a stored entry is first used
	encoded []byte // until then
	sources []Source
	usedMS  int64
	changed map[crdt.RecordID]bool // since a followed result was read; nil for any other
}

// reading collects what happens while a result is being read, which the result may or may not include.
type reading struct {
	changes []views.Change
	touched []Source
	void    bool
}

// Cache holds the results of one node. The engine tells it of every change.
type Cache struct {
	*results
	allows func(collection string) bool // nil for all; see [Cache.Only]
}

type results struct {
	of         views.Source
	definition []byte

	mu       sync.Mutex // guards what follows
	entries  map[string]*entry
	readers  map[Source][]*entry
	fields   map[string][]string // those that a source has named, by collection
	readings map[*reading]bool
	touched  []Source // by the transaction that is being written
}

// Only returns a view of the cache that finds and keeps only results about whole collections that are allowed, or about
// their records with some value.
func (c *Cache) Only(allows func(collection string) bool) *Cache {
	if c == nil {
		return nil
	}
	return &Cache{c.results, allows}
}

func (c *Cache) reaches(e *entry) bool {
	isBarred := func(s Source) bool { return s.Collection == "" || !c.allows(s.Collection) }
	return c.allows == nil || !slices.ContainsFunc(e.sources, isBarred)
}

// Of returns the cache of some records, or nil if they offer none. A wrapper that changes what is read must offer none.
func Of(records any) *Cache {
	if owner, ok := records.(interface{ Derived() *Cache }); ok {
		return owner.Derived()
	}
	return nil
}

// Get returns the result that is kept under a key, or else reads it. One without sources isn't kept. The function must
// open its own transactions, since an earlier one may show what has changed already.
func Get[T any](c *Cache, key string, read func() (T, []Source, error)) (T, error) {
	if c == nil {
		value, _, err := read()
		return value, err
	}
	kept, _, r := begin[T](c, key)
	if r == nil {
		return *kept, nil
	}
	defer c.end(r)
	value, sources, err := read()
	if err == nil && len(sources) > 0 {
		c.put(r, &entry{key: key, value: &value, sources: sources})
	}
	return value, err
}

// Follow returns a result about some collections. It calls update with the earlier result and the records that have
// changed since, or with nil if there is none. The function may be told of a change that it has seen already.
func Follow[T any](
	c *Cache, key string, collections []string, update func(earlier *T, changed []crdt.RecordID) (T, error),
) (T, error) {
	if c == nil {
		return update(nil, nil)
	}
	kept, changed, r := begin[T](c, key)
	if r == nil {
		return *kept, nil
	}
	defer c.end(r)
	value, err := update(kept, changed)
	if err == nil {
		e := &entry{key: key, value: &value, changed: map[crdt.RecordID]bool{}}
		for _, name := range collections {
			e.sources = append(e.sources, Collection(name))
		}
		c.put(r, e)
	}
	return value, err
}

// Table follows a value for each record that read adds. It calls read with the records that have changed, or with nil
// for all of them. The function may add others too.
func Table[T any](
	c *Cache, key string, collections []string, read func(only []crdt.RecordID, add func(crdt.RecordID, T)) error,
) (map[crdt.RecordID]T, error) {
	type table = map[crdt.RecordID]T
	return Follow(c, key, collections, func(earlier *table, changed []crdt.RecordID) (table, error) {
		next := table{}
		if earlier != nil && *earlier != nil {
			next = maps.Clone(*earlier)
		}
		for _, id := range changed {
			delete(next, id)
		}
		return next, read(changed, func(id crdt.RecordID, value T) { next[id] = value })
	})
}

// InOrder returns a table's records in the order in which the store has them.
func InOrder[T any](table map[crdt.RecordID]T) []crdt.RecordID {
	return slices.SortedFunc(maps.Keys(table), func(a, b crdt.RecordID) int { return slices.Compare(a[:], b[:]) })
}

// begin returns what is kept under a key. Unless that is current, it also begins a reading.
func begin[T any](c *Cache, key string) (kept *T, changed []crdt.RecordID, r *reading) {
	nowMS := c.of.NowMS()
	c.mu.Lock()
	defer c.mu.Unlock()
	if e := c.entries[key]; e != nil && c.reaches(e) {
		if kept = valueOf[T](e); kept != nil {
			if e.usedMS = nowMS; len(e.changed) == 0 {
				return kept, nil, nil
			}
			changed = InOrder(e.changed)
		}
	}
	r = &reading{}
	c.readings[r] = true
	return kept, changed, r
}

func (c *Cache) end(r *reading) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.readings, r)
}

func (c *Cache) put(r *reading, e *entry) {
	e.usedMS = c.of.NowMS()
	c.mu.Lock()
	defer c.mu.Unlock()
	if !r.void && c.reaches(e) {
		c.add(e)
		c.apply(r.changes, r.touched)
	}
}

func (c *Cache) add(e *entry) {
	if old := c.entries[e.key]; old != nil {
		c.drop(old)
	}
	c.entries[e.key] = e
	for _, s := range e.sources {
		c.readers[s] = append(c.readers[s], e)
		if s.Field != "" && !slices.Contains(c.fields[s.Collection], s.Field) {
			c.fields[s.Collection] = append(c.fields[s.Collection], s.Field)
		}
	}
}

func (c *Cache) drop(e *entry) {
	delete(c.entries, e.key)
	for _, s := range e.sources {
		c.readers[s] = slices.DeleteFunc(c.readers[s], func(x *entry) bool { return x == e })
		if len(c.readers[s]) == 0 {
			delete(c.readers, s)
		}
	}
}

// apply drops the results that some changes outdate, and notes the changes for those that are followed.
func (c *Cache) apply(changes []views.Change, touched []Source) {
	outdate := func(s Source, id crdt.RecordID) {
		for _, e := range slices.Clone(c.readers[s]) {
			if e.changed != nil && len(e.changed) < maxChanged {
				e.changed[id] = true
			} else {
				c.drop(e)
			}
		}
	}
	for _, s := range touched {
		outdate(s, crdt.RecordID{})
	}
	for _, change := range changes {
		for _, r := range []*views.Record{change.Before, change.After} {
			if r.Collection == nil {
				continue
			}
			outdate(Record(r.ID), r.ID)
			outdate(Collection(r.Collection.ID), r.ID)
			for _, field := range c.fields[r.Collection.ID] {
				texts, _ := r.Values[field].([]string)
				if text, ok := r.Values[field].(string); ok {
					texts = []string{text}
				}
				for _, text := range texts {
					outdate(Having(r.Collection.ID, field, text), r.ID)
				}
			}
		}
	}
}

// Touch notes that the transaction which is being written changes a source that isn't a record.
func (c *Cache) Touch(s Source) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !slices.Contains(c.touched, s) {
		c.touched = append(c.touched, s)
	}
	c.announce(nil) // A transaction that only builds the index is never published.
}

// Publish takes the changes of a committed transaction.
func (c *Cache) Publish(changes []views.Change) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.announce(changes)
	c.touched = nil
}

func (c *Cache) announce(changes []views.Change) {
	if len(c.entries) > 0 {
		c.apply(changes, c.touched)
	}
	for r := range c.readings {
		if r.void = r.void || len(r.changes)+len(r.touched) > maxChanged; !r.void {
			r.changes, r.touched = append(r.changes, changes...), append(r.touched, c.touched...)
		}
	}
}

// Clear drops all results, since any record may have changed.
func (c *Cache) Clear() {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.entries)
	clear(c.readers)
	for r := range c.readings {
		r.void = true
	}
}
