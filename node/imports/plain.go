package imports

import (
	"bytes"
	"cmp"
	"context"
	"encoding/csv"
	"io"
	"slices"

	"github.com/vungxa/vungxa/node/internal/base/listrows"
	"github.com/vungxa/vungxa/node/sheet"
)

// Table holds the columns that a mapping reads, under the mapping's names, without titles,
// totals or blank rows.
type Table struct {
	found   map[string]int
	rows    [][]string // the names first
	numbers []int      // of those rows in the file
}

// Plain reads a file into memory. It remains for older callers: a [Job] with Sparse and Rewrite
// streams the file, and also reports fonts, formulas and hidden rows.
func Plain(content []byte, m *Mapping) (*Table, error) {
	if len(content) > MaxPlain {
		return nil, refuse("tệp lớn hơn %d MB; hãy xuất từng khoảng ngày", "the file is larger than %d MB; export a shorter period", MaxPlain>>20)
	}
	v := &converter{Job: Job{File: sheet.Bytes(content), Mapping: m, Sparse: true}, key: &cell{}}
	if err := v.openTable(m.lexicon(), m.comma, v.locate); err != nil {
		return nil, err
	}
	defer v.book.Close()
	names := m.wanted()
	t := &Table{v.table.columns, [][]string{names}, []int{1}}
	if err := v.learnStructure(context.Background()); err != nil {
		return nil, err
	}
	_, err := v.each(context.Background(), func(row listrows.Row, _ string) error {
		if row.Kind.IsFrame() || len(row.Filled()) < 2 {
			return nil
		}
		texts := make([]string, len(names))
		for i, name := range names {
			if t.Has(name) {
				texts[i] = row.At(t.found[name]).Text
			}
		}
		t.rows, t.numbers = append(t.rows, texts), append(t.numbers, row.Number)
		return nil
	})
	if err != nil {
		return nil, err
	}
	return t, nil
}

// Has reports whether the file has a column, by the mapping's name for it.
func (t *Table) Has(column string) bool {
	_, ok := t.found[column]
	return ok
}

// Rewrite replaces each text in the named column by f's result.
func (t *Table) Rewrite(column string, f func(string) string) {
	if i := slices.Index(t.rows[0], column); i >= 0 {
		for _, row := range t.rows[1:] {
			row[i] = f(row[i])
		}
	}
}

// Number turns a row's number in an import of the table into its number in the file.
func (t *Table) Number(row int) int {
	if row < 1 || row > len(t.numbers) {
		return row
	}
	return t.numbers[row-1]
}

// Open returns an Opener that serves the table as CSV, for [Plan] and [Run] to read with the same mapping.
func (t *Table) Open(m *Mapping) Opener {
	return func() (io.ReadCloser, error) {
		var b bytes.Buffer
		w := csv.NewWriter(&b)
		w.Comma = rune(cmp.Or(m.comma, ','))
		return io.NopCloser(&b), w.WriteAll(t.rows)
	}
}
