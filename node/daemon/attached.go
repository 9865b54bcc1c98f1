package daemon

import (
	"context"
	"path/filepath"

	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/home"
)

// openAttachments opens the node's attachments; it makes nothing.
func (d *Daemon) openAttachments() (err error) {
	d.attached, err = d.attachmentsAt(d.dir)
	d.travels = &files{d: d}
	return err
}

func (d *Daemon) attachmentsAt(dir string) (*attach.Store, error) {
	return attach.OpenStore(filepath.Join(dir, home.DirAttachments), attach.Options{Keys: d.ring.Keys()})
}

// Attachments are the node's attachments. Put one before the save that points to it.
func (d *Daemon) Attachments() *attach.Store { return d.attached }

// forget has what lies beside the store's items obey an order to erase: attachments,
// older copies in the store's files, copies of the store that were put aside. The log
// names what it removed of those, for whoever kept them.
func (d *Daemon) forget(erased []attach.Hash) error {
	for _, h := range erased {
		if err := d.travels.erase(h); err != nil {
			return err
		}
	}
	removed, err := d.store.Purge()
	for _, name := range removed {
		d.opts.Log.Warn("an order to erase was obeyed: a copy put aside, which may have held what it names, was removed", "path", name)
	}
	return err
}

// collect takes away attachments that nothing points to any more, and tries again what
// is left of orders to erase.
func (d *Daemon) collect(ctx context.Context) {
	if err := d.engine.Obey(); err != nil {
		d.opts.Log.Error("an order to erase isn't wholly carried out", "error", err)
	}
	done, err := d.engine.CollectAttachments(ctx, d.attached)
	switch {
	case ctx.Err() != nil:
	case err != nil:
		d.opts.Log.Error("attachments can't be collected", "error", err)
	case done.Removed > 0:
		d.opts.Log.Info("attachments that nothing points to were removed", "kept", done.Kept, "removed", done.Removed, "bytes", done.Bytes)
	}
}
