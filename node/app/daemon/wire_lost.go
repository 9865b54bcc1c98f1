package daemon

import (
	"context"
	"crypto/ed25519"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/peers/blocklist"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/privacy/rescue"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file wires what concerns lost machines: blocks, notices of revocation, and the rescue of unsent work.

// openLost reads which machines are blocked, and whether this one is revoked.
func (d *Daemon) openLost() (err error) {
	if d.revocation, err = checkpointsync.NewNotices(d.checkpoints); err != nil {
		return err
	}
	d.revocation.Log = d.opts.Log
	d.blocks, err = blocklist.Open(blocklist.Config{
		Env: d.env(), Self: d.self, Province: d.provinceName, Disconnect: d.disconnect,
	})
	if err == nil {
		d.self.Directory.ObeyBlocks(d.blocks.IsBlocked)
	}
	return err
}

// revokedPart lets the command line rescue the work of a revoked machine.
func (d *Daemon) revokedPart() part.Part {
	return part.Part{Name: "revoked", Jobs: []part.Job{part.NewStreamingJob("rescue", d.Rescue)}}
}

// Rescue exports a revoked machine's work that no other machine has. It passes a ZIP archive to send, in pieces.
func (d *Daemon) Rescue(ctx context.Context, r rescue.Request, send func(any) error) (rescue.Result, error) {
	source := rescue.Source{Pack: d.Pack(), Engine: d.engine, Attachments: d.attachments, Decrypt: d.vault.OpenFile}
	source.At, source.Main = d.opts.Now(), d.self.Claims.Role == identity.RoleBox
	if d.self.Claims.Role == identity.RoleHub {
		source.CommuneOf = d.communeOfRecord
	}
	return source.Send(ctx, r, send)
}

// askWhyRefused asks a peer that has refused this machine for proof of a revocation.
func (d *Daemon) askWhyRefused(ctx context.Context, address string, peer ed25519.PublicKey) {
	if d.revocation.RevokedAtMS() != 0 {
		return
	}
	notice, err := d.host.AskNotice(ctx, address, peer)
	if err != nil {
		if claims, _ := d.self.Directory.ByPeerKey(peer); claims.Role == identity.RoleHub {
			d.provinceJoiner().Refused(address) // The province may have forgotten this office.
		}
		return // The page already shows the refusal.
	}
	_ = d.revocation.Accept(notice) // It logs the outcome.
}

// lost returns when and why a machine was revoked or blocked, or nil if it is neither.
func (d *Daemon) lost(c identity.Claims) *roster.Lost {
	revokedAt, blockedAt := d.checkpoints.RevokedAtMS(c), d.blocks.BlockedAtMS(c.Device)
	if revokedAt == 0 && blockedAt == 0 {
		return nil
	}
	events, err := d.acts().List()
	if err != nil {
		d.opts.Log.Warn("the audit log can't be read for the reason of a revocation", "error", err)
	}
	revocation := checkpointsync.RevocationEvent(events, c.Device)
	lost := &roster.Lost{AtMS: checkpointsync.RevocationTime(revokedAt, revocation), Reason: revocation.Why}
	if revokedAt == 0 {
		lost.AtMS, lost.Blocked = blockedAt, true
	}
	for _, event := range events {
		if lost.Reason == "" && event.Kind == audit.Block && event.Device == c.Device.String() {
			lost.Reason = event.Why
		}
	}
	return lost
}

// isLost reports whether a machine is revoked or blocked.
func (d *Daemon) isLost(c identity.Claims) bool {
	return d.checkpoints.RevokedAtMS(c) != 0 || d.blocks.IsBlocked(c.Device)
}
