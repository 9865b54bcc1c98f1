package verify_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/verify"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// The engine supplies the rules that a store is verified by, so these tests call verify.Run through it.

// stored is a store with one petition, which the first entry of a log created and the second edited.
type stored struct {
	*testkit.Node
	id     crdt.RecordID
	log    store.Log
	before *crdt.Record // the petition before the edit
}

func newStored(t *testing.T) stored {
	t.Parallel()
	s := stored{Node: testkit.NewWorld(t).Box("00001")}
	s.id = s.Create("petitions", map[string]any{"NoiDung": "Riêng tư"})
	testkit.Check(t, s.Store.View(func(tx *store.Tx) (err error) {
		s.before, err = tx.Record("petitions", s.id)
		return err
	}))
	s.Edit("petitions", s.id, map[string]any{"NoiDung": "Rất riêng tư"})
	log := s.Log()
	testkit.Check(t, s.Store.View(func(tx *store.Tx) (err error) {
		s.log, err = tx.Log(log)
		return err
	}))
	return s
}

func (s stored) findings(t *testing.T) (all []verify.Finding) {
	testkit.Check(t, s.Verify(t.Context(), func(f verify.Finding) { all = append(all, f) }))
	return all
}

func TestASoundStoreHasNoFindingsAlsoAfterAnErasureAndADeletion(t *testing.T) {
	s := newStored(t)
	testkit.Equal(t, "at first", s.findings(t), "[]")
	testkit.Check(t, s.Erase(testkit.Must(s.ErasureOf(t.Context(), "1", "petitions", s.id, "NoiDung"))))
	s.Write(engine.Change{Collection: "petitions", Record: &s.id, Delete: true})
	testkit.Equal(t, "afterwards", s.findings(t), "[]")
}

func TestEachFaultIsReportedOnceWithAdviceAndWithoutTheRecordsText(t *testing.T) {
	for kind, spoil := range map[verify.FindingKind]func(stored, *store.Tx) error{
		verify.RecordMissing:  func(s stored, tx *store.Tx) error { return tx.DeleteRecord(s.before) },
		verify.RecordWrong:    func(s stored, tx *store.Tx) error { return tx.PutRecord(s.before) },
		verify.HistoryMissing: func(s stored, tx *store.Tx) error { return tx.DeleteHistory(s.id, s.log, 2) },
		verify.HistoryExtra:   func(s stored, tx *store.Tx) error { return tx.PutHistory(crdt.RecordID{9}, s.log, 1) },
		verify.EntryWrong: func(s stored, tx *store.Tx) error {
			return tx.PutEntry(s.log, 2, testkit.Must(tx.Stored(s.log, 1)))
		},
	} {
		t.Run(string(kind), func(t *testing.T) {
			s := newStored(t)
			testkit.Check(t, s.Store.Update(func(tx *store.Tx) error { return spoil(s, tx) }))
			all, found := s.findings(t), 0
			for _, f := range all {
				if f.Kind == kind {
					found++
				}
				if f.Place == "" || f.Do.VI == "" || f.Do.EN == "" || strings.Contains(fmt.Sprint(f), "iêng tư") {
					t.Errorf("a finding lacks a place or advice, or quotes the record: %+v", f)
				}
			}
			testkit.Equal(t, "findings of this kind", found, 1)
			testkit.Equal(t, "findings of a second run, since nothing is repaired", len(s.findings(t)), len(all))
		})
	}
}

func TestACancelledRunReturnsAnErrorRatherThanNoFindings(t *testing.T) {
	s := newStored(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	testkit.Equal(t, "cancelled", errors.Is(s.Verify(ctx, func(verify.Finding) {}), context.Canceled), true)
}

func TestAnImportsEntriesAndRowsAreNotLookedUpForEachRecord(t *testing.T) {
	t.Parallel()
	s := stored{Node: testkit.NewWorld(t).Box("00001")}
	const entries = 40 // more than are kept
	for entry := range entries {
		var rows []engine.Row
		for i := range crdt.MaxRecords {
			values := map[string]any{"ChuHoSo": "Nông Văn Mẫu", "MaTTHC": "1.001193"}
			rows = append(rows, engine.Row{Key: fmt.Sprint(entry, " ", i), Values: values})
		}
		testkit.Must(s.Upsert(t.Context(), "Lan", "dossiers", rows, false))
	}
	var stored, read struct{ items, bytes atomic.Int64 }
	s.Store.OnRead(func(n int) { stored.items.Add(1); stored.bytes.Add(int64(n)) })
	testkit.Check(t, s.Store.View(func(tx *store.Tx) error {
		return tx.Scan(store.Scan{Values: true}, func(_, _ []byte) (bool, error) { return true, nil })
	}))
	s.Store.OnRead(func(n int) { read.items.Add(1); read.bytes.Add(int64(n)) })
	if all := s.findings(t); all != nil {
		t.Fatal(all)
	}
	if read.items.Load() > 2*stored.items.Load() || read.bytes.Load() > 2*stored.bytes.Load() {
		t.Errorf("it read %d items with %d bytes; want at most twice the store's %d with %d",
			read.items.Load(), read.bytes.Load(), stored.items.Load(), stored.bytes.Load())
	}
}
