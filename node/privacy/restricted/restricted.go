// Package restricted keeps the text and files of complaints from the machines that aren't marked for them.
//
// Every machine of an office holds all its records, so hiding a complaint on the page doesn't hide it from whoever owns
// a PC. Once an administrator has marked a machine, the engine encrypts such records with this package's [Vault]:
//
//   - A signed list says which machines are marked. They and the province's servers are the readers.
//   - Each machine that writes makes a key pair of its own for the present readers. It grants the private half to each
//     reader, encrypted to the HPKE key in that reader's certificate, and keeps only the public half. So an unmarked PC
//     can take a complaint down without a connection, and can't read it afterwards.
//   - A reader grants the keys that it holds to readers that lack them, such as a newly marked machine.
//   - A marked machine makes encrypted copies of what was stored readable, and orders the old values erased.
//
// Lists and grants are ordinary records. DESIGN.md has the reasons, the formats and the limits.
package restricted

import (
	"context"
	"crypto/ecdh"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	officeCollection   = "restricted_access"
	provinceCollection = "province_restricted_access"
	fieldList          = "DanhSach"
	fieldGrant         = "Khoa"
	keeper             = "restricted" // of both collections, and the kind of this machine's local items
)

// Config is what a Vault works with.
type Config struct {
	part.Env
	Self        *datadir.Self
	LoadedPack  *schema.Pack // without the added code items, which Pack reads from the records
	Attachments *attach.Store
	// Erasures is called only by loops and routes, so it may be made later than the Vault.
	Erasures func() *erasures.Service
	// SaveIn saves for a commune. Only a province's server needs it.
	SaveIn func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	Notify func(context.Context, notices.Notice) error
	// IsBackedUp reports whether a machine has a recent backup, which holds its keys. Only the checklist needs it.
	IsBackedUp func(crdt.Device) (bool, error)
}

// memory is what a machine keeps of one office in a local item. Deleting a record takes none of it back.
type memory struct {
	Marks  marks             `json:"marks"`
	Grants map[string][]byte `json:"grants,omitempty"` // those addressed to this machine, by key
	// Told is the version of the province's last list of which this machine has told the leaders.
	Told uint64 `json:"told,omitempty"`
	// WritingKey is the public key that this machine encrypts with, and WritingFor the marks' version and the
	// readers that it was made for.
	WritingKey []byte   `json:"writing_key,omitempty"`
	WritingFor []string `json:"writing_for,omitempty"`
	// Next is set on a main machine whose administrator has chosen the machine that she is adding.
	Next *nextMark `json:"next,omitempty"`
}

// office is what this machine knows of one scope.
type office struct {
	memory
	scope   crdt.Scope
	stored  string                     // the local item as it was last written
	lists   [][]byte                   // the signed lists in the records
	grants  []grant                    // the grants in the records
	private map[keyID]*ecdh.PrivateKey // empty unless this machine is a reader
}

// Vault holds this machine's keys to restricted records. It implements [engine.Cipher].
type Vault struct {
	cfg Config

	// The engine reads these while it holds its own locks, so they are replaced and never changed.
	active  atomic.Bool
	writing atomic.Pointer[ecdh.PublicKey]
	private atomic.Pointer[map[keyID]*ecdh.PrivateKey]

	marked atomic.Pointer[marks] // of this machine's own office; signing in reads it under a lock of its own

	mu      sync.Mutex // guards offices and read
	offices map[crdt.Scope]*office
	read    memo.Mark[uint64] // the engine's position when the lists and grants were read

	sweep sweep
}

// Open reads the lists and keys, and makes the engine use them. An error leaves a working Vault, which knows what this
// machine remembered and tries again before each save.
func Open(cfg Config) (*Vault, error) {
	v := &Vault{cfg: cfg, offices: map[crdt.Scope]*office{}}
	v.private.Store(&map[keyID]*ecdh.PrivateKey{})
	v.marked.Store(&marks{})
	cfg.Unfiltered.UseCipher(v)
	return v, v.refresh()
}

func (v *Vault) self() string         { return v.cfg.Self.Claims.Device.String() }
func (v *Vault) isServer() bool       { return isServer(v.cfg.Self.Claims) }
func (v *Vault) own() *office         { return v.office(v.cfg.Self.Config.Scopes[0]) }
func (v *Vault) reads(o *office) bool { return v.isServer() || o.Marks.has(v.self()) }

// office returns what is known of a scope. The caller holds v.mu.
func (v *Vault) office(scope crdt.Scope) *office {
	if o := v.offices[scope]; o != nil {
		return o
	}
	o := &office{scope: scope, private: map[keyID]*ecdh.PrivateKey{}}
	stored, err := v.cfg.Unfiltered.Local(keeper, string(scope))
	if err != nil || json.Unmarshal(stored, &o.memory) != nil {
		o.memory = memory{} // The records say the same, unless they were tampered with.
	}
	encoded, _ := json.Marshal(o.memory) // Plain data always encodes.
	o.stored, v.offices[scope] = string(encoded), o
	return o
}

// readRecords reads each office's lists and grants. The caller holds v.mu.
func (v *Vault) readRecords() error {
	for _, scope := range v.cfg.Self.Config.Scopes {
		o := v.office(scope)
		o.lists, o.grants = nil, nil
	}
	note := func(record engine.Placed) error {
		o := v.office(record.Scope)
		if signed := decoded(record.Values[fieldList]); signed != nil {
			o.lists = append(o.lists, signed)
		}
		if g := grant(decoded(record.Values[fieldGrant])); len(g) == grantSize {
			o.grants = append(o.grants, g)
		}
		return nil
	}
	err := v.cfg.Unfiltered.EachPlaced(officeCollection, note)
	return errors.Join(err, v.cfg.Unfiltered.EachPlaced(provinceCollection, note))
}

// refresh takes in the lists and grants of the records. The caller holds v.mu.
func (v *Vault) refresh() error {
	err := v.read.Do(v.cfg.Unfiltered.Position(), v.readRecords)
	private := map[keyID]*ecdh.PrivateKey{}
	for _, o := range v.offices {
		v.followLists(o)
		v.openGrants(o)
		for id, key := range o.private {
			private[id] = key
		}
		if stored := v.store(o); node.CodeOf(stored) != node.ReadOnly { // On a full disk, keys are used all the same.
			err = errors.Join(err, stored)
		}
	}
	if before := v.private.Swap(&private); len(*before) != len(private) {
		v.cfg.Unfiltered.UseCipher(v)
	}
	v.active.Store(v.own().Marks.Version > 0)
	v.marked.Store(&marks{Machines: slices.Clone(v.own().Marks.Machines)})
	if err != nil {
		return fmt.Errorf("read the keys to restricted records: %w", err)
	}
	return nil
}

// decoded returns nil for a value that isn't base64: any machine can write a record.
func decoded(value any) []byte {
	text, _ := value.(string)
	b, err := base64.StdEncoding.DecodeString(text)
	if err != nil || len(b) == 0 {
		return nil
	}
	return b
}

func (v *Vault) store(o *office) error {
	encoded, err := json.Marshal(o.memory)
	if err != nil || string(encoded) == o.stored {
		return err
	}
	if err := v.cfg.Unfiltered.StoreLocal(keeper, string(o.scope), encoded); err != nil {
		return err
	}
	o.stored = string(encoded)
	return nil
}

// save adds one record for each value of a field.
func (v *Vault) save(ctx context.Context, o *office, officer, field string, values ...[]byte) error {
	collection := officeCollection
	if v.isServer() {
		collection = provinceCollection
	}
	for some := range slices.Chunk(values, crdt.MaxRecords) {
		save := engine.Save{Officer: officer, Class: crdt.ClassRecords, Keeper: keeper}
		for _, value := range some {
			save.Changes = append(save.Changes, engine.Change{
				Collection: collection, Values: map[string]any{field: base64.StdEncoding.EncodeToString(value)},
			})
		}
		var err error
		if v.isServer() {
			save.Scope = o.scope
			_, err = v.cfg.SaveIn(ctx, []engine.Save{save})
		} else {
			_, err = v.cfg.Unfiltered.Save(ctx, save)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (v *Vault) isLost(device crdt.Device) bool {
	return v.cfg.Self.Directory.IsCut(device) || v.cfg.Self.Directory.IsBlocked(device)
}

// machines returns the machines and servers of a scope that aren't lost, without servers that have left the province.
func (v *Vault) machines(scope crdt.Scope) []identity.Claims {
	group, hasGroup := v.cfg.Self.Directory.Group(scope)
	return slices.DeleteFunc(v.cfg.Self.Directory.All(), func(c identity.Claims) bool {
		left := c.Role == identity.RoleHub && hasGroup &&
			!slices.ContainsFunc(group.Members, func(key ed25519.PublicKey) bool { return key.Equal(c.SealKey) })
		return !c.Covers(scope) || left || v.isLost(c.Device)
	})
}

// readers returns those to whom an office's keys are granted: its marked machines and its province's servers.
func (v *Vault) readers(o *office) []identity.Claims {
	return slices.DeleteFunc(v.machines(o.scope), func(c identity.Claims) bool {
		return c.HPKEKey == nil || c.Role != identity.RoleHub && !o.Marks.has(c.Device.String())
	})
}
