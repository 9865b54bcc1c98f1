package hub

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"

	"github.com/vungxa/vungxa/internal/osfile"
)

// patient makes the next file of raft's log as soon as the disk lets it. raft-wal asks
// once: it then refuses every append until it is opened again, or goes on in a file that
// the next start removes.
type patient struct {
	types.VFS
	fsm *fsm // nil while the log is being opened: whoever opens it is told
}

// Create implements types.VFS. Appends wait for it. Close doesn't, and as raft-wal can't be
// trusted from then on, nothing is applied any more.
func (p *patient) Create(dir, name string, size uint64) (types.WritableFile, error) {
	for first := true; ; first = false {
		f, err := p.VFS.Create(dir, name, size)
		if err == nil {
			return f, nil
		}
		_ = p.Delete(dir, name) // a file without its room would be in the way
		if p.fsm == nil {
			return nil, err
		}
		if first {
			defer p.fsm.sticks()()
		}
		select {
		case <-p.fsm.closing:
			return nil, p.fsm.fail(err)
		case <-time.After(p.fsm.again):
		}
	}
}

// filer opens a log that ended between filling a file and beginning the next, of which
// raft-wal would take no append any more, ever.
type filer struct {
	*segment.Filer
	dir string
	vfs types.VFS
}

// RecoverTail implements types.SegmentFiler. A last file that is full is written anew, as
// one that takes another append: then raft-wal begins the next.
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

// entriesOf reads a file of the log. What was cut off its beginning stays as empty places.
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
