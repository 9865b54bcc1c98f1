package cash

import (
	"bytes"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
)

// The search index has one time of payment for each record, and none for a deleted one. This file finds the few records
// that have entries at other times.

// amendments has the times of those entries in one register, as of a revision.
type amendments struct {
	revision uint64
	times    map[crdt.RecordID][]int64
}

// amended returns the amended records with an entry that counts or was saved in a period. After the first call it reads
// only the records that have changed.
func (s *Service) amended(c *schema.Collection, from, to int64) (found []crdt.RecordID, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.amendments[c.ID]
	stale, revision, known := s.Unfiltered.ChangedSince(c.ID, last.revision)
	if !known || last.times == nil {
		last.times = map[crdt.RecordID][]int64{}
		if stale, err = s.Unfiltered.AmendedFees(c); err != nil {
			return nil, err
		}
	}
	if err := s.update(c, amendments{revision, last.times}, stale); err != nil {
		return nil, err
	}
	for id, times := range last.times {
		if slices.ContainsFunc(times, func(ms int64) bool { return from <= ms && ms <= to }) {
			found = append(found, id)
		}
	}
	slices.SortFunc(found, func(a, b crdt.RecordID) int { return bytes.Compare(a[:], b[:]) })
	return found, nil
}

// follow keeps the amendments current between two counts, because the engine remembers only its latest changes. It
// leaves the reading of a whole register to a count.
func (s *Service) follow(context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, last := range s.amendments {
		c, exists := s.Pack().Collection(id)
		if stale, revision, known := s.Unfiltered.ChangedSince(id, last.revision); exists && known {
			if err := s.update(c, amendments{revision, last.times}, stale); err != nil {
				return err
			}
		}
	}
	return nil
}

// update reads the stale records into next, and keeps that. The caller holds s.mu.
func (s *Service) update(c *schema.Collection, next amendments, stale []crdt.RecordID) error {
	for _, id := range stale {
		book, amended, err := s.Unfiltered.FeeBook(c, id)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return err
		}
		if err != nil || !amended { // A damaged record keeps its times, and so is reported on those days.
			continue
		}
		delete(next.times, id)
		for _, e := range book.Entries {
			next.times[id] = append(next.times[id], e.AtMS, e.SavedMS)
		}
	}
	if s.amendments == nil {
		s.amendments = map[string]amendments{}
	}
	s.amendments[c.ID] = next
	return nil
}
