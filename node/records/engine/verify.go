package engine

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/verify"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Aliases of package verify's types for the inconsistencies that Verify finds in the store.
type (
	Finding     = verify.Finding
	FindingKind = verify.FindingKind
)

// The kinds of inconsistency that Verify reports.
const (
	EntryMissing   = verify.EntryMissing
	EntryWrong     = verify.EntryWrong
	EntryExtra     = verify.EntryExtra
	SealMissing    = verify.SealMissing
	SealWrong      = verify.SealWrong
	RecordMissing  = verify.RecordMissing
	RecordWrong    = verify.RecordWrong
	RecordExtra    = verify.RecordExtra
	HistoryMissing = verify.HistoryMissing
	HistoryExtra   = verify.HistoryExtra
	RowMissing     = verify.RowMissing
	RowExtra       = verify.RowExtra
	CountWrong     = verify.CountWrong
	LeftOver       = verify.LeftOver
	Unreadable     = verify.Unreadable
)

// Verify checks the store for inconsistencies while saves continue, and calls report with each; see [verify.Run].
func (e *Engine) Verify(ctx context.Context, report func(Finding)) error {
	return verify.Run(ctx, verify.Source{
		Store: e.cfg.Store, Index: e.search, CheckSeal: e.cfg.CheckSeal, Writes: e.writes,
		Read: e.readNow, Merger: e.merger,
	}, report)
}

// merger merges held entries into r as the write path would, and stores nothing.
func (e *Engine) merger(tx *store.Tx, r *crdt.Record) func(*crdt.Entry) error {
	under, name := e.authorities(), ledger.NameOf(r)
	b := e.newBatch(tx, under, under)
	b.again, b.lookup[name] = true, &touched{record: r}
	return func(entry *crdt.Entry) error { return b.merge(entry, &name) }
}
