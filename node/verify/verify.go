// Package verify reads everything that the engine has stored, and reports inconsistencies. It checks hash chains and
// seals, records against their entries, and the index against the records. It writes nothing.
package verify

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/views"
	"github.com/vungxa/vungxa/node/views/search"
)

// Source is what is verified, and the rules by which it was written.
type Source struct {
	Store     *store.Store
	Index     *search.Index
	CheckSeal func(crdt.LogID, wire.Seal) error // nil: signatures aren't checked
	Read      func(*store.Tx, *crdt.Record) (views.Record, error)
	// Merger gives a function that merges held entries into a record, in memory.
	Merger func(*store.Tx, *crdt.Record) func(*crdt.Entry) error
}

// Run reads everything that the engine has stored and reports what contradicts
// itself: entries, chains and seals; records against the merge of the entries that
// wrote them; history and index rows and counts against the records. Of a store in
// good order it reports nothing.
//
// It reads one state, while the office works on: what is superseded meanwhile stays
// on the disk until it ends. It holds one record's entries in memory, and the
// number of collections. Its cost is one reading of the logs in order, and for each
// entry one look-up by each record that it writes, and for each record one by each
// of its index rows; where counts don't agree, one reading of the rows concerned
// with a look-up for each. It returns an error only when it can't go on.
func Run(ctx context.Context, of Source, report func(Finding)) error {
	err := of.Store.View(func(tx *store.Tx) error {
		v := &verifier{Source: of, ctx: ctx, tx: tx, report: report}
		g, err := tx.Generations()
		if err != nil {
			return err
		}
		if v.index, err = of.Index.Check(tx, v.wrongIndex); err != nil {
			return err
		}
		for _, step := range []func() error{
			v.logs, v.strays, v.records, v.histories, func() error { return v.index.Rest(ctx) }, func() error { return v.generations(g) },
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

// verifier reads one state of the store and compares all of it.
type verifier struct {
	Source
	ctx    context.Context
	tx     *store.Tx
	report func(Finding)

	dropped bool // compaction has taken entries of some log away

	index   *search.Check
	written uint64 // (entry, record) pairs whose history row is there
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
