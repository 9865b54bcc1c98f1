package hub

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/types"
)

// After one failed call on Raft's log, nobody knows what its files hold. So the member leaves Raft: it writes nothing
// more, applies nothing more, and sends no byte to another member, until the hub is opened again.
//
// Raft itself runs on, because a shutdown would leave its callers waiting for ever. Where it would panic over an error
// it gets a made-up answer, which can't reach the disk, the store or the network.

// The keys under which Raft stores its vote.
const (
	keyVoteTerm      = "LastVoteTerm"
	keyVoteCandidate = "LastVoteCand"
)

// disk remembers the first failed call on Raft's log.
type disk struct {
	fsm *fsm // nil while the log is being opened, when errors are only returned

	once    sync.Once
	failure atomic.Pointer[error]
	undo    atomic.Pointer[func() error] // wipes the append that has failed; nil if none has
}

// err returns why the member has left Raft, or nil.
func (d *disk) err() error {
	if err := d.failure.Load(); err != nil {
		return *err
	}
	return nil
}

// do makes a call on Raft's log unless the member has left Raft, and leaves Raft if the call fails.
func (d *disk) do(call func() error) error {
	if err := d.err(); err != nil {
		return err
	}
	return d.leave(call())
}

// leave leaves Raft over cause, unless that is nil.
func (d *disk) leave(cause error) error {
	if cause == nil || d.fsm == nil {
		return cause
	}
	d.once.Do(func() {
		var err error = diskError{cause}
		d.failure.Store(&err)
		d.fsm.sticks()
		_ = d.fsm.fail(err) // It is returned below.
	})
	return d.err()
}

// diskError is ErrDisk with its cause. To those who propose, it is also ErrReadOnly.
type diskError struct{ cause error }

func (e diskError) Error() string   { return fmt.Sprintf("%v: %v", ErrDisk, e.cause) }
func (e diskError) Unwrap() []error { return []error{ErrDisk, ErrReadOnly, e.cause} }

// CheckReopen returns an error while the disk still refuses what Raft's log needs, after the hub has failed with
// ErrDisk. It also settles the failed write, which the system may otherwise show as stored when it isn't.
func (h *Hub) CheckReopen() error {
	h.closing.Lock()
	defer h.closing.Unlock()
	if h.closed || h.disk.err() == nil {
		return nil
	}
	if err := h.tryDisk(); err != nil {
		return diskError{err}
	}
	return nil
}

func (h *Hub) tryDisk() error {
	if undo := h.disk.undo.Load(); undo != nil {
		if err := (*undo)(); err != nil && !errors.Is(err, os.ErrClosed) { // A closed file has left the log.
			return err
		}
	}
	epoch, err := h.meta.GetStable([]byte(keyEpoch))
	if err != nil {
		return err
	}
	if err := h.meta.SetStable([]byte(keyEpoch), epoch); err != nil {
		return err
	}
	return tryNewFile(h.files, h.logDir)
}

// tryNewFile writes and removes a small file with the calls that a new file of Raft's log needs.
func tryNewFile(files types.VFS, dir string) error {
	const name, size = "trial", 4096
	if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
		return err
	}
	f, err := files.Create(dir, name, size)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(make([]byte, size), 0)
	return errors.Join(err, f.Sync(), f.Close(), files.Delete(dir, name))
}

// guardedLog is Raft's log and its store of terms and votes, as Raft sees them.
type guardedLog struct {
	*wal.WAL
	disk *disk
}

func (g guardedLog) StoreLog(l *raft.Log) error { return g.StoreLogs([]*raft.Log{l}) }

func (g guardedLog) StoreLogs(logs []*raft.Log) error {
	return g.disk.do(func() error { return g.WAL.StoreLogs(logs) })
}

func (g guardedLog) DeleteRange(first, last uint64) error {
	return g.disk.do(func() error { return g.WAL.DeleteRange(first, last) })
}

// GetLog returns an empty entry in place of one that the disk doesn't give, since Raft panics over a committed one.
func (g guardedLog) GetLog(index uint64, l *raft.Log) error {
	err := g.WAL.GetLog(index, l)
	if err == nil || errors.Is(err, raft.ErrLogNotFound) {
		return err
	}
	_ = g.disk.leave(err) // Fatal reports it.
	*l = raft.Log{Index: index, Type: raft.LogNoop}
	return nil
}

// SetUint64 stores a term. It returns no error, since Raft panics over that. No vote follows from it: Raft next stores
// the candidate with Set, which fails.
//
// A vote is thus two writes. If only the first were stored, the candidate of an earlier term would get this term's vote
// whatever its log lacks. So that candidate is removed first.
func (g guardedLog) SetUint64(key []byte, term uint64) error {
	_ = g.disk.do(func() error { // Fatal reports it.
		if string(key) == keyVoteTerm {
			if err := g.WAL.Set([]byte(keyVoteCandidate), nil); err != nil {
				return err
			}
		}
		return g.WAL.SetUint64(key, term)
	})
	return nil
}

// guardedMeta is raft-wal's metadata. raft-wal only logs a failure to note its next file.
type guardedMeta struct {
	types.MetaStore
	disk *disk
}

func (g guardedMeta) CommitState(state types.PersistentState) error {
	return g.disk.do(func() error { return g.MetaStore.CommitState(state) })
}

func (g guardedMeta) SetStable(key, value []byte) error {
	return g.disk.do(func() error { return g.MetaStore.SetStable(key, value) })
}

// guardedFiles holds the files of Raft's log. raft-wal only logs a failure to create or delete one.
type guardedFiles struct {
	types.VFS
	disk *disk
}

func (g guardedFiles) Create(dir, name string, size uint64) (types.WritableFile, error) {
	f, err := g.VFS.Create(dir, name, size)
	if err != nil {
		return nil, g.disk.leave(err)
	}
	return &guardedFile{WritableFile: f, disk: g.disk}, nil
}

func (g guardedFiles) OpenWriter(dir, name string) (types.WritableFile, error) {
	f, err := g.VFS.OpenWriter(dir, name)
	if err != nil {
		return nil, err
	}
	return &guardedFile{WritableFile: f, disk: g.disk}, nil
}

// Delete leaves Raft if it fails, because only the next opening tries again, and the file may hold erased values.
func (g guardedFiles) Delete(dir, name string) error { return g.disk.leave(g.VFS.Delete(dir, name)) }

// guardedFile is the last file of Raft's log. raft-wal follows each write with a sync, and makes one append at a time.
type guardedFile struct {
	types.WritableFile
	disk   *disk
	offset int64 // of the last write
	length int
}

func (f *guardedFile) WriteAt(b []byte, offset int64) (int, error) {
	if err := f.disk.err(); err != nil {
		return 0, err
	}
	f.offset, f.length = offset, len(b)
	n, err := f.WritableFile.WriteAt(b, offset)
	return n, f.failed(err)
}

func (f *guardedFile) Sync() error { return f.failed(f.WritableFile.Sync()) }

// failed wipes an append that has failed. After a failed sync the system still shows the bytes but never writes them.
// The next opening would append behind them, and a power cut would then end the log at that hole.
func (f *guardedFile) failed(cause error) error {
	if cause == nil {
		return nil
	}
	wipe := func() error {
		if _, err := f.WritableFile.WriteAt(make([]byte, f.length), f.offset); err != nil {
			return err
		}
		return f.WritableFile.Sync()
	}
	if wipe() != nil {
		f.disk.undo.Store(&wipe)
	}
	return f.disk.leave(cause)
}

// guardedLayer carries Raft's messages until the member leaves Raft.
type guardedLayer struct {
	raft.StreamLayer
	disk *disk
}

func (g guardedLayer) Accept() (net.Conn, error) {
	conn, err := g.StreamLayer.Accept()
	if err != nil {
		return nil, err
	}
	return guardedConn{conn, g.disk}, nil
}

func (g guardedLayer) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	conn, err := g.StreamLayer.Dial(to, timeout)
	if err != nil {
		return nil, err
	}
	return guardedConn{conn, g.disk}, nil
}

type guardedConn struct {
	net.Conn
	disk *disk
}

func (c guardedConn) Read(b []byte) (int, error) {
	if err := c.disk.err(); err != nil {
		return 0, err
	}
	return c.Conn.Read(b)
}

func (c guardedConn) Write(b []byte) (int, error) {
	if err := c.disk.err(); err != nil {
		return 0, err
	}
	return c.Conn.Write(b)
}
