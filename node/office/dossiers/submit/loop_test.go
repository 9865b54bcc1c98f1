package submit_test

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// emptyQueue is an engine without dossiers. It counts the passes, each of which searches once.
type emptyQueue struct {
	submit.Engine
	passes, failures atomic.Int64
	revision         atomic.Uint64
	changed          chan struct{}
}

func (q *emptyQueue) Changed() <-chan struct{} { return q.changed }
func (q *emptyQueue) Revision(string) uint64   { return q.revision.Load() }

func (q *emptyQueue) Search(context.Context, engine.Query) (engine.Page, error) {
	if q.passes.Add(1) <= q.failures.Load() {
		return engine.Page{}, errors.New("the disk failed")
	}
	return engine.Page{}, nil
}

func TestRunMakesAPassOnlyWhenOneIsDueAndRetriesWithinTenSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		queue := &emptyQueue{changed: make(chan struct{})}
		sender := submit.NewSender(submit.Config{Engine: queue, Now: time.Now, Log: slog.New(slog.DiscardHandler)})
		go sender.Run(t.Context())
		passesAfter := func(d time.Duration) int64 {
			time.Sleep(d)
			synctest.Wait()
			return queue.passes.Load()
		}
		testkit.Equal(t, "passes while idle", passesAfter(time.Hour), 1)

		queue.revision.Add(1)
		queue.changed <- struct{}{}
		testkit.Equal(t, "passes after a change", passesAfter(0), 2)
		sender.Reconfigured()
		testkit.Equal(t, "passes during the pause", passesAfter(200*time.Millisecond), 2)
		testkit.Equal(t, "passes after new settings", passesAfter(time.Hour), 3)

		queue.failures.Store(3 + 10)
		sender.Reconfigured()
		testkit.Equal(t, "passes after ten failures", passesAfter(100*time.Second), 3+10+1)
	})
}
