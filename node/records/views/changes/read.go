package changes

import (
	"bytes"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Query is a request for a page of the change feed.
type Query struct {
	Since       string // the position of the last page; "": from the beginning
	Collections []*schema.Collection
	Limit       int // of changes in a page; may be exceeded to finish a transaction
	// SkipListing leaves a page with Anew empty, for a reader that lists the records it needs by itself.
	SkipListing bool

	Wait time.Duration   // how long to wait while nothing has happened since
	Stop <-chan struct{} // ends the waiting
}

// Page is one response of the change feed.
type Page struct {
	Anew     bool // start over: discard earlier data; this page and the next, until More is false, list all records
	Changes  []Change
	Position string // pass it as Query.Since to get the next page
	More     bool   // ask again at once
}

// Change is the current state of a changed record.
type Change struct {
	Collection *schema.Collection
	ID         crdt.RecordID
	Scope      crdt.Scope
	Values     map[string]any // nil: it is gone
}

// maxText is how many bytes of text end a page of the change feed early.
const maxText = 1 << 20

// reading holds the state while Read builds one page of the change feed.
type reading struct {
	Query
	of   views.Source
	tx   *store.Tx
	at   position // how far the page has got
	page Page
	text int // bytes of text in the page so far
}

// Read returns the page of the change feed that a query asks for, without waiting for new changes.
func (j Journal) Read(tx *store.Tx, of views.Source, q Query) (Page, error) {
	q.Collections = slices.SortedFunc(slices.Values(q.Collections), func(a, b *schema.Collection) int {
		return strings.Compare(a.ID, b.ID)
	})
	now, err := j.now(tx, of.Pack, q)
	if err != nil {
		return Page{}, err
	}
	r := &reading{Query: q, of: of, tx: tx}
	known, err := j.resume(r, now)
	if known && err == nil && len(r.at.After) == 0 {
		known, err = r.follow(now.Seen)
	} else if known && err == nil {
		err = r.list()
	}
	if !known && err == nil {
		r = &reading{Query: q, of: of, tx: tx, at: now, page: Page{Anew: true}}
		if !q.SkipListing {
			err = r.list()
		}
	}
	if err != nil {
		return Page{}, err
	}
	r.at.Seen, r.at.Mark = now.Seen, now.Mark
	r.page.Position, err = r.at.text()
	return r.page, err
}

// now returns the position of a reader who is up to date.
func (j Journal) now(tx *store.Tx, pack *schema.Pack, q Query) (p position, err error) {
	if p.Shape, err = shapeOf(pack, q.Collections); err != nil {
		return p, err
	}
	if p.Seen, err = views.Position(tx); err != nil {
		return p, err
	}
	p.Done = p.Seen
	p.Mark, err = j.markOf(tx, p.Seen)
	return p, err
}

// resume reports whether the query's position is one in this store's history.
func (j Journal) resume(r *reading, now position) (known bool, err error) {
	if r.Since == "" {
		return false, nil
	}
	if r.at, err = parse(r.Since); err != nil || r.at.Shape != now.Shape || r.at.Seen > now.Seen {
		return false, err
	}
	m, err := j.markOf(r.tx, r.at.Seen)
	return m == r.at.Mark, err
}

func (r *reading) full() bool { return len(r.page.Changes) >= max(r.Limit, 1) || r.text >= maxText }

// follow adds to the page the records changed by the next transactions, up to number last. known is false if the
// journal no longer has one of them.
func (r *reading) follow(last uint64) (known bool, err error) {
	done := map[string]bool{}
	tell := func(c *schema.Collection, id crdt.RecordID) error {
		place := string(store.Place(c.ID, id))
		asked := slices.ContainsFunc(r.Collections, func(other *schema.Collection) bool { return other.ID == c.ID })
		if done[place] || !asked {
			return nil
		}
		done[place] = true
		return r.tell(c, id, true)
	}
	origins := slices.DeleteFunc(slices.Clone(r.of.Pack.Collections), func(c *schema.Collection) bool {
		return c.Secret == nil || r.of.Derived == nil
	})
	for ; r.at.Done < last && !r.full(); r.at.Done++ {
		s, err := slotOf(r.tx, r.at.Done+1)
		if err != nil || s == nil {
			return false, err
		}
		for _, c := range r.Collections {
			for _, id := range s.IDs[c.ID] {
				if err := tell(c, id); err != nil {
					return false, err
				}
			}
		}
		for _, c := range origins {
			for _, id := range s.IDs[originsOf(c)] {
				if err := r.of.Derived(r.tx, c.ID, id, tell); err != nil {
					return false, err
				}
			}
		}
	}
	r.page.More = r.at.Done < last
	return true, nil
}

// list adds the next part of the full listing to the page, in the store's order.
func (r *reading) list() error {
	for _, c := range r.Collections {
		first := store.Row(c.ID)
		if bytes.Compare(r.at.After, first) < 0 {
			r.at.After = first
		}
		err := r.tx.Places(r.at.After, func(place []byte) (bool, error) {
			id, err := store.IDOf(place)
			if err != nil || !bytes.HasPrefix(place, first) {
				return false, err
			}
			r.at.After = bytes.Clone(place)
			err = r.tell(c, id, false)
			return !r.full(), err
		})
		if r.page.More = r.full(); err != nil || r.page.More {
			return err
		}
	}
	r.at.After = nil
	return nil
}

// tell adds a record's current state to the page. A deleted or restricted one is added, as gone, only if news is set.
func (r *reading) tell(c *schema.Collection, id crdt.RecordID, news bool) error {
	stored, err := r.tx.Record(c.ID, id)
	var read views.Record
	if err == nil && stored != nil {
		read, err = r.of.Read(r.tx, stored)
	}
	switch {
	case err != nil:
		return err
	case told(&read):
		r.page.Changes = append(r.page.Changes, Change{c, id, read.Scope, read.Values})
		r.text += textOf(read.Values)
	case news:
		r.page.Changes = append(r.page.Changes, Change{Collection: c, ID: id})
	}
	return nil
}

func textOf(values map[string]any) (n int) {
	for _, v := range values {
		switch v := v.(type) {
		case string:
			n += len(v)
		case []string:
			for _, item := range v {
				n += len(item)
			}
		}
	}
	return n
}
