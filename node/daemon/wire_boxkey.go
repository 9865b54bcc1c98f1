package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/machine/boxkey"
	"github.com/vungxa/vungxa/node/internal/machine/protection"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// packagedDir is the data directory of the Debian package's service.
const packagedDir = "/var/lib/vungxa"

// checkBoxKey returns the protection checklist's item about the key that unlocks a box at startup, if this is a box.
func (d *Daemon) checkBoxKey(context.Context) ([]protection.ChecklistItem, error) {
	isBox := (d.opts.Slots != nil || d.dir == packagedDir) && d.self.Claims.Role != identity.RoleHub
	return boxkey.At(d.dir).Checklist(isBox && d.self.Config.Protected)
}

// awaitBoxKey returns a channel that delivers the key that unlocks a box, once it is found. Other nodes get nothing.
func awaitBoxKey(ctx context.Context, dir string) <-chan []keyring.Secret {
	found := make(chan []keyring.Secret, 1)
	go func() {
		if secrets := boxkey.At(dir).Await(ctx); secrets != nil {
			found <- secrets
		}
	}()
	return found
}
