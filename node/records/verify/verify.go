// Package verify reads everything that the engine has stored, and reports inconsistencies. It checks hash chains and
// seals, records against their entries, and the index against the records. It writes nothing.
package verify

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Source is the store and index to verify, with the engine's functions for reading and merging records.
type Source struct {
	Store     *store.Store
	Index     *search.Index
	CheckSeal func(crdt.LogID, wire.Seal) error // nil: signatures aren't checked
	Writes    func(crdt.LogID) bool             // whether this device writes a log now; nil: its salts aren't checked
	Read      func(*store.Tx, *crdt.Record) (views.Record, error)
	// Merger gives a function that merges held entries into a record, in memory.
	Merger func(*store.Tx, *crdt.Record) func(*crdt.Entry) error
}

// Run reads everything that the engine has stored and reports inconsistencies. It checks entries, chains and seals;
// records against the merge of their entries; and history rows, index rows and counts against the records. For a
// healthy store it reports nothing. It returns an error only if it can't continue.
//
// It reads one snapshot while saves continue, so superseded data stays on disk until it ends. Its memory holds a
// portion of the records' names, a few entries, and the index's 16 bytes for each record. It reads the logs and the
// index in order, with a few lookups for each record. It looks up single rows only where a count or a sum disagrees.
func Run(ctx context.Context, of Source, report func(Finding)) error {
	err := of.Store.View(func(tx *store.Tx) error {
		v := &verifier{Source: of, ctx: ctx, tx: tx, report: report, entries: map[entryKey]decodedEntry{}}
		g, err := tx.Generations()
		if err != nil {
			return err
		}
		if v.index, err = of.Index.Check(tx, v.wrongIndex); err != nil {
			return err
		}
		for _, step := range []func() error{
			v.logs, v.strays, v.records, v.histories, func() error { return v.index.Rest(ctx) },
			func() error { return v.generations(g) }, func() error { return v.locals(g) },
		} {
			if err := step(); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("verify the store: %w", err)
	}
	return nil
}

// verifier holds the state while Run checks one snapshot of the store for inconsistencies.
type verifier struct {
	Source
	ctx    context.Context
	tx     *store.Tx
	report func(Finding)

	dropped bool // compaction has taken entries of some log away

	index   *search.Check
	entries map[entryKey]decodedEntry // the last few that records were compared with
	written uint64                    // (entry, record) pairs whose history row is there
}

func (v *verifier) generations(g store.Generations) error {
	held, err := v.tx.Held()
	if err != nil {
		return err
	}
	known := append([]uint32{g.Records, g.Index, g.Build.Number}, g.Drop...)
	for _, n := range held {
		if !slices.Contains(known, n) {
			v.report(Finding{Kind: LeftOver, Place: fmt.Sprintf("generation %d", n), Do: doReindex})
		}
	}
	return nil
}
