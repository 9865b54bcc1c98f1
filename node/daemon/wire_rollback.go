package daemon

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/machine/rollback"
)

// openRollback reads whether this machine has gone back in time, and looks whether its directory is a copy.
func (d *Daemon) openRollback() (err error) {
	if d.rollback, err = rollback.Load(rollback.Config{Store: d.store, Now: d.opts.Now}); err != nil {
		return err
	}
	newestMS := func() (int64, error) { return rollback.NewestMS(d.engine, d.opts.Now()) }
	if d.self.Config.Group != nil { // The other members refill it, so the province hasn't gone back.
		newestMS = nil
	}
	err = d.orLater(func() error { return d.rollback.CheckPlace(d.dir, newestMS) })
	if node.CodeOf(err) == node.Damaged {
		return nil // The node must open to be repaired, and looks again at its next start.
	}
	return err
}
