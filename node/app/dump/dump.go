// Package dump writes a node's stored data as JSON lines. It is for people who want to see everything, and is the
// export of last resort, since any program can read it.
//
//	Records  one line per record, with every surviving write of each field
//	Entries  one line per log entry: who wrote what, when, and what it replaced
//
// Fields are given by name if the pack defines them, and by number otherwise. A dump is not encrypted, and no values
// are redacted.
package dump

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Record is one record in a dump.
type Record struct {
	Collection string `json:"collection"`
	ID         string `json:"id"`
	Scope      string `json:"scope"`
	Exists     bool   `json:"exists"` // false: deleted
	// newest write first; several mean an unresolved conflict
	Fields map[string][]Write          `json:"fields"`
	Sets   map[string]map[string]Write `json:"sets,omitempty"` // by element
}

// Write is a field's value that no later write has replaced, with its author and time.
type Write struct {
	Value   any       `json:"value"`
	At      time.Time `json:"at"`                // as its device's clock claimed
	Doubted bool      `json:"doubted,omitempty"` // its device doubted its clock
	Officer string    `json:"officer"`
	Device  string    `json:"device"`
	Entry   string    `json:"entry"` // LOG/SEQ
	Erased  bool      `json:"erased,omitempty"`
}

// Entry is one log entry in a dump.
type Entry struct {
	Log     string    `json:"log"`
	Seq     uint64    `json:"seq"`
	Hash    string    `json:"hash"`
	At      time.Time `json:"at"`
	Doubted bool      `json:"doubted,omitempty"` // its device doubted its clock
	Officer string    `json:"officer"`
	Pack    string    `json:"pack"` // the pack that it was written with, as ID/VERSION
	Ops     []Op      `json:"ops"`
}

// Op is an operation of an entry.
type Op struct {
	Collection string   `json:"collection"`
	Record     string   `json:"record"`
	Field      string   `json:"field"`
	Kind       string   `json:"kind"`
	Element    any      `json:"element,omitempty"` // of a set
	Value      any      `json:"value"`
	Erased     bool     `json:"erased,omitempty"`
	Over       []string `json:"over,omitempty"` // LOG/SEQ of what it replaced
	// Withheld marks an operation whose value is left out, because a province holds it only as an office's safe copy.
	Withheld bool `json:"withheld,omitempty"`
}

// Records calls tell with the records of a collection, or of all of the pack's where
// it is "". What can't be read is given to skip.
func Records(ctx context.Context, s *store.Store, pack *schema.Pack, collection string, tell func(Record) error, skip func(error)) error {
	collections := []string{collection}
	if collection == "" {
		collections = nil
		for _, c := range pack.Collections {
			collections = append(collections, c.ID)
		}
	}
	return s.View(func(tx *store.Tx) error {
		for _, c := range collections {
			err := tx.Sound(c, func(r *crdt.Record) error {
				if err := ctx.Err(); err != nil {
					return err
				}
				return tell(record(pack, r))
			}, func(_ []byte, err error) { skip(err) })
			if err != nil {
				return err
			}
		}
		return nil
	})
}

func record(pack *schema.Pack, r *crdt.Record) Record {
	out := Record{
		Collection: r.Collection, ID: r.Ref.ID().String(), Scope: string(r.Scope), Exists: r.Exists(), Fields: map[string][]Write{},
	}
	for id, cell := range r.Cells {
		if id == crdt.FieldExistence {
			continue
		}
		name, field := fieldOf(pack, r.Collection, id)
		for _, w := range cell.Writes {
			out.Fields[name] = append(out.Fields[name], write(w, field))
		}
	}
	for id, set := range r.Sets {
		name, _ := fieldOf(pack, r.Collection, id)
		for elem, cell := range set {
			for _, w := range cell.Writes[:min(1, len(cell.Writes))] {
				if out.Sets == nil {
					out.Sets = map[string]map[string]Write{}
				}
				if out.Sets[name] == nil {
					out.Sets[name] = map[string]Write{}
				}
				out.Sets[name][fmt.Sprint(value([]byte(elem), nil))] = write(w, nil)
			}
		}
	}
	return out
}

func write(w crdt.Write, f *schema.Field) Write {
	return Write{
		Value: value(w.Value, f), At: at(savetime.OfWrite(w)), Doubted: savetime.OfWrite(w).Doubted,
		Officer: w.Officer, Device: w.Dot.Log.Device.String(),
		Entry: place(w.Pos()), Erased: len(w.Value) == 0,
	}
}

func at(t savetime.Time) time.Time { return time.UnixMilli(t.MS).UTC() }

func place(p crdt.Pos) string { return fmt.Sprintf("%v/%d", p.Log, p.Seq) }

// fieldOf returns a field's name, and its definition if the pack has one.
func fieldOf(pack *schema.Pack, collection string, id uint32) (string, *schema.Field) {
	switch id {
	case crdt.FieldExistence:
		return "(existence)", nil
	case crdt.SameAs:
		return "(same as)", nil
	}
	if c, ok := pack.Collection(collection); ok {
		if f, ok := c.FieldByID(id); ok {
			return f.Name, f
		}
	}
	return strconv.FormatUint(uint64(id), 10), nil
}

// value converts a stored value for JSON: by its field's type, or else as generic CBOR with bytes in hexadecimal.
func value(b []byte, f *schema.Field) any {
	if len(b) == 0 {
		return nil
	}
	if f != nil {
		if v, err := f.Decode(b); err == nil {
			return f.Present(v)
		}
	}
	var v any
	if wire.Unmarshal(b, len(b), &v) != nil {
		return "cbor:" + hex.EncodeToString(b)
	}
	if raw, ok := v.([]byte); ok {
		return hex.EncodeToString(raw)
	}
	if _, err := json.Marshal(v); err != nil { // a map that JSON has no form for
		text, err := cbor.Diagnose(b)
		if err != nil {
			return "cbor:" + hex.EncodeToString(b)
		}
		return text
	}
	return v
}

// Entries calls tell with all entries, log by log. What can't be read is given to
// skip.
func Entries(ctx context.Context, s *store.Store, pack *schema.Pack, tell func(Entry) error, skip func(error)) error {
	return s.View(func(tx *store.Tx) error {
		var logs []store.Log
		err := tx.Logs(func(l store.Log) error {
			logs = append(logs, l)
			return nil
		})
		for _, l := range logs {
			for seq := l.Dropped.Seq + 1; err == nil && seq <= l.Head.Seq; seq++ {
				if err = ctx.Err(); err != nil {
					break
				}
				raw, readErr := tx.Entry(l, seq)
				if readErr != nil {
					skip(fmt.Errorf("entry %d of log %v: %w", seq, l.ID, readErr))
					continue
				}
				err = Raw(pack, raw, tell, skip)
			}
		}
		return err
	})
}

// Raw decodes a log entry from its wire format, and calls tell with it. If it can't be decoded, skip gets the error.
func Raw(pack *schema.Pack, raw []byte, tell func(Entry) error, skip func(error)) error {
	e, err := wire.DecodeEntry(raw)
	if err != nil {
		skip(err)
		return nil
	}
	hash := wire.ChainHash(raw)
	out := Entry{
		Log: e.Log.String(), Seq: e.Seq, Hash: hash.String(), Officer: e.Officer,
		At: at(savetime.OfEntry(e)), Doubted: savetime.OfEntry(e).Doubted,
		Pack: fmt.Sprintf("%s/%d", e.Pack.ID, e.Pack.Version), Ops: make([]Op, len(e.Ops)),
	}
	for i := range e.Ops {
		out.Ops[i] = op(pack, e.Log.Scope, &e.Ops[i])
	}
	return tell(out)
}

// isWithheld reports whether a server holds a collection only as an office's safe copy. One that it doesn't know may be
// confidential in the office's later release, unless it is one of the province's own registers.
func isWithheld(pack *schema.Pack, scope crdt.Scope, collection string) bool {
	_, known := pack.Collection(collection)
	known = known || strings.HasPrefix(collection, schema.ProvincePrefix)
	isServer := len(pack.SafeCopies) > 0
	return pack.IsSafeCopy(collection) || isServer && !known && strings.HasPrefix(string(scope), "c/")
}

func op(pack *schema.Pack, scope crdt.Scope, o *crdt.Op) Op {
	name, field := fieldOf(pack, o.Collection, o.Field)
	out := Op{
		Collection: o.Collection, Record: o.Record.ID().String(), Field: name, Kind: "assign",
		Value: value(o.Value, field), Erased: o.Erased != crdt.Hash{},
	}
	if o.Kind == crdt.Set {
		out.Kind, out.Element, out.Value = "set", value(o.Elem, nil), value(o.Value, nil)
	}
	if isWithheld(pack, scope, o.Collection) {
		out.Element, out.Value, out.Withheld = nil, nil, true
	}
	for _, p := range o.Over {
		out.Over = append(out.Over, place(p))
	}
	return out
}

// Lines returns a function that writes each value to w as a line of JSON.
func Lines[T any](w io.Writer) func(T) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	return func(v T) error { return e.Encode(v) }
}
