package daemon

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/machine/accounts/passwords"
	"github.com/vungxa/vungxa/node/machine/keys/boxkey"
	"github.com/vungxa/vungxa/node/machine/keys/keyholders"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/keys/recoverysheet"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file wires what unlocks an office's machines: the recovery sheet, shared passwords and a box's key.

// openOfficeSheet finds out whether the office shares its access. Commands need that as much as a running node does.
func (d *Daemon) openOfficeSheet() (err error) {
	d.officeSheet, err = recoverysheet.Open(recoverysheet.Config{
		Env: d.env(), Dir: d.dir, Self: d.self, LoadedPack: d.pack, Ring: d.ring, ByCode: d.byOfficeCode,
		ChangeKeys: func(apply func(*keyring.Ring) error) error { return d.protector.ChangeKeys(apply) },
		IsMarked:   func(device crdt.Device) bool { return d.vault.IsMarked(device) },
		Notify:     func(ctx context.Context, n notices.Notice) error { return d.noticeBoard().Post(ctx, n) },
	})
	return err
}

// credentialsForNewcomer returns the shared passwords for a new PC. The administrator of that name gets a slip first if
// she has nothing that would unlock it. A token or the recovery sheet has no such name, and gets none.
func (d *Daemon) credentialsForNewcomer(ctx context.Context, name string) (
	credentials []byte, first *officejoin.FirstSlip, err error,
) {
	for _, officer := range d.signIn.Auth.Officers() {
		if officer.Name != name || !slices.Contains(d.Pack().Rights(officer.Roles), schema.Manage) {
			continue
		}
		slip, err := d.passwords.SlipIfNeeded(ctx, officer)
		if err != nil {
			return nil, nil, err
		}
		if slip != nil {
			first = &officejoin.FirstSlip{Officer: slip.Name, Code: slip.Code}
		}
		break
	}
	credentials, err = d.passwords.Handover()
	return credentials, first, err
}

// newPasswords lets an office's machines share the officers' passwords. List it after newProtection.
func (d *Daemon) newPasswords() *passwords.Service {
	d.passwords = passwords.New(passwords.Config{
		Env: d.env(), Self: d.self, LoadedPack: d.pack, Notices: d.noticeBoard(),
		Auth:    d.accounts,
		KeyFile: func() passwords.KeyFile { return d.protector },
		Shares:  d.officeSheet.Shares, IsMarked: d.vault.IsMarked,
	})
	return d.passwords
}

// keyHolders returns what knows who unlocks the office's machines. It needs newProtection.
func (d *Daemon) keyHolders() *keyholders.Service {
	return keyholders.New(keyholders.Config{
		Env: d.env(), Self: d.self, LoadedPack: d.pack, Passwords: d.protector.Passwords,
		Changed:   d.protector.KeysOpened(),
		Officers:  func() ([]officers.Officer, error) { return d.signIn.Office.List() },
		HasShared: func(officer string) bool { return d.passwords != nil && d.passwords.HasPassword(officer) },
	})
}

func (d *Daemon) checkKeyHolders(ctx context.Context) ([]protection.ChecklistItem, error) {
	return d.keyHolders().Checklist(ctx)
}

// packagedDir is the data directory of the Debian package's service.
const packagedDir = "/var/lib/vungxa"

// unattended returns the kind of this machine if it is known to start without a person, and otherwise "".
func (d *Daemon) unattended() string {
	switch {
	case d.self.Claims.Role == identity.RoleHub:
		return protection.Server
	case d.opts.Slots != nil || d.dir == packagedDir:
		return protection.Box
	}
	return ""
}

// checkBoxKey returns the protection checklist's item about the key that unlocks a box at startup, if this is a box.
func (d *Daemon) checkBoxKey(context.Context) ([]protection.ChecklistItem, error) {
	return boxkey.At(d.dir).Checklist(d.unattended() == protection.Box && d.self.Config.Protected)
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
