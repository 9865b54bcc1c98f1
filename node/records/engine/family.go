package engine

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/records/views/subset"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file says which records may repeat what another one says, and so are erased and restricted with it.

// The forms from hamlets, and the field with the record that one was entered as.
const hamletForms, fieldEnteredAs = "hamlet_forms", "BanGhi"

// RecordRef names a record.
type RecordRef = search.Hit

// Relative is a member of a record's family.
type Relative struct {
	RecordRef
	Of RecordRef // the given record from which it was reached first
}

// Family returns the relatives of some records in the wanted collections, deleted or not, the nearest first:
//
//   - what was made from one, such as its tasks and replies, unless it outlives its people as a household does;
//   - the records that an officer has confirmed to be the same thing, whichever of them she kept, while that
//     decision holds;
//   - the leaders' reasons for unlocking it in a closed book;
//   - the hamlets' forms that were entered as it;
//   - and the relatives of all these.
//
// Each is listed once, and the given records aren't. A duplicate may not have arrived yet. Files, also removed ones,
// are in their record's history. While the search index is being built, the error is node.Unavailable.
func (e *Engine) Family(wanted func(*schema.Collection) bool, records ...RecordRef) (all []Relative, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		all, err = e.family(tx, wanted, records)
		return err
	})
	return all, err
}

// Restrictable reports whether a collection can have restricted records. It is an argument for [Engine.Family].
func Restrictable(c *schema.Collection) bool { return c.Secret != nil }

func (e *Engine) family(tx *store.Tx, wanted func(*schema.Collection) bool, records []RecordRef) ([]Relative, error) {
	var queue []Relative
	listed, links := map[RecordRef]bool{}, map[string][]schema.Backlink{}
	add := func(at, of RecordRef) {
		if !listed[at] {
			listed[at], queue = true, append(queue, Relative{at, of})
		}
	}
	for _, at := range records {
		add(at, at)
	}
	given := len(queue)
	for i := 0; i < len(queue); i++ {
		at := queue[i]
		c, known := e.cfg.Pack.Collection(at.Collection)
		if !known {
			continue
		}
		if _, read := links[c.ID]; !read && !c.Privacy.Reusable {
			isUnwanted := func(link schema.Backlink) bool { return !wanted(link.Collection) }
			links[c.ID] = slices.DeleteFunc(e.cfg.Pack.LinksTo(c.ID), isUnwanted)
		}
		next, err := e.nextOfKin(tx, c, at.ID, links[c.ID], wanted)
		if err != nil {
			return nil, err
		}
		for _, relative := range next {
			add(relative, at.Of)
		}
	}
	return queue[given:], nil
}

// nextOfKin returns the relatives that are one step away from a record.
func (e *Engine) nextOfKin(
	tx *store.Tx, c *schema.Collection, id crdt.RecordID, links []schema.Backlink, wanted func(*schema.Collection) bool,
) (all []RecordRef, err error) {
	sources := []tieSource{{naturalkey.Decisions, c.ID}}
	for _, link := range links {
		shown, err := e.search.Linking(tx, link, id)
		if err != nil {
			return nil, err
		}
		all, sources = append(all, shown...), append(sources, tieSource{collection: link.Collection.ID})
	}
	for _, name := range []string{closedbooks.Collection, hamletForms} {
		if kept, has := e.cfg.Pack.Collection(name); has && wanted(kept) {
			sources = append(sources, tieSource{collection: name})
		}
	}
	for _, source := range sources {
		ties, err := e.tiesFrom(tx, source, id)
		if err != nil {
			return nil, err
		}
		for _, t := range ties {
			if holds, err := e.holds(tx, t); err != nil {
				return nil, err
			} else if holds {
				all = append(all, t.to)
			}
		}
	}
	return all, nil
}

// tie leads from a record to a relative that the search index doesn't list under it.
type tie struct {
	from  crdt.RecordID
	to    RecordRef
	scope crdt.Scope // of the record that states it

	decision crdt.RecordID // that states it, if it is between duplicates
}

// tieSource names the records that state some ties. Decisions on duplicates are read for one register at a time.
type tieSource struct{ collection, register string }

// tieCache has the ties of each source that was asked for. They are few: no save fills it, and it follows the changes.
type tieCache struct {
	sync.Mutex
	sources map[tieSource]*tieTable
	// position is the store's [views.Position] after the last change. It is set before that has a revision.
	position atomic.Uint64
}

type tieTable struct {
	stated   map[crdt.RecordID][]tie // by the record that states them
	from     map[crdt.RecordID][]tie
	revision uint64
	complete bool      // the table has all changes up to revision
	outdated *store.Tx // the last transaction that was read although the store had moved on
}

// tiesFrom returns the ties of one source that lead away from a record.
func (e *Engine) tiesFrom(tx *store.Tx, source tieSource, id crdt.RecordID) ([]tie, error) {
	e.ties.Lock()
	defer e.ties.Unlock()
	if e.ties.sources == nil {
		e.ties.sources = map[tieSource]*tieTable{}
	}
	table := cmp.Or(e.ties.sources[source], &tieTable{})
	e.ties.sources[source] = table
	err := e.readTies(tx, source, table)
	return slices.Clone(table.from[id]), err
}

// readTies brings a table up to date. A transaction may be older than the revision, and the table then keeps its own,
// so that the next one reads the same records again.
func (e *Engine) readTies(tx *store.Tx, source tieSource, table *tieTable) error {
	c, has := e.cfg.Pack.Collection(source.collection)
	changed, revision, known := e.ChangedSince(source.collection, table.revision)
	if !has || table.outdated == tx || table.complete && known && len(changed) == 0 {
		return nil
	}
	position, err := views.Position(tx)
	if err != nil {
		return err
	}
	isCurrent := position >= e.ties.position.Load()
	note := func(r *crdt.Record) error {
		ties, err := e.tiesIn(tx, c, r)
		if source.register == "" || len(ties) == 0 || ties[0].to.Collection == source.register {
			table.set(r.Ref.ID(), ties)
		}
		return err
	}
	if !table.complete || !known {
		*table = tieTable{stated: map[crdt.RecordID][]tie{}, from: map[crdt.RecordID][]tie{}}
		if changed, known, err = e.search.Union(tx, c, []subset.Subset{source.subset()}); err == nil && !known {
			changed, err = nil, tx.Sound(c.ID, note, func([]byte, error) {})
		}
	}
	for i := 0; i < len(changed) && err == nil; i++ {
		table.set(changed[i], nil)
		err = unlessDamaged(eachOf(tx, c, changed[i:i+1], note)) // The store reports damage.
	}
	if table.outdated = nil; err == nil && isCurrent {
		table.revision, table.complete = revision, true
	} else if err == nil {
		table.outdated = tx
	}
	return err
}

func (s tieSource) subset() subset.Subset {
	switch s.collection {
	case naturalkey.Decisions:
		return subset.Equal{Field: naturalkey.FieldRemovedIn, Value: s.register}
	case closedbooks.Collection:
		return subset.Equal{Field: closedbooks.FieldAction, Value: string(closedbooks.Unlock)}
	case hamletForms:
		return subset.All{}
	}
	return subset.Deleted{}
}

// set replaces the ties that one record states.
func (t *tieTable) set(id crdt.RecordID, ties []tie) {
	for _, old := range t.stated[id] {
		i := slices.Index(t.from[old.from], old)
		t.from[old.from] = slices.Delete(t.from[old.from], i, i+1)
	}
	if delete(t.stated, id); len(ties) > 0 {
		t.stated[id] = ties
	}
	for _, added := range ties {
		t.from[added.from] = append(t.from[added.from], added)
	}
}

// tiesIn returns the ties that a record states.
func (e *Engine) tiesIn(tx *store.Tx, c *schema.Collection, r *crdt.Record) (ties []tie, err error) {
	x, self := e.reader(tx, r, e.authorities()), RecordRef{Collection: c.ID, ID: r.Ref.ID()}
	add := func(from string, to RecordRef) {
		if id, err := crdt.ParseRecordID(from); err == nil {
			ties = append(ties, tie{from: id, to: to, scope: r.Scope})
		}
	}
	switch is, _ := x.existence(); {
	case c.ID == naturalkey.Decisions:
		if pair := x.duplicates(c); pair != nil && is == crdt.Present {
			ties = []tie{{pair[0].ID, pair[1], r.Scope, self.ID}, {pair[1].ID, pair[0], r.Scope, self.ID}}
		}
	case c.ID == closedbooks.Collection:
		if event, ok := closedbooks.Parse(self.ID, x.reading(c).Values); ok && event.Action == closedbooks.Unlock {
			add(event.Entry.String(), self)
		}
	case c.ID == hamletForms:
		add(x.text(c, fieldEnteredAs), self)
	case is != crdt.Present:
		for _, f := range c.Fields {
			if f.Link != nil {
				add(x.text(c, f.Name), self)
			}
		}
	}
	if node.CodeOf(x.err) == node.Damaged {
		return ties, nil
	}
	return ties, x.err
}

// pair returns the two records that a decision on duplicates is about, or nil unless one of them was removed.
func (x *reader) pair(decisions *schema.Collection) (pair []RecordRef) {
	for word := range strings.FieldsSeq(x.text(decisions, naturalkey.FieldPair)) {
		if id, err := crdt.ParseRecordID(word); err == nil {
			pair = append(pair, RecordRef{Collection: x.text(decisions, naturalkey.FieldRemovedIn), ID: id})
		}
	}
	if len(pair) != 2 {
		return nil
	}
	return pair
}

// duplicates is like pair, but nil while anybody says that the two are different.
func (x *reader) duplicates(decisions *schema.Collection) []RecordRef {
	f, _ := decisions.Field(naturalkey.FieldDecision)
	differs := func(s crdt.Sibling) bool { return x.valueOf(f, s.Write) == naturalkey.Different }
	if slices.ContainsFunc(x.cell(f).Siblings, differs) {
		return nil
	}
	return x.pair(decisions)
}

// text returns the text that a field shows, or "".
func (x *reader) text(c *schema.Collection, field string) string {
	f, known := c.Field(field)
	if !known || len(x.record.Cells[f.ID].Writes) == 0 {
		return ""
	}
	text, _ := x.valueOf(f, crdt.Write{Value: x.cell(f).Shown()}).(string)
	return text
}
