// Package blocklist lets an office that has no province block a lost machine.
//
// A block is a statement signed with the office's key ([identity.Block]). It travels as an ordinary record, and each
// machine that gets it refuses the blocked one from then on. After the office has joined a province, server/province
// turns the block into a revocation.
//
// Three rules keep the lost machine from fighting back:
//
//   - Only the office's key signs blocks, and only the main machine holds it. So a lost laptop can't block the others.
//   - Each machine copies the blocks into an item of its own, which never syncs and only grows. Deleting or changing
//     the record lifts nothing, and a machine that misses the record saves it again.
//   - The main machine can't be blocked, since its key could certify it again under a new name.
//
// A block doesn't end the machine's logs, as a revocation does. What the machine gives to one that hasn't heard of the
// block yet still reaches the whole office.
package blocklist

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// Collection holds the signed blocks.
const Collection = "blocks"

const (
	fieldSigned = "LenhChan"
	kindBlocked = "blocked" // of the local item with this machine's copies
	program     = "vungxa"  // the author of a block that is saved again
)

// Reason explains why there is no connection to a blocked machine.
var Reason = node.Text{
	VI: "Văn phòng đã chặn máy này vì được báo mất.",
	EN: "The office has blocked this machine as lost.",
}

// Config is what a List works with.
type Config struct {
	part.Env
	Self *datadir.Self
	// Province returns the name of the office's province, or "" if it has joined none.
	Province func() string
	// Disconnect ends all connections to a machine.
	Disconnect func(identity.Claims)
}

// held is a verified block, as this machine keeps it.
type held struct {
	Signed []byte `json:"signed"`
	AtMS   int64  `json:"at_ms"`
}

// List is the blocks that this machine obeys.
type List struct {
	cfg    Config
	blocks atomic.Pointer[map[string]held] // by device; replaced, never changed

	mu       sync.Mutex      // held while blocks are added; guards the fields below
	unstored bool            // the local item lacks some of the blocks
	resaved  map[string]bool // blocks that were saved again since the start
}

// Open reads the blocks that this machine has copied.
func Open(cfg Config) (*List, error) {
	l := &List{cfg: cfg, resaved: map[string]bool{}}
	blocks := map[string]held{}
	l.blocks.Store(&blocks)
	stored, err := cfg.Unfiltered.Local(kindBlocked, "all")
	if node.CodeOf(err) == node.Damaged {
		return l, nil // Follow reads them from the records again.
	}
	if err == nil && len(stored) > 0 {
		err = json.Unmarshal(stored, &blocks)
	}
	if err != nil {
		return nil, fmt.Errorf("read the blocked machines: %w", err)
	}
	return l, nil
}

// IsBlocked reports whether a device is blocked.
func (l *List) IsBlocked(device crdt.Device) bool { return l.BlockedAtMS(device) != 0 }

// BlockedAtMS returns when a device was blocked, or zero if it isn't.
func (l *List) BlockedAtMS(device crdt.Device) int64 { return (*l.blocks.Load())[device.String()].AtMS }

// Each calls f with every valid block in the records. A record without a valid one is skipped: any machine can write
// a record, and the key that signed it may become known later.
func Each(e *engine.Engine, directory *identity.Directory, f func(b identity.Block, signed []byte)) error {
	return e.EachPlaced(Collection, func(record engine.Placed) error {
		text := fields.Text(fieldSigned).Get(record.Values)
		signed, _ := base64.StdEncoding.DecodeString(text) // What isn't base64 doesn't verify.
		if b, err := directory.VerifyBlock(signed); err == nil && b.Scope == record.Scope {
			f(b, signed)
		}
		return nil
	})
}

// Follow obeys the blocks in the records, and saves those again that have disappeared from them.
func (l *List) Follow(ctx context.Context) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	recorded := map[string]bool{}
	err := Each(l.cfg.Unfiltered, l.cfg.Self.Directory, func(b identity.Block, signed []byte) {
		recorded[b.Device.String()] = true
		l.obey(b, signed)
	})
	if err == nil {
		err = l.blockFormer(ctx, recorded)
	}
	if err := errors.Join(err, l.store()); err != nil {
		return err
	}
	for device, block := range *l.blocks.Load() {
		if recorded[device] || l.resaved[device] {
			continue
		}
		b, err := l.cfg.Self.Directory.VerifyBlock(block.Signed)
		if err != nil || l.cfg.Self.Directory.IsCut(b.Device) {
			continue // The province has revoked the key or the machine since.
		}
		if err := l.save(ctx, program, block.Signed); err != nil {
			return err
		}
		l.resaved[device] = true // Once is enough: this machine's own saves may be the hidden ones.
	}
	return nil
}

// obey refuses a machine from now on, even if the disk is too full to note that. The caller holds l.mu.
func (l *List) obey(b identity.Block, signed []byte) {
	if l.IsBlocked(b.Device) || b.Device == l.cfg.Self.Claims.Device {
		return
	}
	blocks := maps.Clone(*l.blocks.Load())
	blocks[b.Device.String()] = held{Signed: signed, AtMS: max(b.AtMS, 1)}
	l.blocks.Store(&blocks)
	l.unstored = true
	if claims, known := l.cfg.Self.Directory.ByDevice(b.Device); known {
		l.cfg.Disconnect(claims)
	}
}

// store writes the local item if it is behind. The caller holds l.mu.
func (l *List) store() error {
	if !l.unstored {
		return nil
	}
	encoded, err := json.Marshal(*l.blocks.Load())
	if err == nil {
		err = l.cfg.Unfiltered.StoreLocal(kindBlocked, "all", encoded)
	}
	l.unstored = err != nil
	return err
}

func (l *List) save(ctx context.Context, officer string, signed []byte) error {
	values := map[string]any{fieldSigned: base64.StdEncoding.EncodeToString(signed)}
	_, err := l.cfg.Unfiltered.Save(ctx, engine.Save{
		Officer: officer, Class: crdt.ClassRecords, Keeper: Collection,
		Changes: []engine.Change{{Collection: Collection, Values: values}},
	})
	return err
}

// EntriesOf counts the entries of a device that an engine holds in a scope.
func EntriesOf(e *engine.Engine, scope crdt.Scope, device crdt.Device) (entries uint64, err error) {
	heads, err := e.Heads(scope)
	for log, head := range heads {
		if log.Device == device && log.Class <= crdt.ClassBulk {
			entries += head.Seq
		}
	}
	return entries, err
}
