package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/internal/server/uplink"
)

// ForCentre lists what a province sends to the centre, and the records that wait for approval.
func (d *Daemon) ForCentre() (centre.List, error) { return d.uplink.ForCentre() }

// SendToCentre sends the centre the records that an administrator has approved. by is her name.
func (d *Daemon) SendToCentre(ctx context.Context, by string, o uplink.SendOrder) (uplink.SentUp, error) {
	return d.uplink.SendToCentre(ctx, by, o)
}

// SendFromConsole sends approved records to the centre, as [Daemon.SendToCentre] does, for the command line.
func (d *Daemon) SendFromConsole(ctx context.Context, o uplink.SendOrder, _ func(any) error) (uplink.SentUp, error) {
	return d.SendToCentre(ctx, d.atConsole(), o)
}
