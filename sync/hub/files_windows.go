package hub

import (
	"errors"
	"path/filepath"

	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/types"

	"github.com/vungxa/vungxa/internal/osfile"
)

// files is raft-wal's file system with our syncs of directories. Windows refuses raft-wal's own,
// which use a handle without write access.
type files struct{ *fs.FS }

func newFiles() types.VFS { return files{fs.New()} }

// Create creates a file for Raft's log, and syncs the directory so that its name is durable.
func (f files) Create(dir, name string, size uint64) (types.WritableFile, error) {
	made, err := f.FS.Create(dir, name, size)
	if err != nil {
		return nil, err
	}
	if err := osfile.SyncDir(dir); err != nil {
		return nil, errors.Join(err, made.Close())
	}
	return &made.(*fs.File).File, nil
}

// Delete removes a file of Raft's log, and syncs the directory so that the removal is durable.
func (files) Delete(dir, name string) error {
	if err := osfile.Remove(filepath.Join(dir, name)); err != nil {
		return err
	}
	return osfile.SyncDir(dir)
}

// newMeta creates raft-wal's metadata database in advance. Creating it ends with a directory sync that Windows refuses,
// after all else is done. Any other error recurs when raft-wal loads it.
func newMeta(dir string) *metadb.BoltMetaDB {
	m := &metadb.BoltMetaDB{}
	_, _ = m.Load(dir)
	_ = osfile.SyncDir(dir) // Create syncs it again for the first segment, and reports a failure
	return m
}
