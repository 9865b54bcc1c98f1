package engine

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// ApplyCheckpoint stores a checkpoint whose signatures were verified; hash is that of its canonical bytes. It rereads
// the records that the checkpoint may affect and notifies the views of those that changed. Errors are those of
// crdt.Authority.Apply, and leave everything unchanged.
func (e *Engine) ApplyCheckpoint(c *crdt.Checkpoint, hash crdt.Hash) error {
	return e.applyCheckpoint(c, hash, nil)
}

// applyCheckpoint is ApplyCheckpoint that also stores the encoded signatures, unless signed is nil.
func (e *Engine) applyCheckpoint(c *crdt.Checkpoint, hash crdt.Hash, signed []byte) error {
	defer e.surveyCheckpoint(c, hash)()
	e.write.Lock()
	defer e.write.Unlock()
	if err := e.payOwed(); err != nil {
		return err
	}
	old := e.authorities()
	if _, err := old.With(c, hash); err != nil {
		return refusedCheckpoint(err)
	}
	held, err := e.decided.Holds(c.Scope, c.At, hash)
	if err != nil {
		return err
	}
	if held {
		err := e.cfg.Store.Update(func(tx *store.Tx) error { return checkpoints.PutSigned(tx, c, signed) })
		if err == nil && signed != nil {
			e.announceIn(c.Scope) // perhaps it can be passed on now
		}
		return err
	}
	for _, w := range c.Witnesses {
		e.clock.Trust(w.TimeMS)
	}
	err = e.cfg.Store.Update(func(tx *store.Tx) error {
		if err := checkpoints.Keep(tx, c, hash, signed); err != nil {
			return err
		}
		return e.saveClock(tx)
	})
	if err != nil {
		return fmt.Errorf("keep a checkpoint: %w", err)
	}
	e.owe(jobCheckpoints)
	return e.payOwed()
}

func refusedCheckpoint(err error) error {
	if errors.Is(err, crdt.ErrTwoFaced) {
		return node.Errorf(node.Conflict,
			"Tỉnh đã đưa ra hai điểm kiểm tra khác nhau; cả hai được giữ lại làm bằng chứng, hãy báo người quản trị: %w",
			"the province has shown two different checkpoints; tell the administrator: %w", err)
	}
	return fmt.Errorf("take in a checkpoint: %w", err)
}

// loadCheckpoints loads the stored checkpoints, and notes whether any is still to be put into effect.
func (e *Engine) loadCheckpoints() (err error) {
	e.halfRead, err = e.decided.Load()
	return err
}

// obeyCheckpoints puts the pending checkpoints into effect, in order.
func (e *Engine) obeyCheckpoints() error {
	pending, err := e.decided.Pending()
	if err != nil {
		return err
	}
	for _, p := range pending {
		old := e.authorities()
		now, err := old.With(&p.Checkpoint, p.Hash)
		if err != nil {
			return fmt.Errorf("the stored checkpoint %s: %w", checkpoints.Name(&p.Checkpoint), err)
		}
		if err := e.flip(old, now, &p.Checkpoint, p.From); err != nil {
			return err
		}
	}
	if e.halfRead {
		e.halfRead = false
		e.renew()
	}
	return unlessReadOnly(e.decided.Summarize())
}

// flip rereads the records that checkpoint c affects, starting at the key from, and then puts c into effect. old and
// now are the checkpoints' state without and with c. After a crash it resumes where it stopped.
func (e *Engine) flip(old, now checkpoints.Authorities, c *crdt.Checkpoint, from []byte) error {
	before := old[c.Scope]
	if before == nil {
		before = &crdt.Authority{}
	}
	reach, err := e.decided.Reach(before, c)
	if err != nil {
		return err
	}
	next, err := e.toReread(c, before, reach)
	if err != nil {
		return fmt.Errorf("look for what a checkpoint changes: %w", err)
	}
	for at := from; ; {
		places, err := next(at)
		if err != nil {
			return fmt.Errorf("look for what a checkpoint changes: %w", err)
		}
		if len(places) == 0 {
			break
		}
		err = e.flipSome(old, now, c, reach, places)
		for errors.Is(err, store.ErrTooBig) && len(places) > 1 {
			places = places[:len(places)/2]
			err = e.flipSome(old, now, c, reach, places)
		}
		if err != nil {
			return fmt.Errorf("read again what a checkpoint changes: %w", err)
		}
		at = places[len(places)-1]
	}
	if err := e.decided.Obeyed(c, now); err != nil {
		return err
	}
	if len(e.reread) > 0 { // They were published while readers still got their old values.
		e.Derived().Clear()
	}
	e.revise(e.reread) // Any earlier, a cache could keep a record's old values under its new revision.
	e.reread = nil
	if e.halfRead { // The records that were reread before the start are unknown.
		e.reviseAll()
	}
	if len(c.Cuts) > 0 || c.At.Epoch != before.Newest.Epoch {
		e.announce() // A machine that is revoked, or no longer is, may have sessions in other scopes too.
	} else {
		e.announceIn(c.Scope)
	}
	return nil
}

func (e *Engine) flipSome(
	old, now checkpoints.Authorities, c *crdt.Checkpoint, reach crdt.Reach, places [][]byte,
) error {
	return e.updateUnder(old, now, func(b *batch) error {
		b.rereads = true
		cited := map[string]bool{}
		if err := checkpoints.Citing(b.tx, c.At, c.Scope, cited); err != nil {
			return err
		}
		for _, place := range places {
			t, err := b.at(place)
			if node.CodeOf(err) == node.Damaged || (err == nil && t == nil) {
				continue
			}
			if err != nil {
				return err
			}
			if t.record.Scope != c.Scope {
				continue
			}
			t.dirty = t.record.Covered(b.authority(c.Scope), b.held) || old[c.Scope] == nil || reach.Voids ||
				cited[string(place)] || checkpoints.MayChange(t.record, c, reach)
			if err := checkpoints.DropCite(b.tx, c, place); err != nil {
				return err
			}
			if err := b.now.NoteClaims(b.tx, t.record); err != nil {
				return err
			}
		}
		if b.failed != nil {
			return b.failed
		}
		return checkpoints.Progress(b.tx, c, places[len(places)-1])
	})
}

// StoreGroup keeps the verified certificate of a hub's group.
func (e *Engine) StoreGroup(cert []byte) error {
	name := sha256.Sum256(cert)
	err := e.StoreLocal(ledger.KindGroup, hex.EncodeToString(name[:]), cert)
	if err == nil {
		e.announce()
	}
	return err
}

// Believe applies checkpoints whose signatures were verified, and stores the signatures of the last. It returns a
// *reconcile.Refusal for one that doesn't fit the stored checkpoints, and keeps one that contradicts them as evidence.
func (e *Engine) Believe(b reconcile.Believe) error {
	last := len(b.Checkpoints) - 1
	by, err := checkpoints.Signatures(b.Chain)
	if err != nil {
		return fmt.Errorf("keep who has signed a checkpoint: %w", err)
	}
	for i, c := range b.Checkpoints {
		var signed []byte
		if i == last {
			signed = by
		}
		err := e.applyCheckpoint(c, b.Hashes[i], signed)
		if node.CodeOf(err) == node.Conflict {
			if err := e.decided.KeepTwoFaced(b, i); err != nil {
				return err
			}
		}
		if err != nil {
			return unfit(err)
		}
	}
	return nil
}

// unfit converts a checkpoint error into the sync protocol's refusal.
func unfit(err error) error {
	switch {
	case node.CodeOf(err) == node.Conflict:
		return reconcile.Refuse(reconcile.Fork, "%v", err)
	case errors.Is(err, crdt.ErrOrder), errors.Is(err, crdt.ErrCheckpoint):
		return reconcile.Refuse(reconcile.Chain, "%v", err)
	}
	return err
}
