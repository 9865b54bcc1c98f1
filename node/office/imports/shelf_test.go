package imports_test

import (
	"context"
	"maps"
	"os"
	"reflect"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// shelf is a sink in memory that keeps records as an engine does: by key, and
// field by field.
type shelf struct {
	c       *schema.Collection
	records map[string]map[string]any
	batches int
}

func newShelf(c *schema.Collection) *shelf {
	return &shelf{c: c, records: map[string]map[string]any{}}
}

func (s *shelf) Upsert(_ context.Context, rows []imports.Row) ([]imports.Outcome, error) {
	s.batches++
	var out []imports.Outcome
	for _, r := range rows {
		old, found := s.records[r.Key]
		merged := maps.Clone(r.Values)
		state := imports.Created
		if found {
			merged = maps.Clone(old)
			maps.Copy(merged, r.Values)
			state = imports.Changed
			if reflect.DeepEqual(merged, old) {
				state = imports.Unchanged
			}
		}
		s.records[r.Key] = merged
		out = append(out, imports.Outcome{State: state, Flags: s.c.Flags(merged)})
	}
	return out, nil
}

var commune = sync.OnceValues(func() (*schema.Pack, error) { return packs.Commune() })

func pack(t testing.TB) *schema.Pack {
	t.Helper()
	p, err := commune()
	testkit.Check(t, err)
	return p
}

func collection(t testing.TB, id string) *schema.Collection {
	t.Helper()
	c, ok := pack(t).Collection(id)
	if !ok {
		t.Fatalf("no collection %s", id)
	}
	return c
}

func example(t testing.TB) *imports.Mapping {
	t.Helper()
	const name = "../../../deploy/examples/requests-2012-11.yaml"
	b, err := os.ReadFile(name)
	testkit.Check(t, err)
	m, err := imports.ReadMapping(name, b)
	testkit.Check(t, err)
	return m
}
