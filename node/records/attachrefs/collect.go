package attachrefs

import (
	"context"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Collect removes the attachments that no record or entry refers to, and corrects the index (Lacked, PointsTo) in the
// same pass. It removes nothing while a record or entry is damaged. It blocks writers during its last phase, so that
// nothing is removed that a new entry refers to.
func (x *Index) Collect(ctx context.Context, s *attach.Store) (attach.Collected, error) {
	fresh, err := x.unindexed()
	if err == nil && fresh {
		err = x.indexAll(ctx, s)
	}
	if err != nil {
		return attach.Collected{}, uncollected(err)
	}
	unlock := func() {}
	done, err := s.Collect(ctx, func(f func(attach.Hash) error) error {
		pointed := map[file]bool{}
		look := x.pointing(ctx, func(at file) error {
			pointed[at] = true
			return f(at.hash)
		})
		if err := look.all(); err != nil {
			return err
		}
		x.Write.Lock()
		unlock = x.Write.Unlock
		if err := look.entries(); err != nil {
			return err
		}
		return x.indexFiles(ctx, pointed, s)
	})
	unlock()
	return done, uncollected(err)
}

func uncollected(err error) error {
	if node.CodeOf(err) == node.Damaged {
		return node.Errorf(node.Damaged, "Chưa dọn tệp đính kèm vì kho có chỗ hỏng: %w", "attachments are not collected while the store is damaged: %w", err)
	}
	return err
}

// indexFiles makes the index match pointed, the set of all references. The caller holds Write, and has scanned every
// entry.
func (x *Index) indexFiles(ctx context.Context, pointed map[file]bool, s *attach.Store) error {
	var gone []string
	noted := map[file]bool{}
	err := x.Store.View(func(tx *store.Tx) error {
		return tx.Locals(KindFile, func(name string, _ []byte) error {
			f, ok := fileNamed(name)
			if noted[f] = true; !ok || !pointed[f] {
				gone = append(gone, name)
			}
			return nil
		})
	})
	if err != nil {
		return err
	}
	var steps []func(*store.Tx) error
	for _, name := range gone {
		steps = append(steps, func(tx *store.Tx) error { return dropFile(tx, name) })
	}
	for f := range pointed {
		held, err := s.Has(f.hash)
		if err != nil {
			return err
		}
		if held && noted[f] {
			continue
		}
		steps = append(steps, func(tx *store.Tx) (err error) {
			if !noted[f] {
				err = putFile(tx, f)
			}
			if err != nil || held {
				return err
			}
			if !noted[f] {
				return tx.PutLocal(KindLacked, f.name(), []byte{lackedMissing})
			}
			if lacked, err := tx.Local(KindLacked, f.name()); err != nil || lacked != nil {
				return err
			}
			return markHeld(tx, f.name())
		})
	}
	steps = append(steps, func(tx *store.Tx) error { return tx.PutLocal(KindIndexed, "all", []byte{1}) })
	for len(steps) > 0 {
		some := steps[:min(len(steps), lookPiece)]
		steps = steps[len(some):]
		err := x.Store.Update(func(tx *store.Tx) error {
			for _, step := range some {
				if err := step(tx); err != nil {
					return err
				}
			}
			return ctx.Err()
		})
		if err != nil {
			return fmt.Errorf("note what points to attachments: %w", err)
		}
	}
	return nil
}

func dropFile(tx *store.Tx, name string) error {
	return errors.Join(tx.DeleteLocal(KindFile, name), tx.DeleteLocal(KindLacked, name), tx.DeleteLocal(KindUnsure, name),
		tx.DeleteLocal(kindLost, name))
}

// unindexed reports whether the store may have entries from a program that kept no index.
func (x *Index) unindexed() (fresh bool, err error) {
	err = x.Store.View(func(tx *store.Tx) error {
		b, err := tx.Local(KindIndexed, "all")
		fresh = b == nil
		return err
	})
	return fresh, err
}

// indexAll builds the index by scanning all records and entries.
func (x *Index) indexAll(ctx context.Context, s *attach.Store) error {
	pointed := map[file]bool{}
	look := x.pointing(ctx, func(f file) error { pointed[f] = true; return nil })
	if err := look.all(); err != nil {
		return err
	}
	x.Write.Lock()
	defer x.Write.Unlock()
	if err := look.entries(); err != nil {
		return err
	}
	return x.indexFiles(ctx, pointed, s)
}
