package checkpoints

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// localAhead is the kind of the local items that mark records with a timestamp too far in the future to be trusted.
// They are named by scope, time and record key, so that the checkpoint that makes the time plausible finds them.
const localAhead = "ahead"

func aheadName(scope crdt.Scope, ms int64, place []byte) string {
	return fmt.Sprintf("%s/%016x/%s", scope, ms, place)
}

// NoteClaims marks a record that has a timestamp too far ahead of the newest checkpoint, so that a later checkpoint
// rereads it.
func (a Authorities) NoteClaims(tx *store.Tx, r *crdt.Record) error {
	said := a[r.Scope]
	if said == nil {
		return nil
	}
	ahead := int64(0)
	r.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			if ms := w.Stamp.Millis(); ms > said.TimeMS+crdt.MaxClaimAhead && (ahead == 0 || ms < ahead) {
				ahead = ms
			}
		}
	})
	if ahead == 0 {
		return nil
	}
	return tx.PutLocal(localAhead, aheadName(r.Scope, ahead, store.Place(r.Collection, r.Ref.ID())), []byte{})
}

// aheadUntil adds to places the keys of the records that NoteClaims has marked with a timestamp at or before ms.
func aheadUntil(tx *store.Tx, scope crdt.Scope, ms int64, places map[string]bool) error {
	return tx.Locals(localAhead, func(name string, _ []byte) error {
		rest, ok := strings.CutPrefix(name, string(scope)+"/")
		at, place, cut := strings.Cut(rest, "/")
		claim, err := strconv.ParseInt(at, 16, 64)
		if ok && cut && err == nil && claim <= ms {
			places[place] = true
		}
		return nil
	})
}

// localCited is the kind of the local items that mark records written by an entry that cites a checkpoint not yet
// stored. They are named by scope, checkpoint and record key. The citation counts once that checkpoint arrives.
const localCited = "cited"

func citedName(c crdt.Cite, scope crdt.Scope, place string) string {
	return fmt.Sprintf("%s/%016x/%016x/%s", scope, c.Epoch, c.Index, place)
}

// NoteCite marks a record for rereading if the entry that wrote it cites a checkpoint that hasn't arrived yet.
func (a Authorities) NoteCite(tx *store.Tx, entry *crdt.Entry, name ledger.RecordName) error {
	var newest crdt.Cite
	if said := a[entry.Log.Scope]; said != nil {
		newest = said.Newest
	}
	if entry.Cites.Compare(newest) <= 0 {
		return nil
	}
	place := string(name.Place())
	return tx.PutLocal(localCited, citedName(entry.Cites, entry.Log.Scope, place), []byte{})
}

// Citing adds to places the keys of the records that NoteCite has marked as waiting for a checkpoint.
func Citing(tx *store.Tx, at crdt.Cite, scope crdt.Scope, places map[string]bool) error {
	prefix := citedName(at, scope, "")
	return tx.Locals(localCited, func(name string, _ []byte) error {
		if place, ok := strings.CutPrefix(name, prefix); ok {
			places[place] = true
		}
		return nil
	})
}

// DropCite removes a record's mark of waiting for a checkpoint; see NoteCite.
func DropCite(tx *store.Tx, c *crdt.Checkpoint, place []byte) error {
	return tx.DeleteLocal(localCited, citedName(c.At, c.Scope, string(place)))
}
