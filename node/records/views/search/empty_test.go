package search

import (
	"encoding/base64"
	"math"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/collation"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// withEmptyRows returns the sorted names of the fields whose empty cells have rows in the index that is read.
func (m *model) withEmptyRows() (names []string) {
	m.view(func(tx *store.Tx) error {
		for _, f := range m.c.Fields {
			rows := store.Scan{Prefix: store.Row(m.c.ID, []byte{indexSort}, fieldBytes(f))}
			noError(m.t, tx.ScanRows(rows, func(row []byte) (bool, error) {
				if row[len(rows.Prefix)] == schema.SortPresent {
					return true, nil
				}
				names = append(names, f.Name)
				return false, nil
			}))
		}
		return nil
	})
	slices.Sort(names)
	return names
}

func (m *model) expectThin() {
	m.t.Helper()
	if got, want := m.withEmptyRows(), []string{"NgayKetThucXuLy", "NgayTiepNhan"}; !slices.Equal(got, want) {
		m.t.Fatalf("the empty cells of %v have rows; want only those of %v", got, want)
	}
}

func (m *model) finishBuild() {
	m.t.Helper()
	if !m.build(math.MaxInt) {
		m.t.Fatal("the index isn't ready")
	}
}

func (m *model) buildSome() {
	m.t.Helper()
	if m.build(3) {
		m.t.Fatal("no rebuild is under way")
	}
}

func TestListsEqualAPlainModelWithoutRowsForEmptyCells(t *testing.T) {
	for seed, size := range []int{30, 300, blockSlots + 200} {
		m := newModel(t, uint64(seed))
		m.start(thisRelease)
		m.save(size, 0)
		m.save(0, size/3)
		m.expectThin()
		m.compare(120)
	}
}

func TestFullerRowsAnswerDuringTheRebuildWhileSavesGoOn(t *testing.T) {
	m := newModel(t, 4)
	m.start(release110)
	m.save(300, 0)
	m.start(thisRelease)
	steps := 0
	for ready := false; !ready; steps++ {
		m.save(4, 30)
		m.compare(15)
		ready = m.build(1)
	}
	if steps < 3 {
		t.Fatalf("the rebuild took only %d rounds", steps)
	}
	m.expectThin()
	m.compare(30)
}

func TestACursorAmongEmptyCellsOutlastsTheRebuild(t *testing.T) {
	m := newModel(t, 5)
	m.start(release110)
	m.save(100, 0)
	q := Query{Collection: m.c.ID, SortField: "MaKetQua", Desc: true, Limit: 40}
	before, err := m.find(q)
	noError(t, err)
	m.start(thisRelease)
	m.finishBuild()
	if after, err := m.find(q); err != nil || after.Next != before.Next {
		t.Errorf("the cursor is %q, %v; want %q", after.Next, err, before.Next)
	}
	q.Cursor = before.Next
	if want := m.list(q); !slices.Equal(m.pages(q, len(want)), want[q.Limit:]) {
		t.Error("the list goes on elsewhere")
	}
}

func TestRelease110NeverTrustsPackedEmptyCells(t *testing.T) {
	m := newModel(t, 6)
	m.start(thisRelease)
	m.save(200, 0)
	for _, r := range []release{release110, thisRelease, release110} { // Each finds the other's unfinished build.
		m.start(r)
		m.buildSome()
		m.save(5, 40)
		m.refusesOrder()
	}
	m.finishBuild()
	m.compare(30)
}

func TestGoingBackAndForthInMidRebuildKeepsListsRight(t *testing.T) {
	m := newModel(t, 7)
	m.start(release110)
	m.save(200, 0)
	for _, r := range []release{thisRelease, release110, thisRelease} {
		m.start(r)
		m.buildSome()
		m.save(5, 40)
		m.compare(20)
	}
	m.finishBuild()
	m.expectThin()
	m.compare(20)
}

func TestABuildOfRelease110IsNotContinuedAfterAStartOnAFullDisk(t *testing.T) {
	cases := map[string]func(*model){"save": func(m *model) { m.save(0, 100) }, "step": (*model).buildSome}
	for name, work := range cases {
		t.Run(name, func(t *testing.T) {
			m := newModel(t, 8)
			m.start(thisRelease)
			m.save(200, 0)
			m.start(release110)
			m.buildSome()
			m.open(thisRelease)
			work(m)
			m.start(release110)
			m.finishBuild()
			m.compare(10)
		})
	}
}

// The definitions are those of release 1.1.0.
func TestOrdersKnowTheirDigestsOfRelease110(t *testing.T) {
	pack := shippedPack(t)
	today := mustParts(t, pack, true)
	for _, c := range pack.Collections {
		for _, f := range c.Fields {
			if !f.Sortable {
				continue
			}
			var definition any = views.FieldForm(f)
			if !sortTells(f) {
				definition = []any{definition, collation.Version}
			}
			digest, err := views.DigestOf(pack, definition)
			noError(t, err)
			name := store.Row(c.ID, []byte{indexSort}, fieldBytes(f))
			earlier := &parts{digests: map[string]views.Digest{string(name): digest}}
			same, usable := today.digests[string(name)] == digest, earlier.has(today, name)
			if same != needsEmptyRows(c, f) || !usable {
				t.Errorf("%s of %s: the same digest %t, usable %t", f.Name, c.ID, same, usable)
			}
		}
	}
}

func TestTheCheckFindsWrongBitsOfEmptyCells(t *testing.T) {
	m := newModel(t, 9)
	m.start(thisRelease)
	m.save(20, 0)
	r := m.records[slices.IndexFunc(m.records, (*views.Record).Shown)]
	empty := func(name string) [][]byte {
		return [][]byte{store.Row(m.c.ID, []byte{indexSort}, fieldBytes(m.field(name)), []byte{sortEmpty}, r.ID[:])}
	}
	noError(t, m.store.Update(func(tx *store.Tx) error {
		p := newPacker(tx)
		noError(t, p.put(rowChange{Hit: Hit{m.c.ID, r.ID}, before: empty("XinGuiLan"), after: empty("ChuHoSo")}))
		return p.flush()
	}))
	if got, want := m.faults(), []Fault{RowMissing, RowExtra}; !slices.Equal(got, want) {
		t.Errorf("got %v; want %v", got, want)
	}
}

func TestTenTimesTheRecordsDontDoubleTheReadsOfAnOrderWithEmptyCells(t *testing.T) {
	const size = 500
	m := newModel(t, 10)
	m.start(thisRelease)
	middle := crdt.RecordID{0x80}
	order := store.Row(m.c.ID, []byte{indexSort}, fieldBytes(m.field("NgayNop")))
	cursor := slices.Concat(order, []byte{schema.SortMissing}, middle[:])
	queries := []Query{
		{SortField: "XinGuiLan"}, {SortField: "XinGuiLan", Desc: true}, {SortField: "MaKetQua"},
		{SortField: "NgayNop", Cursor: base64.RawURLEncoding.EncodeToString(cursor)},
	}
	reads := func() (all []int) {
		defer m.store.OnRead(func(int) {})
		for i, q := range queries {
			all, q.Collection, q.Limit = append(all, 0), m.c.ID, 50
			m.store.OnRead(func(int) { all[i]++ })
			if page, err := m.find(q); err != nil || len(page.Hits) != q.Limit {
				t.Fatalf("%+v: %d records, %v", q, len(page.Hits), err)
			}
		}
		return all
	}
	m.save(size, 0)
	few := reads()
	m.save(9*size, 0)
	for i, many := range reads() {
		if many == 0 || many >= 2*few[i] {
			t.Errorf("%+v takes %d reads, and then %d", queries[i], few[i], many)
		}
	}
}
