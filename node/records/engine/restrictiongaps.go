package engine

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file finds the few records whose restriction is stricter than their own values say, and stores it in them.

// RestrictionGap is a record whose stored values don't agree with its restriction, because machines worked apart.
type RestrictionGap struct {
	Collection *schema.Collection
	ID         crdt.RecordID
	// Unstored is set if [Engine.StoreRestriction] has something to write.
	Unstored bool
	// Disputed are the fields with concurrent values of which one restricts the record.
	Disputed []*schema.Field
	// HeldByAccused is set if the record is assigned to the officer whom it is about.
	HeldByAccused bool
	// Deleted is set for a deleted record, about which nobody needs to be asked.
	Deleted bool
}

// gapCache has the gaps as of some revisions. It is filled when it is first needed, and never by a save.
type gapCache struct {
	sync.Mutex
	cipher    *Cipher           // with which the records were read
	revisions map[string]uint64 // by collection; nil until the cache is filled
	gaps      map[search.Hit]RestrictionGap
	// access has the values that decide who sees a record, for those of which the index can't tell: the gaps and the
	// encrypted complaints.
	access map[search.Hit]map[string]any
}

// RestrictionGaps returns all gaps, sorted by id. The first call reads the restricted and deleted records of the
// registers that can have gaps. Later ones read only what has changed, and its family.
func (e *Engine) RestrictionGaps() ([]RestrictionGap, error) {
	cache := &e.gaps
	cache.Lock()
	defer cache.Unlock()
	cipher, revisions := e.cipher.Load(), map[string]uint64{}
	complete := cache.revisions != nil && cache.cipher == cipher
	var registers []*schema.Collection
	var changed []search.Hit
	for _, c := range e.cfg.Pack.Collections {
		if c.Secret == nil || c.Secret.Always && c.Secret.About == "" && len(e.cfg.Pack.LinksTo(c.ID)) == 0 {
			continue
		}
		ids, now, known := e.ChangedSince(c.ID, cache.revisions[c.ID])
		registers, revisions[c.ID], complete = append(registers, c), now, complete && known
		for _, id := range ids {
			changed = append(changed, search.Hit{Collection: c.ID, ID: id})
		}
	}
	decided, now, known := e.ChangedSince(naturalkey.Decisions, cache.revisions[naturalkey.Decisions])
	revisions[naturalkey.Decisions], complete = now, complete && known
	err := e.cfg.Store.View(func(tx *store.Tx) (err error) {
		if !complete {
			cache.revisions, cache.gaps = nil, map[search.Hit]RestrictionGap{}
			cache.access = map[search.Hit]map[string]any{}
			changed, err = e.search.MaybeRestricted(tx, registers)
		} else {
			changed, err = e.withPairs(tx, changed, decided)
		}
		if err != nil {
			return err
		}
		family, err := e.family(tx, Restrictable, changed)
		for _, relative := range family {
			changed = append(changed, relative.RecordRef)
		}
		for i := 0; err == nil && i < len(changed); i++ {
			err = e.noteGap(tx, changed[i])
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	cache.cipher, cache.revisions = cipher, revisions
	return slices.SortedFunc(maps.Values(cache.gaps), func(a, b RestrictionGap) int {
		return bytes.Compare(a.ID[:], b.ID[:])
	}), nil
}

// withPairs adds the records that some decisions on duplicates are about, if they can be restricted. It also adds the
// duplicates of the given records, whose change may have taken a decision back.
func (e *Engine) withPairs(tx *store.Tx, all []search.Hit, decided []crdt.RecordID) ([]search.Hit, error) {
	for _, at := range all {
		ties, err := e.tiesFrom(tx, tieSource{naturalkey.Decisions, at.Collection}, at.ID)
		if err != nil {
			return nil, err
		}
		for _, t := range ties {
			all = append(all, t.to)
		}
	}
	decisions, _ := e.cfg.Pack.Collection(naturalkey.Decisions) // A pack without them has no changes of them.
	for i := range decided {
		err := eachOf(tx, decisions, decided[i:i+1], func(r *crdt.Record) error {
			x := e.reader(tx, r, e.authorities())
			for _, at := range x.pair(decisions) {
				if c, known := e.cfg.Pack.Collection(at.Collection); known && Restrictable(c) {
					all = append(all, at)
				}
			}
			return x.err
		})
		if unlessDamaged(err) != nil {
			return nil, err
		}
	}
	return all, nil
}

// noteGap brings the cache up to date for one record. The caller holds its lock.
func (e *Engine) noteGap(tx *store.Tx, at search.Hit) error {
	delete(e.gaps.gaps, at)
	delete(e.gaps.access, at)
	record, err := tx.Record(at.Collection, at.ID)
	if node.CodeOf(err) == node.Damaged {
		return nil // Nobody reads it.
	}
	if err != nil || record == nil {
		return err
	}
	c, _ := e.cfg.Pack.Collection(at.Collection)
	x := e.reader(tx, record, e.authorities())
	r := x.restriction(c)
	is, _ := x.existence()
	if is == crdt.Unknown || !r.secret {
		return x.err
	}
	gap := RestrictionGap{Collection: c, ID: at.ID, Unstored: x.canStore(c, r), Deleted: is != crdt.Present}
	if gap.Deleted {
		if gap.Unstored {
			e.gaps.gaps[at] = gap
		}
		return x.err
	}
	if f, ok := c.Field(c.AssignedField); ok && r.name != "" && r.name != schema.AnyOfficer {
		gap.HeldByAccused = fold.Text(x.officerIn(f, x.cell(f).Shown())) == fold.Text(r.name)
	}
	if r.lacksFlag || gap.HeldByAccused || x.keepsOutOthers(c, r) {
		gap.Disputed, _ = x.restrictingFields(c)
		e.gaps.gaps[at] = gap
	}
	if _, isGap := e.gaps.gaps[at]; isGap || x.mayHideAccused(c) {
		e.gaps.access[at] = x.accessValues(c)
	}
	return x.err
}

// accessValues returns as much of a restricted record as [schema.Viewer.Sees] needs, and none of its text.
func (x *reader) accessValues(c *schema.Collection) map[string]any {
	read, work := reading{Values: map[string]any{c.Secret.Flag: true}}, c.Working()
	for _, name := range []string{c.AssignedField, work.By, work.With, work.Field, c.ProcedureField()} {
		if f, ok := c.Field(name); ok {
			readField(&read, x, f)
		}
	}
	if r := x.readSafely(c, read.Values); r.name != "" {
		read.Values[c.Secret.About] = r.name
	}
	return read.Values
}

// canStore reports whether a record lacks some of its restriction, and this machine can read all that this takes.
func (x *reader) canStore(c *schema.Collection, r restriction) bool {
	return (r.lacksFlag || r.lacksAbout) && !slices.Contains(r.accused, schema.AnyOfficer) &&
		!x.reveal(c, map[string]any{})
}

// hiddenFrom returns the records that a viewer may not see although the index takes them for visible, in no order.
// While the index is being built it returns none, and Engine.page still leaves them out.
func (e *Engine) hiddenFrom(_ *store.Tx, c *schema.Collection, viewer *schema.Viewer) ([]crdt.RecordID, error) {
	_, err := e.RestrictionGaps()
	if node.CodeOf(err) == node.Unavailable {
		return nil, nil
	}
	e.gaps.Lock()
	defer e.gaps.Unlock()
	var hidden []crdt.RecordID
	for at, values := range e.gaps.access {
		if at.Collection == c.ID && !viewer.Sees(c, values) {
			hidden = append(hidden, at.ID)
		}
	}
	return hidden, err
}

// StoreRestriction writes into a record the restriction that it is read with. If it is about another officer than its
// origin is, both names stand until a person chooses. Two machines that do this write values that count as equal.
func (e *Engine) StoreRestriction(ctx context.Context, officer string, c *schema.Collection, id crdt.RecordID) error {
	prepare := func() error { return e.prepareCipher(ctx, Change{Collection: c.ID}) }
	if err := firstError(e.writable, prepare); err != nil {
		return err
	}
	e.write.Lock()
	defer e.write.Unlock()
	k := copier{engine: e, collection: c, id: id}
	return k.stayingDeleted(func() error { return k.storeRestriction(officer) })
}

func (k copier) storeRestriction(officer string) error {
	e, c := k.engine, k.collection
	return k.save(officer, func(w *writer, t *touched) (err error) {
		x := e.reader(w.tx, t.record, w.now)
		r := x.restriction(c)
		if t.before.Existence == crdt.Unknown || !x.canStore(c, r) {
			return x.err
		}
		flag, _ := c.Field(c.Secret.Flag)
		if w.assign(t, flag, flag.Encode(true), nil); !r.lacksAbout {
			return x.err
		}
		about, _ := c.Field(c.Secret.About)
		value := about.Encode(r.name)
		if cipher := e.activeCipher(); cipher != nil {
			source, _ := envelopeOf(r.about.Value)
			if len(source.Origin) == 0 {
				source.Origin = originOfDot(r.about.Dot)
			}
			value, err = encrypt(cipher, c.ID, about.ID, source.Origin, value)
		}
		var replaces []crdt.Pos // all its values
		namesOfficer := func(s crdt.Sibling) bool { return x.officerIn(about, s.Value) != "" }
		if slices.ContainsFunc(x.cell(about).Siblings, namesOfficer) {
			replaces = []crdt.Pos{}
		}
		w.add(t.record.Assign(about.ID, value, replaces))
		return cmp.Or(err, x.err)
	})
}

// openDerived calls f with the records in the family of one, unless their own values restrict them.
func (e *Engine) openDerived(
	tx *store.Tx, collection string, id crdt.RecordID, f func(*schema.Collection, crdt.RecordID) error,
) error {
	all, err := e.family(tx, Restrictable, []RecordRef{{Collection: collection, ID: id}})
	if err != nil {
		return err
	}
	for _, at := range all {
		record, err := tx.Record(at.Collection, at.ID)
		var own reading
		if err == nil && record != nil {
			own, err = e.readNow(tx, record)
		}
		if err == nil && own.Shown() && !own.Collection.IsSecret(own.Values) {
			err = f(own.Collection, at.ID)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
