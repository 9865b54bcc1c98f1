package hub

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
)

// A snapshot is a list of items, each after its length (four bytes, big endian) and
// sealed with its place: a header, the shared items (each after a zero byte), every segment
// of the store, and after a length of 0 the number of both (eight bytes, big endian), at which it ends.
//
// The snapshots that Raft takes are markers. They have the same form, but another domain and no segments: the store is
// durable, so Raft only needs to know that its log can go. A full snapshot is made to fill a member (fill.go).

const (
	snapshotDomain = "vungxa hub snapshot"
	markerDomain   = "vungxa hub marker"
	headerBytes    = 64 // at most
	endBytes       = 8

	aboutHeader = "snapshot"
)

type snapshotHeader struct {
	_       struct{} `cbor:",toarray"`
	Domain  string
	Format  uint
	Epoch   uint64
	Applied uint64 // index of the last command whose effect is in it
}

// aboutSegment and aboutEnd return the labels under which a snapshot's items are sealed. They include the position, so
// that no item can be moved, left out, or taken from another snapshot.
func (h snapshotHeader) aboutSegment(i uint64) string {
	return fmt.Sprintf("snapshot of %d/%d, segment %d", h.Epoch, h.Applied, i)
}

func (h snapshotHeader) aboutEnd() string {
	return fmt.Sprintf("snapshot of %d/%d, end", h.Epoch, h.Applied)
}

func (h snapshotHeader) isMarker() bool { return h.Domain == markerDomain }

// snapshot is a snapshot yet to be written. It holds no data, since the store can be read while commands are applied.
type snapshot struct {
	fsm    *fsm
	sealer Sealer
	header snapshotHeader
	items  func(yield func([]byte) error) error // gives the shared items, encoded
	older  bool                                 // it is for a member that isn't known to read long segments
}

// Snapshot begins a Raft snapshot at the store's current index, for Persist to write. It refuses after a failure, when
// Raft would drop commands that the store lacks.
func (f *fsm) Snapshot() (raft.FSMSnapshot, error) {
	if err := f.failure(); err != nil {
		return nil, err
	}
	return &snapshot{fsm: f, sealer: f.sealer, items: f.eachItem, header: snapshotHeader{
		Domain: markerDomain, Format: wire.Format, Epoch: f.epoch, Applied: f.applied.Load(),
	}}, nil
}

// Release holds back the next snapshot. Raft names a snapshot's directory by its index and its millisecond, and fails
// if that name is taken.
func (s *snapshot) Release() { time.Sleep(time.Millisecond) }

// Persist writes the snapshot. It may include later commands' effects, which are skipped when they are applied again.
func (s *snapshot) Persist(sink raft.SnapshotSink) error {
	// An older program can't read a marker, and tries to if the store's index is below Raft's and the log is empty.
	// Members compare their indexes, so only a single server can raise its own.
	var term, index uint64
	if _, err := fmt.Sscanf(sink.ID(), "%d-%d-", &term, &index); err == nil && s.fsm.alone && s.fsm.skipTo(index) {
		s.header.Applied = index
	}
	if err := s.write(sink); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (s *snapshot) write(w io.Writer) error {
	header, err := wire.Marshal(s.header)
	if err != nil {
		return err
	}
	if err := s.writeItem(w, aboutHeader, header); err != nil {
		return err
	}
	var count uint64
	var sinkErr error
	err = s.each(func(b []byte) error {
		sinkErr = s.writeItem(w, s.header.aboutSegment(count), b)
		count++
		return sinkErr
	})
	switch {
	case sinkErr != nil, errors.Is(err, ErrHole), errors.Is(err, ErrLong):
		return fmt.Errorf("hub: snapshot: %w", err) // Raft logs it, keeps its log and retries later
	case err != nil:
		return s.fsm.fail(fmt.Errorf("hub: snapshot: store: %w", err))
	}
	if _, err := w.Write(make([]byte, 4)); err != nil {
		return err
	}
	return s.writeItem(w, s.header.aboutEnd(), binary.BigEndian.AppendUint64(nil, count))
}

// each yields the snapshot's items and segments, encoded.
func (s *snapshot) each(yield func([]byte) error) error {
	if err := s.items(yield); err != nil || s.header.isMarker() {
		return err
	}
	return s.fsm.store.Segments(func(segment *wire.Segment) error {
		if s.older && segment.IsLong() {
			return ErrLong
		}
		b, err := wire.EncodeSegment(segment)
		if err != nil {
			return err
		}
		return yield(b)
	})
}

// eachItem yields the current shared items, encoded.
func (f *fsm) eachItem(yield func([]byte) error) error {
	if f.items == nil {
		return nil
	}
	return f.items.Items(func(i Item) error {
		b, err := i.kept()
		if err != nil {
			return err
		}
		return yield(b)
	})
}

// restored runs put, one write to the store while a snapshot is being restored. In a group it retries while the store
// is read-only. An error stops the state machine for good.
func (f *fsm) restored(put func() error) (err error) {
	if f.waits {
		err = f.patiently(put)
	} else {
		err = put()
	}
	if err != nil {
		return f.fail(fmt.Errorf("hub: restore: store: %w", err))
	}
	return nil
}

func (s *snapshot) writeItem(w io.Writer, about string, plain []byte) error {
	b, err := s.sealer.Seal(about, plain)
	if err != nil {
		return fmt.Errorf("hub: seal a snapshot: %w", err)
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...))
	return err
}

// Restore adds a snapshot to the store. Raft expects the old state to be discarded, but logs only grow, so the snapshot
// includes it and it can stay. The store's index moves last, so that after a crash the next start restores again.
func (f *fsm) Restore(rc io.ReadCloser) error {
	r := bufio.NewReader(rc)
	header, err := f.readHeader(r)
	if err != nil {
		return fmt.Errorf("hub: %w", err)
	}
	if header.Applied <= f.applied.Load() {
		return nil
	}
	if header.isMarker() { // Only a leader that went back to an older program sends one.
		return fmt.Errorf("hub: %w: a marker can't fill a store", ErrSnapshot)
	}
	return f.restoreBody(r, header)
}

// restoreBody stores what follows a snapshot's header, and then its index.
func (f *fsm) restoreBody(r io.Reader, header snapshotHeader) error {
	if err := f.restoreSegments(r, header); err != nil {
		return fmt.Errorf("hub: %w", err)
	}
	if err := f.restored(func() error { return f.store.ApplySegments(header.Applied, nil) }); err != nil {
		return err
	}
	f.reached(header.Applied)
	return nil
}

func (f *fsm) readHeader(r io.Reader) (h snapshotHeader, err error) {
	b, err := f.readItem(r, aboutHeader, headerBytes)
	if err != nil {
		return h, err
	}
	if err := wire.Unmarshal(b, headerBytes, &h); err != nil {
		return h, fmt.Errorf("%w: header: %w", ErrSnapshot, err)
	}
	if h.Domain != snapshotDomain && !h.isMarker() || h.Format != wire.Format {
		return h, fmt.Errorf("%w: format %d; this program knows %d", ErrSnapshot, h.Format, wire.Format)
	}
	if h.Epoch != f.epoch {
		return h, fmt.Errorf("%w: of hub epoch %d in a directory of epoch %d", ErrSnapshot, h.Epoch, f.epoch)
	}
	return h, nil
}

func (f *fsm) restoreSegments(r io.Reader, header snapshotHeader) error {
	var batch []*wire.Segment
	size := 0
	flush := func() error {
		err := f.restored(func() error { return f.store.ApplySegments(f.applied.Load(), batch) })
		batch, size = nil, 0
		return err
	}
	for count := uint64(0); ; count++ {
		b, err := f.readItem(r, header.aboutSegment(count), wire.MaxLongSegment)
		if err != nil {
			return err
		}
		if b == nil {
			if err := f.readEnd(r, header, count); err != nil {
				return err
			}
			return flush()
		}
		if item := keptItem(b); item != nil && f.items != nil {
			if err := f.knows(*item); err != nil {
				return f.fail(fmt.Errorf("hub: restore: %w", err))
			}
			if err := f.restored(func() error { return f.items.PutItem(*item) }); err != nil {
				return err
			}
			continue
		}
		s, err := wire.DecodeSegment(b)
		if err != nil {
			return fmt.Errorf("%w: segment %d: %w", ErrSnapshot, count, err)
		}
		batch, size = append(batch, s), size+len(b)
		if size >= MaxCommand {
			if err := flush(); err != nil {
				return err
			}
		}
	}
}

// readItem reads a snapshot's next item, of at most limit bytes, and decrypts it under the label about. It returns nil
// at the end of the list.
func (f *fsm) readItem(r io.Reader, about string, limit uint32) ([]byte, error) {
	var length [4]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return nil, fmt.Errorf("%w: cut short: %w", ErrSnapshot, err)
	}
	n := binary.BigEndian.Uint32(length[:])
	if n == 0 {
		return nil, nil
	}
	if n > limit+SealOverhead {
		return nil, fmt.Errorf("%w: an item of %d bytes; at most %d", ErrSnapshot, n, limit+SealOverhead)
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return nil, fmt.Errorf("%w: cut short: %w", ErrSnapshot, err)
	}
	plain, err := f.sealer.Open(about, b)
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrSnapshot, about, err)
	}
	return plain, nil
}

func (f *fsm) readEnd(r io.Reader, header snapshotHeader, count uint64) error {
	b, err := f.readItem(r, header.aboutEnd(), endBytes)
	if err != nil {
		return err
	}
	more, err := io.ReadAll(io.LimitReader(r, 1))
	if err != nil {
		return fmt.Errorf("%w: %w", ErrSnapshot, err)
	}
	if len(b) != endBytes || binary.BigEndian.Uint64(b) != count || len(more) > 0 {
		return fmt.Errorf("%w: doesn't end after its %d segments", ErrSnapshot, count)
	}
	return nil
}
