package daemon

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/machine/cmdguard"
	"github.com/vungxa/vungxa/node/internal/machine/signin"
	"github.com/vungxa/vungxa/node/internal/personal/privacy"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) newPrivacy(accounts func() *auth.Auth) *privacy.Service {
	cfg := privacy.Config{
		Engine: d.engine, Pack: d.Pack, Erasures: d.erasures(), Machine: d.machineFacts, Merges: d.duplicates(),
		Audit: d.acts().Note, Notify: d.noticeBoard().Post, Now: d.opts.Now, Clock: d.opts.clock,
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
		cfg.Scope = d.self.Config.Scopes[0]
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
