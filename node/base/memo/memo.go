// Package memo avoids repeating work on records that haven't changed.
//
// The work is remembered under a key, which is the [Revision] of the collections that it reads, together with anything
// else that it depends on, such as the day. Take the key before doing the work, so that a change in between causes
// another reading. The types' zero values are empty. They don't lock, since most callers hold a lock already.
package memo

// Revisions is the part of the engine that counts the changes of a collection.
type Revisions interface {
	Revision(collection string) uint64
}

// Revision returns a number that rises whenever a record of one of the collections changes.
func Revision(engine Revisions, collections ...string) (sum uint64) {
	for _, collection := range collections {
		sum += engine.Revision(collection)
	}
	return sum
}

// Daily is the key of work that also depends on the date.
type Daily struct {
	Revision uint64
	Day      string
}

// Mark remembers the key for which some work was last completed.
type Mark[K comparable] struct {
	key K
	set bool
}

// Do calls work, unless it has last succeeded with the same key.
func (m *Mark[K]) Do(key K, work func() error) error {
	if m.set && m.key == key {
		return nil
	}
	err := work()
	if err == nil {
		m.key, m.set = key, true
	}
	return err
}

// Reset makes the next call do the work, whatever its key.
func (m *Mark[K]) Reset() { *m = Mark[K]{} }

// Cache holds the value that was last read.
type Cache[K comparable, V any] struct {
	mark  Mark[K]
	value V
}

// Get returns the value for a key, and calls read only if it holds none. If read fails, Get returns the earlier value
// with the error, and the next call reads again.
func (c *Cache[K, V]) Get(key K, read func() (V, error)) (V, error) {
	err := c.mark.Do(key, func() error {
		value, err := read()
		if err == nil {
			c.value = value
		}
		return err
	})
	return c.value, err
}

// Reset makes the next call read the value, whatever its key.
func (c *Cache[K, V]) Reset() { c.mark.Reset() }
