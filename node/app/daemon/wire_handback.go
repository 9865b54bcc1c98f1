package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/server/province/restore"
	"github.com/vungxa/vungxa/sync/bundle"
)

// makeHandback constructs the service that takes back what offices have kept and this server has lost.
func (d *Daemon) makeHandback() {
	cfg := restore.Config{
		Env: d.env(), Store: d.store, Rollback: d.rollback, Members: d.cluster, Desk: d.desk,
		IsServer: d.isServer, SaveIn: d.SaveIn,
		RevokeRivals: func(
			ctx context.Context, by string, office *invitations.Invitation, c province.RivalChoice,
		) error {
			return d.revoker().RevokeRivals(ctx, by, office, c)
		},
	}
	d.handback = restore.New(cfg)
	d.handback.AddKnown(addresses.Collection, addresses.Own{Self: d.self, Unfiltered: d.engine}.Repeats)
	d.writer.Hold = d.handback.Hold
}

// takeProofs lists the forgotten offices whose proofs of membership are on a USB drive.
func (d *Daemon) takeProofs(ctx context.Context, path string, drive *bundle.Stick) error {
	if d.handback == nil {
		return nil
	}
	return provincejoin.TakeProofs(path, drive, func(proof []byte) error { return d.handback.Meet(ctx, proof) })
}

// communeRecords is the communes' records, together with what is still unconfirmed about them.
type communeRecords struct {
	province.CommuneRecords
	*restore.Service
}

func (d *Daemon) communeRecords() communeRecords { return communeRecords{d.desk.Records(), d.handback} }
