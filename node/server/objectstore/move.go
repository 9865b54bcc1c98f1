package objectstore

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

const (
	// keepLocal is how long a file stays in the directory after it has arrived or was read.
	keepLocal = 10 * time.Minute
	// batchSize is how many files one pass takes from the directory, so that new ones needn't wait behind old years.
	batchSize = 128
	// longestLookupWait bounds the wait between two looks for an attachment that no office has sent yet.
	longestLookupWait = 6 * time.Hour
)

// lookup is when to look for a missing attachment next, and the wait that led there.
type lookup struct {
	next time.Time
	wait time.Duration
}

// Move makes one pass: it deletes erased attachments, uploads new and old ones, and looks for those that other members
// may have uploaded.
func (s *Service) Move(ctx context.Context) (err error) {
	s.working.Lock()
	defer s.working.Unlock()
	defer func() { s.notePass(err) }()
	b, err := s.bucket()
	if errors.Is(err, errNoBucket) {
		return nil
	} else if err != nil {
		return err
	}
	for _, step := range []func(context.Context, bucket) error{
		s.endDeletions, s.moveQueued, s.deleteErasedIfPossible, s.moveOld, s.lookForMissing,
	} {
		if err := step(ctx, b); err != nil {
			return s.noteOutcome(err)
		}
	}
	return s.noteOutcome(b.checkMarker(ctx)) // A pass without work has to notice an outage too.
}

func (s *Service) moveQueued(ctx context.Context, b bucket) error {
	s.mu.Lock()
	queued := slices.Collect(maps.Keys(s.queued))
	s.mu.Unlock()
	for _, h := range queued {
		s.mu.Lock()
		delete(s.queued, h) // If it is wanted again meanwhile, the next pass sees that.
		s.mu.Unlock()
		stored, err := s.upload(ctx, b, h)
		if errors.Is(err, errNotHere) {
			stored, err = s.lookUp(ctx, b, h, true)
		}
		if err == nil && stored {
			err = s.noteStored(h)
		}
		if err != nil {
			s.mu.Lock()
			s.queued[h] = true
			s.mu.Unlock()
			return err
		}
	}
	return nil
}

// upload writes an attachment to the bucket, unless no record refers to it or the bucket is known to have it. It
// reports whether the bucket has it now, and returns errNotHere if the directory has no sound copy.
func (s *Service) upload(ctx context.Context, b bucket, h attach.Hash) (stored bool, err error) {
	if used, err := s.isReferredTo(h); err != nil || !used {
		return false, err
	}
	if held, err := s.Holds(h); err != nil || held {
		return held, err
	}
	if here, err := s.cfg.Attachments.HasLocal(h); err != nil {
		return false, err
	} else if !here {
		return false, errNotHere
	}
	file, err := s.cfg.Attachments.Open(h)
	if code := node.CodeOf(err); code == node.NotFound || code == node.Damaged {
		return false, errNotHere
	} else if err != nil {
		return false, err
	}
	err = errors.Join(b.write(ctx, h, file), file.Close())
	return err == nil, err
}

// addToIndex notes that the bucket has attachments, and returns them. It leaves out those that were erased during their
// transfer, and those that a member may be deleting.
func (s *Service) addToIndex(hashes ...attach.Hash) (added []attach.Hash, err error) {
	err = s.cfg.Store.Update(func(tx *store.Tx) error {
		for _, h := range hashes {
			erased, err := tx.Local(kindErased, h.String())
			deleting, deletingErr := tx.Local(kindDeleting, h.String())
			if err = errors.Join(err, deletingErr); err == nil && erased == nil && deleting == nil {
				added, err = append(added, h), tx.PutLocal(kindStored, h.String(), []byte{1})
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	return added, err
}

// noteStored adds attachments to the index, and has their offices told.
func (s *Service) noteStored(hashes ...attach.Hash) error {
	if len(hashes) == 0 {
		return nil
	}
	hashes, err := s.addToIndex(hashes...)
	if err == nil && len(hashes) > 0 {
		err = s.cfg.Engine().Arrived(hashes...)
	}
	if err != nil {
		return err
	}
	for _, h := range hashes {
		s.cfg.Stored(h)
	}
	return nil
}

var errBatchFull = errors.New("the batch is full")

// moveOld uploads a batch of the directory's older files, and removes their copies there.
func (s *Service) moveOld(ctx context.Context, b bucket) error {
	var moved []attach.Hash
	before := s.cfg.Clock.Or(s.cfg.Now).System().Add(-keepLocal) // The system dates the files.
	failed := s.cfg.Attachments.EachBefore(ctx, before, func(h attach.Hash) error {
		stored, err := s.upload(ctx, b, h)
		if errors.Is(err, errNotHere) {
			return nil
		}
		if stored {
			if moved = append(moved, h); len(moved) == batchSize {
				return errBatchFull
			}
		}
		return err
	})
	if errors.Is(failed, errBatchFull) {
		failed = nil
		s.wake.Notify()
	}
	if err := s.noteStored(moved...); err != nil {
		return err
	}
	for _, h := range moved {
		if err := s.evict(ctx, b, h); err != nil {
			return err
		}
	}
	return failed
}

// evict removes the directory's copy of an attachment, after asking the bucket once more. If the bucket has lost the
// object since its upload, the next pass uploads it again.
func (s *Service) evict(ctx context.Context, b bucket, h attach.Hash) error {
	if held, err := s.Holds(h); err != nil || !held {
		return err
	}
	switch err := b.find(ctx, h); {
	case errors.Is(err, errAbsent):
		return s.requestAgain(ctx, h)
	case err != nil:
		return err
	}
	return s.cfg.Attachments.Evict(h)
}

// lookForMissing looks in the bucket for attachments that this server lacks. Another member may have uploaded them, or
// this server before it was restored. Each is looked for less and less often.
func (s *Service) lookForMissing(ctx context.Context, b bucket) error {
	now, lookups, looked := s.cfg.Now(), map[attach.Hash]lookup{}, 0
	var found []attach.Hash
	failed := s.cfg.Engine().Lacked(s.cfg.Scopes, func(h attach.Hash, damaged bool) (bool, error) {
		last := s.lookups[h]
		if lookups[h] = last; now.Before(last.next) && last.next.Sub(now) <= longestLookupWait {
			return true, nil
		}
		if looked++; looked > 16*batchSize {
			s.wake.Notify()
			return true, nil
		}
		stored, err := s.lookUp(ctx, b, h, damaged)
		if err != nil {
			return false, err
		}
		if stored {
			found = append(found, h)
		}
		wait := min(max(2*last.wait, passEvery/2), longestLookupWait)
		lookups[h] = lookup{next: now.Add(wait), wait: wait}
		return true, nil
	})
	if failed == nil {
		s.lookups = lookups
	}
	return errors.Join(failed, s.noteStored(found...))
}

// lookUp reports whether the bucket has an attachment. With verify, it also reads and checks the object.
func (s *Service) lookUp(ctx context.Context, b bucket, h attach.Hash, verify bool) (stored bool, err error) {
	if !verify {
		err = b.find(ctx, h)
	} else {
		err = b.read(ctx, h, func(content io.Reader) error {
			sum := sha256.New()
			if _, err := io.Copy(sum, content); err != nil || attach.Hash(sum.Sum(nil)) == h {
				return err
			}
			return errAbsent
		})
	}
	if isLost(err) {
		return false, nil
	}
	return err == nil, err
}
