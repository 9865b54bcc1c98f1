package inbox

import (
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A save that a peer refuses can't be removed from its log. A person can only save the same values again, corrected or
// not, which puts them in a log that is accepted. So this list is derived from the records' current writes, and an item
// disappears by itself when the province has it or a later save replaces it.

// Stuck is a log whose later entries a peer refuses to accept.
type Stuck struct {
	Log  crdt.LogID
	UpTo uint64 // the last entry that the peer accepts
}

// localRefused is the kind of the local items that record which inbox items a person has dismissed.
const localRefused = "refused"

// eachRefused visits the inbox items, after a cursor, for the saves that a peer refuses to accept.
func (in *Inbox) eachRefused(tx *store.Tx, stuck []Stuck, after string, f visit) error {
	stuck = slices.Clone(stuck)
	slices.SortFunc(stuck, func(a, b Stuck) int { return strings.Compare(a.Log.String(), b.Log.String()) })
	for _, s := range stuck {
		l, err := tx.Log(s.Log)
		if err != nil {
			return err
		}
		from := max(in.Ticks.AtProvince(s.Log), s.UpTo) + 1
		for seq := behind(s.Log, from, after); seq <= l.Head.Seq; seq++ {
			if err := in.refusedAt(tx, stuckLog{l, from}, seq, after, f); err != nil {
				return err
			}
		}
	}
	return nil
}

func refusedPlace(log crdt.LogID, seq uint64) string { return fmt.Sprintf("%v#%016x", log, seq) }

// behind returns the seq, at least from, at which to resume reading a log after the page cursor after.
func behind(log crdt.LogID, from uint64, after string) uint64 {
	name, rest, ok := strings.Cut(after, "#")
	switch {
	case !ok || name < log.String():
		return from
	case name > log.String() || len(rest) < 16:
		return ^uint64(0)
	}
	seq, err := strconv.ParseUint(rest[:16], 16, 64)
	if err != nil {
		return from
	}
	return max(from, seq)
}

// stuckLog is a log whose entries a peer refuses from a seq on.
type stuckLog struct {
	store.Log
	from uint64
}

func (s stuckLog) wrote(w crdt.Write) bool { return w.Dot.Log == s.ID && w.Dot.Seq >= s.from }

// refusedAt visits the records whose newest stuck write is in the entry at seq.
func (in *Inbox) refusedAt(tx *store.Tx, s stuckLog, seq uint64, after string, f visit) error {
	entry, err := ledger.Read(tx, s.Log, seq)
	if errors.Is(err, store.ErrDropped) || node.CodeOf(err) == node.Damaged {
		return nil
	}
	if err != nil {
		return err
	}
	records := ledger.RecordsOf(entry)
	slices.SortFunc(records, func(a, b ledger.RecordName) int { return strings.Compare(a.ID.String(), b.ID.String()) })
	for _, ref := range records {
		at := refusedPlace(s.ID, seq) + "#" + ref.ID.String()
		if at <= after {
			continue
		}
		r, err := in.refusedRecord(tx, ref, s, seq)
		if err != nil {
			return err
		}
		if r == nil {
			continue
		}
		r.Officer, r.Device, r.AtMS, r.Log = entry.Officer, entry.Log.Device, savetime.OfEntry(entry).MS, s.ID
		if err := f(*r, at); err != nil {
			return err
		}
	}
	return nil
}

// refusedRecord returns the item for a record's current writes from a stuck log. It returns nil if there are none, the
// newest is from another entry, or the item was dismissed.
func (in *Inbox) refusedRecord(tx *store.Tx, ref ledger.RecordName, s stuckLog, newest uint64) (*Item, error) {
	r, err := tx.Record(ref.Collection, ref.ID)
	c, known := in.Pack.Collection(ref.Collection)
	if err != nil || r == nil || !known {
		if node.CodeOf(err) == node.Damaged {
			err = nil
		}
		return nil, err
	}
	out := &Item{Collection: ref.Collection, Record: ref.ID}
	var dots []crdt.Dot
	last := uint64(0)
	r.EachWrite(func(field uint32, elem string, w crdt.Write) {
		if s.wrote(w) {
			dots, last = append(dots, w.Dot), max(last, w.Dot.Seq)
			out.Wrote = append(out.Wrote, viewmodel.SaidIn(c, field, elem, w))
		}
	})
	if len(dots) == 0 || last != newest {
		return nil, nil
	}
	sortSaid(out.Wrote)
	return in.unlessSeen(tx, out, dots)
}

// unlessSeen completes an item, with an ID derived from its writes, and returns nil if it was dismissed.
func (in *Inbox) unlessSeen(tx *store.Tx, out *Item, dots []crdt.Dot) (*Item, error) {
	out.ID = refusedID(out.Collection, out.Record, dots)
	seen, err := tx.Local(localRefused, out.ID)
	if err != nil || len(seen) > 0 {
		return nil, err
	}
	v, err := in.Show(tx, out.Collection, out.Record)
	switch {
	case node.CodeOf(err) == node.NotFound:
		out.Gone = true
	case err != nil:
		return nil, err
	default:
		c, _ := in.Pack.Collection(out.Collection)
		out.Title, _ = v.Values[c.TitleField].(string)
	}
	return out, nil
}

func refusedID(collection string, id crdt.RecordID, dots []crdt.Dot) string {
	slices.SortFunc(dots, crdt.Dot.Compare)
	h := sha256.New()
	for _, d := range dots {
		fmt.Fprintln(h, d.Log, d.Seq, d.Index)
	}
	return fmt.Sprintf("refused.%s.%v.%s", collection, id, base64.RawURLEncoding.EncodeToString(h.Sum(nil)[:9]))
}

func sortSaid(all []viewmodel.Said) {
	slices.SortFunc(all, func(a, b viewmodel.Said) int {
		if a.FieldID != b.FieldID {
			return int(a.FieldID) - int(b.FieldID)
		}
		return strings.Compare(fmt.Sprint(a.Elem), fmt.Sprint(b.Elem))
	})
}
