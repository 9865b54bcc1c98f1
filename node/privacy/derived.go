package privacy

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file says which records may quote another, and so are erased with it.

func (s *Service) linksToOrigin(f *schema.Field) bool {
	if f.Link == nil {
		return false
	}
	origin, known := s.cfg.Pack().Collection(f.Link.To)
	return known && !origin.Privacy.Reusable // A household's members aren't erased with its head.
}

// derivedRegisters returns the collections whose records may have an origin.
func (s *Service) derivedRegisters() (all []*schema.Collection) {
	for _, c := range s.cfg.Pack().Collections {
		if c.ID == closedbooks.Collection || slices.ContainsFunc(c.Fields, s.linksToOrigin) && len(c.PersonalFields()) > 0 {
			all = append(all, c)
		}
	}
	return all
}

// origins returns the references of the records that one was created from, or of the entry that it unlocks.
func (s *Service) origins(r record) (refs []string) {
	if event := r.bookEvent(); event.Action == closedbooks.Unlock {
		return []string{event.Register + "/" + event.Entry.String()}
	}
	for _, f := range r.c.Fields {
		if s.linksToOrigin(f) && r.text(f.Name) != "" {
			refs = append(refs, f.Link.To+"/"+r.text(f.Name))
		}
	}
	return refs
}

// derivedRecords returns the records that have an origin, by its reference.
func (s *Service) derivedRecords(ctx context.Context) (map[string][]record, error) {
	derived := map[string][]record{}
	for _, c := range s.derivedRegisters() {
		err := s.cfg.Unfiltered.EachHeldContext(ctx, c, s.cfg.OfficeScope, func(held engine.Held) {
			r := record{Held: held, c: c}
			for _, origin := range s.origins(r) {
				derived[origin] = append(derived[origin], r)
			}
		})
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", c.ID, err)
		}
	}
	return derived, nil
}
