package search

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/subset"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// model is a province's index of random dossiers, and the same dossiers in a plain list.
type model struct {
	t       *testing.T
	rng     *rand.Rand
	store   *store.Store
	pack    *schema.Pack
	c       *schema.Collection
	index   *Index
	records []*views.Record
	byID    map[crdt.RecordID]*views.Record
}

// percentFilled says how many dossiers have a value in a field.
var percentFilled = map[string]int{
	"XinGuiLan": 0, "MaKetQua": 3, "NgayNop": 8, "NgayTra": 50, "MaLinhVuc": 50, "NgayKetThucXuLy": 70,
	"NgayTiepNhan": 90, "NgayHenTra": 96, "ChuHoSo": 100,
}

var (
	modelFields = slices.Sorted(maps.Keys(percentFilled))
	modelDates  = []string{"NgayNop", "NgayTra", "NgayKetThucXuLy", "NgayTiepNhan", "NgayHenTra"}
	modelScopes = []crdt.Scope{"c/00001", "c/00002"}
)

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func pick[T any](rng *rand.Rand, from ...T) T { return from[rng.IntN(len(from))] }

// newModel returns a model without an index. Call start next.
func newModel(t *testing.T, seed uint64) *model {
	t.Logf("seed %d", seed)
	keys := keyring.Keys{StoreID: [16]byte{1}, Data: [32]byte{2}}
	s, err := store.Open(t.TempDir(), store.Options{Keys: keys, Ballast: -1})
	noError(t, err)
	t.Cleanup(func() { noError(t, s.Close()) })
	m := &model{t: t, rng: rand.New(rand.NewPCG(seed, 0)), store: s, pack: shippedPack(t)}
	m.c, _ = m.pack.Collection("dossiers")
	m.byID = map[crdt.RecordID]*views.Record{}
	return m
}

// release is a program that opens the index.
type release bool

const (
	thisRelease release = false
	release110  release = true // It has a row for every empty cell, and knows no other form.
)

// open is like start on a full disk, where nothing is planned.
func (m *model) open(r release) {
	read := func(_ *store.Tx, r *crdt.Record) (views.Record, error) { return *m.byID[r.Ref.ID()], nil }
	index, err := New(Config{
		Source: views.Source{Store: m.store, Pack: m.pack, Read: read}, ByScope: true,
		Field: func(_ *store.Tx, r *crdt.Record, f *schema.Field) (any, error) {
			return m.byID[r.Ref.ID()].Values[f.Name], nil
		},
		Stopped: func() error { return nil },
	})
	noError(m.t, err)
	if m.index = index; r == release110 {
		maps.Copy(index.today.digests, index.today.fuller)
		index.today.fuller = nil
		noError(m.t, index.today.encode())
	}
}

func (m *model) start(r release) {
	m.open(r)
	noError(m.t, m.index.Plan())
}

// build does at most so many steps of background work, and reports whether the index is then ready.
func (m *model) build(steps int) (ready bool) {
	for more := true; more && steps > 0; steps-- {
		noError(m.t, m.store.Update(func(tx *store.Tx) (err error) {
			more, _, err = m.index.Step(tx)
			return err
		}))
	}
	m.view(func(tx *store.Tx) error {
		state, err := m.index.State(tx)
		ready = state.Ready
		return err
	})
	return ready
}

func (m *model) view(f func(*store.Tx) error) {
	m.t.Helper()
	noError(m.t, m.store.View(f))
}

func (m *model) field(name string) *schema.Field {
	f, _ := m.c.Field(name)
	return f
}

func (m *model) someValue(name string) any {
	if m.field(name).Type == schema.Datetime {
		return int64(1_780_000_000_000 + m.rng.IntN(20)*86_400_000) // in 2026
	}
	return pick(m.rng, "an", "an", "binh", "chi")
}

// save adds dossiers, and then rewrites, deletes or restores some of the earlier ones.
func (m *model) save(added, changed int) {
	places := m.rng.Perm(len(m.records))[:changed]
	for range added {
		scope := pick(m.rng, modelScopes...)
		ref := crdt.RefByKey(scope, m.c.ID, fmt.Sprint(len(m.records)))
		places = append(places, len(m.records))
		m.records = append(m.records, &views.Record{Scope: scope, Ref: ref, ID: ref.ID()})
	}
	for batch := range slices.Chunk(places, 100) {
		noError(m.t, m.store.Update(func(tx *store.Tx) error {
			var changes []views.Change
			for _, i := range batch {
				before, after := m.records[i], *m.records[i]
				after.Collection, after.Existence, after.Values = m.c, crdt.Present, map[string]any{}
				if m.rng.IntN(12) == 0 {
					after.Existence = crdt.Deleted
				}
				for _, name := range modelFields {
					if m.rng.IntN(100) < percentFilled[name] {
						after.Values[name] = m.someValue(name)
					}
				}
				m.records[i], m.byID[after.ID] = &after, &after
				changes = append(changes, views.Change{Before: before, After: &after})
				noError(m.t, tx.PutRecord(crdt.NewRecord(after.Scope, m.c.ID, after.Ref)))
			}
			return m.index.Write(tx, changes)
		}))
	}
}

func (m *model) someQuery() Query {
	q := Query{
		Collection: m.c.ID, SortField: pick(m.rng, modelFields...), Desc: pick(m.rng, false, true),
		Limit: pick(m.rng, 7, 60, MaxPage),
	}
	for range m.rng.IntN(3) {
		switch date := pick(m.rng, modelDates...); m.rng.IntN(7) {
		case 0:
			q.Scope = pick(m.rng, modelScopes...)
		case 1:
			q.Text = pick(m.rng, "an", "binh", "2026")
		case 2:
			q.Filters = append(q.Filters, Filter{"MaLinhVuc", pick(m.rng, Missing, Unassigned), nil})
		case 3:
			q.Filters = append(q.Filters, Filter{date, Missing, nil})
		default:
			q.Filters = append(q.Filters, Filter{date, pick(m.rng, From, To, Equal), m.someValue(date)})
		}
	}
	return q
}

func (m *model) matches(r *views.Record, q Query) bool {
	for _, f := range q.Filters {
		value := r.Values[f.Field]
		if (value == nil) != (f.Value == nil) {
			return false
		}
		if value == nil {
			continue
		}
		order := cmp.Compare(value.(int64), f.Value.(int64))
		if order < 0 && f.Op != To || order > 0 && f.Op != From {
			return false
		}
	}
	hasText := q.Text == "" || q.Text == "2026" && r.Values["NgayTiepNhan"] != nil ||
		slices.ContainsFunc(m.c.Tokens(r.Values), func(word string) bool { return strings.HasPrefix(word, q.Text) })
	return r.Shown() && hasText && cmp.Or(q.Scope, r.Scope) == r.Scope
}

// list answers a query by looking at every dossier. Those without a value come last in both directions.
func (m *model) list(q Query) (ids []crdt.RecordID) {
	var parts [2][][]byte // with and without a value
	for _, r := range m.records {
		if !m.matches(r, q) {
			continue
		}
		if value := r.Values[q.SortField]; value == nil {
			parts[1] = append(parts[1], r.ID[:])
		} else {
			parts[0] = append(parts[0], append(m.field(q.SortField).SortKey(value), r.ID[:]...))
		}
	}
	for _, keys := range parts {
		if slices.SortFunc(keys, bytes.Compare); q.Desc {
			slices.Reverse(keys)
		}
		for _, key := range keys {
			ids = append(ids, crdt.RecordID(key[len(key)-idBytes:]))
		}
	}
	return ids
}

func (m *model) find(q Query) (found Found, err error) {
	err = m.store.View(func(tx *store.Tx) (err error) {
		found, err = m.index.Find(tx, q, 0)
		return err
	})
	return found, err
}

// pages returns the ids on all pages from the query's cursor on, and checks each page's total.
func (m *model) pages(q Query, total int) (ids []crdt.RecordID) {
	m.t.Helper()
	for more := true; more; more = q.Cursor != "" {
		page, err := m.find(q)
		if err != nil || page.Total != total || page.Next != "" && len(page.Hits) != q.Limit || len(ids) > total {
			m.t.Fatalf("%+v: %d of %d records, %v; want %d in all", q, len(page.Hits), page.Total, err, total)
		}
		for _, hit := range page.Hits {
			ids = append(ids, hit.ID)
		}
		q.Cursor = page.Next
	}
	return ids
}

// compare checks so many random lists, the other readers of empty cells, and the index's own check.
func (m *model) compare(lists int) {
	m.t.Helper()
	for range lists {
		q := m.someQuery()
		if want := m.list(q); !slices.Equal(m.pages(q, len(want)), want) {
			m.t.Fatalf("%+v lists other records than the model, or in another order", q)
		}
	}
	m.view(func(tx *store.Tx) error {
		for _, name := range modelDates {
			want := m.list(Query{SortField: name, Filters: []Filter{{name, Missing, nil}}})
			between, err := m.index.Between(tx, m.c, m.field(name), nil, nil)
			noError(m.t, err)
			union, _, err := m.index.Union(tx, m.c, []subset.Subset{subset.Equal{Field: name}})
			if err != nil || !slices.Equal(between, want) || !slices.Equal(union, want) {
				m.t.Fatalf("%d and %d records lack %s, %v; want %d", len(between), len(union), name, err, len(want))
			}
		}
		return nil
	})
	if faults := m.faults(); faults != nil {
		m.t.Fatalf("the check finds %v", faults)
	}
}

func (m *model) faults() (faults []Fault) {
	m.view(func(tx *store.Tx) error {
		check, err := m.index.Check(tx, func(fault Fault, _ string) { faults = append(faults, fault) })
		noError(m.t, err)
		for _, r := range m.records {
			noError(m.t, check.Record(r))
		}
		return check.Rest(m.t.Context())
	})
	return faults
}

// refusesOrder fails unless a list by a mostly empty field has to wait for the index.
func (m *model) refusesOrder() {
	m.t.Helper()
	_, err := m.find(Query{Collection: m.c.ID, SortField: "NgayNop", Limit: 1})
	if node.CodeOf(err) != node.Unavailable {
		m.t.Fatalf("got %v; want the list to be unavailable", err)
	}
}
