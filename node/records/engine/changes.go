package engine

import (
	"context"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/changes"
	"github.com/vungxa/vungxa/node/storage/store"
)

func (e *Engine) journal() changes.Journal { return changes.Journal{Store: e.ownLog(0)} }

// Changes returns a page of the change feed after q.Since. If nothing has changed yet, it waits for up to q.Wait.
func (e *Engine) Changes(ctx context.Context, q changes.Query) (changes.Page, error) {
	late := time.NewTimer(q.Wait)
	defer late.Stop()
	for {
		changed := e.Changed()
		page, err := e.changesNow(q)
		if err != nil || page.Anew || page.Position != q.Since {
			return page, err
		}
		select {
		case <-changed:
		case <-late.C:
			return page, nil
		case <-q.Stop:
			return page, nil
		case <-ctx.Done():
			return page, nil
		}
	}
}

// changesNow starts its read under the write lock and never while a checkpoint is half applied: the checkpoint's
// records are in the journal before it takes effect, and would be reported in their old state.
func (e *Engine) changesNow(q changes.Query) (page changes.Page, err error) {
	e.write.Lock()
	begun := sync.OnceFunc(e.write.Unlock)
	defer begun()
	if e.owes(jobCheckpoints) {
		if err := e.payOwed(); err != nil {
			return page, node.Errorf(node.Unavailable, "Máy chưa áp dụng xong quyết định của tỉnh: %w", "a decision of the province isn't applied yet: %w", err)
		}
	}
	under, of := e.authorities(), e.source()
	of.Derived = e.openDerived
	of.Read = func(tx *store.Tx, r *crdt.Record) (views.Record, error) {
		read, err := e.readUnder(tx, r, under)
		if err != nil || !read.Shown() {
			return read, err
		}
		x := e.reader(tx, r, under)
		x.readSafely(read.Collection, read.Values)
		return read, x.err
	}
	err = e.cfg.Store.View(func(tx *store.Tx) (err error) {
		begun()
		page, err = e.journal().Read(tx, of, q)
		return err
	})
	return page, err
}
