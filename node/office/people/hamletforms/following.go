package hamletforms

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/auth"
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
func (s *Service) Follow(ctx context.Context) error {
	all, err := s.allReceived()
	if all = slices.DeleteFunc(all, func(f received) bool { return isErased(f.values) }); len(all) == 0 || err != nil {
		return err
	}
	erased, err := s.Erasures.Ordered()
	var due []received
	for _, f := range all {
		if slices.ContainsFunc(f.records(s.Scope), func(id crdt.RecordID) bool { return erased[id] }) {
			due = append(due, f)
		} else if stateOf(f.values) == stateEntered && f.c != nil {
			restricted, failed := s.isRestricted(f)
			if err = errors.Join(err, failed, s.attachPhotos(ctx, f)); restricted {
				due = append(due, f)
			}
		} else {
			err = errors.Join(err, s.markIfEntered(ctx, f))
		}
	}
	return errors.Join(err, s.erase(ctx, auth.Officer{ID: program}, followReason, due))
}

// markIfEntered marks a form whose record stands: one machine has entered it while another made it wait again.
func (s *Service) markIfEntered(ctx context.Context, f received) error {
	own, err := s.record(f, f.ownID(s.Scope).String())
	if own == nil || err != nil {
		return err
	}
	return forms.Save(ctx, s.Unfiltered, program, forms.Update(f.id, forms.Record.Set(own.ID.String())))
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
func (s *Service) attachPhotos(ctx context.Context, f received) error {
	field, keepsFiles := f.c.Kept(schema.KeeperFiles)
	if !keepsFiles || !files.Has(f.values) {
		return nil
	}
	record, err := s.record(f, forms.Record.Get(f.values))
	if record == nil || err != nil {
		return err
	}
	attached := fields.List(field.Name).Get(record.Values)
	lacking := slices.DeleteFunc(slices.Clone(files.Get(f.values)), func(item string) bool {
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
