package care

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
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/backup"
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
}

// Repaired reports what a repair recovered and what is lost.
type Repaired struct {
	Damaged   []string `json:"damaged"`    // files that could not be read whole
	Values    uint64   `json:"values"`     // read from them, each with a good MAC
	ValuesBad uint64   `json:"values_bad"` // values that failed verification
	Backup    uint64   `json:"backup"`     // the number of the backup that was used; 0 if none
	Entries   uint64   `json:"entries"`    // in the logs now
	Lost      []Span   `json:"lost"`       // entries that existed and are now missing
	Unused    []Span   `json:"unused"`     // readable, but unusable until the entries before them are back
	Older     []string `json:"older"`      // kinds of items outside the logs that may be out of date
	Aside     []string `json:"aside"`      // items that can't be decoded, kept as they are
	Was       string   `json:"was"`        // where the old store was moved
	Orders    int      `json:"orders"`     // erasure orders, which the old store may not have obeyed
	Removed   []string `json:"removed"`    // stores set aside earlier, removed because of those orders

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
// another node if there is one. Records and all else are computed again from the entries. The old store is set aside
// and kept. After a crash, either the old or the new one is in place.
//
// The device continues under a new incarnation. Lost entries that others have received come back by syncing.
func (n *Node) Repair(ctx context.Context, o RepairOrder, open Openers) (r Repaired, err error) {
	m := mender{Node: n, open: open, ctx: ctx, report: &r}
	at := filepath.Join(n.Dir, home.DirStore)
	if m.disk, err = store.Salvage(ctx, at, n.storeOptions()); err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, m.disk.Close()) }()
	r.Damaged, r.Values, r.ValuesBad = m.disk.Damaged(), m.disk.Values, m.disk.ValuesBad
	if r.Values+r.ValuesBad == 0 && !store.There(at) && o.From == "" && !o.Empty {
		return r, nothingLeft(at)
	}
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
	if isSet {
		if err := m.loadBackup(s, o); err != nil {
			return err
		}
	}
	if err := m.loadSmall(s); err != nil {
		return err
	}
	if m.fresh, err = m.open.Engine(s); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, m.fresh.Close()) }()
	if err := m.takeCompacted(); err != nil {
		return err
	}
	if isNode {
		if err := m.takeNode(o.From); err != nil {
			return err
		}
	}
	if err := m.takeDisk(); err != nil {
		return err
	}
	if err := m.takeAfter(); err != nil {
		return err
	}
	if err := m.count(s); err != nil {
		return err
	}
	return m.mendAttached(o, isSet, isNode)
}

// kindOf reports whether from is a set of backups or a node's directory.
func kindOf(from string) (isSet, isNode bool, err error) {
	if from == "" {
		return false, false, nil
	}
	if _, err := drivefs.Place(from).Stat(filepath.Join(from, home.FileConfig)); err == nil {
		return false, true, nil
	}
	_, err = drivefs.Place(from).Stat(from)
	return err == nil, false, err
}

// openSet opens the set of backups to repair from, and its newest backup, which must be this device's. The device is
// known by its key, since its certificate may be what needs repair.
func (n *Node) openSet(o RepairOrder) (*backup.Set, *backup.Manifest, error) {
	own, err := home.KeysThere(n.Dir, n.Ring.Keys())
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
	if err == nil && manifest.Device != identity.DeviceOf(identity.Public(own.Seal)) {
		err = node.Errorf(node.Invalid,
			"Bản sao lưu trong %s là của thiết bị khác.", "the backup in %s belongs to another device", o.From)
	}
	if err != nil {
		return nil, nil, errors.Join(err, set.Close())
	}
	return set, manifest, nil
}

// loadBackup fills the new store from the newest backup.
func (m *mender) loadBackup(s *store.Store, o RepairOrder) error {
	set, manifest, err := m.openSet(o)
	if err != nil {
		return err
	}
	if manifest.StoreFormat != store.Format {
		err = node.Errorf(node.Invalid, "Bản sao lưu trong %s có định dạng kho cũ. Hãy khôi phục nó vào thư mục mới (`vungxa restore`), rồi sửa với --from thư mục đó.",
			"the backup in %s is of an older store format; restore it to a new directory (`vungxa restore`), and repair with --from that", o.From)
	}
	if err == nil {
		err = s.Load(func(put func(key, value []byte) error) error {
			return set.Restore(m.ctx, manifest, backup.Sink{Item: put})
		})
	}
	if err == nil {
		err = s.Forget()
	}
	if err == nil {
		err = sealLogs(s, m.Self.Claims.Device, m.Self.Sign)
	}
	if err == nil {
		m.report.Backup, m.set, m.setMS = manifest.Number, set.ID(), manifest.MadeMS
	}
	return errors.Join(err, set.Close())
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

// take ingests a segment, and reports whether it fitted its log.
func (m *mender) take(s *wire.Segment) (fits bool, err error) {
	err = m.fresh.Ingest(m.ctx, []*wire.Segment{s})
	if errors.Is(err, engine.ErrFork) {
		return true, m.fresh.SetAside(s)
	}
	if errors.Is(err, engine.ErrGap) {
		return false, nil
	}
	return err == nil, err
}

// segmentBytes is how long a segment may get before it is cut at its last seal.
const segmentBytes = 128 << 10

// takeDisk ingests the entries that could be read from the damaged store.
func (m *mender) takeDisk() error {
	var run store.Piece // entries not yet ingested, with their seals
	end := func() error {
		if err := m.takeRun(&run, true); err != nil {
			return err
		}
		run = store.Piece{}
		return nil
	}
	err := m.disk.Pieces(func(p store.Piece) error {
		if len(run.Entries) > 0 && (p.Log != run.Log || p.First != run.Last()+1) {
			if err := end(); err != nil {
				return err
			}
		}
		if len(run.Entries) == 0 {
			run.Log, run.First = p.Log, p.First
		}
		run.Entries, run.Seals = append(run.Entries, p.Entries...), append(run.Seals, p.Seals...)
		return m.takeRun(&run, false)
	})
	if err != nil {
		return err
	}
	return end()
}

// takeRun splits a run of entries at its seals, and ingests the segments. last says that the run ends here: this
// device's unsealed entries are then sealed now. Other devices' unsealed entries can't be verified.
func (m *mender) takeRun(run *store.Piece, last bool) error {
	if len(run.Entries) == 0 {
		return nil
	}
	if last && m.own(run.Log) && (len(run.Seals) == 0 || run.Seals[len(run.Seals)-1].Seq < run.Last()) {
		head := crdt.Head{Seq: run.Last(), Hash: wire.ChainHash(run.Entries[len(run.Entries)-1])}
		seal, err := wire.Sign(run.Log, head, m.Self.Sign)
		if err != nil {
			return err
		}
		run.Seals = append(run.Seals, seal)
	}
	for len(run.Seals) > 0 {
		n := m.cut(run)
		seal := run.Seals[n]
		count := seal.Seq + 1 - run.First
		s := &wire.Segment{Log: run.Log, First: run.First, Entries: run.Entries[:count], Seal: seal}
		fits, err := m.take(s)
		if err != nil {
			return err
		}
		if !fits {
			m.unused(run.Log, run.First, seal.Seq)
		}
		run.First, run.Entries, run.Seals = seal.Seq+1, run.Entries[count:], run.Seals[n+1:]
	}
	if last && len(run.Entries) > 0 {
		m.unused(run.Log, run.First, run.Last())
	}
	return nil
}

// cut returns the index of the last seal at which a run of entries can be split without exceeding segmentBytes, or 0.
func (m *mender) cut(run *store.Piece) (n int) {
	size := 0
	for i, seal := range run.Seals {
		from := run.First
		if i > 0 {
			from = run.Seals[i-1].Seq + 1
		}
		for seq := from; seq <= seal.Seq; seq++ {
			size += len(run.Entries[seq-run.First])
		}
		if i > 0 && size > segmentBytes {
			break
		}
		n = i
	}
	return n
}

func (m *mender) own(log crdt.LogID) bool { return log.Device == m.Self.Claims.Device }

func (m *mender) unused(log crdt.LogID, from, to uint64) {
	u := m.report.Unused
	if n := len(u); n > 0 && u[n-1].Log == log.String() && u[n-1].To+1 == from {
		u[n-1].To = to
		return
	}
	m.report.Unused = append(u, Span{Log: log.String(), Own: m.own(log), From: from, To: to})
}

// count compares the new store's logs with the old one's, to report what is lost.
func (m *mender) count(s *store.Store) error {
	heads, err := m.disk.Heads()
	if err != nil {
		return err
	}
	for id, last := range m.staged {
		heads[id] = crdt.Head{Seq: max(last, heads[id].Seq)}
	}
	return s.View(func(tx *store.Tx) error {
		err := tx.Logs(func(l store.Log) error {
			m.report.Entries += l.Head.Seq - l.Dropped.Seq
			return nil
		})
		for id, head := range heads {
			l, logErr := tx.Log(id)
			if err = errors.Join(err, logErr); err == nil && l.Head.Seq < head.Seq {
				m.report.Lost = append(m.report.Lost, Span{Log: id.String(), Own: m.own(id), From: l.Head.Seq + 1, To: head.Seq})
			}
		}
		return err
	})
}
