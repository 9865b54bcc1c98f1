package dedupe

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (r *register) finding(p pair, question node.Text) findings.Finding {
	p = p.keptFirst()
	f := r.counted(r.verdictOn(p, node.Text{}))
	if f.Question = question; !r.withChoices {
		return f
	}
	for i, kept := range p {
		removed := p[1-i]
		if kept.deleted && !removed.deleted || r.sharesPortalCode(p) && r.personsDiffer(p) {
			continue
		}
		f.Choices = append(f.Choices, findings.Choice{
			ID: kept.ID.String(), Text: r.withSlipNote(r.keepText(i, kept, removed)),
			Values: r.differences(kept, removed),
			Check: func(ctx context.Context, caller route.Caller) error {
				return r.mayKeep(ctx, caller, kept, removed)
			},
			Apply: func(ctx context.Context, caller route.Caller) error { return r.keep(ctx, caller, kept, removed) },
		})
	}
	for i, t := range p {
		if r.sharesPortalCode(p) && t.Values[r.OfficialField] != nil { // Otherwise the code is its own number.
			f.Choices = append(f.Choices, r.clearCode(p, i))
		}
	}
	if key, _ := r.sharedKey(p); !key.Strict() {
		f.Choices = append(f.Choices, findings.Choice{
			ID: naturalkey.Different, Text: keepBoth,
			Check: func(ctx context.Context, caller route.Caller) error {
				if !p[1].deleted {
					return nil
				}
				return r.need(ctx, caller, schema.Delete, schema.SeeDeleted)
			},
			Apply: func(ctx context.Context, caller route.Caller) error {
				return save(ctx, caller, append(restore(p[:]...), r.decision(p, naturalkey.Different)))
			},
		})
	}
	return f
}

// clearCode is the choice that keeps both records, and takes the portal code off the i-th.
func (r *register) clearCode(p pair, i int) findings.Choice {
	t := p[i]
	choice := findings.Choice{
		ID: "clear:" + t.ID.String(),
		Text: node.Textf("Giữ cả hai, gỡ mã trên Cổng khỏi bản %d (%s)",
			"Keep both, and clear the portal code of copy %d (%s)", i+1, fields.Text(r.TitleField).Get(t.Values)),
		Apply: func(ctx context.Context, caller route.Caller) error {
			return save(ctx, caller, []engine.Change{
				{Collection: r.ID, Record: &t.ID, Seen: t.Version, Values: map[string]any{r.OfficialField: nil}},
			})
		},
	}
	if r.personsDiffer(p) { // Otherwise the choices to keep one copy show them.
		choice.Values = r.differences(t, p[1-i])
	}
	return choice
}

// need refuses an officer from whom a right is withheld. In the settings, the route's right to manage is enough.
func (r *register) need(ctx context.Context, caller route.Caller, rights ...schema.Right) (err error) {
	for _, right := range rights {
		if err == nil && r.Place != schema.PlaceSettings {
			err = caller.Need(ctx, right)
		}
	}
	return err
}

// isPaid reports whether the office holds money for a copy, or may, because its payment has no amount.
func (r *register) isPaid(t twin) bool {
	return t.Paid.Total() > 0 || r.Fee != nil && t.Values[r.Fee.Paid] != nil && t.Values[r.Fee.Amount] == nil
}

func (r *register) mayKeep(ctx context.Context, caller route.Caller, kept, removed twin) error {
	values := removed.Values
	files, hasFiles := r.Kept(schema.KeeperFiles)
	switch {
	case kept.Locked || removed.Locked:
		return engine.ErrLocked
	case r.IsSecret(values) && !r.isAsRestricted(kept, removed):
		return errRestricted
	case removed.deleted && !removed.Edited: // An edited one is deleted again, with what was added to it meanwhile.
	case r.IsSecret(kept.Values) && hasFiles && values[files.Name] != nil:
		return errRestrictedFiles
	case r.IsFrozen(values):
		return errSigned
	case r.isPaid(removed) && r.isPaid(kept):
		return errBothPaid
	case r.isPaid(removed):
		return errPaid
	case r.Numbering != nil && values[r.Numbering.Sender] != nil:
		return errDelivered
	case r.isWorkedOn(removed) && !r.isWorkedOn(kept):
		if err := r.refuseLostWork(removed); err != nil {
			return err
		}
	}
	if kept.deleted {
		return r.need(ctx, caller, schema.Delete, schema.SeeDeleted)
	}
	return r.need(ctx, caller, schema.Delete)
}

// refuseLostWork refuses to delete a copy that was worked on. A status that only an import wrote is no work.
func (r *register) refuseLostWork(removed twin) error {
	held, err := r.engine.GetHeld(r.Collection, removed.ID)
	if err == nil && (slices.Contains(held.ByHand, r.StatusField) || r.isAssignedOrExtended(removed)) {
		return errWorkedOn
	}
	return err
}

// isAsRestricted reports whether the kept record is restricted, and keeps out every officer whom the removed one does.
func (r *register) isAsRestricted(kept, removed twin) bool {
	accused := func(t twin) []string {
		shown := fields.Text(r.Secret.About).Get(t.Values)
		return append([]string{shown}, fields.List(schema.AlsoAbout).Get(t.Values)...)
	}
	isLetIn := func(name string) bool { return name != "" && !slices.Contains(accused(kept), name) }
	return r.IsSecret(kept.Values) && !slices.ContainsFunc(accused(removed), isLetIn)
}

// keep gives one record of a pair what belonged to the other, and deletes that. It may take several saves. The decision
// is in the last one, so an interruption leaves the question open.
func (r *register) keep(ctx context.Context, caller route.Caller, kept, removed twin) error {
	moves, err := r.moves(ctx, caller, kept, removed)
	if err == nil && kept.deleted {
		err = save(ctx, caller, restore(kept))
	}
	if err != nil {
		return err
	}
	inherited := r.inherited(kept, removed)
	if err := r.inheritEdits(inherited, kept, removed); err != nil {
		return err
	}
	if err := r.saveFiles(ctx, caller, kept, inherited); err != nil {
		return err
	}
	for batch := range slices.Chunk(moves, crdt.MaxRecords) {
		if err := save(ctx, caller, batch); err != nil {
			return err
		}
	}
	last := []engine.Change{
		{Collection: r.ID, Record: &kept.ID, Seen: kept.Version, Values: inherited},
		r.decision(pair{kept, removed}, kept.ID.String()),
	}
	if !removed.deleted || removed.Edited {
		last = append(last, engine.Change{Collection: r.ID, Record: &removed.ID, Seen: removed.Version, Delete: true})
	}
	return save(ctx, caller, last)
}

// saveFiles takes the files out of the inherited values and saves them, so that their limit refuses a merge before any
// link has moved.
func (r *register) saveFiles(ctx context.Context, caller route.Caller, kept twin, inherited map[string]any) error {
	f, hasFiles := r.Kept(schema.KeeperFiles)
	if !hasFiles || inherited[f.Name] == nil {
		return nil
	}
	files := map[string]any{f.Name: inherited[f.Name]}
	delete(inherited, f.Name)
	return save(ctx, caller, []engine.Change{{Collection: r.ID, Record: &kept.ID, Seen: kept.Version, Values: files}})
}

// moves returns the changes to the records that name the removed one, unless the officer may not make one of them.
func (r *register) moves(ctx context.Context, caller route.Caller, kept, removed twin) ([]engine.Change, error) {
	referrers, err := r.referrers(ctx, kept, removed, true)
	var all []engine.Change
	for _, ref := range referrers {
		v, err := caller.Records.Get(ctx, ref.Collection.ID, ref.id)
		if node.CodeOf(err) == node.NotFound || err == nil && v.Locked {
			return nil, errUnseenReferrer
		}
		if err != nil {
			return nil, err
		}
		change := ref.change(v, kept)
		if ref.Collection.RefuseFrozen(v.Values, change.Values, v.Conflicts) != nil {
			return nil, errSignedReferrer
		}
		all = append(all, change)
	}
	return all, err
}

func (r *register) decision(p pair, choice string) engine.Change {
	values := map[string]any{naturalkey.FieldDecision: choice}
	if choice != naturalkey.Different {
		values[naturalkey.FieldPair], values[naturalkey.FieldRemovedIn] = p.key(), r.ID
	}
	return engine.Change{Collection: naturalkey.Decisions, Key: p.key(), Values: values, Anew: true}
}

func restore(twins ...twin) (changes []engine.Change) {
	for _, t := range twins {
		if t.deleted {
			changes = append(changes, engine.Change{Collection: t.Collection, Record: &t.ID, Restore: true})
		}
	}
	return changes
}

func save(ctx context.Context, caller route.Caller, changes []engine.Change) error {
	_, err := caller.Records.Save(ctx, engine.Save{
		Officer: caller.Officer.Name, Class: crdt.ClassRecords, Keeper: keeper, Changes: changes,
	})
	return err
}
