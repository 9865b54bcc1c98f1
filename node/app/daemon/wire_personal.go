package daemon

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/privacy"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/privacy/restricted"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file wires the duties towards personal data.

func (d *Daemon) privacy() *privacy.Service { return d.newPrivacy(d.accounts) }

func (d *Daemon) newPrivacy(accounts func() *auth.Auth) *privacy.Service {
	cfg := privacy.Config{
		Env: d.env(), Erasures: d.erasures(), Machine: d.machineFacts, Merges: d.duplicates(),
		Notify: d.noticeBoard().Post,
		Identify: func(ctx context.Context, among []string, password, secondFactor string) (auth.Officer, error) {
			return accounts().Identify(ctx, among, password, secondFactor)
		},
		Administrators: func() (handles []string) {
			for _, o := range accounts().Officers() {
				if slices.Contains(d.pack.Rights(o.Roles), schema.Manage) {
					handles = append(handles, o.ID)
				}
			}
			return handles
		},
	}
	if d.self.Claims.Role != identity.RoleHub {
		cfg.OfficeScope = d.self.Config.Scopes[0]
	}
	return privacy.New(cfg)
}

// EraseAtRest does the work of `vungxa erase` on a node that isn't running. The order travels when it next runs.
func (d *Daemon) EraseAtRest(ctx context.Context, command privacy.Command) (privacy.Answer, error) {
	if command.Mark != "" && d.operator.ID == "" { // At rest, only a protected node's guard checks passwords.
		return privacy.Answer{}, node.Errorf(node.Unavailable,
			"Chưa xóa gì: nút phải đang chạy mới kiểm tra được mật khẩu. Hãy khởi động nút rồi chạy lại lệnh.",
			"nothing was erased: the node must be running to check the password; start it, and repeat the command")
	}
	accounts, err := signin.AtRest(d.self, d.store, d.pack, d.opts.Now, d.opts.Rand)
	if err != nil {
		return privacy.Answer{}, err
	}
	ctx = cmdguard.WithOperator(ctx, d.operator)
	answer, err := d.newPrivacy(func() *auth.Auth { return accounts }).Run(ctx, command)
	if err == nil && answer.Ordered != nil {
		err = d.erasures().Purge(ctx)
	}
	return answer, err
}

func (d *Daemon) machineFacts(device crdt.Device) (privacy.MachineFacts, bool) {
	c, known := d.self.Directory.ByDevice(device)
	if !known {
		return privacy.MachineFacts{}, false
	}
	last := d.health.Machines()[device].Last
	facts := privacy.MachineFacts{
		Name: c.Name, Scopes: c.Scopes, LostMS: cmp.Or(d.blocks.BlockedAtMS(device), d.checkpoints.RevokedAtMS(c)),
		HeardMS: int64(last.GotMin) * 60_000, Unsent: int(last.Unsent),
	}
	if last.Keys.Protected() {
		facts.Protection = privacy.Protected
	} else if last.Keys != fleet.KeysUnknown {
		facts.Protection = privacy.Unprotected
	}
	return facts, true
}

// erasures returns the service that gives and obeys orders to erase. It needs an open engine.
func (d *Daemon) erasures() *erasures.Service {
	if d.eraser != nil {
		return d.eraser
	}
	cfg := erasures.Config{
		Env: d.env(), LoadedPack: d.pack, Device: d.self.Claims.Device, Machines: d.machinesHolding,
		Purge: d.purgeInBackground,
	}
	if d.self.Claims.Role == identity.RoleHub {
		cfg.Scrub = func(ctx context.Context) error {
			// Raft's files are scrubbed even while the bucket keeps a file, which may last.
			return errors.Join(d.scans.DeleteErased(ctx), d.currentHub().Scrub(ctx),
				d.backupJournal().Purged(ctx, d.journalServer()))
		}
		cfg.SaveIn, cfg.Silent = d.writer.SaveIn, d.isCentre()
		cfg.Nightly = d.purgesAtNight
	}
	d.eraser = erasures.New(cfg)
	return d.eraser
}

// purgesAtNight reports whether purging erased data from disk is slow enough to wait for night. Commands never wait.
func (d *Daemon) purgesAtNight() bool { return d.forRunning && d.store.Large() }

// machinesHolding returns the machines that are certified for a scope, without servers that have left the province.
func (d *Daemon) machinesHolding(scope crdt.Scope) (machines []erasures.Machine) {
	group, hasGroup := d.self.Directory.Group(scope)
	versions := map[crdt.Device]string{}
	if d.health != nil {
		for device, machine := range d.health.Machines() {
			versions[device] = machine.Last.Version
		}
	}
	for _, c := range d.self.Directory.All() {
		isMember := slices.ContainsFunc(group.Members, func(key ed25519.PublicKey) bool { return key.Equal(c.SealKey) })
		lost := d.self.Directory.IsCut(c.Device) || d.blocks.IsBlocked(c.Device)
		if !c.Covers(scope) || c.Role == identity.RoleHub && hasGroup && !isMember {
			continue
		}
		m := erasures.Machine{Device: c.Device, Name: c.Name, Lost: lost}
		if version := versions[c.Device]; !strings.HasPrefix(d.opts.Program, version) {
			m.Program = version
		}
		machines = append(machines, m)
	}
	slices.SortFunc(machines, func(a, b erasures.Machine) int { return cmp.Compare(a.Name, b.Name) })
	return machines
}

// openVault gives the engine its keys to restricted records. Commands need them as much as a running node does.
func (d *Daemon) openVault() {
	var err error
	d.vault, err = restricted.Open(restricted.Config{
		Env: d.env(), Self: d.self, LoadedPack: d.pack, Attachments: d.attachments, Erasures: d.erasures,
		SaveIn: d.SaveIn, IsBackedUp: d.isBackedUp,
		Notify: func(ctx context.Context, n notices.Notice) error { return d.noticeBoard().Post(ctx, n) },
	})
	if err != nil {
		d.opts.Log.Warn("some keys to restricted records can't be read; `vungxa verify` says more", "error", err)
	}
}
