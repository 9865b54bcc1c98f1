package hub

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt/wire"
)

// dirFilling holds the full snapshots that are being sent. What a crash leaves there is removed at the next start.
const dirFilling = "filling"

// filler builds the full snapshot that brings another member up to date, from a marker: a snapshot that has an index
// and the shared items, but no log segments.
//
// The shared items come from the marker, so they are those of its index. The segments come from the store as it is now.
// They may be ahead of the marker, which is harmless, because commands skip the entries that are held.
type filler struct {
	fsm    *fsm
	sealer Sealer
	dir    string
	active atomic.Int32 // how many full snapshots are on the disk
}

func newFiller(c Config, f *fsm) *filler {
	return &filler{fsm: f, sealer: c.Sealer, dir: filepath.Join(c.Dir, dirFilling)}
}

// peekHeader returns the header of an unsealed snapshot, and a reader that still gives the whole snapshot.
func (f *filler) peekHeader(data io.Reader) (snapshotHeader, io.Reader, error) {
	var read bytes.Buffer
	header, err := f.fsm.readHeader(io.TeeReader(data, &read))
	return header, io.MultiReader(&read, data), err
}

// expand turns a marker (a snapshot without log segments) into a full snapshot, and passes it to send unencrypted. Raft
// announces a snapshot's size before it sends it, so the snapshot is written to a file first. For an older member, a
// long segment is an error.
func (f *filler) expand(marker io.Reader, older bool, send func(size int64, full io.Reader) error) (err error) {
	f.active.Add(1)
	defer f.active.Add(-1)
	if err := makeDir(f.dir); err != nil {
		return err
	}
	file, err := os.CreateTemp(f.dir, "")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close(), os.Remove(file.Name())) }()
	if err := f.write(file, marker, older); err != nil {
		return err
	}
	unseal := func(w io.Writer) error {
		if _, err := file.Seek(0, io.SeekStart); err != nil {
			return err
		}
		return resealSnapshot(untilClosed{w, f.fsm.closing}, bufio.NewReader(file), f.sealer, unsealed{})
	}
	var size counter
	if err := unseal(&size); err != nil {
		return err
	}
	r, w := io.Pipe()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = w.CloseWithError(unseal(w)) // The reader gets the error.
	}()
	err = errors.Join(send(int64(size), r), r.Close())
	<-done
	return err
}

// write writes an encrypted full snapshot to file: the marker snapshot's shared items, and the store's log segments.
func (f *filler) write(file io.Writer, marker io.Reader, older bool) error {
	header, err := f.fsm.readHeader(marker)
	if err != nil {
		return err
	}
	var items [][]byte
	for {
		item, err := f.fsm.readItem(marker, header.aboutSegment(uint64(len(items))), 2*MaxItem)
		if err != nil {
			return err
		}
		if item == nil {
			break
		}
		items = append(items, item)
	}
	if err := f.fsm.readEnd(marker, header, uint64(len(items))); err != nil {
		return err
	}
	header.Domain = snapshotDomain
	full := &snapshot{fsm: f.fsm, sealer: f.sealer, header: header, older: older}
	full.items = func(yield func([]byte) error) error {
		for _, item := range items {
			if err := yield(item); err != nil {
				return err
			}
		}
		return nil
	}
	return full.write(untilClosed{file, f.fsm.closing})
}

// untilLong reads an unsealed snapshot, and fails with ErrLong in place of a long segment.
type untilLong struct {
	fsm     *fsm
	from    io.Reader
	checked bytes.Buffer
	ended   bool // no segment follows
}

func (u *untilLong) Read(p []byte) (int, error) {
	if u.checked.Len() > 0 {
		return u.checked.Read(p)
	}
	if u.ended {
		return u.from.Read(p)
	}
	item, err := u.fsm.readItem(io.TeeReader(u.from, &u.checked), "", wire.MaxLongSegment)
	// The header and the shared items aren't segments.
	if s, other := wire.DecodeSegment(item); other == nil && s.IsLong() {
		err = ErrLong
	}
	if u.ended = item == nil; err != nil {
		u.checked.Reset()
		return 0, err
	}
	return u.checked.Read(p)
}

// untilClosed is a writer that fails once the hub closes, which shouldn't wait for a whole store to be read.
type untilClosed struct {
	w       io.Writer
	closing <-chan struct{}
}

func (u untilClosed) Write(b []byte) (int, error) {
	select {
	case <-u.closing:
		return 0, fmt.Errorf("fill a member: %w", ErrClosed)
	default:
		return u.w.Write(b)
	}
}
