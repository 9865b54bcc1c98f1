package hub

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/segment"

	"github.com/vungxa/vungxa/internal/osfile"
)

const (
	dirLog       = "log"
	dirSnapshots = "snapshots" // as raft.FileSnapshotStore names it
	keyEpoch     = "vungxa hub epoch"
	// keyFilling is 1 from when a member of a group has found its log empty until it has caught up.
	keyFilling = "vungxa filling"
)

// openLog opens Raft's log, and bootstraps an empty one with this member alone. A crash during bootstrap leaves a term
// but no entry, which Raft takes for a member waiting to join, so the bootstrap is then redone.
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
	if c.Group != nil { // the leader will send the configuration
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
	h.logDir, h.files, h.meta, h.disk.fsm = dir, c.vfs, c.meta, nil
	if h.files == nil {
		h.files = newFiles()
	}
	if h.meta == nil {
		h.meta = newMeta(dir)
	}
	files := guardedFiles{patient{h.files, &h.disk}, &h.disk}
	// raft-wal always fsyncs each append. It leaves its metadata database open, and so locked, so we close that.
	h.wal, err = wal.Open(dir, wal.WithLogger(config.Logger), wal.WithMetaStore(guardedMeta{h.meta, &h.disk}),
		wal.WithSegmentSize(c.LogFileBytes), wal.WithSegmentFiler(filer{segment.NewFiler(dir, files), dir, files}))
	if err != nil {
		return err
	}
	h.disk.fsm = h.fsm
	return osfile.SyncDir(dir) // raft-wal syncs a file's name only in the run that has created it.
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

// settle compares the store with Raft's directory. It refuses a store that is ahead, which would skip new commands as
// repeats. If the store lacks commands that a snapshot covers, which Raft won't replay, it is filled from the snapshot,
// unless that is a marker.
func (h *Hub) settle(c Config, snapshots raft.SnapshotStore) error {
	list, err := snapshots.List()
	if err != nil {
		return err
	}
	last, err := h.wal.LastIndex()
	if err != nil {
		return err
	}
	applied := h.fsm.applied.Load()
	if len(list) > 0 && last < list[0].Index {
		// A member that was filled may have stopped before it dropped its old log, which no new entry would fit.
		if err := h.dropLog(); err != nil {
			return err
		}
		last = list[0].Index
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
	otherVoter := func(s raft.Server) bool { return s.ID != h.name && s.Suffrage == raft.Voter }
	inGroup := c.Group != nil && slices.ContainsFunc(list[0].Configuration.Servers, otherVoter)
	toBeFilled, err := h.restoreAtStart(c, bufio.NewReader(source), inGroup)
	if err := errors.Join(err, source.Close()); err != nil || !toBeFilled {
		return err
	}
	return h.startEmpty(c, list)
}

// restoreAtStart loads Raft's snapshot into the store at start-up, if the store is behind it. A marker snapshot has no
// log segments to load, so a member of a group has to be filled by the others. A single server goes on only with a
// store that a repair has rebuilt, which has no index: its offices send again what is missing. Any other store is an
// old copy, and is refused. inGroup is whether there are other voters, and toBeFilled whether they must fill this
// member.
func (h *Hub) restoreAtStart(c Config, snapshot io.Reader, inGroup bool) (toBeFilled bool, err error) {
	applied := h.fsm.applied.Load()
	header, err := h.fsm.readHeader(snapshot)
	switch {
	case err != nil || header.Applied <= applied:
		return false, err
	case !header.isMarker():
	case inGroup:
		c.Log.Warn("the store lacks what this member had applied, so the other members will fill it")
		return true, nil
	case applied > 0:
		return false, fmt.Errorf("%w: it has applied index %d of %d", ErrStoreBehind, applied, header.Applied)
	default:
		c.Log.Warn("the store was rebuilt; what it lacks comes back as the offices sync")
	}
	return false, h.fsm.restoreBody(snapshot, header)
}

// startEmpty makes this member one that was wiped: it drops its log and its snapshots, and has no vote until it is
// filled. The snapshots go last, so that after a crash the next start does the same again.
func (h *Hub) startEmpty(c Config, snapshots []*raft.SnapshotMeta) error {
	h.fsm.filling.Store(true)
	if err := h.wal.SetUint64([]byte(keyFilling), 1); err != nil {
		return err
	}
	if err := h.dropLog(); err != nil {
		return err
	}
	if err := makeDir(h.filler.dir); err != nil {
		return err
	}
	dir := filepath.Join(c.Dir, dirSnapshots)
	for _, meta := range slices.Backward(snapshots) {
		if err := osfile.Rename(filepath.Join(dir, meta.ID), filepath.Join(h.filler.dir, meta.ID)); err != nil {
			return err
		}
	}
	return errors.Join(osfile.SyncDir(dir), os.RemoveAll(h.filler.dir))
}

func (h *Hub) dropLog() error {
	first, firstErr := h.wal.FirstIndex()
	last, lastErr := h.wal.LastIndex()
	if err := errors.Join(firstErr, lastErr); err != nil || last == 0 {
		return err
	}
	return h.wal.DeleteRange(first, last)
}

// commandAbove reports whether the log has, or may have had, a command with an index in (from, to]. Truncated entries
// may have been commands; those that Raft adds at every start aren't.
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

// makeDir creates a directory durably.
func makeDir(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return osfile.SyncDir(filepath.Dir(filepath.Clean(dir)))
}
