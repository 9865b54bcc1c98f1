package daemon

import (
	"crypto/ed25519"
	"path/filepath"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/updates"
	"github.com/vungxa/vungxa/sync/identity"
)

// updating is what a node has of new programs.
type updating struct {
	shelf *update.Shelf
}

func (d *Daemon) openUpdates() {
	d.updating.shelf = update.OpenShelf(filepath.Join(d.dir, updates.Dir), d.opts.Now)
}

// provinceKeys may say whose releases this machine takes.
func (d *Daemon) provinceKeys() []ed25519.PublicKey {
	keys := []ed25519.PublicKey{d.self.Authority}
	for _, above := range d.self.Directory.Above(identity.AuthorityProvince) {
		keys = append(keys, above.Key)
	}
	return keys
}

// releases is nil except at a province.
func (d *Daemon) releases() *updates.Province {
	if d.desk == nil {
		return nil
	}
	return &updates.Province{Records: d.engine, SaveIn: d.SaveIn, Shelf: d.updating.shelf, Keys: d.provinceKeys(), Now: d.opts.Now}
}
