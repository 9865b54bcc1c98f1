package store

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
)

// Place returns a record's key in the store: its collection followed by its id. Records and RecordsAfter iterate in
// this order.
func Place(collection string, id crdt.RecordID) []byte { return Row(collection, id[:]) }

// Record returns a stored record, or nil if there is none.
func (t *Tx) Record(collection string, id crdt.RecordID) (*crdt.Record, error) {
	k, err := t.recordsKey(Place(collection, id))
	if err != nil {
		return nil, err
	}
	b, err := t.Get(k)
	if err != nil || b == nil {
		return nil, err
	}
	r, err := decodeRecord(id, b)
	if err != nil {
		t.store.noteValue(k)
		return nil, err
	}
	return r, t.resolveStubs(r)
}

func decodeRecord(id crdt.RecordID, b []byte) (*crdt.Record, error) {
	r, err := wire.DecodeRecord(b)
	if err != nil {
		return nil, node.Errorf(node.Damaged, "Hồ sơ %v bị hỏng: %w", "record %v is damaged: %w", id, err)
	}
	if r.Ref.ID() != id {
		return nil, node.Errorf(node.Damaged, "Hồ sơ %v bị hỏng: nó mang tên khác.",
			"record %v is damaged: it names another record", id)
	}
	return r, nil
}

// PutRecord writes a record. A large one leaves some of its values to the stored entries that wrote them.
func (t *Tx) PutRecord(r *crdt.Record) error {
	stored, err := t.withStubs(r)
	if err != nil {
		return err
	}
	return t.PutWholeRecord(stored)
}

// PutWholeRecord writes a record with all its values, for one whose entries are about to be dropped.
func (t *Tx) PutWholeRecord(r *crdt.Record) error {
	b, err := encodeRecord(r)
	if err != nil {
		return err
	}
	k, err := t.recordsKey(Place(r.Collection, r.Ref.ID()))
	if err != nil {
		return err
	}
	return t.Put(k, b)
}

// RecordFits reports whether PutRecord would take a record.
func (t *Tx) RecordFits(r *crdt.Record) (bool, error) {
	stored, err := t.withStubs(r)
	if err == nil {
		_, err = encodeRecord(stored)
	}
	if errors.Is(err, ErrTooBig) {
		return false, nil
	}
	return err == nil, err
}

func encodeRecord(r *crdt.Record) ([]byte, error) {
	b, err := wire.EncodeRecord(r)
	if len(b) > MaxValue || err != nil && recordSize(r) > MaxValue {
		return nil, fmt.Errorf("%w: record %v has more than %d bytes", ErrTooBig, r.Ref.ID(), MaxValue)
	}
	return b, err
}

// DeleteRecord removes a record of which no write is left.
func (t *Tx) DeleteRecord(r *crdt.Record) error {
	k, err := t.recordsKey(Place(r.Collection, r.Ref.ID()))
	if err != nil {
		return err
	}
	return t.Delete(k)
}

// Records calls f with every record of a collection.
func (t *Tx) Records(collection string, f func(*crdt.Record) error) error {
	return t.walk(Scan{Prefix: Row(collection)}, func(r *crdt.Record) (bool, error) { return true, f(r) })
}

// RecordsAfter returns the next n records, across collections, after the key at (see Place); nil starts at the first.
func (t *Tx) RecordsAfter(at []byte, n int) (records []*crdt.Record, err error) {
	err = t.walk(Scan{After: at}, func(r *crdt.Record) (bool, error) {
		records = append(records, r)
		return len(records) < n, nil
	})
	return records, err
}

// Places calls f with the Place of every record after one; nil begins with the first. It
// reads no record, so a damaged one doesn't stop it.
func (t *Tx) Places(after []byte, f func(place []byte) (bool, error)) error {
	s, err := t.recordScan(Scan{After: after})
	if err != nil {
		return err
	}
	return t.Scan(s, func(k, _ []byte) (bool, error) { return f(k[generationKey:]) })
}

// NextPlaces returns the keys (see Place) of the n records that follow a key.
func (t *Tx) NextPlaces(after []byte, n int) (places [][]byte, err error) {
	err = t.Places(after, func(place []byte) (bool, error) {
		places = append(places, bytes.Clone(place))
		return len(places) < n, nil
	})
	return places, err
}

// RecordAt returns the record with a key (see Place), or nil if there is none.
func (t *Tx) RecordAt(place []byte) (*crdt.Record, error) {
	id, err := IDOf(place)
	if err != nil {
		return nil, err
	}
	return t.Record(CollectionOf(place), id)
}

func (t *Tx) recordScan(s Scan) (Scan, error) {
	head, err := t.recordsKey(nil)
	if err != nil {
		return s, err
	}
	s.Prefix = append(bytes.Clone(head), s.Prefix...)
	if s.After != nil {
		s.After = append(bytes.Clone(head), s.After...)
	}
	return s, nil
}

func (t *Tx) walk(s Scan, f func(*crdt.Record) (bool, error)) error {
	s, err := t.recordScan(s)
	if err != nil {
		return err
	}
	s.Values = true
	return t.Scan(s, func(k, v []byte) (bool, error) {
		id, err := IDOf(k)
		if err != nil {
			return false, err
		}
		r, err := decodeRecord(id, v)
		if err == nil {
			err = t.resolveStubs(r)
		}
		if err != nil {
			return false, err
		}
		return f(r)
	})
}

// Sound calls f with every readable record of a collection, and skip with the place of
// each that can't be read. An error of f ends it.
func (t *Tx) Sound(collection string, f func(*crdt.Record) error, skip func(place []byte, err error)) error {
	last := Row(collection)
	for {
		var stopped error
		err := t.walk(Scan{Prefix: Row(collection), After: last}, func(r *crdt.Record) (bool, error) {
			last = Place(collection, r.Ref.ID())
			stopped = f(r)
			return stopped == nil, nil
		})
		if stopped != nil || node.CodeOf(err) != node.Damaged {
			return errors.Join(stopped, err)
		}
		var bad []byte
		err2 := t.Places(last, func(place []byte) (bool, error) {
			bad = bytes.Clone(place)
			return false, nil
		})
		if err2 != nil {
			return err2
		}
		if !bytes.HasPrefix(bad, Row(collection)) {
			return err
		}
		skip(bad, err)
		last = bad
	}
}
