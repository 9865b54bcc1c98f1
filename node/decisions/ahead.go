package decisions

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
)

// localAhead is the kind of the items that name records with a claim further in the
// future than is believed: scope, ms and place, so that the checkpoint which makes
// it believable finds them.
const localAhead = "ahead"

func aheadName(scope crdt.Scope, ms int64, place []byte) string {
	return fmt.Sprintf("%s/%016x/%s", scope, ms, place)
}

// NoteClaims notes a record if a claim of it lies too far ahead.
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

// aheadUntil adds the places of the records whose claim lies at or before a moment.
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

// localCited is the kind of the items that name records of which an entry cites a
// checkpoint that wasn't held when it came: scope, cite and place. What it says
// counts from that checkpoint on.
const localCited = "cited"

func citedName(c crdt.Cite, scope crdt.Scope, place string) string {
	return fmt.Sprintf("%s/%016x/%016x/%s", scope, c.Epoch, c.Index, place)
}

// NoteCite notes a record that an entry wrote, if the checkpoint cited isn't held.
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

// Citing adds the places of the records that wait for a checkpoint.
func Citing(tx *store.Tx, at crdt.Cite, scope crdt.Scope, places map[string]bool) error {
	prefix := citedName(at, scope, "")
	return tx.Locals(localCited, func(name string, _ []byte) error {
		if place, ok := strings.CutPrefix(name, prefix); ok {
			places[place] = true
		}
		return nil
	})
}

// DropCite forgets that the record at a place waited for a checkpoint.
func DropCite(tx *store.Tx, c *crdt.Checkpoint, place []byte) error {
	return tx.DeleteLocal(localCited, citedName(c.At, c.Scope, string(place)))
}
