package checkpoints

import (
	"bytes"
	"crypto/sha256"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A scope's summary saves a start from reading all its checkpoints. It is only ever a shortcut: one that is missing,
// damaged, half written or of other checkpoints is not used, and is written again.
const (
	localSummary = "checkpoint-summary" // Another format needs another kind.
	summaryEvery = 64                   // checkpoints
	summaryPart  = 256 << 10            // bytes; the last part is shorter
)

func partName(scope crdt.Scope, part int) string { return fmt.Sprintf("%s/%04x", scope, part) }

// Summarize stores a new summary of each scope that has had enough checkpoints since its last.
func (d *Book) Summarize() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.unsummarized == nil {
		return nil
	}
	for scope, n := range d.unsummarized.byScope {
		if n < summaryEvery {
			continue
		}
		if err := d.writeSummary(scope); err != nil {
			return fmt.Errorf("summarize the checkpoints of %s: %w", scope, err)
		}
		delete(d.unsummarized.byScope, scope)
	}
	return nil
}

func (d *Book) writeSummary(scope crdt.Scope) error {
	body, err := wire.Marshal(d.Authority(scope).Summary())
	if err != nil {
		return err
	}
	sum := sha256.Sum256(body)
	all := append(sum[:], body...)
	for n := 0; n*summaryPart <= len(all) && err == nil; n++ {
		part := all[n*summaryPart : min(len(all), (n+1)*summaryPart)]
		err = d.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(localSummary, partName(scope, n), part) })
	}
	return err
}

// readSummary returns a scope's summary, and whether it has an intact one.
func readSummary(tx *store.Tx, scope crdt.Scope) (s crdt.Summary, ok bool) {
	var all []byte
	for n := 0; len(all) == n*summaryPart; n++ {
		part, err := tx.Local(localSummary, partName(scope, n))
		if err != nil {
			return s, false // The store has noted the damage.
		}
		all = append(all, part...)
	}
	body := all[min(len(all), sha256.Size):]
	sum := sha256.Sum256(body)
	ok = bytes.HasPrefix(all, sum[:]) && wire.Unmarshal(body, len(body), &s) == nil
	return s, ok
}
