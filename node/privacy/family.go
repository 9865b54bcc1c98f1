package privacy

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file says what is erased together with a record.

func (r record) at() engine.RecordRef { return engine.RecordRef{Collection: r.c.ID, ID: r.ID} }

func refOf(at engine.RecordRef) string { return at.Collection + "/" + at.ID.String() }

// erasedWith returns what an order for a record erases too: its [engine.Engine.Family], and what only her name ties
// to it. This is the last moment at which that can be found. reasons are those of all books.
func (s *Service) erasedWith(r record, reasons []record) (all []record, err error) {
	if r.former {
		return nil, nil
	}
	family, err := s.cfg.Unfiltered.Family(everyRegister, r.at())
	if err != nil {
		return nil, err
	}
	refs, err := s.ofResident(r)
	if err != nil {
		return nil, err
	}
	for _, relative := range family {
		refs = append(refs, refOf(relative.RecordRef))
	}
	for _, ref := range refs {
		relative, err := s.get(ref)
		if err != nil && node.CodeOf(err) != node.NotFound {
			return nil, err
		}
		if err == nil && len(relative.unerasedFields()) > 0 {
			all = append(all, relative)
		}
	}
	return append(all, r.namedIn(reasons)...), nil
}

// ofResident returns the references of the rows that an officer has merged with a resident's, and of the former heads
// of her households if she was one.
func (s *Service) ofResident(r record) (refs []string, err error) {
	if r.c.ID != households.Residents {
		return nil, nil
	}
	groups, err := s.cfg.Merges.Groups()
	if err != nil {
		return nil, err
	}
	for _, member := range groups.Members(duplicates.Resident(r.ID)) {
		if member.IsResident() {
			refs = append(refs, member.String())
		}
	}
	headed, err := s.formerlyHeaded(r)
	return append(refs, headed...), err
}

// isGivenUp reports whether a record is deleted, and a confirmed duplicate of it is finished in its place.
func (s *Service) isGivenUp(r record) (bool, error) {
	if !r.Deleted || !r.unfinished() {
		return false, nil
	}
	family, err := s.cfg.Unfiltered.Family(only(r.c.ID), r.at())
	return slices.ContainsFunc(family, func(relative engine.Relative) bool {
		held, err := s.cfg.Unfiltered.GetHeld(r.c, relative.ID)
		return err == nil && !(record{Held: held, c: r.c}).unfinished() // One that can't be read finishes nothing.
	}), err
}
