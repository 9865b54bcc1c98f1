package recovery

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"filippo.io/age"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// RepairOrder is a request to repair a store, and names the sources to use.
type RepairOrder struct {
	// From is an additional source: a set of this node's backups, or the directory of another node that isn't running.
	// If it is empty, only the damaged store is used.
	From string
	Who  []age.Identity // decrypts the set; nil means the node's own key
	// Empty allows starting with an empty store if nothing can be read from the disk. Only what other nodes have
	// received then comes back, by syncing.
	Empty bool
	// AcceptLoss gives up the entries that are still lost afterwards. What records show of them, and the entries behind
	// them, are saved again.
	AcceptLoss bool
}

// Repaired reports what a repair recovered and what is lost.
type Repaired struct {
	Damaged   []string `json:"damaged"`    // files that could not be read whole
	Values    uint64   `json:"values"`     // read from them, each with a good MAC
	ValuesBad uint64   `json:"values_bad"` // values that failed verification
	Backup    uint64   `json:"backup"`     // the number of the backup that was used; 0 if none
	Entries   uint64   `json:"entries"`    // in the logs now
	Lost      []Span   `json:"lost"`       // entries that existed and are now missing
	Unused    []Span   `json:"unused"`     // readable, but without a seal; only what they wrote is kept
	Older     []string `json:"older"`      // kinds of items outside the logs that may be out of date
	Aside     []string `json:"aside"`      // items that can't be decoded, kept as they are
	Was       string   `json:"was"`        // where the old store was moved
	Orders    int      `json:"orders"`     // erasure orders, which the old store may not have obeyed
	Removed   []string `json:"removed"`    // stores set aside earlier, removed because of those orders

	OlderBackups []uint64 `json:"older_backups,omitempty"` // also read, because the newest may lack something
	Kept         int      `json:"kept,omitempty"`          // records that show what entries in Lost wrote
	TooLarge     []string `json:"too_large,omitempty"`     // collection/id of those that can't hold all of it
	Emptied      bool     `json:"emptied,omitempty"`       // the store had once lost everything, so Lost may be incomplete
	Unsettled    bool     `json:"unsettled,omitempty"`     // verification goes on reporting a loss, and no backup expires

	// Once a loss is accepted: the records that were saved again, and those with writes that only the province can send.
	SavedAgain     int `json:"saved_again,omitempty"`
	LeftToProvince int `json:"left_to_province,omitempty"`

	Certificates []string  `json:"certificates"`  // taken from the backup
	Attached     int       `json:"attached"`      // attachments taken from the additional source
	AttachedLost []Finding `json:"attached_lost"` // attachments that are still damaged or missing
}

// Span is a range of entries in a log. From 0 to 0 means that its position is unknown.
type Span struct {
	Log  string `json:"log"`
	Own  bool   `json:"own"` // written by this device
	From uint64 `json:"from"`
	To   uint64 `json:"to"`
}

// Openers are the callbacks with which a repair opens an engine on the new store, and another node to copy from.
type Openers struct {
	Engine func(*store.Store) (*engine.Engine, error) // this node's engine, on the new store
	Other  func(dir string) (*Node, io.Closer, error) // another node that isn't running
}

// Repair rebuilds the node's store from verifiable data: the entries that can be read from its files, and a backup or
// another node if there is one. Records and all else are computed again from the entries. Where entries are lost, the
// later ones and the surviving records are kept, and the log has a hole until the loss is accepted. The old store is
// set aside and kept. After a crash, either the old or the new one is in place.
//
// The device continues under a new incarnation. Lost entries that others have received come back by syncing.
func (n *Node) Repair(ctx context.Context, o RepairOrder, open Openers) (r Repaired, err error) {
	m := mender{Node: n, open: open, ctx: ctx, report: &r}
	at := filepath.Join(n.Dir, datadir.DirStore)
	if m.disk, err = store.Salvage(ctx, at, n.storeOptions()); err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, m.disk.Close()) }()
	r.Damaged, r.Values, r.ValuesBad = m.disk.Damaged(), m.disk.Values, m.disk.ValuesBad
	if r.Values+r.ValuesBad == 0 && !store.There(at) && o.From == "" && !o.Empty {
		return r, nothingLeft(at)
	}
	if r.Emptied, err = m.disk.Emptied(); err != nil {
		return r, err
	}
	if m.earlier, err = readLoss(m.disk.Meta); err != nil {
		return r, err
	}
	r.Emptied = r.Emptied || m.earlier.Emptied
	if r.Was, err = store.Replace(at, func(next string) error { return m.build(next, o) }); err != nil || r.Orders == 0 {
		return r, err
	}
	r.Removed, err = store.RemoveAside(at, r.Was, at+".salvage")
	return r, err
}

// nothingLeft returns the error for a store with no readable data. Usually its disk isn't mounted, and an empty store
// in its place would be mistaken for the real one.
func nothingLeft(at string) error {
	return node.Errorf(node.NotFound,
		"Không có gì đọc được ở kho %s: có lẽ ổ đĩa của nó chưa được gắn. Hãy gắn rồi thử lại; nếu mất thật, chạy lại với --from (bản sao lưu, hoặc thư mục của nút khác). Không có cả hai thì --empty bắt đầu một kho trống, và chỉ những gì máy khác đã nhận mới trở về.",
		"there is nothing to read in the store %s: perhaps its disk isn't mounted. Mount it and try again; if it is lost, run again with --from (a backup, or another node's directory). Without either, --empty starts an empty store, and only what other devices have received comes back", at)
}

// mender holds the state while Repair builds a new store from the damaged one, a backup or another node.
type mender struct {
	*Node
	ctx    context.Context
	disk   *store.Salvaged
	open   Openers
	fresh  *engine.Engine // on the new store
	report *Repaired
	set    [16]byte              // the ID of the backup set that was used
	setMS  int64                 // when that backup was made
	after  []localItem           // to be taken over once the logs are there
	staged map[crdt.LogID]uint64 // how far each log went in segments that were staged but not fully applied

	earlier knownLoss // what the last repair found lost
}

func (m *mender) build(next string, o RepairOrder) (err error) {
	s, err := store.Open(next, m.storeOptions())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	isSet, isNode, err := kindOf(o.From)
	if err != nil {
		return err
	}
	var backedUp []localItem
	if isSet {
		if backedUp, err = m.readBackups(o); err != nil {
			return err
		}
	}
	if err := m.loadSmall(s, backedUp); err != nil {
		return err
	}
	logs, err := m.newLogMender(s)
	if err != nil {
		return err
	}
	if m.fresh, err = m.open.Engine(s); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, m.fresh.Close()) }()
	if o.AcceptLoss {
		logs.stranded = m.fresh.NewStranded()
	}
	if err := m.takeCompacted(); err != nil {
		return err
	}
	if isNode {
		if err := m.takeNode(o.From); err != nil {
			return err
		}
	}
	for _, step := range []func() error{logs.takeEntries, logs.takeAfter, logs.keepRecords} {
		if err := step(); err != nil {
			return err
		}
	}
	if err := logs.count(o); err != nil {
		return err
	}
	return m.mendAttached(o, isSet, isNode)
}

// kindOf reports whether from is a set of backups or a node's directory.
func kindOf(from string) (isSet, isNode bool, err error) {
	if from == "" {
		return false, false, nil
	}
	if _, err := drivefs.Place(from).Stat(filepath.Join(from, datadir.FileConfig)); err == nil {
		return false, true, nil
	}
	_, err = drivefs.Place(from).Stat(from)
	return err == nil, false, err
}

// openSet opens the set of backups to repair from, and its newest backup, which this device must have signed. It is
// known by its key, since its certificate may be what needs repair.
func (n *Node) openSet(o RepairOrder) (*backup.Set, *backup.Manifest, error) {
	own, err := datadir.KeysThere(n.Dir, n.Ring.Keys())
	if err != nil {
		return nil, nil, err
	}
	who := o.Who
	if who == nil {
		who = []age.Identity{backup.Own(n.Ring.Keys())}
	}
	set, err := backup.Open(o.From, who...)
	if err != nil {
		return nil, nil, err
	}
	manifest, err := set.Manifest(0)
	if err == nil && !manifest.SignedBy(identity.Public(own.Seal)) {
		err = node.Errorf(node.Invalid,
			"Bản sao lưu trong %s là của thiết bị khác.", "the backup in %s belongs to another device", o.From)
	}
	if err != nil {
		return nil, nil, errors.Join(err, set.Close())
	}
	return set, manifest, nil
}

// takeNode ingests the sealed entries that another node holds.
func (m *mender) takeNode(dir string) (err error) {
	other, closer, err := m.open.Other(dir)
	if err != nil {
		return fmt.Errorf("open the other node: %w", err)
	}
	defer func() { err = errors.Join(err, closer.Close()) }()
	return other.Engine.Segments(func(s *wire.Segment) error {
		claims, known := m.Self.Directory.ByDevice(s.Log.Device)
		if !known || !s.Seal.Verify(s.Log, claims.SealKey) {
			return nil // from an unknown device; syncing will bring it with its certificate
		}
		_, err := m.take(s)
		return err
	})
}
