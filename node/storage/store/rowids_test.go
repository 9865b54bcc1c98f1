package store

import (
	"encoding/binary"
	"math"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/vungxa/vungxa/crdt"
)

// Whoever reads the ids of rows gets those that are there when the reading begins, whatever
// was read and written before and meanwhile.
func TestRowIDsAreThoseOfTheRows(t *testing.T) {
	s := open(t, t.TempDir())
	row := func(n int) []byte {
		id := binary.BigEndian.AppendUint32(make([]byte, 12), uint32(n))
		return Row("cases", []byte{'t', byte(n >> 8)}, id)
	}
	const most = 4000
	update(t, s, func(tx *Tx) error {
		for n := 0; n < most; n += 2 {
			if err := tx.PutRow(row(n)); err != nil {
				return err
			}
		}
		return nil
	})
	rapid.Check(t, func(t *rapid.T) {
		place := rapid.IntRange(0, most)
		look := func(tx *Tx) {
			from, to := place.Draw(t, "from"), place.Draw(t, "to")
			r := Rows{Prefix: Row("cases", []byte{'t'}), From: row(min(from, to)), To: row(max(from, to))}
			if rapid.Bool().Draw(t, "from the first") {
				r.From = r.Prefix
			}
			want, err := scanned(tx, r)
			if err != nil {
				t.Fatal(err)
			}
			n := rapid.SampledFrom([]int{10, 1000, math.MaxInt}).Draw(t, "n")
			var ids []crdt.RecordID
			for left := r; left.From != nil; {
				before := len(ids)
				if ids, left, err = tx.RowIDs(left, n, ids); err != nil {
					t.Fatal(err)
				}
				if left.From != nil && len(ids)-before < n {
					t.Fatalf("%d ids, and there are more; want %d at least", len(ids)-before, n)
				}
			}
			if !slices.Equal(ids, want) {
				t.Fatalf("%d ids, which aren't those of the %d rows", len(ids), len(want))
			}
		}
		write := func() {
			n := place.Draw(t, "row")
			err := s.Update(func(tx *Tx) error {
				if there, err := tx.HasRow(row(n)); err != nil || there {
					return tx.DeleteRow(row(n))
				}
				return tx.PutRow(row(n))
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		err := s.View(func(before *Tx) error {
			look(before)
			write()
			err := s.View(func(after *Tx) error {
				look(after)
				return nil
			})
			look(before)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}

func scanned(tx *Tx, r Rows) (ids []crdt.RecordID, err error) {
	err = tx.ScanRows(Scan{Prefix: r.Prefix, From: r.From}, func(row []byte) (bool, error) {
		if string(row) >= string(r.To) {
			return false, nil
		}
		id, err := IDOf(row)
		ids = append(ids, id)
		return true, err
	})
	return ids, err
}
