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

// erasedWith returns what an order for a record erases too: its family, and what only her name ties
// to it. This is the last moment at which that can be found. reasons are those of all books.
func (s *Service) erasedWith(r record, reasons []record) (all []record, err error) {
	if r.former {
		return nil, nil
	}
	family, err := s.family(r.at())
	if err != nil {
		return nil, err
	}
	var refs []string
	if r.c.ID == households.Residents {
		if refs, err = s.formerlyHeaded(r); err != nil {
			return nil, err
		}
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

// family returns the [engine.Engine.Family] of some records, with the rows that an officer has merged with a resident's
// and their families. Orders and the search for what they have left both use it.
func (s *Service) family(records ...engine.RecordRef) (merged []engine.Relative, err error) {
	groups, err := s.cfg.Merges.Groups()
	if err != nil {
		return nil, err
	}
	var items map[string]bool // read when they are first needed
	roots, rootOf := slices.Clone(records), map[engine.RecordRef]engine.RecordRef{}
	for _, at := range records {
		rootOf[at] = at
	}
	for _, at := range records {
		ref := duplicates.Ref{Collection: at.Collection, ID: at.ID}
		for _, member := range groups.MembersOnceErased(ref) {
			row := engine.RecordRef{Collection: member.Collection, ID: member.ID}
			if _, listed := rootOf[row]; listed || !ref.IsResident() || !member.IsResident() {
				continue
			}
			if items == nil {
				if items, err = s.requestItems(); err != nil {
					return nil, err
				}
			}
			if !isHeldApart(groups, ref, member.Ref) && !items[apartItem(ref, member.Ref)] {
				roots, rootOf[row] = append(roots, row), at
				merged = append(merged, engine.Relative{RecordRef: row, Of: at})
			}
		}
	}
	family, err := s.cfg.Unfiltered.Family(everyRegister, roots...)
	for _, relative := range family {
		merged = append(merged, engine.Relative{RecordRef: relative.RecordRef, Of: rootOf[relative.Of]})
	}
	return merged, err
}

// isHeldApart reports whether two residents both have their details, and aren't one person.
func isHeldApart(groups *duplicates.Groups, a, b duplicates.Ref) bool {
	isOther := func(p duplicates.Person) bool { return p.Ref == b }
	return groups.IsNamed(a) && groups.IsNamed(b) && !slices.ContainsFunc(groups.Members(a), isOther)
}

// apartItem is the item of a stored request which says that a merge was in doubt when one of its rows was erased. Like
// keptPrefix, it makes no reference.
func apartItem(erased, other duplicates.Ref) string {
	return "apart " + erased.ID.String() + " " + other.ID.String()
}

// heldApart returns the items for the doubted merges of a plan's residents. The doubt goes with their identity numbers.
func (s *Service) heldApart(plan ErasurePlan) (items []string, err error) {
	groups, err := s.cfg.Merges.Groups()
	for i := 0; err == nil && i < len(plan.records); i++ {
		ref := duplicates.Ref{Collection: plan.records[i].c.ID, ID: plan.records[i].ID}
		for _, member := range groups.MembersOnceErased(ref) {
			if ref.IsResident() && member.IsResident() && member.Ref != ref && isHeldApart(groups, ref, member.Ref) {
				items = append(items, apartItem(ref, member.Ref))
			}
		}
	}
	return items, err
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
