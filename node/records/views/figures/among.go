package figures

import (
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/storage/store"
)

// UseCache sets where Among keeps the rows of its records. Call it before any query.
func (f *Figures) UseCache(c *derived.Cache) { f.cache = c }

// Among returns those of some records, given by collection, that any of the figures counts. It reads no others, and
// reads these again only when they have changed.
func (f *Figures) Among(q Query, records map[string][]crdt.RecordID, ids ...string) (in []crdt.RecordID, err error) {
	counts := map[string][]*schema.Figure{}
	for _, id := range ids {
		figure, err := f.Find(id)
		if err != nil {
			return nil, err
		}
		for _, count := range figure.Counts() {
			counts[count.Counted.ID] = append(counts[count.Counted.ID], count)
		}
	}
	clock, err := f.Clock()
	if err != nil || q.Range.From > clock.Today() {
		return nil, err
	}
	byOfficer := q.By == "officer"
	prefix := fmt.Sprintf("row %x %t ", f.digested[:logMark], byOfficer)
	for collection, counts := range counts {
		for _, id := range records[collection] {
			row, err := derived.Get(f.cache, prefix+id.String(), func() (keptRow, []derived.Source, error) {
				row, err := f.readRow(collection, id, byOfficer)
				return keptRow{row}, []derived.Source{derived.Record(id)}, err
			})
			if err != nil && node.CodeOf(err) != node.Damaged {
				return nil, err
			}
			if row.Row == nil || q.Scopes != nil && !slices.Contains(q.Scopes, row.Scope) {
				continue
			}
			counted := row.in(counts[0].Measure.Register)
			adds := func(count *schema.Figure) bool { return q.hitOf(nil, counted, count, clock).Amount != 0 }
			if slices.ContainsFunc(counts, adds) {
				in = append(in, id)
			}
		}
	}
	return in, nil
}

// readRow returns a record's row, or nil if no figure counts it.
func (f *Figures) readRow(collection string, id crdt.RecordID, byOfficer bool) (row *tally.Row, err error) {
	err = f.of.Store.View(func(tx *store.Tx) error {
		stored, err := tx.Record(collection, id)
		if err != nil || stored == nil {
			return err
		}
		record, err := f.of.Read(tx, stored)
		if err == nil {
			row = f.rowOf(&record, byOfficer)
		}
		return err
	})
	return row, err
}

// keptRow is a row that can be stored. It loses its register then.
type keptRow struct{ *tally.Row }

// in returns a copy of the row that belongs to a register.
func (k keptRow) in(register *tally.Register) *tally.Row {
	row := *k.Row
	row.Register, row.Parts = register, nil
	for _, part := range k.Parts {
		row.Parts = append(row.Parts, keptRow{part}.in(register))
	}
	return &row
}

// storedRow has a row's values in columns, which take a fraction of the time to decode.
type storedRow struct {
	Rest    tally.Row
	States  []formula.State
	Numbers []float64 // three for each value
	Texts   map[int]string
	Parts   []keptRow
}

// MarshalCBOR encodes a [storedRow].
func (k keptRow) MarshalCBOR() ([]byte, error) {
	if k.Row == nil {
		return cbor.Marshal(nil)
	}
	s := storedRow{Rest: *k.Row, Texts: map[int]string{}}
	s.Rest.Register, s.Rest.Values, s.Rest.Parts = nil, nil, nil
	for i, v := range k.Values {
		if s.States, s.Numbers = append(s.States, v.State), append(s.Numbers, v.N, v.Low, v.High); v.Text != "" {
			s.Texts[i] = v.Text
		}
	}
	for _, part := range k.Parts {
		s.Parts = append(s.Parts, keptRow{part})
	}
	return cbor.Marshal(s)
}

// UnmarshalCBOR decodes a [storedRow].
func (k *keptRow) UnmarshalCBOR(data []byte) error {
	var s *storedRow
	if err := cbor.Unmarshal(data, &s); err != nil || s == nil {
		return err
	}
	row := s.Rest
	row.Values = make([]formula.Value, len(s.States))
	for i, state := range s.States {
		n := s.Numbers[3*i:]
		row.Values[i] = formula.Value{State: state, N: n[0], Low: n[1], High: n[2], Text: s.Texts[i]}
	}
	for _, part := range s.Parts {
		row.Parts = append(row.Parts, part.Row)
	}
	k.Row = &row
	return nil
}
