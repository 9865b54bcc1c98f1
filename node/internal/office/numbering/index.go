package numbering

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/schema"
)

// index has the documents of a register that have a number or wait for one, including the deleted ones.
type index struct {
	revision uint64 // of the register, when it was last read

	numbered map[crdt.RecordID]document
	waiting  map[crdt.RecordID]document
	claims   map[claim][]document
	shared   map[claim]bool // the claims of more than one document
}

// indexOf returns a register's index, brought up to date. It reads the whole register only the first time, and after
// more changes than the engine remembers. The caller holds s.mu.
func (s *Service) indexOf(c *schema.Collection) (*index, error) {
	x := s.indexes[c.ID]
	if x == nil {
		return s.readAll(c)
	}
	changed, revision, known := s.cfg.Unfiltered.ChangedSince(c.ID, x.revision)
	if !known {
		return s.readAll(c)
	}
	for _, id := range changed {
		held, err := s.cfg.Unfiltered.GetHeld(c, id)
		if err != nil && node.CodeOf(err) != node.NotFound {
			return nil, fmt.Errorf("read a number of %s: %w", c.ID, err)
		}
		x.remove(id)
		if err == nil && held.Scope == s.cfg.Scope {
			x.add(documentOf(c, held))
		}
	}
	x.revision = revision
	return x, nil
}

func (s *Service) readAll(c *schema.Collection) (*index, error) {
	x := &index{
		revision: s.cfg.Unfiltered.Revision(c.ID), claims: map[claim][]document{}, shared: map[claim]bool{},
		numbered: map[crdt.RecordID]document{}, waiting: map[crdt.RecordID]document{},
	}
	add := func(held engine.Held) { x.add(documentOf(c, held)) }
	if err := s.cfg.Unfiltered.EachHeld(c, s.cfg.Scope, add); err != nil {
		return nil, fmt.Errorf("read the numbers of %s: %w", c.ID, err)
	}
	s.indexes[c.ID] = x
	return x, nil
}

func (x *index) add(d document) {
	if d.askedMS != 0 {
		x.waiting[d.id] = d
	}
	if d.number != "" {
		x.numbered[d.id] = d
	}
	for _, claim := range d.claims() {
		if x.claims[claim] = append(x.claims[claim], d); len(x.claims[claim]) > 1 {
			x.shared[claim] = true
		}
	}
}

func (x *index) remove(id crdt.RecordID) {
	for _, claim := range x.numbered[id].claims() {
		x.claims[claim] = slices.DeleteFunc(x.claims[claim], func(d document) bool { return d.id == id })
		if len(x.claims[claim]) < 2 {
			delete(x.shared, claim)
		}
	}
	delete(x.numbered, id)
	delete(x.waiting, id)
}

// isTaken reports whether a document has one of some claims.
func (x *index) isTaken(claims ...claim) bool {
	return slices.ContainsFunc(claims, func(c claim) bool { return len(x.claims[c]) > 0 })
}

// queue returns the documents that wait for a number, the longest wait first.
func (x *index) queue() []document {
	return slices.SortedFunc(maps.Values(x.waiting), func(a, b document) int {
		return cmp.Or(cmp.Compare(a.askedMS, b.askedMS), slices.Compare(a.id[:], b.id[:]))
	})
}

// duplicate is a group of documents that share a number in a year.
type duplicate struct {
	year      string
	documents []document
}

// duplicates returns the groups of documents that share a number, unless all of a group are deleted.
func (x *index) duplicates() (groups []duplicate) {
	reported := map[string]bool{} // Two documents may share both the printed number and the place.
	for _, claim := range slices.SortedFunc(maps.Keys(x.shared), compareClaims) {
		group := slices.SortedFunc(slices.Values(x.claims[claim]), func(a, b document) int {
			return cmp.Or(cmp.Compare(a.number, b.number), slices.Compare(a.id[:], b.id[:]))
		})
		members := fmt.Sprint(group)
		if !reported[members] && slices.ContainsFunc(group, func(d document) bool { return !d.deleted }) {
			groups, reported[members] = append(groups, duplicate{claim.year, group}), true
		}
	}
	return groups
}
