package redating

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
)

// SaveTime is what a record's history should say about the time of a save.
type SaveTime struct {
	CorrectedMS int64 // the time that a leader has given it, or 0
	Uncertain   bool
	Redates     bool // the save is a leader's correction of dates
}

// SaveTimes returns a SaveTime for each of some saves of a record, or nil if no clock of the office was ever wrong.
func (s *Service) SaveTimes(ctx context.Context, id crdt.RecordID, saves []engine.Saved) ([]SaveTime, error) {
	all, err := s.spans()
	if err != nil || len(all) == 0 {
		return nil, err
	}
	times := make([]SaveTime, len(saves))
	for i, saved := range saves {
		entry, err := s.entry(saved.At)
		if err != nil {
			return nil, err
		}
		t := &times[i]
		t.Uncertain, t.Redates = saved.Uncertain, entry != nil && slices.ContainsFunc(entry.Ops, isDecision)
		for _, sp := range all {
			if !sp.has(saved.At) {
				continue
			}
			p, waits, err := s.withDecision(ctx, save{recordName: recordName{id: id}, at: saved.At}, sp.verdict)
			if err != nil {
				return nil, err
			}
			if p.appliedMS != 0 {
				t.CorrectedMS, t.Uncertain = saved.AtMS+p.appliedMS, waits
			} else if waits && sp.reason != Doubted { // A save that was made in doubt says so itself.
				t.Uncertain = true
			}
		}
	}
	return times, nil
}
