package hub

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/internal/osfile"
)

// unfinishedSuffix ends the name of a snapshot's directory until the snapshot is complete.
const unfinishedSuffix = ".tmp"

// snapshotFiles is Raft's store of snapshots.
type snapshotFiles struct {
	*raft.FileSnapshotStore
	dir string

	creating sync.Mutex // held during Create
	writing  sync.Map   // has the IDs of the snapshots that are being written
}

func openSnapshots(dir string, logger hclog.Logger) (raft.SnapshotStore, error) {
	files, err := raft.NewFileSnapshotStoreWithLogger(dir, snapshotsKept, logger)
	return &snapshotFiles{FileSnapshotStore: files, dir: filepath.Join(dir, dirSnapshots)}, err
}

// List fails where Raft's own store passes over the only snapshot because it can't read it. Raft would then panic over
// the entries that its log lacks, or wait for ever for a configuration.
func (s *snapshotFiles) List() ([]*raft.SnapshotMeta, error) {
	list, err := s.FileSnapshotStore.List()
	if err != nil || len(list) > 0 {
		return list, err
	}
	entries, err := os.ReadDir(s.dir)
	for _, entry := range entries {
		if entry.IsDir() && filepath.Ext(entry.Name()) != unfinishedSuffix {
			return nil, fmt.Errorf("%w: %s can't be read", ErrSnapshot, filepath.Join(s.dir, entry.Name()))
		}
	}
	return nil, err
}

// Create first removes the snapshots that a crash or a failed write has left unfinished, which Raft never does. One
// that was to fill this member is as large as the store, and may hold values that have been erased since.
func (s *snapshotFiles) Create(
	v raft.SnapshotVersion, index, term uint64, c raft.Configuration, at uint64, t raft.Transport,
) (raft.SnapshotSink, error) {
	s.creating.Lock()
	defer s.creating.Unlock()
	unfinished, err := osfile.Match(s.dir, "*"+unfinishedSuffix)
	if err != nil {
		return nil, err
	}
	for _, dir := range unfinished {
		if _, inUse := s.writing.Load(strings.TrimSuffix(filepath.Base(dir), unfinishedSuffix)); inUse {
			continue
		}
		if err := os.RemoveAll(dir); err != nil {
			return nil, err
		}
	}
	sink, err := s.FileSnapshotStore.Create(v, index, term, c, at, t)
	if err != nil {
		return nil, err
	}
	s.writing.Store(sink.ID(), true)
	return trackedSink{sink, &s.writing}, nil
}

// trackedSink removes its ID from writing when it ends.
type trackedSink struct {
	raft.SnapshotSink
	writing *sync.Map
}

func (s trackedSink) Close() error {
	defer s.writing.Delete(s.ID())
	return s.SnapshotSink.Close()
}

func (s trackedSink) Cancel() error {
	defer s.writing.Delete(s.ID())
	return s.SnapshotSink.Cancel()
}
