package inbox

import (
	"bytes"
	"encoding/base64"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// eachMarked returns a function that visits, from a cursor, the inbox items of the records with a mark in the index.
// item builds each of them, or returns nil to skip the record.
func (in *Inbox) eachMarked(mark search.Mark, item func(*store.Tx, *schema.Collection, crdt.RecordID) (*Item, error)) func(*store.Tx, string, visit) error {
	return func(tx *store.Tx, cursor string, f visit) error {
		after, err := base64.RawURLEncoding.DecodeString(cursor)
		if err != nil {
			return badCursor()
		}
		for _, c := range in.Pack.Collections {
			scan := store.Scan{Prefix: mark.Rows(c.ID)}
			if len(after) > 0 {
				if !bytes.HasPrefix(after, scan.Prefix) {
					continue // on an earlier page
				}
				scan.After, after = after, nil
			}
			err := tx.ScanRows(scan, func(row []byte) (bool, error) {
				id, err := store.IDOf(row)
				if err != nil {
					return false, err
				}
				found, err := item(tx, c, id)
				if err == nil && found != nil {
					err = f(*found, base64.RawURLEncoding.EncodeToString(row))
				}
				return err == nil, err
			})
			if err != nil {
				return err
			}
		}
		return nil
	}
}

func (in *Inbox) editedItem(tx *store.Tx, c *schema.Collection, id crdt.RecordID) (item *Item, err error) {
	item = &Item{ID: itemID(Edited, c.ID, id.String()), Collection: c.ID, Record: id}
	if item.View, err = in.Show(tx, c.ID, id); err != nil || item.View.Damaged {
		return item, err
	}
	r, err := tx.Record(c.ID, id)
	if err != nil {
		return nil, err
	}
	item.Deletion = viewmodel.DeletionOf(r)
	edits, err := in.Edits(tx, r)
	last := savetime.Last(slices.Values(edits), savetime.Horizon(in.NowMS()))
	item.Officer, item.Device, item.AtMS = last.Officer, last.Dot.Log.Device, savetime.OfWrite(last).MS
	return item, err
}

func (in *Inbox) hiddenRecord(tx *store.Tx, c *schema.Collection, id crdt.RecordID) (*Item, error) {
	r, err := tx.Record(c.ID, id)
	if err != nil || r == nil {
		if node.CodeOf(err) == node.Damaged {
			err = nil
		}
		return nil, err
	}
	out := &Item{Collection: c.ID, Record: id}
	var dots []crdt.Dot
	for _, h := range checkpoints.Hidden(r, in.Decided.Current()) {
		dots = append(dots, h.Dot)
		out.Wrote = append(out.Wrote, viewmodel.SaidIn(c, h.Field, h.Elem, h.Write))
		if ms := savetime.OfWrite(h.Write).MS; ms >= out.AtMS {
			out.Officer, out.Device, out.AtMS, out.Why, out.Log = h.Officer, h.Dot.Log.Device, ms, h.Why, h.Dot.Log
		}
	}
	if len(dots) == 0 {
		return nil, nil
	}
	sortSaid(out.Wrote)
	return in.unlessSeen(tx, out, dots)
}
