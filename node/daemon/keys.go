package daemon

import (
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/store/keyring"
)

// openKeys opens the key file: without it nothing of the directory can be read.
func (d *Daemon) openKeys() (err error) {
	d.ring, err = keyring.Open(d.dir, d.opts.Rand, d.opts.Secrets...)
	if err != nil {
		return err
	}
	p := d.ring.Protection()
	d.opts.Log.Info("the key file is open", "protection", p.Class, "slots", len(p.Slots))
	if p.Damaged {
		d.opts.Log.Warn("the key file is damaged: `vungxa keys list` shows which slot; add a new one and keep a copy of the file")
	}
	return d.cared().SettleRotation()
}

// protection is what protects the store, as it is on the disk now: slots may change
// while the node runs.
func (d *Daemon) protection() api.Protection {
	p, err := keyring.Read(d.dir)
	if err != nil {
		d.opts.Log.Error("the key file can't be read", "error", err)
	}
	return api.Protection{Class: string(p.Class), Says: p.Class.Says(), Damaged: p.Damaged || err != nil, Rotating: p.Rotating}
}
