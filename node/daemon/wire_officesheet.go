package daemon

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/feature/notices"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/machine/officesheet"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store/keyring"
)

// openOfficeSheet finds out whether the office shares its access. Commands need that as much as a running node does.
func (d *Daemon) openOfficeSheet() (err error) {
	d.officeSheet, err = officesheet.Open(officesheet.Config{
		Dir: d.dir, Self: d.self, Engine: d.engine, Pack: d.pack, Ring: d.ring, ByCode: d.byOfficeCode,
		ChangeKeys: func(apply func(*keyring.Ring) error) error { return d.protector.ChangeKeys(apply) },
		IsMarked:   func(device crdt.Device) bool { return d.vault.IsMarked(device) },
		Notify:     func(ctx context.Context, n notices.Notice) error { return d.noticeBoard().Post(ctx, n) },
		Audit:      d.acts().Note, Now: d.opts.Now,
	})
	return err
}

// credentialsForNewcomer returns the shared passwords for a new PC. The administrator of that name gets a slip first if
// she has nothing that would unlock it. A token or the recovery sheet has no such name, and gets none.
func (d *Daemon) credentialsForNewcomer(ctx context.Context, name string) (
	credentials []byte, first *payload.FirstSlip, err error,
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
			first = &payload.FirstSlip{Officer: slip.Name, Code: slip.Code}
		}
		break
	}
	credentials, err = d.passwords.Handover()
	return credentials, first, err
}
