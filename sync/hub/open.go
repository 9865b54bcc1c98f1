package hub

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/segment"

	"github.com/vungxa/vungxa/internal/osfile"
)

const (
	dirLog   = "log"
	keyEpoch = "vungxa hub epoch"
	// keyFilling is 1 from when a member of a group has found its log empty until it has caught up.
	keyFilling = "vungxa filling"
)

// openLog opens raft's log, and fills an empty one with the group of this member
// alone. A bootstrap that a crash cut short left a term and no entry, which raft
// takes for a member that waits to be told its group: it is begun again.
func (h *Hub) openLog(c Config, config *raft.Config, snapshots raft.SnapshotStore) error {
	if err := h.openWAL(c, config); err != nil {
		return err
	}
	last, err := h.wal.LastIndex()
	if err != nil {
		return err
	}
	list, err := snapshots.List()
	if err != nil {
		return err
	}
	if last > 0 || len(list) > 0 {
		filling, fillingErr := h.wal.GetUint64([]byte(keyFilling))
		h.fsm.filling.Store(filling == 1 && c.Group != nil)
		h.epoch, err = h.wal.GetUint64([]byte(keyEpoch))
		return errors.Join(err, fillingErr)
	}
	if c.Group != nil { // the leader tells it its group
		h.epoch = c.Epoch
		h.fsm.filling.Store(true)
		return errors.Join(h.wal.SetUint64([]byte(keyFilling), 1), h.wal.SetUint64([]byte(keyEpoch), h.epoch))
	}
	if h.fsm.applied.Load() > 0 {
		return fmt.Errorf("%w: the store has applied index %d, the log is empty", ErrBehind, h.fsm.applied.Load())
	}
	return h.bootstrap(c, config, snapshots)
}

func (h *Hub) openWAL(c Config, config *raft.Config) (err error) {
	dir := filepath.Join(c.Dir, dirLog)
	if err := makeDir(dir); err != nil {
		return err
	}
	h.logDir = dir
	files := &patient{VFS: c.vfs}
	if c.vfs == nil {
		files.VFS = newFiles()
	}
	// Every append is fsynced before it counts: raft-wal has no other way. Its small
	// database is ours to close: the log leaves it open, and so locked.
	h.meta = newMeta(dir)
	h.wal, err = wal.Open(dir, wal.WithLogger(config.Logger), wal.WithMetaStore(h.meta), wal.WithSegmentFiler(filer{segment.NewFiler(dir, files), dir, files}))
	files.fsm = h.fsm
	return err
}

func (h *Hub) closeWAL() error {
	var errs []error
	if h.wal != nil {
		errs = append(errs, h.wal.Close())
	}
	if h.meta != nil {
		errs = append(errs, h.meta.Close())
	}
	h.wal, h.meta = nil, nil
	return errors.Join(errs...)
}

func (h *Hub) bootstrap(c Config, config *raft.Config, snapshots raft.SnapshotStore) error {
	if err := errors.Join(h.closeWAL(), os.RemoveAll(filepath.Join(c.Dir, dirLog))); err != nil {
		return err
	}
	if err := h.openWAL(c, config); err != nil {
		return err
	}
	h.epoch = c.Epoch
	if err := h.wal.SetUint64([]byte(keyEpoch), h.epoch); err != nil {
		return err
	}
	alone := raft.Configuration{Servers: []raft.Server{{ID: config.LocalID, Address: h.transport.LocalAddr()}}}
	return raft.BootstrapCluster(config, h.wal, h.wal, snapshots, h.transport, alone)
}

// settle compares the store with raft's directory. A store that is ahead of it
// would pass over new commands, taking them for repeated ones: refused. A store
// that lacks commands which raft will not repeat, since a snapshot covers them, is
// filled from the snapshot.
func (h *Hub) settle(snapshots raft.SnapshotStore) error {
	list, err := snapshots.List()
	if err != nil {
		return err
	}
	last, err := h.wal.LastIndex()
	if err != nil {
		return err
	}
	applied := h.fsm.applied.Load()
	if len(list) > 0 {
		last = max(last, list[0].Index)
	}
	if applied > last {
		return fmt.Errorf("%w: the store has applied index %d, the log ends at %d", ErrBehind, applied, last)
	}
	if len(list) == 0 {
		return nil
	}
	missing, err := h.commandAbove(applied, list[0].Index)
	if err != nil || !missing {
		return err
	}
	_, source, err := snapshots.Open(list[0].ID)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrSnapshot, err)
	}
	return errors.Join(h.fsm.Restore(source), source.Close())
}

// commandAbove says whether there is, or may be, a command above one index and up
// to another. Entries that the log no longer has may be any; those that raft adds
// at every start are none.
func (h *Hub) commandAbove(from, to uint64) (bool, error) {
	first, err := h.wal.FirstIndex()
	if err != nil {
		return false, err
	}
	for i := to; i > from; i-- {
		if first == 0 || i < first {
			return true, nil
		}
		var l raft.Log
		if err := h.wal.GetLog(i, &l); err != nil {
			return false, err
		}
		if l.Type == raft.LogCommand {
			return true, nil
		}
	}
	return false, nil
}

// makeDir makes a directory that a power cut doesn't take away again.
func makeDir(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return osfile.SyncDir(filepath.Dir(filepath.Clean(dir)))
}
