package demo

import (
	"context"
	"io"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/documents/numbering"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// holdSeries makes the box continue the consecutive numbering after the sample documents.
func holdSeries(
	ctx context.Context, box *daemon.Daemon, dir string, scope crdt.Scope, now time.Time, rand io.Reader,
) error {
	device, err := datadir.ReadDevice(dir)
	if err != nil {
		return err
	}
	series := numbering.New(numbering.Config{
		Env: part.Env{
			Unfiltered: box.Engine(), Pack: box.Pack, Scope: scope, Rand: rand,
			Now: func() time.Time { return now },
		},
		Device:   device.String(),
		Machines: func() []numbering.NumberingMachine { return []numbering.NumberingMachine{{Device: device.String()}} },
	})
	for _, register := range []string{"documents", "outgoing"} {
		var said numbering.NumberConfirmation
		thisYear := register + now.In(box.Pack().Zone()).Format("/2006")
		err := box.Engine().Each(register, func(values map[string]any) error {
			if values["DaySo"] == thisYear {
				said.Last++
			}
			return nil
		})
		if err == nil {
			err = series.Confirm(ctx, Nodes[founder].Officer.Name, register, said)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
