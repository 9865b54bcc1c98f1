package province

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/peers/blocklist"
	"github.com/vungxa/vungxa/sync/identity"
)

// blocksLoop revokes the machines that offices blocked before they joined. While a block waits for the machine's
// certificate or its earlier entries, the loop looks again soon.
func (r *Revoker) blocksLoop() loop.Loop {
	waiting := false
	return loop.Loop{
		Name: "blocks.revoke", LeaderOnly: true, Watch: []string{blocklist.Collection},
		Run: func(ctx context.Context) (err error) {
			waiting, err = r.revokeBlocked(ctx)
			return err
		},
		Next: func() time.Duration {
			if waiting {
				return 5 * time.Second
			}
			return time.Hour
		},
	}
}

// revokeBlocked revokes each blocked machine whose earlier work has arrived, and reports whether others still wait.
func (r *Revoker) revokeBlocked(ctx context.Context) (waiting bool, err error) {
	var blocks []identity.Block
	err = blocklist.Each(r.Unfiltered, r.Self.Directory, func(b identity.Block, _ []byte) {
		blocks = append(blocks, b)
	})
	for _, block := range blocks {
		if r.Checkpoints.IsRevoked(block.Device) {
			continue
		}
		machine, known := r.Self.Directory.ByDevice(block.Device)
		held, reading := blocklist.EntriesOf(r.Unfiltered, block.Scope, block.Device)
		if reading != nil || !known || held < block.Entries {
			waiting, err = true, errors.Join(err, reading)
			continue
		}
		err = errors.Join(err, r.revokeAsBlocked(ctx, machine))
	}
	return waiting, err
}

// revokeAsBlocked revokes a machine in the name of whoever blocked it, and for the reason that was given then.
func (r *Revoker) revokeAsBlocked(ctx context.Context, machine identity.Claims) error {
	events, err := r.AuditLog.List()
	if err != nil {
		return err
	}
	by, reason := machine.Issuer, blocklist.Reason.VI
	i := slices.IndexFunc(events, func(e audit.Act) bool {
		return e.Kind == audit.Block && e.Device == machine.Device.String() && machine.Covers(e.Scope) && e.Why != ""
	})
	if i >= 0 {
		by, reason = events[i].By, events[i].Why
	}
	_, err = r.Revoke(ctx, by, RevokeOrder{Machine: machine.Device.String(), Reason: reason})
	return err
}
