package portal

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/layouts"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file keeps dossiers in step with what the office has said about its lists. The settings own each meaning, and a
// dossier repeats it, because a province counts from the dossiers alone, whichever release it runs.

// glossary is what the office has said about its lists.
type glossary struct {
	importer Importer
	dossiers *schema.Collection
	books    closedbooks.Books

	meanings map[string]meaning // of procedures' names, by their plain words
	officers map[string]meaning // by writtenKey
	systems  []portallists.System
	layouts  layouts.Known
	columns  map[string]map[string]string // what was chosen for each layout's columns, by its ID and their letters
	givenUp  string                       // the column of officers that this import stops reading; see columnKey

	catalogue    map[string]*procedures.Procedure // those that were looked up
	isCatalogued map[schema.Filing]bool           // whether it has a code under a name
}

// meaning is what officers have said about a written name.
type meaning struct {
	words    []imports.Word // as they are stored; two machines may each have stored one
	code     string         // "" unless it is answered
	answered bool           // false if the stored words disagree, until she answers again
}

// readGlossary returns nil if the office's pack has no dossiers that lists could make.
func (im Importer) readGlossary() (g *glossary, err error) {
	c, ok := im.Desk.Pack().Collection(submit.Collection)
	if !ok || !naturalkey.HasLists(c) {
		return nil, nil
	}
	g = &glossary{
		importer: im, dossiers: c, columns: map[string]map[string]string{},
		catalogue: map[string]*procedures.Procedure{}, isCatalogued: map[schema.Filing]bool{},
	}
	words, err := im.memory().Words()
	if err != nil {
		return nil, err
	}
	g.meanings, g.officers = g.remembered(words, procedureName, plain), g.remembered(words, officerField, writtenKey)
	if g.books, err = im.Store.Books(); err != nil {
		return nil, err
	}
	if g.systems, err = portallists.Systems(im.Store); err != nil {
		return nil, err
	}
	g.layouts, err = layouts.Read(im.Store, importerName)
	for id, l := range g.layouts.ByID {
		g.columns[id] = l.Columns
	}
	return g, err
}

// remembered returns the stored meanings of a field's words, by the key of each word.
func (g *glossary) remembered(words []imports.Word, field string, keyOf func(string) string) map[string]meaning {
	all := map[string]meaning{}
	for _, w := range words {
		if w.Collection == g.dossiers.ID && w.Field == field {
			m := all[keyOf(w.Text)]
			next := meaning{words: append(m.words, w)}
			if m.words == nil || m.answered && m.code == w.Meaning {
				next.code, next.answered = w.Meaning, true
			}
			all[keyOf(w.Text)] = next
		}
	}
	return all
}

// wordsFor returns the words that remember an answer about a name, under every spelling that is stored already.
func (g *glossary) wordsFor(field, text string, m meaning) (words []imports.Word) {
	if m.words == nil {
		return []imports.Word{{Collection: g.dossiers.ID, Field: field, Text: text, Meaning: m.code}}
	}
	for _, w := range m.words {
		if w.Meaning != m.code {
			w.Meaning = m.code
			words = append(words, w)
		}
	}
	return words
}

// follower is a dossier's field whose value follows a meaning.
type follower struct {
	id    crdt.RecordID
	field string
	of    string         // the procedure's name or the system's ID
	was   any            // the field's value
	due   map[string]any // what has to be saved, or nil if the dossier is in step

	mayBeOwn bool // it is a procedure's code, which the dossier may have from its row
	isClosed bool // it stays as it is, because its year is closed
}

// newFollower returns a follower that is only presumed to be closed, until it is confirmed.
func (g *glossary) newFollower(h engine.Held, field, of string) follower {
	c := g.dossiers
	isClosed := c.Book != nil && g.books[closedbooks.Key{Register: c.ID, Year: closedbooks.YearOf(c, h.Values)}].Closed()
	return follower{id: h.ID, field: field, of: of, was: h.Values[field], isClosed: isClosed}
}

// confirm leaves out the dossiers whose procedure is their own, and settles which of the others a closed book keeps as
// they are. That takes their histories, so a caller passes only those that it counts or saves.
func (g *glossary) confirm(presumed []follower) (all []follower, err error) {
	for _, f := range presumed {
		if f.mayBeOwn {
			if f.mayBeOwn, err = g.hasOwnProcedure(f); err != nil {
				return nil, err
			} else if f.mayBeOwn {
				continue
			}
		}
		if f.isClosed {
			err = g.importer.Store.EachBookEntry(g.dossiers, func(e closedbooks.Entry) {
				changed := map[string]any{}
				maps.Copy(changed, e.Values)
				changed[f.field] = struct{}{} // It differs from any value.
				f.isClosed = g.books.Refuse(e, e.Values, changed) != nil
			}, f.id)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, f)
	}
	return all, nil
}

// digest stands for all that [glossary.eachDue] reads of a stored glossary.
func (g *glossary) digest() [sha256.Size]byte {
	channels := map[string]string{}
	for _, s := range slices.Backward(g.systems) {
		channels[s.ID] = s.Channel
	}
	return sha256.Sum256(fmt.Appendf(nil, "%#v", []any{g.meanings, g.officers, g.columns, channels, len(g.systems)}))
}

// eachDue calls f with the fields that aren't in step, in the given dossiers or in all if only is nil.
func (g *glossary) eachDue(ctx context.Context, only []crdt.RecordID, f func(follower)) error {
	note := func(h engine.Held) {
		for _, find := range []func(engine.Held) (follower, bool){g.procedureOf, g.channelOf, g.listingsOf} {
			if found, ok := find(h); ok && found.due != nil {
				f(found)
			}
		}
	}
	if only == nil {
		return g.importer.Store.EachHeldContext(ctx, g.dossiers, "", note)
	}
	for _, id := range only {
		if err := ctx.Err(); err != nil {
			return err
		}
		if h, err := g.importer.Store.GetHeld(g.dossiers, id); err == nil {
			note(h)
		} else if node.CodeOf(err) != node.NotFound {
			return err
		}
	}
	return nil
}

// follow saves the meanings in the given dossiers, or in all if only is nil. It returns the IDs of those that have
// another procedure or officer now. It computes no deadline or fee, and what the officer may see doesn't matter.
func (g *glossary) follow(ctx context.Context, only []crdt.RecordID) (changed []string, err error) {
	c, due := g.dossiers, map[string][]follower{}
	if err := g.eachDue(ctx, only, func(f follower) { due[f.field] = append(due[f.field], f) }); err != nil {
		return nil, err
	}
	if due[c.Clock.Procedure], err = g.withKnownProcedures(due[c.Clock.Procedure]); err != nil {
		return nil, err
	}
	for _, field := range slices.Sorted(maps.Keys(due)) {
		saved, err := g.save(ctx, field, due[field])
		for _, f := range saved {
			entries, isListing := f.due[listingsField.Name()].([]string)
			if was, _ := f.was.([]string); field == c.Clock.Procedure || isListing && namesOthers(was, entries) {
				changed = append(changed, f.id.String())
			}
		}
		if err != nil {
			return changed, err
		}
	}
	return changed, nil
}

// save writes what is due in one field, and returns the followers that have changed. A dossier that somebody has saved
// since it was read is left for the next pass.
func (g *glossary) save(ctx context.Context, field string, presumed []follower) (saved []follower, _ error) {
	all, err := g.confirm(presumed)
	if err != nil {
		return nil, err
	}
	size := crdt.MaxRecords // Each row has at most two codes.
	if field == listingsField.Name() {
		size = rowsPerSave
	}
	for batch := range slices.Chunk(slices.DeleteFunc(all, func(f follower) bool { return f.isClosed }), size) {
		var rows []engine.Row
		for _, f := range batch {
			unchanged := func(stored, _ map[string]any) error {
				if !reflect.DeepEqual(stored[field], f.was) {
					return &node.Error{Code: node.Conflict, Message: changedMeanwhile}
				}
				return nil
			}
			rows = append(rows,
				engine.Row{Key: f.id.String(), Values: f.due, Allow: unchanged, Overwrite: true, Reinterprets: true})
		}
		outcomes, err := g.importer.Store.Upsert(ctx, g.importer.Officer, g.dossiers.ID, rows, false)
		if err != nil {
			return saved, err
		}
		for i, o := range outcomes {
			if o.Changed {
				saved = append(saved, batch[i])
			}
		}
	}
	return saved, nil
}
