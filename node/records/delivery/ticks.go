// Package delivery tracks the delivery status of each write, which identifiers call a tick: whether it has reached the
// office, the province or a checkpoint. Only a signed receipt advances the status. The package also tracks who is
// carrying the writes that haven't arrived yet, and when each device was last heard from.
package delivery

import (
	"fmt"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Config is what a Tracker needs of its node.
type Config struct {
	Store   *store.Store
	Device  crdt.Device
	Role    identity.Role
	RoleOf  func(crdt.Device) (identity.Role, bool) // as certified
	Decided *checkpoints.Book
	NowMS   func() int64
	Write   sync.Locker         // shared by all writers of the store
	Tell    func()              // wakes whoever waits for a change
	TellIn  func(...crdt.Scope) // is Tell for a change in only some scopes; may be nil
}

// Tracker computes the delivery status of the writes in one store. It is safe for concurrent use.
type Tracker struct {
	Config

	state     sync.Mutex // guards what follows
	receipts  map[receiptName]*identity.Receipt
	deferred  map[receiptName]bool                    // those that the next transaction has to write
	signers   map[crdt.Scope]map[crdt.Device]bool     // of receipts
	covered   map[identity.Role]map[crdt.LogID]uint64 // by their receipts
	couriers  map[string]courier                      // by name
	heard     map[crdt.Device]int64                   // ms
	unwritten map[crdt.Device]bool                    // heard from since it was last written

	hubReceipts uint64
}

// New returns an empty Tracker. Call Load before using it.
func New(cfg Config) *Tracker {
	if cfg.TellIn == nil {
		cfg.TellIn = func(...crdt.Scope) { cfg.Tell() }
	}
	return &Tracker{
		Config: cfg, receipts: map[receiptName]*identity.Receipt{}, covered: map[identity.Role]map[crdt.LogID]uint64{},
		couriers: map[string]courier{}, heard: map[crdt.Device]int64{}, unwritten: map[crdt.Device]bool{},
		signers: map[crdt.Scope]map[crdt.Device]bool{}, deferred: map[receiptName]bool{},
	}
}

// Load reads the stored receipts, couriers and times.
func (t *Tracker) Load(tx *store.Tx) error {
	err := tx.Locals("receipt", func(name string, b []byte) error {
		r, err := identity.DecodeReceipt(b)
		if err != nil {
			return fmt.Errorf("receipt %q: %w", name, err)
		}
		t.keepReceipt(r)
		return nil
	})
	if err != nil {
		return err
	}
	if err := tx.Logs(t.KeepDropped); err != nil {
		return err
	}
	if err := t.loadCouriers(tx); err != nil {
		return err
	}
	return tx.Locals("heard", func(name string, b []byte) error {
		d, err := crdt.ParseDevice(name)
		if err != nil {
			return err
		}
		var ms int64
		err = wire.Unmarshal(b, 16, &ms)
		t.heard[d] = ms
		return err
	})
}

// At returns the delivery status of the entry at a position. On a box every entry is at least at the office, and on a
// hub at the province.
func (t *Tracker) At(p crdt.Pos) node.Tick {
	t.state.Lock()
	defer t.state.Unlock()
	return t.tickLocked(p)
}

func (t *Tracker) tickLocked(p crdt.Pos) node.Tick {
	switch {
	case t.coveredTo(p.Log) >= p.Seq:
		return node.Covered
	case t.Role == identity.RoleHub || t.received(identity.RoleHub, p.Log) >= p.Seq:
		return node.Province
	case t.Role == identity.RoleBox || t.received(identity.RoleBox, p.Log) >= p.Seq:
		return node.Office
	}
	return node.Here
}

// Of returns the lowest delivery status among a record's current writes.
func (t *Tracker) Of(r *crdt.Record) node.Tick {
	t.state.Lock()
	defer t.state.Unlock()
	least := node.Covered
	r.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			least = min(least, t.tickLocked(w.Pos()))
		}
	})
	return least
}

const everything = 1 << 62 // more entries than any log has

// received returns the seq up to which receipts from machines of a role cover a log. The caller holds t.state.
func (t *Tracker) received(role identity.Role, log crdt.LogID) uint64 {
	if role == identity.RoleHub && log.Device != t.Device {
		if wrote, _ := t.RoleOf(log.Device); wrote == role {
			return everything // the province has what it wrote
		}
	}
	return t.covered[role][log]
}

// AtProvince returns the seq up to which the province is known to have a log.
func (t *Tracker) AtProvince(log crdt.LogID) uint64 {
	t.state.Lock()
	defer t.state.Unlock()
	return t.received(identity.RoleHub, log)
}

// AtOffice reports whether a machine of an office has signed for all that this device wrote in a record.
// At a province that is all that any of its members wrote.
func (t *Tracker) AtOffice(r *crdt.Record) bool {
	t.state.Lock()
	defer t.state.Unlock()
	all := true
	r.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			all = all && t.atOffice(w.Pos())
		}
	})
	return all
}

// Holders returns the machines of offices that have signed for all that was written in a record.
func (t *Tracker) Holders(r *crdt.Record) (holders []crdt.Device) {
	t.state.Lock()
	defer t.state.Unlock()
	for signer := range t.signers[r.Scope] {
		role, known := t.RoleOf(signer)
		receipt := t.receipts[receiptName{signer, r.Scope}]
		if receipt == nil || !known || role == identity.RoleHub {
			continue
		}
		all := true
		r.EachCell(func(c crdt.Cell) {
			for _, w := range c.Writes {
				head, _ := receipt.Head(w.Pos().Log)
				all = all && head.Seq >= w.Pos().Seq
			}
		})
		if all {
			holders = append(holders, signer)
		}
	}
	return holders
}

// atOffice reports whether an office machine's receipt covers the entry at p. It is also true for an entry that isn't
// this side's to deliver. The caller holds t.state.
func (t *Tracker) atOffice(p crdt.Pos) bool {
	own := p.Log.Device == t.Device
	if t.Role != identity.RoleHub {
		return !own || max(t.received(identity.RoleBox, p.Log), t.received(identity.RoleLaptop, p.Log)) >= p.Seq
	}
	if role, known := t.RoleOf(p.Log.Device); !own && known && role != identity.RoleHub {
		return true
	}
	// A revoked machine's receipt doesn't count: its office no longer has what it held, and members
	// don't pass it to each other.
	scope := p.Log.Scope
	for signer := range t.signers[scope] {
		role, known := t.RoleOf(signer)
		_, revoked := t.Decided.Current()[scope].Cut(crdt.LogID{Device: signer, Scope: scope})
		if r := t.receipts[receiptName{signer, scope}]; r != nil && known && role != identity.RoleHub && !revoked {
			if head, _ := r.Head(p.Log); head.Seq >= p.Seq {
				return true
			}
		}
	}
	return false
}

// Anywhere reports whether any stored receipt covers an entry, so that some machine is known to have it.
func (t *Tracker) Anywhere(p crdt.Pos) bool {
	t.state.Lock()
	defer t.state.Unlock()
	for role := range t.covered {
		if t.covered[role][p.Log] >= p.Seq {
			return true
		}
	}
	return false
}

// coveredTo returns how far checkpoints cover a log. A head from an epoch that a hub's restore has voided doesn't count
// until the hub names it again.
func (t *Tracker) coveredTo(log crdt.LogID) uint64 {
	head, current := t.Decided.Current()[log.Scope].Head(log)
	if !current {
		return 0
	}
	return head.Seq
}

// Unsent counts the stored saves, this device's and others', that no receipt of the province covers. It also returns
// the time of the oldest, or nil if there are none.
func (t *Tracker) Unsent() (n int, oldestMS *int64, err error) {
	if t.Role == identity.RoleHub {
		return 0, nil, nil
	}
	err = t.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			received := t.AtProvince(l.ID)
			if received >= l.Head.Seq {
				return nil
			}
			n += int(l.Head.Seq - received)
			first, err := ledger.Read(tx, l, received+1)
			if node.CodeOf(err) == node.Damaged {
				return nil // when it was made isn't known
			}
			if err != nil {
				return err
			}
			if ms := savetime.OfEntry(first).MS; oldestMS == nil || ms < *oldestMS {
				oldestMS = &ms
			}
			return nil
		})
	})
	return n, oldestMS, err
}
