package replica

import (
	"context"
	"maps"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// receiptLog holds the heads of one scope and this device's receipt for them.
type receiptLog struct {
	Log
	heads    map[crdt.LogID]crdt.Head
	receipts []*identity.Receipt
	changed  chan struct{}
	discards bool // it prefers the receipt that it had
}

func (l *receiptLog) ChangedIn(...crdt.Scope) <-chan struct{}          { return l.changed }
func (l *receiptLog) Receipts(crdt.Scope) ([]*identity.Receipt, error) { return l.receipts, nil }

func (l *receiptLog) Heads(crdt.Scope) (map[crdt.LogID]crdt.Head, error) {
	return maps.Clone(l.heads), nil
}

func (l *receiptLog) StoreReceipt(r *identity.Receipt) error {
	if !l.discards {
		l.receipts = []*identity.Receipt{r}
	}
	close(l.changed)
	l.changed = make(chan struct{})
	return nil
}

// Another session stores an entry while a receipt is signed. Its receipt must not wait for the next save.
func TestEntryThatArrivesDuringSigningGetsItsReceipt(t *testing.T) {
	office := crdt.LogID{Device: crdt.Device{1}, Scope: "c/03646"}
	for _, discards := range []bool{false, true} {
		log := &receiptLog{heads: map[crdt.LogID]crdt.Head{office: {Seq: 1}}, changed: make(chan struct{}), discards: discards}
		signed := uint64(0)
		sign := func(_ context.Context, scope crdt.Scope, heads []identity.LogHead) (*identity.Receipt, error) {
			signed, log.heads[office] = heads[0].Head.Seq, crdt.Head{Seq: 2}
			return &identity.Receipt{Scope: scope, Heads: heads}, nil
		}
		r := &Replica{cfg: Config{Scopes: []crdt.Scope{office.Scope}, Log: log, Sign: sign}}
		for _, outdated := range []bool{true, false} {
			s, err := r.look(t.Context())
			if err != nil || (s.changed != log.changed) != outdated {
				t.Errorf("discards %v: the view's being out of date isn't %v (%v)", discards, outdated, err)
			}
		}
		if signed != 2 {
			t.Errorf("discards %v: the receipt covers %d of 2 entries", discards, signed)
		}
	}
}
