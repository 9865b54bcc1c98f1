package daemon

import (
	"context"
	"errors"
	"path/filepath"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/dump"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

// DumpOrder selects what [Daemon.Dump] writes.
type DumpOrder struct {
	Log        bool   `json:"log"`        // dump log entries instead of records
	Collection string `json:"collection"` // limits the records to one collection; empty means all
}

// Dumped counts the lines of a dump.
type Dumped struct {
	Lines   int `json:"lines"`
	Skipped int `json:"skipped"` // items that could not be read or verified
}

// Dump calls tell with each stored record or entry. Dumped.Skipped also counts what is lost or fails verification.
func (d *Daemon) Dump(ctx context.Context, o DumpOrder, tell func(any) error) (done Dumped, err error) {
	defer func() { done.Skipped = max(done.Skipped, len(d.store.Damage())) }()
	skip := func(error) { done.Skipped++ }
	if d.pack == nil {
		if err := d.loadPack(); err != nil {
			return done, err
		}
	}
	if d.engine == nil {
		if err := d.addRegisters(); err != nil {
			return done, err
		}
	}
	if _, known := d.pack.Collection(o.Collection); o.Collection != "" && !known {
		return done, node.Errorf(node.NotFound, "Không có sổ %q.", "there is no register %q", o.Collection)
	}
	if o.Log {
		err = dump.Entries(ctx, d.store, d.pack, func(e dump.Entry) error { done.Lines++; return tell(e) }, skip)
		return done, err
	}
	send := func(r dump.Record) error { done.Lines++; return tell(r) }
	err = dump.Records(ctx, d.store, d.pack, o.Collection, send, skip)
	return done, err
}

// DumpSalvaged dumps the entries that can be read from a store that can't be opened.
func DumpSalvaged(ctx context.Context, dir string, opts Options, tell func(any) error) (done Dumped, err error) {
	d := &Daemon{dir: dir, opts: opts, closing: make(chan struct{})}
	if _, err := d.open(d.lock, d.openKeys, d.loadPack); err != nil {
		return done, err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	disk, err := store.Salvage(ctx, filepath.Join(dir, datadir.DirStore), d.storeOptions())
	if err != nil {
		return done, err
	}
	defer func() { err = errors.Join(err, disk.Close()) }()
	if disk.Values+disk.ValuesBad == 0 {
		if err := d.hasStored(); err != nil {
			return done, err // no store exists, which must not look like an empty dump
		}
	}
	done.Skipped = int(disk.ValuesBad) + len(disk.Damaged())
	err = disk.Pieces(func(p store.Piece) error {
		for _, raw := range p.Entries {
			send := func(e dump.Entry) error { done.Lines++; return tell(e) }
			err := dump.Raw(d.pack, raw, send, func(error) { done.Skipped++ })
			if err != nil {
				return err
			}
		}
		return nil
	})
	return done, err
}
