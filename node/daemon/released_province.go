package daemon

import (
	"context"
	"io"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
	"github.com/vungxa/vungxa/node/internal/server/province"
)

// OpenDesk opens a node that isn't running as far as joining needs it, without connections and page.
func OpenDesk(dir string, opts Options) (*Daemon, error) { return OpenSticks(dir, opts) }

// Province returns the service that invites offices. It returns node.NotFound unless the node is a province's server.
func (d *Daemon) Province() (province.Invitations, error) {
	if d.desk == nil {
		return nil, province.ErrNoProvince
	}
	return d.desk, nil
}

// SaveIn commits saves for communes, each in its own Scope, and returns the records' IDs for each save. They reach the
// offices at their next sync. Only collections and fields that the pack marks `from: province` can be written. After an
// error some of the saves may be committed, each of them whole.
func (d *Daemon) SaveIn(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
	return d.writer.SaveIn(ctx, saves)
}

// Revoke revokes an office's machine for good. by is who asks for it.
func (d *Daemon) Revoke(ctx context.Context, by string, o province.RevokeOrder) (province.Revoked, error) {
	if d.desk == nil || d.hub == nil {
		return province.Revoked{}, province.CannotRevoke(d.provinceName())
	}
	return d.revoker().Revoke(ctx, by, o)
}

// Machines lists the offices' machines, and says which are revoked.
func (d *Daemon) Machines() ([]province.ProvinceMachine, error) { return d.revoker().Machines() }

// Ports returns the ports that a firewall has to let in to a province's server.
func Ports(c *Config) []string { return province.FirewallPorts(c) }

// ProvinceKeyPage returns an HTML page with the province's key, to be printed for the safe. It looks for the key in
// dir, in the folder stick and on USB drives, and decrypts it with passphrase.
func ProvinceKeyPage(dir, stick, passphrase string, rand io.Reader) ([]byte, error) {
	return province.KeyPage(dir, stick, usbdrive.Mounted(), passphrase, rand)
}

// EnterProvinceKey restores a province's key in dir from the text typed off the printed page, under a new passphrase.
func EnterProvinceKey(dir, typed, passphrase string, rand io.Reader) error {
	return province.RestoreKey(dir, typed, passphrase, rand)
}
