package daemon

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/peers/joining/refound"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

const lockRetry = 200 * time.Millisecond

// lock is the first step of every way of opening a node. It also decides whether the node may be written.
func (d *Daemon) lock() error {
	config, err := datadir.ReadConfig(d.dir)
	if err != nil {
		return err // Checked first, so that locking creates no directory for a mistyped name.
	}
	if !d.isDirectoryKept() {
		if err := d.awaitLock(d.opts.AwaitLock); err != nil {
			return err
		}
		d.onRelease(d.unlock)
	}
	if err := cmp.Or(datadir.CheckProgram(config.IsPractice()), datadir.CheckWritable(d.dir)); err != nil {
		if !d.opts.OnlyReads || d.forRunning {
			return err
		}
		d.readOnly = err
		return refound.Finish(d.dir) // It fails if the directory is half changed.
	}
	return errors.Join(datadir.Finish(d.dir), refound.Finish(d.dir))
}

func (d *Daemon) awaitLock(patience time.Duration) error {
	unlock, err := datadir.Lock(d.dir)
	for left := patience; left > 0 && node.CodeOf(err) == node.Unavailable; left -= lockRetry {
		<-time.After(lockRetry)
		unlock, err = datadir.Lock(d.dir)
	}
	if err == nil {
		d.unlock = unlock
	}
	return err
}

// readSelf reads the node's configuration, keys and certificates. A damaged certificate is an error.
func (d *Daemon) readSelf() error {
	if err := d.readSelfLeniently(); err != nil {
		return err
	}
	for _, bad := range d.self.Bad {
		return bad
	}
	for _, lacks := range d.self.Lacking {
		d.opts.Log.Warn("the node goes on without a file that is gone or damaged; "+
			"`vungxa repair --from BACKUP` brings it back",
			"file", lacks.Name)
	}
	return nil
}

// readSelfLeniently accepts damaged certificates, for commands that report or repair them. Every way of opening a node
// comes through here, so this is where one that awaits protection is refused.
func (d *Daemon) readSelfLeniently() (err error) {
	if d.self, err = datadir.ReadSelf(d.dir, d.ring.Keys()); err != nil || d.opts.protects {
		return err
	}
	return d.self.Config.CheckUsable(d.dir)
}

// limitsMemory reports whether this node shares a cheap machine with other programs, as an office's node does.
func (d *Daemon) limitsMemory() bool {
	return d.self.Claims.Role != identity.RoleHub && !d.isUplink
}

// serverMemory returns the machine's memory on a province's or the centre's server, and otherwise 0.
func (d *Daemon) serverMemory() uint64 {
	if d.self.Claims.Role != identity.RoleHub {
		return 0
	}
	return maintenance.MachineMemory()
}

func (d *Daemon) memoryBusy() bool { return d.limitsMemory() && maintenance.OverMemoryLimit() }

func (d *Daemon) limitMemory() error {
	if d.limitsMemory() {
		maintenance.LimitMemory()
	}
	return nil
}

// openStore opens the store, and adds the certificates that arrived by syncing to the directory of known machines.
func (d *Daemon) openStore() error {
	if err := d.openStoreOnly(); err != nil {
		return err
	}
	return datadir.AddStored(d.store, d.self.Directory)
}

func (d *Daemon) openStoreOnly() (err error) {
	refills := d.forRunning && d.self.Config.Group != nil // A wiped member gets its store from the other members.
	if err := datadir.MayMake(d.dir); err != nil && !refills {
		return err
	}
	options := store.Options{
		Log: d.opts.Log, Keys: d.ring.Keys(), Now: d.opts.Now, Busy: d.memoryBusy,
		Room: d.opts.Room, ServerMemory: d.serverMemory(),
		Unconverted: updates.OnTrial(updates.OpenShelf(d.dir, d.opts.Now)),
	}
	if d.opts.NoReserves {
		options.Ballast, options.SparseLogs = -1, true
	}
	if d.readOnly != nil {
		return d.openStoreCopy(options)
	}
	if d.store, err = store.Open(filepath.Join(d.dir, datadir.DirStore), options); err != nil {
		return err
	}
	d.onClose(d.store.Close)
	return d.orLater(func() error { return datadir.MarkMade(d.dir) })
}

func (d *Daemon) openStoreCopy(options store.Options) error {
	if err := d.hasStored(); err != nil {
		return err
	}
	d.opts.Log.Warn("the store is read from an encrypted copy", "in", os.TempDir(), "reason", d.readOnly)
	copied, remove, err := store.OpenCopy(filepath.Join(d.dir, datadir.DirStore), options)
	if err != nil {
		return err
	}
	d.store = copied
	d.onClose(func() error { return errors.Join(copied.Close(), remove()) })
	return nil
}

func (d *Daemon) openEngine() (err error) {
	if err := d.addRegisters(); err != nil {
		return err
	}
	d.engine, err = engine.Open(engine.Config{
		Store: d.store, Pack: d.pack, Device: d.self.Claims.Device, Role: d.self.Claims.Role,
		Scopes: d.self.Config.Scopes, Sign: d.sign, RoleOf: d.roleOf, CheckSeal: d.self.Directory.VerifySeal,
		Now: d.opts.Now, Doubted: d.opts.clock.Doubted, Rand: d.opts.Rand, PurgesLater: d.purgesAtNight,
		Age: d.opts.clock.Age, PositionalIDs: d.opts.positionalIDs,
		Elsewhere: func(kept []byte) ([]byte, bool, error) { return datadir.Elsewhere(d.dir, kept) },
		Forget:    d.forget, Saved: func(ctx context.Context, entry crdt.Pos) { d.cluster.AwaitOwnCommit(ctx, entry) },
		Series: func() (engine.Series, error) { return d.numbers.Series() },

		RefusesConfidential: d.lacksProtection(),
	})
	code := node.CodeOf(err)
	if err != nil && (code == node.Damaged || code == node.ReadOnly || code == node.Unavailable) {
		return err // It already says what to do.
	}
	if err != nil {
		return node.Errorf(node.Damaged,
			"Dữ liệu trong %s không đọc được; có lẽ do một bản khác của chương trình ghi (định dạng 0 chưa hứa gì). "+
				"Hãy dùng bản đó, hoặc --dir khác: %w",
			"the data in %s can't be read; perhaps another version of the program wrote them: "+
				"use that version, or another --dir: %w", d.dir, err)
	}
	d.onClose(d.engine.Close)
	if err := d.openRollback(); err != nil {
		return err
	}
	d.makeCluster()
	d.makeRouter()
	if err := d.openLost(); err != nil {
		return err
	}
	d.openVault()
	if err := d.openOfficeSheet(); err != nil {
		return err
	}
	d.transfer = d.newReleaseTransfer()
	d.numbers = &reception.Numbers{
		Engine: d.engine, Device: d.self.Claims.Device.String(), Founder: d.self.Keys.Office != nil,
	}
	if commune := d.self.Config.Commune; commune != nil {
		d.numbers.Commune = commune.Name
	}
	return nil
}

// openNumbers lets this machine give numbers to dossiers, if it has a digit for them.
func (d *Daemon) openNumbers() error { return d.orLater(d.takeDigit) }

func (d *Daemon) takeDigit() error {
	if d.self.Claims.Role == identity.RoleHub {
		return nil
	}
	return d.numbers.Take(context.Background())
}

func (d *Daemon) sign(message []byte) []byte { return d.self.Sign(message) }

func (d *Daemon) roleOf(device crdt.Device) (identity.Role, bool) {
	c, ok := d.self.Directory.ByDevice(device)
	return c.Role, ok
}

// isServer reports whether a device is or was a server of the province or of the centre.
func (d *Daemon) isServer(device crdt.Device) bool {
	role, _ := d.roleOf(device)
	return role == identity.RoleHub
}

// openKeys opens the key file, without which nothing in the data directory can be read.
func (d *Daemon) openKeys() (err error) {
	secrets := slices.Concat(d.opts.Secrets, d.opts.unlockedBy)
	if d.ring, err = keyring.Open(d.dir, d.opts.Rand, secrets...); err != nil {
		return err
	}
	_, d.byOfficeCode = d.ring.ByOfficeCode(secrets...)
	p := d.ring.Protection()
	d.opts.Log.Debug("the key file is open", "protection", p.Class, "slots", len(p.Slots))
	if p.Damaged {
		d.opts.Log.Warn("the key file is damaged: `vungxa keys list` shows which slot; " +
			"add a new one and keep a copy of the file")
	}
	if d.readOnly != nil && p.Rotating {
		return d.readOnly // The change of the key has to be settled first.
	}
	if d.readOnly == nil {
		if err := d.careNode().SettleRotation(); err != nil {
			return err
		}
	}
	return protection.Settle(d.dir, d.ring)
}
