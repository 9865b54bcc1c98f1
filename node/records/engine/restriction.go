package engine

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file has the safe reading of restrictions. A record is restricted, and kept from an officer, if any of its
// concurrent values says so, or if the record that it came from or its confirmed duplicate is. So it holds for a
// record's whole family. That is applied when a record is handed out. Views get only the record's own values, since
// their rows must not depend on other records or on keys.

// maxOrigins limits how many links are followed from one record.
const maxOrigins = 32

// restriction is what the merged records say about who may see one of them.
type restriction struct {
	secret  bool
	accused []string   // the officers who are kept out; schema.AnyOfficer for one whose name can't be read here
	about   crdt.Write // names the officer whom the record should be about; it may be its origin's
	name    string     // of that officer
	// lacksFlag and lacksAbout say what the record's own shown values don't have yet.
	lacksFlag, lacksAbout bool
	// unsure is set if an origin is damaged, or an entry is left out. The record is then restricted as a precaution,
	// which is never stored.
	unsure bool
}

// restrictingFields returns the fields with concurrent values of which one restricts the record. It also reports
// whether the record's shown values restrict it.
func (x *reader) restrictingFields(c *schema.Collection) (fields []*schema.Field, shown bool) {
	names := []string{c.Secret.Flag, c.Secret.About}
	for _, condition := range c.Secret.When {
		names = append(names, condition.Field)
	}
	own := reading{Values: map[string]any{}}
	for _, name := range names {
		if f, ok := c.Field(name); ok {
			fields = append(fields, f)
			readField(&own, x, f)
		}
	}
	x.keepRestricted(c, own.Values)
	return slices.DeleteFunc(fields, func(f *schema.Field) bool {
		restricts := func(s crdt.Sibling) bool { return c.IsSecret(map[string]any{f.Name: x.valueOf(f, s.Write)}) }
		return len(x.record.Cells[f.ID].Writes) < 2 || !slices.ContainsFunc(x.cell(f).Siblings, restricts)
	}), c.IsSecret(own.Values)
}

// isDisputed reports whether a record is restricted only by a concurrent value that isn't the shown one.
func (x *reader) isDisputed(c *schema.Collection) bool {
	if c.Secret == nil {
		return false
	}
	for _, cell := range x.record.Cells {
		if len(cell.Writes) > 1 {
			fields, shown := x.restrictingFields(c)
			return !shown && len(fields) > 0
		}
	}
	return false
}

// officerIn returns the officer whom a value of a record's "about" field names, or "".
func (x *reader) officerIn(f *schema.Field, value []byte) string {
	plain, ok := x.engine.decrypt(x.record, f.ID, value)
	if !ok {
		return schema.AnyOfficer
	}
	name, _ := x.valueOf(f, crdt.Write{Value: plain}).(string)
	return name
}

func (x *reader) restriction(c *schema.Collection) restriction {
	if c.Secret == nil {
		return restriction{}
	}
	return x.restrictionWithin(c, nil, new(maxOrigins))
}

// restrictionWithin doesn't go back to the records on the path by which it has come.
func (x *reader) restrictionWithin(c *schema.Collection, path []crdt.RecordID, linksLeft *int) (r restriction) {
	disputed, shown := x.restrictingFields(c)
	r.secret, r.unsure = shown || len(disputed) > 0, x.lacksEntries()
	if f, ok := c.Field(c.Secret.About); ok {
		for i, s := range x.cell(f).Siblings {
			if name := x.officerIn(f, s.Value); name != "" {
				if r.accused = append(r.accused, name); i == 0 {
					r.about, r.name = s.Write, name
				}
			}
		}
	}
	path = append(slices.Clip(path), x.record.Ref.ID())
	for _, origin := range x.origins(c) {
		if !slices.Contains(path, origin.ID) {
			x.inherit(c, &r, x.originsRestriction(origin, path, linksLeft))
		}
	}
	r.lacksFlag = r.secret && !shown
	return r
}

// origins returns the records in whose [Engine.Family] this one is by a single step.
func (x *reader) origins(c *schema.Collection) (all []RecordRef) {
	for _, f := range c.Fields {
		if f.Link == nil || len(x.record.Cells[f.ID].Writes) == 0 {
			continue
		}
		if id, err := crdt.ParseRecordID(x.text(c, f.Name)); err == nil {
			all = append(all, RecordRef{Collection: f.Link.To, ID: id})
		}
	}
	duplicates, err := x.engine.tiesFrom(x.tx, tieSource{naturalkey.Decisions, c.ID}, x.record.Ref.ID())
	x.err = cmp.Or(x.err, err)
	for _, t := range duplicates {
		holds, err := x.engine.holds(x.tx, t)
		if x.err = cmp.Or(x.err, err); holds && t.scope == x.record.Scope {
			all = append(all, t.to)
		}
	}
	return all
}

// ReadingRevision is like [Engine.Revision], but also rises with the collections whose records are read along with this
// one's, because they can pass on a restriction.
func (e *Engine) ReadingRevision(collection string) uint64 {
	names := []string{collection}
	for i := 0; i < len(names); i++ {
		c, known := e.cfg.Pack.Collection(names[i])
		if !known || c.Secret == nil {
			continue
		}
		for _, f := range c.Fields {
			if f.Link != nil && !slices.Contains(names, f.Link.To) {
				names = append(names, f.Link.To)
			}
		}
		names = append(names, naturalkey.Decisions)
	}
	return memo.Revision(e, names...)
}

// originsRestriction returns the restriction of another record, also if that was deleted.
func (x *reader) originsRestriction(at RecordRef, path []crdt.RecordID, linksLeft *int) restriction {
	c, known := x.engine.cfg.Pack.Collection(at.Collection)
	if !known || c.Secret == nil || *linksLeft == 0 {
		return restriction{}
	}
	*linksLeft--
	record, err := x.tx.Record(c.ID, at.ID)
	if node.CodeOf(err) == node.Damaged {
		return restriction{unsure: true}
	}
	if x.err = cmp.Or(x.err, err); record == nil || record.Scope != x.record.Scope {
		return restriction{}
	}
	origin := x.engine.reader(x.tx, record, x.under)
	r := origin.restrictionWithin(c, path, linksLeft)
	x.err = cmp.Or(x.err, origin.err)
	return r
}

// inherit adds an origin's restriction to r, except for what the record once had: a person has taken that off.
func (x *reader) inherit(c *schema.Collection, r *restriction, origin restriction) {
	r.unsure = r.unsure || origin.unsure
	for _, name := range origin.accused {
		if slices.Contains(r.accused, name) || x.wasAbout(c, name) {
			continue
		}
		r.secret, r.accused = true, append(r.accused, name)
		if name == origin.name && c.Secret.About != "" {
			r.about, r.name, r.lacksAbout = origin.about, name, true
		}
	}
	if flag, _ := c.Field(c.Secret.Flag); origin.secret && !r.secret {
		wasSet := func(w crdt.Write) bool { return x.valueOf(flag, w) == true }
		r.secret = !slices.ContainsFunc(x.prior(flag.ID, ""), wasSet)
	}
}

// wasAbout reports whether a record has ever named an officer as the one complained of. A name that can't be read
// here is taken for the one that a person has removed, if the record names nobody now.
func (x *reader) wasAbout(c *schema.Collection, name string) bool {
	f, ok := c.Field(c.Secret.About)
	if !ok || len(x.record.Cells[f.ID].Writes) == 0 {
		return false
	}
	namesOfficer := func(s crdt.Sibling) bool { return x.officerIn(f, s.Value) != "" }
	anyName := name == schema.AnyOfficer && !slices.ContainsFunc(x.cell(f).Siblings, namesOfficer)
	return slices.ContainsFunc(x.prior(f.ID, ""), func(w crdt.Write) bool {
		if len(w.Value) == 0 { // It was erased after it had been encrypted.
			w.Value = x.engine.pastOf(x.record)[string(originOfDot(w.Dot))].Value
		}
		earlier := x.officerIn(f, w.Value)
		return earlier == name || anyName && earlier != ""
	})
}

// readSafely makes a record's values say its whole restriction, and returns that.
func (x *reader) readSafely(c *schema.Collection, values map[string]any) restriction {
	r := x.restriction(c)
	if r.lacksFlag || r.unsure {
		values[c.Secret.Flag] = true
	}
	if x.keepsOutOthers(c, r) {
		values[schema.AlsoAbout] = r.accused
	}
	if x.mayHideAccused(c) && x.isLocked(c) {
		values[schema.LockedComplaint] = true
	}
	return r
}

// mayHideAccused reports whether a record's encrypted values may be about somebody who signs in here. At a province
// they never are, so its reader gets a complaint's dates even before the key has arrived.
func (x *reader) mayHideAccused(c *schema.Collection) bool {
	return x.engine.cfg.Role != identity.RoleHub && len(encryptedFields(c, x.record)) > 0 && c.Secret.About != ""
}

// keepsOutOthers reports whether a restriction keeps out an officer whom the record's shown value doesn't name. A
// locked record needn't, because nobody reads it here.
func (x *reader) keepsOutOthers(c *schema.Collection, r restriction) bool {
	others := r.lacksAbout || slices.ContainsFunc(r.accused, func(name string) bool { return name != r.name })
	return others && !x.isLocked(c)
}

// allow calls an imported row's Allow with the safe reading of the record that it changes.
func (w *writer) allow(c *schema.Collection, row Row, t *touched, changes map[string]any) error {
	x, stored := w.engine.reader(w.tx, t.record, w.now), maps.Clone(t.before.Values)
	x.readSafely(c, stored)
	after := maps.Clone(stored)
	maps.Copy(after, changes)
	return cmp.Or(x.err, row.Allow(stored, after))
}
