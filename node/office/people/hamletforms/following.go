package hamletforms

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file keeps a form and its record in step. It is a loop, because a photo can arrive after its form was entered,
// and a record can be erased or restricted by a machine that knows nothing of forms.

func (s *Service) followLoop() loop.Loop {
	return loop.Loop{
		Name: "hamletforms.follow", Run: s.Follow, Watch: []string{Collection, "erasures", "petitions"},
	}
}

// Follow attaches the photos of entered forms to their records, and erases the forms of erased and restricted records.
// It reads only the chains in which a form or a record has changed.
func (s *Service) Follow(ctx context.Context) error {
	s.following.Lock()
	defer s.following.Unlock()
	now := s.Unfiltered.Counters()
	x, err := allForms(s.Unfiltered, s.Pack())
	if len(x.rows) == 0 || err != nil {
		return err
	}
	erased, err := s.Erasures.Ordered(SettledReason) // Tidying up takes no later correction with it.
	hasChanged := s.changesUntil(now)
	var due []crdt.RecordID
	isOrdered := func(r row) bool { return erased[r.ID] || erased[r.Record] || erased[r.Own] }
	for _, first := range x.firsts(func(r row) bool { return hasChanged(r) || isOrdered(r) }) {
		chain := x.chain(first)
		if !slices.ContainsFunc(chain, func(r row) bool { return !r.Erased }) {
			continue
		}
		goes := slices.ContainsFunc(chain, isOrdered)
		if !goes {
			restricted, failed := s.followChain(ctx, x, chain)
			goes, err = restricted, errors.Join(err, failed)
		}
		for _, r := range chain {
			if goes && !r.Erased {
				due = append(due, r.ID)
			}
		}
	}
	if err = errors.Join(err, s.erase(ctx, auth.Officer{ID: program}, followReason, due)); err == nil {
		s.followed = &now
	}
	return err
}

// changesUntil returns a function that reports whether a form or its record may have changed since the last pass.
func (s *Service) changesUntil(now engine.Counters) func(row) bool {
	changed, all := map[crdt.RecordID]bool{}, s.followed == nil || s.followed.General != now.General
	for name := range now.Revisions {
		isRead := name == Collection || name == damages.Collection || name == "petitions" || fromProvince(name)
		if !all && isRead {
			ids, _, known := s.Unfiltered.ChangedSince(name, s.followed.Revisions[name])
			for _, id := range ids {
				changed[id] = true
			}
			all = !known
		}
	}
	return func(r row) bool { return all || changed[r.ID] || changed[r.Record] || changed[r.Own] }
}

// followChain reports whether one of the records of a form and its corrections is restricted.
func (s *Service) followChain(ctx context.Context, x index, chain []row) (restricted bool, err error) {
	for _, r := range chain {
		f, failed := s.load(r.ID)
		if failed != nil || f.c == nil {
			return false, errors.Join(err, failed)
		}
		if r.State != stateEntered {
			err = errors.Join(err, s.markIfEntered(ctx, x, f))
			continue
		}
		is, failed := s.isRestricted(f)
		restricted, err = restricted || is, errors.Join(err, failed, s.attachPhotos(ctx, x, f))
	}
	if len(chain) > 1 && chain[0].Form == DamageForm {
		err = errors.Join(err, s.joinEntries(ctx, chain))
	}
	return restricted, err
}

// joinEntries makes one household of the entries of a chain. It has several if machines were apart, or if one of 1.3.0
// has entered a correction as an ordinary form. The list then asks about their differences.
func (s *Service) joinEntries(ctx context.Context, chain []row) error {
	var ids []crdt.RecordID
	for _, r := range chain {
		for _, id := range []crdt.RecordID{r.Record, r.Own} {
			if _, err := s.Unfiltered.Get(ctx, damages.Collection, id); err == nil && !slices.Contains(ids, id) {
				ids = append(ids, id)
			} else if err != nil && node.CodeOf(err) != node.NotFound {
				return err
			}
		}
	}
	if len(ids) < 2 {
		return nil
	}
	list, err := damages.Around(ctx, s.Unfiltered, s.Pack(), ids[0])
	if err != nil {
		return err
	}
	for some := range slices.Chunk(list.Join(ids), crdt.MaxRecords) {
		save := engine.Save{Officer: engine.CopyAuthor, Class: crdt.ClassRecords, Changes: some}
		if _, err := s.Unfiltered.Save(ctx, save); err != nil && !isRefusal(err) { // An unprotected machine may not.
			return err
		}
	}
	return nil
}

// markIfEntered marks a form whose record stands: one machine has entered it while another made it wait again. It also
// marks a waiting form whose correction is entered, so that neither a phone nor a machine of 1.3.0 shows it as waiting.
func (s *Service) markIfEntered(ctx context.Context, x index, f received) error {
	r := x.rows[f.id]
	own, err := s.record(f, r.Own.String())
	if err != nil {
		return err
	}
	record, chain := r.Own, x.chain(r)
	if i := slices.IndexFunc(chain, func(later row) bool {
		return later.State == stateEntered && slices.Contains(x.ancestors(later.ID), r.ID)
	}); own == nil && i >= 0 && r.State == stateWaiting {
		record = chain[i].Record
	} else if own == nil || r.Erased {
		return nil
	}
	return forms.Save(ctx, s.Unfiltered, program, forms.Update(f.id, forms.Record.Set(record.String())))
}

// isRestricted also looks at deleted records, since those can be restored.
func (s *Service) isRestricted(f received) (bool, error) {
	if f.c.Secret == nil {
		return false, nil
	}
	for _, id := range f.records(s.Scope) {
		switch record, err := s.Unfiltered.GetHeld(f.c, id); {
		case node.CodeOf(err) == node.NotFound:
		case err != nil:
			return false, err
		case f.c.IsSecret(record.Values):
			return true, nil
		}
	}
	return false, nil
}

// attachPhotos leaves out those that an officer has removed from the record.
func (s *Service) attachPhotos(ctx context.Context, x index, f received) error {
	field, keepsFiles := f.c.Kept(schema.KeeperFiles)
	line, err := s.lineOf(x, f)
	if !keepsFiles || len(filesOf(line)) == 0 || err != nil {
		return err
	}
	record, err := s.record(f, forms.Record.Get(f.values))
	if record == nil || err != nil {
		return err
	}
	attached := fields.List(field.Name).Get(record.Values)
	lacking := slices.DeleteFunc(filesOf(line), func(item string) bool {
		return slices.Contains(attached, item)
	})
	if len(lacking) == 0 {
		return nil
	}
	written, err := s.Unfiltered.EverWritten(f.c.ID, record.ID)
	lacking = slices.DeleteFunc(lacking, func(item string) bool {
		elem, invalid := field.EncodeElem(item)
		return invalid != nil || slices.Contains(written[field.ID], string(elem))
	})
	if len(lacking) == 0 || err != nil {
		return err
	}
	_, err = s.Unfiltered.Save(ctx, engine.Save{Officer: program, Class: crdt.ClassBulk, Changes: []engine.Change{{
		Collection: f.c.ID, Record: &record.ID, Seen: record.Version,
		Values: map[string]any{field.Name: slices.Concat(attached, lacking)},
	}}})
	if isRefusal(err) { // The record is full, or its book is closed. The form still shows the photos.
		return nil
	}
	return err
}
