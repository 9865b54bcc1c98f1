package replica_test

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// echo answers a challenge with itself, and counts the different ones that were answered so.
type echo struct {
	mu       sync.Mutex
	answered []string
}

func (*echo) Challenge(_ crdt.Device, nonce [16]byte) []byte        { return nonce[:] }
func (*echo) State(_ crdt.Device, challenge []byte) ([]byte, error) { return challenge, nil }

func (e *echo) TakeStatement(_ crdt.Device, challenge, statement []byte) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if bytes.Equal(challenge, statement) && !slices.Contains(e.answered, string(challenge)) {
		e.answered = append(e.answered, string(challenge))
	}
	return nil
}

func (e *echo) configure(t *testing.T) func(*replica.Config) {
	return func(c *replica.Config) {
		c.Statements, c.Copied = e, func(crdt.Device) { t.Error("a machine was taken for a copy") }
	}
}

func TestAMachineThatCannotStoreGivesAStatementAndNothingElse(t *testing.T) {
	for name, c := range map[string]struct{ laptopFull, boxFull, laptopOld, boxOld, stated bool }{
		"the caller":         {laptopFull: true, stated: true},
		"the called":         {boxFull: true, stated: true},
		"both":               {laptopFull: true, boxFull: true},
		"to an older peer":   {laptopFull: true, boxOld: true},
		"from an older peer": {laptopFull: true, laptopOld: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				net, laptop, box, _ := office(t)
				box.peers = box.peers[:1]
				var heard echo
				for s, old := range map[*station]bool{laptop: c.laptopOld, box: c.boxOld} {
					if !old {
						s.configure = heard.configure(t)
					}
				}
				run := func() {
					start(laptop, box)
					time.Sleep(20 * time.Second)
					halt(laptop, box)
				}
				run()
				for s, full := range map[*station]bool{laptop: c.laptopFull, box: c.boxFull} {
					if s.save(2); full {
						s.noteErr = syscall.ENOSPC
					}
				}
				before, calls := laptop.holds()+box.holds(), net.count()
				run()
				calls = net.count() - calls
				if got := len(heard.answered); calls < 3 || c.stated && got != calls || !c.stated && got != 0 {
					t.Errorf("%d statements in %d calls", got, calls)
				}
				if laptop.holds()+box.holds() != before {
					t.Error("entries or receipts have travelled")
				}
				laptop.noteErr, box.noteErr = nil, nil
				start(laptop, box)
				time.Sleep(2 * time.Minute)
				same(t, laptop, box)
				if box.state(laptop).CounterBack || laptop.state(box).CounterBack {
					t.Error("a counter has gone back")
				}
				halt(laptop, box)
			})
		})
	}
}

func TestAMachineThatCannotKeepAnOwedReceiptStillSaysWhy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net, laptop, box, _ := office(t)
		var heard echo
		box.peers, box.configure = box.peers[:1], heard.configure(t)
		laptop.configure = func(c *replica.Config) {
			c.Statements, c.DiskFull = &heard, func(err error) bool { return errors.Is(err, syscall.ENOSPC) }
			c.Sign = func(context.Context, crdt.Scope, []identity.LogHead) (*identity.Receipt, error) {
				return nil, syscall.ENOSPC
			}
		}
		box.save(1) // The first session fails in its middle, and the later ones before they begin.
		start(laptop, box)
		time.Sleep(20 * time.Second)
		refusal, ok := errors.AsType[*reconcile.Refusal](box.state(laptop).Err)
		halt(laptop, box)
		if !ok || refusal.Where != reconcile.WhereDiskFull || net.count() < 3 || len(heard.answered) != net.count() {
			t.Errorf("%v, with %d statements in %d calls", refusal, len(heard.answered), net.count())
		}
	})
}
