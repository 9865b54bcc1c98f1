package hub

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

// In a group, Raft sends what it has stored to members that have other keys. It therefore handles commands and
// snapshots in plain text, and the stores in this file encrypt them on their way to the disk. The files are the same as
// those of a single member.

// unsealed is the Sealer that does nothing.
type unsealed struct{}

func (unsealed) Seal(_ string, b []byte) ([]byte, error) { return b, nil }
func (unsealed) Open(_ string, b []byte) ([]byte, error) { return b, nil }

type sealedLog struct {
	guardedLog
	sealer Sealer
}

// GetLog reads and decrypts an entry of Raft's log. It refuses an index before the log's first: raft-wal would serve it
// if it is still in the last file, and a new member would then be filled from the log and miss what only the snapshot
// has.
func (s sealedLog) GetLog(index uint64, l *raft.Log) error {
	first, err := s.FirstIndex()
	if err != nil {
		return err
	}
	if index < first {
		return raft.ErrLogNotFound
	}
	if err := s.guardedLog.GetLog(index, l); err != nil || l.Type != raft.LogCommand {
		return err
	}
	if l.Data, err = s.sealer.Open(aboutCommand, l.Data); err != nil {
		return fmt.Errorf("%w %d: %w", ErrCommand, index, err)
	}
	return nil
}

func (s sealedLog) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

func (s sealedLog) StoreLogs(logs []*raft.Log) (err error) {
	sealed := make([]*raft.Log, len(logs))
	for i, l := range logs {
		sealed[i] = new(*l)
		if l.Type != raft.LogCommand {
			continue
		}
		if sealed[i].Data, err = s.sealer.Seal(aboutCommand, l.Data); err != nil {
			return err
		}
	}
	return s.guardedLog.StoreLogs(sealed)
}

type sealedSnapshots struct {
	raft.SnapshotStore
	sealer Sealer
}

func (s sealedSnapshots) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, at uint64, t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(v, index, term, c, at, t)
	if err != nil {
		return nil, err
	}
	r, w := io.Pipe()
	done := make(chan error, 1)
	go func() {
		err := resealSnapshot(sink, bufio.NewReader(r), unsealed{}, s.sealer)
		_ = r.CloseWithError(err) // it never fails
		done <- err
	}()
	return &sealingSink{SnapshotSink: sink, w: w, end: sync.OnceValue(func() error { return errors.Join(w.Close(), <-done) })}, nil
}

type sealingSink struct {
	raft.SnapshotSink
	w   io.Writer
	end func() error // waits until all is sealed
}

func (s *sealingSink) Write(b []byte) (int, error) { return s.w.Write(b) }

func (s *sealingSink) Close() error {
	if err := s.end(); err != nil {
		return errors.Join(err, s.SnapshotSink.Cancel())
	}
	return s.SnapshotSink.Close()
}

func (s *sealingSink) Cancel() error {
	_ = s.end() // the snapshot is incomplete anyway
	return s.SnapshotSink.Cancel()
}

// Open returns a stored snapshot, decrypted. It reads it twice, because Raft announces the size before sending it.
func (s sealedSnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	var size counter
	meta, source, err := s.SnapshotStore.Open(id)
	if err == nil {
		err = s.unseal(&size, source)
	}
	if err == nil {
		meta, source, err = s.SnapshotStore.Open(id)
	}
	if err != nil {
		return nil, nil, err
	}
	meta.Size = int64(size)
	r, w := io.Pipe()
	go func() { _ = w.CloseWithError(s.unseal(w, source)) }() // the reader gets the error
	return meta, r, nil
}

func (s sealedSnapshots) unseal(w io.Writer, source io.ReadCloser) error {
	return errors.Join(resealSnapshot(w, bufio.NewReader(source), s.sealer, unsealed{}), source.Close())
}

type counter int64

func (c *counter) Write(b []byte) (int, error) {
	*c += counter(len(b))
	return len(b), nil
}
