package windowstatus

import (
	"bytes"
	"slices"

	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This local item has the hashes of the unsent files, one after another, so that the next run knows them too. Backups
// leave its kind out.
const kindRuns, nameUnsent = "runs", "unsent-files"

// Fetched notes that another machine has been given a file's last piece.
func (r *Reporter) Fetched(h attach.Hash) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.fetched == nil {
		r.fetched = map[attach.Hash]bool{}
	}
	r.fetched[h] = true
	r.wake.Notify()
}

// unsentFiles returns the hashes of the files that were attached here, in this run or an earlier one, and that no other
// machine is known to have. It stores them if they have changed.
func (r *Reporter) unsentFiles() (unsent []byte, err error) {
	var stored []byte
	err = r.Store.View(func(tx *store.Tx) (err error) {
		stored, err = tx.Local(kindRuns, nameUnsent)
		return err
	})
	if err != nil {
		return nil, err
	}
	for _, h := range r.unfetched(stored) {
		if waits, err := r.waits(h); err != nil {
			return nil, err
		} else if waits {
			unsent = append(unsent, h[:]...)
		}
	}
	if bytes.Equal(unsent, stored) {
		return unsent, nil
	}
	return unsent, r.Store.Update(func(tx *store.Tx) error {
		if unsent == nil {
			return tx.DeleteLocal(kindRuns, nameUnsent)
		}
		return tx.PutLocal(kindRuns, nameUnsent, unsent)
	})
}

// unfetched returns, in order, the files of this run and the stored ones that no machine has fetched.
func (r *Reporter) unfetched(stored []byte) []attach.Hash {
	all := r.Files.Unsent()
	r.mu.Lock()
	defer r.mu.Unlock()
	for size := len(attach.Hash{}); len(stored) >= size; stored = stored[size:] {
		if h := attach.Hash(stored); !r.fetched[h] {
			all = append(all, h)
		}
	}
	slices.SortFunc(all, func(a, b attach.Hash) int { return bytes.Compare(a[:], b[:]) })
	return slices.Compact(all)
}

// waits reports whether a record refers to a file that the province isn't known to have. No machine fetches a file that
// it had before, so then only the province's word ends the warning.
func (r *Reporter) waits(h attach.Hash) (bool, error) {
	if attached, err := r.Unfiltered.PointsTo(r.Scopes, h); !attached || err != nil {
		return false, err
	}
	there, err := r.Unfiltered.AtProvince(r.Scopes, h)
	return !there, err
}
