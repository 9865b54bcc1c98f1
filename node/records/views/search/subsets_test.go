package search_test

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/subset"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestSubsetsListTheirRecordsAlsoAfterAnIndexWithoutThem(t *testing.T) {
	pack, box := testkit.Pack(t), testkit.NewWorld(t).Box("00001")
	c, _ := pack.Collection("dossiers")
	in := func(year int) int64 { return time.Date(year, time.March, 3, 9, 0, 0, 0, pack.Zone()).UnixMilli() }
	names := map[crdt.RecordID]string{}
	add := func(name, procedure string, year int, ended any) crdt.RecordID {
		id := box.Create(c.ID, map[string]any{
			"MaTTHC": procedure, "ChuHoSo": name, "NgayTiepNhan": in(year), "NgayKetThucXuLy": ended,
			"Phi": int64(8000), "NgayThuPhi": in(year),
		})
		names[id] = name
		return id
	}
	want := func(of subset.Subset, listed string) {
		t.Helper()
		var found []string
		for _, id := range testkit.Must(box.Candidates(c, of)) {
			found = append(found, names[id])
		}
		slices.Sort(found)
		testkit.Equal(t, "the candidates", strings.Join(found, " "), listed)
	}
	old, long := add("Old", "2.000635", 2023, in(2023)), add("Long", "2.000635", 2024, in(2026))
	add("Open", "2.000815", 2024, nil)
	add("New", "2.000815", 2026, in(2026))
	seen := testkit.Must(box.CloseBook(t.Context(), c, 2020)).Closings[0].Seen

	want(subset.Dated{Field: "NgayTiepNhan", FromMS: in(2024), ToMS: in(2024)}, "Long Open")
	want(subset.Earliest{Field: "NgayTiepNhan", FromMS: in(2025)}, "New")
	want(subset.Earliest{Field: "NgayKetThucXuLy", FromMS: in(2027)}, "")
	want(subset.Equal{Field: "NgayKetThucXuLy"}, "Open")
	want(subset.Containing{Field: "ChuHoSo", Text: "Old"}, "Old")
	want(subset.OnePerValue{Field: "MaTTHC"}, "Old Open")
	want(subset.Active{FromMS: in(2025)}, "Long New Open")
	want(subset.Amended{FromMS: in(2023), ToMS: in(2023)}, "")
	want(subset.WrittenBeyond{Year: 2024}, "Long Open")
	want(subset.WrittenBeyond{Year: 2024, Seen: seen}, "")
	want(subset.Equal{Field: "MaDoiTuong", Value: "unindexed"}, "Long New Old Open")

	// Like release 1.0.0, this pack defines no rows of books.
	older, register := *pack, *c
	older.Collections, register.Book = slices.Clone(pack.Collections), nil
	older.Collections[slices.Index(pack.Collections, c)] = &register
	box.RestartWith(&older)
	want(subset.WrittenBeyond{Year: 2024, Seen: seen}, "Long New Old Open")
	box.Edit(c.ID, old, map[string]any{"NgayThuPhi": nil})
	box.Edit(c.ID, long, map[string]any{"NgayTiepNhan": in(2025)})
	box.RestartWith(pack)
	testkit.Check(t, box.AwaitIndex(t.Context()))
	want(subset.Amended{FromMS: in(2023), ToMS: in(2023)}, "Old")
	want(subset.WrittenBeyond{Year: 2024, Seen: seen}, "Long")
	want(subset.WrittenBeyond{Year: 2023, Seen: seen}, "Long Old")
}

func TestClaimsListAllTheirHoldersAlsoDeletedOnesAndAfterAnIndexWithoutThem(t *testing.T) {
	pack, box := testkit.Pack(t), testkit.NewWorld(t).Box("00001")
	c, _ := pack.Collection("documents")
	add := func(number string) crdt.RecordID {
		now := testkit.Start.UnixMilli()
		return box.Create(c.ID, map[string]any{"TrichYeu": "Thử", "SoDen": number, "NgayDen": now})
	}
	seven := subset.Claiming(claims.Printed(testkit.Start.Format("2006"), "7"))
	want := func(when string, holders, contested int) {
		t.Helper()
		testkit.Equal(t, "holders "+when, len(testkit.Must(box.Candidates(c, seven))), holders)
		testkit.Equal(t, "contested "+when, len(testkit.Must(box.Candidates(c, subset.Contested{}))), contested)
	}
	add("8")
	gone := testkit.Must(box.Get(t.Context(), c.ID, add("07")))
	box.Write(engine.Change{Collection: c.ID, Record: &gone.ID, Seen: gone.Version, Delete: true})
	want("of a deleted document", 1, 0)
	var sharing []crdt.RecordID
	for range 20 { // More than a natural key holds.
		sharing = append(sharing, add("7"))
	}
	want("of many", 21, 21)

	// Like release 1.0.0, this pack defines no rows of claims.
	older, register := *pack, *c
	older.Collections, register.Numbering = slices.Clone(pack.Collections), nil
	older.Collections[slices.Index(pack.Collections, c)] = &register
	box.RestartWith(&older)
	want("without the rows", 22, 22)
	box.Edit(c.ID, sharing[0], map[string]any{"SoDen": "9"})
	box.RestartWith(pack)
	testkit.Check(t, box.AwaitIndex(t.Context()))
	want("after the rebuild", 20, 20)
	for i, id := range sharing[1:] {
		box.Edit(c.ID, id, map[string]any{"SoDen": strconv.Itoa(10 + i)})
	}
	want("when all are renumbered", 1, 0)
}

func TestAPeriodIsNotCountedWithoutARecordThatWasTooDamagedToIndex(t *testing.T) {
	pack, box, now := testkit.Pack(t), testkit.NewWorld(t).Box("00001"), testkit.Start.UnixMilli()
	c, _ := pack.Collection("dossiers")
	id := box.Create(c.ID, map[string]any{"MaTTHC": "2.000635", "ChuHoSo": "Mai", "NgayTiepNhan": now})
	testkit.Check(t, box.Store.Update(func(tx *store.Tx) error {
		var found []byte
		testkit.Check(t, tx.Scan(store.Scan{}, func(key, _ []byte) (bool, error) {
			if !bytes.HasSuffix(key, store.Place(c.ID, id)) {
				return true, nil
			}
			if _, err := wire.DecodeRecord(testkit.Must(tx.Get(key))); err == nil {
				found = bytes.Clone(key)
			}
			return found == nil, nil
		}))
		return tx.Put(found, []byte("damaged"))
	}))
	visit := func(crdt.RecordID, int64, map[string]any) error { return nil }
	count := func(of subset.Subset) error { return box.EachCandidate(c, []subset.Subset{of}, visit) }
	today := subset.Dated{Field: "NgayTiepNhan", FromMS: now, ToMS: now}
	testkit.Equal(t, "its own period", node.CodeOf(count(today)), node.Damaged)
	testkit.Check(t, count(subset.Dated{Field: "NgayTiepNhan", ToMS: now - 1}))

	updated, register := *pack, *c
	updated.Collections, register.Book = slices.Clone(pack.Collections), nil
	updated.Collections[slices.Index(pack.Collections, c)] = &register
	box.RestartWith(&updated)
	testkit.Check(t, box.AwaitIndex(t.Context()))
	for _, of := range []subset.Subset{today, subset.Active{FromMS: now}, subset.Damaged{}} {
		if err := count(of); node.CodeOf(err) != node.Damaged {
			t.Errorf("%T after the index was rebuilt: got %v, want the damage reported", of, err)
		}
	}
}

func TestAListStopsReadingAtItsLastMatch(t *testing.T) {
	box, now := testkit.NewWorld(t).Box("00001"), testkit.Start.UnixMilli()
	reads := func() int {
		return box.Reads(func() {
			page := testkit.Must(box.Search(t.Context(), engine.Query{Collection: "dossiers", Open: true, Limit: 10}))
			testkit.Equal(t, "open dossiers", len(page.Items), 1)
		})
	}
	add := func(received int64, ended any) {
		box.Create("dossiers", map[string]any{
			"MaTTHC": "2.000635", "ChuHoSo": "Mai", "NgayTiepNhan": received, "NgayKetThucXuLy": ended,
		})
	}
	add(now, nil)
	alone := reads()
	for range 40 {
		add(now-1000, now)
	}
	if among := reads(); among > 2*alone {
		t.Errorf("it reads %d items among finished dossiers, and %d alone", among, alone)
	}
}
