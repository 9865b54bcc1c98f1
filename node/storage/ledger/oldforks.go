package ledger

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Stores of older programs may hold several histories of one log: the first to arrive under the log's name, and each
// other, from its fork point on, under a branch name (crdt.BranchName). Such a store is converted once, when it is
// opened. Every node keeps the same history, and sets the others aside (aside.go).

// KindFork is the kind of the local items in which older programs recorded the branches of a forked log.
const KindFork = "fork"

// oldForks are the kinds of all local items that described such branches.
var oldForks = []string{KindFork, "rename", "passed"}

type oldFork struct {
	_         struct{} `cbor:",toarray"`
	Scope     string
	Log       storedLog
	Parent    crdt.Hash // the first entry of the one that it left; zero: what came first
	At        uint64    // its own first entry
	Hash      crdt.Hash // of that
	Held      crdt.Hash
	Prev      crdt.Hash
	NoticedMS int64
}

func (f oldFork) log() crdt.LogID { return f.Log.in(f.Scope) }

func (f oldFork) lies() crdt.LogID { return crdt.BranchName(f.log(), f.Hash) }

// parent returns the stored log from which the branch diverges.
func (f oldFork) parent() crdt.LogID {
	if f.Parent == (crdt.Hash{}) {
		return f.log()
	}
	return crdt.BranchName(f.log(), f.Parent)
}

// JoinForks converts an older program's store so that each log has one history, and reports whether it had forks. They
// stay recorded until ForgetForks, so that the next start resumes after a crash.
func (led *Ledger) JoinForks() (joined bool, err error) {
	var forks []oldFork
	err = led.Store.View(func(tx *store.Tx) error {
		return tx.Locals(KindFork, func(name string, b []byte) error {
			var f oldFork
			if err := wire.Unmarshal(b, store.MaxValue, &f); err != nil {
				return node.Errorf(node.Damaged, "Ghi chú nhánh nhật ký %s bị hỏng: %w", "the stored fork %s is damaged: %w", name, err)
			}
			forks = append(forks, f)
			return nil
		})
	})
	if err != nil || len(forks) == 0 || led.Store.ReadOnly() {
		return false, err
	}
	// What left a branch comes before the branch itself.
	slices.SortFunc(forks, func(a, b oldFork) int { return int(b.At) - int(a.At) })
	for _, f := range forks {
		if err := led.joinFork(f); err != nil {
			return false, fmt.Errorf("join the histories of log %v: %w", f.log(), err)
		}
	}
	return true, nil
}

// joinFork resolves one fork. Of the stored histories, the one whose first diverging entry has the smaller hash wins.
func (led *Ledger) joinFork(f oldFork) error {
	lies, parent := f.lies(), f.parent()
	var there, stands bool
	err := led.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(lies)
		if err != nil || l.Head.Seq < f.At {
			return err
		}
		there = true
		left, err := tx.Log(parent)
		if err != nil {
			return err
		}
		held, known, err := HashHeld(tx, left, f.At)
		stands = !known || held == f.Hash || bytes.Compare(f.Hash[:], held[:]) < 0
		return err
	})
	if err != nil || !there {
		return err
	}
	own := partingOf(f.log(), f.At-1, f.Hash)
	if stands {
		if err := led.passOver(lies, parent, f); err != nil {
			return err
		}
	}
	return led.offOld(lies, own, !stands)
}

// passOver lets fork f's branch win: it replaces the parent log's diverging entries with those of the branch log lies.
func (led *Ledger) passOver(lies, parent crdt.LogID, f oldFork) error {
	var first crdt.Hash
	var done uint64
	err := led.Store.View(func(tx *store.Tx) error {
		left, err := tx.Log(parent)
		if err != nil {
			return err
		}
		first, _, err = HashHeld(tx, left, f.At)
		if done = f.At - 1; first == f.Hash {
			done = left.Head.Seq // a crash came after some
		}
		return err
	})
	if err == nil && done < f.At {
		err = led.offOld(parent, partingOf(f.log(), f.At-1, first), true)
	}
	for more := true; more && err == nil; {
		err = led.Store.Update(func(tx *store.Tx) error {
			from, err := tx.Log(lies)
			if err != nil {
				return err
			}
			to, err := tx.Log(parent)
			if err != nil {
				return err
			}
			if more = to.Head.Seq < from.Head.Seq; !more {
				return nil
			}
			s, err := tx.Stored(from, to.Head.Seq+1)
			if err != nil {
				return err
			}
			to.Cite = s.Cite
			if err := tx.AppendHashed(&to, s.Raw, s.Hash); err != nil {
				return err
			}
			seal, err := tx.SealAt(from, to.Head.Seq)
			if errors.Is(err, store.ErrNoSeal) {
				return nil
			}
			return errors.Join(err, tx.Seal(&to, seal))
		})
	}
	return err
}

// offOld removes the entries past the fork point p from the stored log lies, and sets them aside if keep is set.
func (led *Ledger) offOld(lies crdt.LogID, p Parting, keep bool) error {
	for done := false; !done; {
		err := led.Store.Update(func(tx *store.Tx) error {
			l, err := tx.Log(lies)
			if done = l.Head.Seq <= p.At; err != nil {
				return err
			}
			if done {
				return nil
			}
			if keep {
				if err := led.putAside(tx, l, l.Head.Seq, p); err != nil {
					return err
				}
			}
			return tx.TakeOff(&l)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// ForgetForks removes the emptied branches and the items about them.
func ForgetForks(tx *store.Tx) error {
	var names [][2]string
	var branches []store.Log
	err := tx.Logs(func(l store.Log) error {
		if l.ID.Class&crdt.ClassBranch != 0 {
			branches = append(branches, l)
		}
		return nil
	})
	for _, l := range branches { // nothing is left of them
		err = errors.Join(err, tx.DropLog(l))
	}
	if err != nil {
		return err
	}
	for _, kind := range oldForks {
		err := tx.Locals(kind, func(name string, _ []byte) error {
			names = append(names, [2]string{kind, name})
			return nil
		})
		if err != nil {
			return err
		}
	}
	for _, n := range names {
		if err := tx.DeleteLocal(n[0], n[1]); err != nil {
			return err
		}
	}
	return nil
}
