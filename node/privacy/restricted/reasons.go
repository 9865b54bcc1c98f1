package restricted

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/privacy"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// comparison says how far a register's restricted records were compared with the reasons for reopening its books.
type comparison struct {
	revision uint64
	reasons  []crdt.RecordID
}

// namingRestricted returns the reopenings whose reason names somebody in a restricted record, each with that record as
// its entry. It reads all restricted records for a new reason, and otherwise those that have changed.
func (v *Vault) namingRestricted(
	ctx context.Context, c *schema.Collection, reopenings []closedbooks.Event,
) (naming []closedbooks.Event, err error) {
	if len(reopenings) == 0 {
		return nil, nil
	}
	last := v.sweep.compared[c.ID]
	ids, revision, known := v.cfg.Unfiltered.ChangedSince(c.ID, last.revision)
	next := comparison{revision: revision}
	for _, event := range reopenings {
		known, next.reasons = known && slices.Contains(last.reasons, event.ID), append(next.reasons, event.ID)
	}
	if !known {
		if ids, err = v.cfg.Unfiltered.Candidates(c, subset.Restricted{}); err != nil {
			return nil, err
		}
	}
	isWhole := true
	for _, id := range ids {
		values, locked, failed := v.restrictedValues(ctx, c, id)
		err, isWhole = errors.Join(err, failed), isWhole && !locked
		for _, event := range reopenings {
			if event.Entry = id; privacy.NamesPersonOf(event.Reason, c, values) {
				naming = append(naming, event)
			}
		}
	}
	if err == nil && isWhole && len(naming) == 0 { // Otherwise the next pass looks at the same records again.
		v.sweep.compared[c.ID] = next
	}
	return naming, err
}

// restrictedValues returns a record's decrypted values if it is restricted, even if it is deleted.
func (v *Vault) restrictedValues(
	ctx context.Context, c *schema.Collection, id crdt.RecordID,
) (values map[string]any, locked bool, err error) {
	view, err := v.cfg.Unfiltered.Get(ctx, c.ID, id)
	if node.CodeOf(err) == node.NotFound {
		deleted, failed := v.cfg.Unfiltered.DeletedRecord(ctx, c.ID, id)
		if node.CodeOf(failed) == node.NotFound {
			return nil, false, nil
		}
		if err = failed; err == nil {
			view = &deleted.View
		}
	}
	if err != nil || !c.IsSecret(view.Values) {
		return nil, false, err
	}
	return view.Values, view.Locked, nil
}
