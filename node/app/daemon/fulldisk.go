package daemon

import (
	"github.com/vungxa/vungxa/node/storage/store"
)

// orLater makes a write that belongs to the start, but that nobody needs in order to read records. If the disk is
// full, the write is deferred until there is room.
func (d *Daemon) orLater(write func() error) error {
	err := write()
	if !store.IsReadOnly(err) {
		return err
	}
	d.opts.Log.Warn("the disk is full: what this start has to write waits until there is room", "error", err)
	d.deferredWrites = append(d.deferredWrites, write)
	return nil
}

// writeLater makes the deferred writes. Only one goroutine calls it, after New has returned.
func (d *Daemon) writeLater() {
	for len(d.deferredWrites) > 0 {
		err := d.deferredWrites[0]()
		if store.IsReadOnly(err) {
			return
		}
		if err != nil {
			d.opts.Log.Error("what the start had to write can't be written", "error", err)
		}
		d.deferredWrites = d.deferredWrites[1:]
	}
	d.writeBacklog()
}
