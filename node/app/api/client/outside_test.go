//go:build outside

package client

import (
	"io"
	"os"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
)

// The thousand real requests, over HTTP, twice.
func TestRealRequests(t *testing.T) {
	const file, mapping = "../../../../../shared/data/requests-2012-11.csv", "../../../../deploy/examples/requests-2012-11.yaml"
	b := newBox(t)
	raw, err := os.ReadFile(mapping)
	b.must(err)
	m, err := imports.ReadMapping(mapping, raw)
	b.must(err)
	open := func() (io.ReadCloser, error) { return os.Open(file) }
	s := b.sink()
	first, err := imports.Job{File: open, Mapping: m, Collection: s.Collection}.Run(t.Context(), s)
	b.must(err)
	if first.Rows != 1000 || first.Created != 1000 || first.Rejected != 0 || first.FlaggedRows == 0 || b.total() != 1000 {
		t.Errorf("created %d of %d, rejected %d, flagged %d, stored %d", first.Created, first.Rows, first.Rejected, first.FlaggedRows, b.total())
	}
	position := b.engine.Position()
	second, err := imports.Job{File: open, Mapping: m, Collection: s.Collection}.Run(t.Context(), s)
	b.must(err)
	if second.Unchanged != 1000 || second.FlaggedRows != first.FlaggedRows || b.engine.Position() != position {
		t.Errorf("the second time %d unchanged, %d flagged; want 1000 and %d, and nothing written", second.Unchanged, second.FlaggedRows, first.FlaggedRows)
	}
}
