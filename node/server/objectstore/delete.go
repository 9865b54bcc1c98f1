package objectstore

import (
	"context"
	"errors"
	"time"

	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Each member purges at its own time, and an office may attach an erased file again in between. So a member announces a
// deletion through Raft, and then has requestTimeout to make it. Every member takes the file out of its index, and
// gives no receipt for it until deletionLasts has passed and it has found or uploaded the object again.
const deletionLasts = 4 * requestTimeout

// DeleteErased deletes the objects of erased attachments. An erasure isn't confirmed before it has succeeded.
func (s *Service) DeleteErased(ctx context.Context) error {
	s.working.Lock()
	defer s.working.Unlock()
	b, err := s.bucket()
	if errors.Is(err, errNoBucket) {
		return nil
	} else if err != nil {
		return err
	}
	return s.deleteErased(ctx, b)
}

// deleteErasedIfPossible is the step of a pass. A bucket with versioning must not hold up the uploads, so the pass
// leaves that to DeleteErased and Status, which report it.
func (s *Service) deleteErasedIfPossible(ctx context.Context, b bucket) error {
	if s.versioned.Load() {
		return nil
	}
	if err := s.deleteErased(ctx, b); !errors.Is(err, errVersioned) {
		return err
	}
	return nil
}

func (s *Service) deleteErased(ctx context.Context, b bucket) (err error) {
	defer func() { s.versioned.Store(errors.Is(err, errVersioned)) }()
	for {
		names, err := s.cfg.Store.LocalNames(kindErased, "", batchSize)
		if err != nil || len(names) == 0 {
			return err
		}
		if err := b.checkUnversioned(ctx); err != nil {
			return err
		}
		// A member that replays an old erasure must first learn whether the same file has been attached again since.
		if err := s.cfg.UpToDate(ctx); err != nil {
			return err
		}
		for _, name := range names {
			h, _ := attach.ParseHash(name)
			used, err := s.isReferredTo(h)
			if err == nil && !used {
				used, err = s.deleteUnlessUsed(ctx, b, h)
			}
			if err == nil {
				err = s.cfg.Store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(kindErased, name) })
			}
			if err != nil {
				return err
			}
			if used {
				s.Want(h)
			}
		}
	}
}

// deleteUnlessUsed deletes an object, unless a save that refers to it was committed before the other members knew.
func (s *Service) deleteUnlessUsed(ctx context.Context, b bucket, h attach.Hash) (used bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	if s.cfg.Clustered() {
		if err := s.cfg.Share(ctx, kindSettings, nameDeleting, []byte(h.String())); err != nil {
			return false, err
		}
		if err := s.cfg.UpToDate(ctx); err != nil {
			return false, err
		}
		if used, err := s.isReferredTo(h); err != nil || used {
			return used, err
		}
	}
	return false, b.delete(ctx, b.keyOf(h))
}

// expectDeletion keeps an attachment out of the index until endDeletions.
func (s *Service) expectDeletion(h attach.Hash) error {
	return s.cfg.Store.Update(func(tx *store.Tx) error {
		return tx.PutLocal(kindDeleting, h.String(), []byte(s.cfg.Now().Format(time.RFC3339)))
	})
}

// endDeletions lets attachments into the index again whose announced deletion is over. It runs before a pass asks the
// bucket anything, so that no answer from before a deletion counts.
func (s *Service) endDeletions(context.Context, bucket) error {
	var ended []string
	err := s.cfg.Store.Update(func(tx *store.Tx) error {
		err := tx.ScanLocals(kindDeleting, false, func(name string, value []byte) (bool, error) {
			if since, _ := time.Parse(time.RFC3339, string(value)); s.cfg.Now().Sub(since).Abs() >= deletionLasts {
				ended = append(ended, name)
			}
			return len(ended) < 8*batchSize, nil
		})
		for _, name := range ended {
			err = errors.Join(err, tx.DeleteLocal(kindDeleting, name))
		}
		return err
	})
	for _, name := range ended {
		h, _ := attach.ParseHash(name)
		if used, _ := s.isReferredTo(h); used { // After an error, the office's next question has it wanted.
			s.Want(h)
		}
	}
	return err
}
