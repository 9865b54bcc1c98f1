package daemon

import (
	"context"
	"path/filepath"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/peers/attachsync"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// openAttachments opens the node's attachment store without creating anything.
func (d *Daemon) openAttachments() (err error) {
	if d.attachments, err = d.attachmentsAt(d.dir); err != nil {
		return err
	}
	d.makeFiles()
	return nil
}

// makeFiles connects the attachments to syncing, and on a server to its object store.
func (d *Daemon) makeFiles() {
	d.files = &attachsync.Files{
		Attachments: d.attachments, Engine: d.Engine, Scopes: d.self.Config.Scopes, Log: d.opts.Log,
		Server: d.self.Claims.Role == identity.RoleHub, Clustered: d.self.Config.Group != nil,
		// The cluster is constructed later, with the engine.
		AmongMembers: func(scopes []crdt.Scope) bool { return d.cluster.IsMemberSession(scopes) },
	}
	if d.files.Server && d.store != nil { // A repair opens the store later.
		d.scans = d.newScanStore()
		d.files.Bucket = d.scans
	}
}

// AtProvince reports whether the province is known to hold an attachment.
func (d *Daemon) AtProvince(h attach.Hash) (bool, error) {
	return d.files.AtProvince(d.self.Config.Scopes, h)
}

func (d *Daemon) attachmentsAt(dir string) (*attach.Store, error) {
	return attach.OpenStore(filepath.Join(dir, datadir.DirAttachments), attach.Options{
		Keys: d.ring.Keys(), TrackPuts: d.self.Claims.Role == identity.RoleHub,
	})
}

// Attachments returns the node's attachment store. Store an attachment before the save that refers to it.
func (d *Daemon) Attachments() *attach.Store { return d.attachments }

// forget completes an erasure of records. It deletes the erased attachments, the older copies of the data in the
// store's files, and the copies of the store that were set aside.
func (d *Daemon) forget(erased []attach.Hash) error {
	if err := d.eraseAttachments(erased); err != nil {
		return err
	}
	return d.logPurged(d.store.Purge())
}

func (d *Daemon) eraseAttachments(erased []attach.Hash) error {
	for _, h := range erased {
		if err := d.files.Erase(h); err != nil {
			return err
		}
	}
	return nil
}

// purgeInBackground completes the erasures of records as forget does, while saves go on.
func (d *Daemon) purgeInBackground(ctx context.Context) error {
	return d.engine.ObeyInBackground(ctx, d.eraseAttachments, func(ctx context.Context) error {
		return d.logPurged(d.store.PurgeInBackground(ctx))
	})
}

// logPurged logs the copies of the store that a purge has removed, and returns its error.
func (d *Daemon) logPurged(removed []string, err error) error {
	for _, name := range removed {
		d.opts.Log.Warn("an order to erase was obeyed: a copy put aside, which may have held what it names, "+
			"was removed", "path", name)
	}
	return err
}
