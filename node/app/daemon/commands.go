package daemon

import (
	"context"
	"errors"
	"io"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// rotationStep is called at each step of a change of the data key, so that tests can kill the process there.
var rotationStep = func(string) {}

func (o Options) forCare(busy func() bool) recovery.Options {
	return recovery.Options{
		Secrets: o.Secrets, Now: o.Now, Clock: o.clock, Rand: o.Rand, Log: o.Log, Busy: busy, OnRotation: rotationStep,
	}
}

// careNode bundles what is open of this node for maintenance tasks such as backup, verification and repair.
func (d *Daemon) careNode() *recovery.Node {
	return &recovery.Node{
		Options: d.opts.forCare(d.memoryBusy), Dir: d.dir, Ring: d.ring, Self: d.self,
		Attached: d.attachments, Store: d.store, Engine: d.engine,
	}
}

// OpenStore opens only the store of a node that isn't running, for commands that treat it
// as a whole. It never makes one.
func OpenStore(dir string, opts Options) (*Daemon, error) {
	d := unopened(dir, opts)
	return d.open(d.lock, d.openKeys, d.readSelf, d.hasStored, d.limitMemory, d.openStoreOnly, d.openAttachments)
}

// OpenStored is like [OpenOffice], but fails instead of creating a missing store.
func OpenStored(dir string, opts Options) (*Daemon, error) {
	d := unopened(dir, opts)
	return d.open(d.lock, d.openKeys, d.readSelfLeniently, d.hasStored, d.limitMemory, d.loadPack, d.openStore,
		d.openAttachments, d.openEngine)
}

func (d *Daemon) hasStored() error { return datadir.HasStored(d.dir) }

func (d *Daemon) storeOptions() store.Options {
	return store.Options{Log: d.opts.Log, Keys: d.ring.Keys(), Now: d.opts.Now, Busy: d.memoryBusy}
}

// Verify checks all stored data for damage. See [recovery.Node.Verify].
func (d *Daemon) Verify(ctx context.Context, tell func(recovery.Finding) error) (recovery.Verified, error) {
	return d.careNode().Verify(ctx, tell)
}

// Backup makes a backup as [recovery.Node.Backup] does, and remembers it for the page.
func (d *Daemon) Backup(ctx context.Context, o recovery.BackupOrder) (recovery.BackupReport, error) {
	return d.backups().Make(ctx, o)
}

// Restore restores a backup as [recovery.Restore] does, within an office's memory limit, since even a hub may be
// restored on a small machine. A server also gets back what it has decided since. Attachments that a damaged backup
// lacks are noted as vanished, so that peers are asked for them.
func Restore(ctx context.Context, dir string, o recovery.RestoreOrder, opts Options) (recovery.Restored, error) {
	maintenance.LimitMemory()
	r, err := recovery.Restore(ctx, dir, o, opts.forCare(maintenance.OverMemoryLimit))
	if err != nil {
		return r, err
	}
	if r.DecisionsMS, err = restoreDecisions(ctx, dir, o, opts); err != nil {
		return r, errDecisionsNotRestored(dir, err)
	}
	if r.DamagedParts > 0 {
		if r.MissingFiles, err = recoverAfterRestore(ctx, dir, o, opts); err != nil {
			return r, node.Errorf(node.Unavailable,
				"Chưa đếm được các tệp đính kèm bị thiếu. Hãy xóa thư mục %s rồi chạy lại cùng lệnh này: %w",
				"the missing attachments couldn't be counted; remove the directory %s and run the same command "+
					"again: %w", dir, err)
		}
	}
	return r, nil
}

// Rotate opens a stopped node and changes its data key. drop allows removing the key slots that opts.Secrets don't
// open. started is called once nothing prevents the change. See [recovery.Node.Rotate].
func Rotate(
	ctx context.Context, dir string, opts Options, drop bool, started func(),
) (p keyring.Protection, err error) {
	d := unopened(dir, opts)
	if _, err := d.open(d.lock, d.openKeys, d.readSelf); err != nil {
		return p, err
	}
	p, err = d.careNode().Rotate(ctx, drop, started)
	return p, errors.Join(err, d.Close())
}

// Repair opens a stopped node and rebuilds its store and certificates. See [recovery.Node.Repair].
func Repair(ctx context.Context, dir string, o recovery.RepairOrder, opts Options) (recovery.Repaired, error) {
	d := unopened(dir, opts)
	var mended []string
	mend := func() (err error) {
		mended, err = d.careNode().MendCertificates(ctx, o)
		return err
	}
	_, err := d.open(d.lock, d.openKeys, mend, d.readSelfLeniently, d.limitMemory, d.loadPack, d.openAttachments)
	if err != nil {
		return recovery.Repaired{Certificates: mended}, err
	}
	r, err := d.careNode().Repair(ctx, o, recovery.Openers{Engine: d.engineOn, Other: d.openOther})
	r.Certificates = mended
	return r, errors.Join(err, d.Close())
}

func (d *Daemon) engineOn(s *store.Store) (*engine.Engine, error) {
	fresh := &Daemon{
		dir: d.dir, opts: d.opts, self: d.self, ring: d.ring, pack: d.pack, store: s, attachments: d.attachments,
	}
	fresh.makeFiles()
	err := fresh.openEngine()
	return fresh.engine, err
}

func (d *Daemon) openOther(dir string) (*recovery.Node, io.Closer, error) {
	other, err := OpenStored(dir, d.opts)
	if err != nil {
		return nil, nil, err
	}
	return other.careNode(), other, nil
}
