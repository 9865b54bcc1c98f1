package engine

import (
	"context"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Ingest durably applies segments from a peer, whose seals the caller has verified. It skips entries that are already
// stored. A segment that doesn't continue the stored log is an error and changes nothing.
func (e *Engine) Ingest(ctx context.Context, segments []*wire.Segment) error {
	e.write.Lock()
	defer e.write.Unlock()
	for _, s := range segments {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := e.ingest(s, nil); err != nil {
			return fmt.Errorf("take in %v from %d: %w", s.Log, s.First, err)
		}
	}
	return e.finishIngest()
}

// Applied returns the last raft index that was durably applied here, or 0.
func (e *Engine) Applied() (uint64, error) {
	var index uint64
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		b, err := tx.Meta("raft/applied")
		if err != nil || b == nil {
			return err
		}
		return wire.Unmarshal(b, 16, &index)
	})
	return index, err
}

// ApplySegments applies the segments that raft has committed at an index, and stores the index. They were validated
// before being proposed; one that no longer fits its log is dropped, identically on every member.
func (e *Engine) ApplySegments(index uint64, segments []*wire.Segment) error {
	e.write.Lock()
	defer e.write.Unlock()
	applied, err := wire.Marshal(index)
	if err != nil {
		return err
	}
	// The index goes with the last of the segments, so that no one sees their
	// heads under an older index.
	noted := false
	note := func(tx *store.Tx) error {
		noted = true
		return tx.PutMeta("raft/applied", applied)
	}
	if segments, err = e.ingestTogether(segments, note); err != nil {
		return fmt.Errorf("apply raft index %d: %w", index, err)
	}
	noted = noted && len(segments) == 0
	for i, s := range segments {
		var last func(*store.Tx) error
		if i == len(segments)-1 {
			last = note
		}
		if err := e.ingest(s, last); err != nil {
			noted = false
			if !misfit(err) {
				return fmt.Errorf("apply raft index %d: %w", index, err)
			}
		}
	}
	if !noted {
		if err := e.cfg.Store.Update(note); err != nil {
			return err
		}
	}
	return e.finishIngest()
}

// misfit reports whether err means that a segment doesn't continue the stored log. All members agree on that.
func misfit(err error) bool { return errors.Is(err, ErrGap) || errors.Is(err, ErrFork) }

// ingest applies a segment's new entries and its seal, in one transaction if they fit, together with what last writes,
// if set. A longer segment is staged, so that a crash leaves no entry without its seal.
func (e *Engine) ingest(s *wire.Segment, last func(*store.Tx) error) error {
	t, err := e.prepare(s)
	if err != nil || t == nil {
		return err
	}
	t.last = last
	return e.applyStaged(t)
}

// prepare checks that a segment fits its log, and returns its new entries ready for applying, or nil if it has none.
func (e *Engine) prepare(s *wire.Segment) (*taking, error) {
	if err := e.payOwed(); err != nil {
		return nil, err
	}
	all, err := s.Open()
	if err != nil {
		return nil, err
	}
	if _, err := e.heal(s, all); err != nil && !errors.Is(err, ErrFork) {
		return nil, err
	}
	held, err := e.ledger.Fit(s)
	if err != nil || held.Sealed.Seq >= s.Last() {
		return nil, err
	}
	salts, err := e.ledger.NewSalts(s, all)
	if err != nil {
		return nil, err
	}
	from := min(uint64(len(all)), held.Head.Seq+1-s.First)
	rest := ledger.Stage(s.Log, s.First+from, s.Entries[from:], s.Seal)
	return &taking{Staged: rest, decoded: all[from:], with: salts}, nil
}

// ingestTogether applies the leading segments in one transaction, as far as they are independent, and returns the rest.
// If there is no rest, last is written in that transaction too. The saves of several offices thus share their syncs.
func (e *Engine) ingestTogether(segments []*wire.Segment, last func(*store.Tx) error) ([]*wire.Segment, error) {
	n := e.independent(segments)
	if n < 2 {
		return segments, nil
	}
	var takings []*taking
	for _, s := range segments[:n] {
		t, err := e.prepare(s)
		if err != nil && !misfit(err) {
			return nil, err
		}
		if t != nil {
			takings = append(takings, t)
		}
	}
	err := e.transact(func(b *batch) error {
		for _, t := range takings {
			if err := b.takeNext(t, len(t.Entries), true); err != nil {
				return err
			}
		}
		if n < len(segments) {
			return nil
		}
		return last(b.tx)
	})
	if errors.Is(err, store.ErrTooBig) {
		return segments, nil
	}
	return segments[n:], err
}

// independent returns how many leading segments are small, of other devices, and each of another scope. Those can't
// refer to each other's logs or records.
func (e *Engine) independent(segments []*wire.Segment) int {
	const maxBytes = 32 << 10
	size, scopes := 0, map[crdt.Scope]bool{}
	for i, s := range segments {
		if size += sizeOf(s.Entries); size > maxBytes || scopes[s.Log.Scope] || s.Log.Device == e.cfg.Device {
			return i
		}
		scopes[s.Log.Scope] = true
	}
	return len(segments)
}
