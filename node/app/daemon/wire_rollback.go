package daemon

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// openRollback reads whether this machine has gone back in time, and looks whether its directory is a copy.
func (d *Daemon) openRollback() (err error) {
	cfg := rollback.Config{
		Store: d.store, Unfiltered: d.engine, Device: d.self.Claims.Device, Scope: d.self.Config.Scopes[0],
		Now: d.opts.Now, Server: d.self.Claims.Role == identity.RoleHub, Member: d.self.Config.Group != nil,
		Offices:        d.officesSinceRollback,
		TemporaryCodes: func() (*node.Text, error) { return d.digit().WhyTemporary() },
		EndSessions:    func(before time.Time, why error) { d.signIn.Auth.EndSessions(before, why) },
		RevokeTokens:   func(ctx context.Context, ms int64) error { return d.tokens.Tokens.RevokeBefore(ctx, ms) },
		MarkCodesStale: func() error { return d.signIn.Auth.MarkPrintedCodesStale() },
		Audit: func(ctx context.Context, officer, about string) error {
			return d.acts().Note(ctx, audit.Act{Kind: audit.Restore, By: officer, About: about})
		},
	}
	if own := d.self.Config.Province; own != nil {
		cfg.Level = level.Of(own.Code)
	}
	if d.rollback, err = rollback.Load(cfg); err != nil {
		return err
	}
	d.rollback.AddChecks(func(context.Context) ([]rollback.Check, error) { return d.signIn.RollbackChecks(), nil })
	return d.orLater(func() error { return d.rollback.CheckPlace(d.dir) })
}

func (d *Daemon) officesSinceRollback() (total int, unheard []string, err error) {
	if d.desk == nil { // It isn't running, or belongs to no province.
		return 0, nil, nil
	}
	all, err := d.watch.Offices()
	codes := officestatus.Unheard(all)
	for _, office := range all.Offices {
		if slices.Contains(codes, office.Code) {
			unheard = append(unheard, office.Name)
		}
		if office.Machines > 0 {
			total++
		}
	}
	return total, unheard, err
}

// digit returns what renews this machine's digit for dossier numbers.
func (d *Daemon) digit() *rollback.Digit {
	return &rollback.Digit{
		Engine: d.engine, Numbers: d.numbers, Scope: d.self.Config.Scopes[0],
		Announce: func() error { return d.auditor().CatchUp(d.dir) },
		Alone: func() bool {
			return d.provinceName() == "" && !slices.ContainsFunc(d.self.Directory.All(), func(c identity.Claims) bool {
				return c.Device != d.self.Claims.Device && !d.isLost(c)
			})
		},
	}
}

// backupKnowsMore is told that a destination has a backup of an office's machine which that has forgotten.
func (d *Daemon) backupKnowsMore(madeMS int64) error {
	if d.self.Claims.Role == identity.RoleHub {
		return nil // Its journal of decisions says more.
	}
	return d.rollback.NoticeBackup(madeMS)
}

// watchedLog lets package rollback see the history for which a log gives way.
type watchedLog struct {
	members.SharingEngine
	rollback *rollback.Service
}

func (l watchedLog) GiveWay(segment *wire.Segment) error {
	if err := l.rollback.GivingWay(segment); err != nil {
		return err
	}
	return l.SharingEngine.GiveWay(segment)
}

// watchedCheckpoints lets it see the checkpoints that peers bring.
type watchedCheckpoints struct {
	*checkpointsync.Follower
	rollback *rollback.Service
}

func (c watchedCheckpoints) Believe(ctx context.Context, verified reconcile.Believe) error {
	if err := c.rollback.Believing(verified); err != nil {
		return err
	}
	return c.Follower.Believe(ctx, verified)
}
