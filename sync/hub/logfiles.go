package hub

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"

	"github.com/vungxa/vungxa/internal/osfile"
)

// patient is a file system that retries creating the next file of Raft's log until the disk has room. raft-wal tries
// only once, and then refuses every append until it is reopened, or continues in a file that the next start removes.
type patient struct {
	types.VFS
	disk *disk
}

// Create creates the next file of Raft's log, retrying while the disk is full. Appends block meanwhile. Close aborts
// it. While the log is being opened, every error is returned at once.
func (p patient) Create(dir, name string, size uint64) (types.WritableFile, error) {
	for first, fsm := true, p.disk.fsm; ; first = false {
		f, err := p.VFS.Create(dir, name, size)
		if err == nil {
			return f, nil
		}
		_ = p.Delete(dir, name) // a file left without its space would block the retry
		if fsm == nil || !osfile.IsError(err, syscall.ENOSPC) {
			return nil, err
		}
		if first {
			defer fsm.sticks()()
		}
		select {
		case <-fsm.closing:
			return nil, err
		case <-time.After(fsm.again):
		}
	}
}

// filer recovers a log that stopped between filling one file and creating the next. raft-wal would refuse to append to
// it for ever.
type filer struct {
	*segment.Filer
	dir string
	vfs types.VFS
}

// RecoverTail reopens the last file of Raft's log at start-up. It rewrites a full one so that it accepts another
// append, after which raft-wal creates the next file.
func (f filer) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	w, err := f.Filer.RecoverTail(info)
	if err != nil {
		return nil, err
	}
	if full, _, err := w.Sealed(); err == nil && !full {
		return w, nil
	}
	entries, err := entriesOf(info, w)
	if err := errors.Join(err, w.Close()); err != nil {
		return nil, err
	}
	if err := f.rewrite(info, entries); err != nil {
		return nil, err
	}
	return f.Filer.RecoverTail(info)
}

// entriesOf reads a file of the log. Entries truncated from its beginning are returned without data.
func entriesOf(info types.SegmentInfo, w types.SegmentWriter) (entries []types.LogEntry, err error) {
	for i := info.BaseIndex; i <= w.LastIndex(); i++ {
		e := types.LogEntry{Index: i}
		if i >= info.MinIndex {
			b, err := w.GetLog(i)
			if err != nil {
				return nil, err
			}
			e.Data = bytes.Clone(b.Bs)
			b.Close()
		}
		entries = append(entries, e)
	}
	return entries, nil
}

func (f filer) rewrite(info types.SegmentInfo, entries []types.LogEntry) error {
	beside, name := filepath.Join(f.dir, "anew"), segment.FileName(info)
	if err := errors.Join(os.RemoveAll(beside), os.Mkdir(beside, 0o700)); err != nil {
		return err
	}
	info.SizeLimit *= 2 // so that it isn't full
	w, err := segment.NewFiler(beside, f.vfs).Create(info)
	if err != nil {
		return err
	}
	if err := errors.Join(w.Append(entries), w.Close()); err != nil {
		return err
	}
	if err := osfile.Rename(filepath.Join(beside, name), filepath.Join(f.dir, name)); err != nil {
		return err
	}
	return errors.Join(os.Remove(beside), osfile.SyncDir(f.dir))
}
