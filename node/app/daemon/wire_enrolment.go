package daemon

import (
	"context"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/peers/joining/refound"
	"github.com/vungxa/vungxa/sync/replica"
)

// enrolment holds the services by which offices and machines join. The joiner and the inviter are constructed at their
// first use, because a node that is opened for a command may have no list of parts.
type enrolment struct {
	joinerOnce  sync.Once
	joiner      *provincejoin.Joiner
	inviterOnce sync.Once
	inviter     *officejoin.Inviter
	firstSync   officejoin.FirstSync
}

func (d *Daemon) provinceJoiner() *provincejoin.Joiner {
	e := &d.enrolment
	e.joinerOnce.Do(func() {
		e.joiner = provincejoin.New(provincejoin.Config{
			Dir: d.dir, Self: d.self, Items: d.engine, Trust: d.cluster.Trust, Connect: d.connect,
			Revoked: d.revocation.Err, Drives: usbdrive.Mounted, Announced: d.announcedAddresses,
			Ways: d.routing.settings, Level: d.level(), Zone: d.pack.Zone(), Now: d.opts.Now, Rand: d.opts.Rand,
		})
	})
	return e.joiner
}

// connect starts syncing with a peer, which may be known already at another address.
func (d *Daemon) connect(peer replica.Peer) error {
	if d.replica == nil {
		return nil
	}
	if err := d.replica.Add(peer); err != nil {
		return err
	}
	return d.replica.Nearby(peer.PeerKey, peer.Address)
}

func (d *Daemon) provinceName() string { return provincejoin.ProvinceName(d.self) }

func (d *Daemon) inviter() *officejoin.Inviter {
	e := &d.enrolment
	e.inviterOnce.Do(func() {
		e.inviter = officejoin.NewInviter(officejoin.InviterConfig{
			Env: d.env(), Dir: d.dir, Self: d.self, Records: d.engine, Digits: d.numbers,
			Revoked: func(id crdt.Device) bool { return d.checkpoints.IsRevoked(id) || d.blocks.IsBlocked(id) },
			Sheet:   d.officeSheet.Current, Credentials: d.credentialsForNewcomer, Network: d.opts.Network,
			SyncAddress: func() string { return d.host.Addr() },
			Reopen:      d.reload,
			Export: func(ctx context.Context, r usbdrive.Request) (usbdrive.StickSwapped, error) {
				return d.usb.Export(ctx, r)
			},
			ConsoleUser: d.atConsole(), Complaints: d.vault,
		})
	})
	return e.inviter
}

func (d *Daemon) firstSync() *officejoin.FirstSync {
	s := &d.enrolment.firstSync
	s.Dir, s.Records, s.Log = d.dir, d.engine, d.opts.Log
	s.Import = func(ctx context.Context, r usbdrive.Request) (usbdrive.StickSwapped, error) {
		return d.usb.Import(ctx, r)
	}
	return s
}

func (d *Daemon) newRefounding() *refound.Service {
	return refound.New(refound.Config{
		Env: d.env(), Dir: d.dir, Self: d.self, Ring: d.ring, IsMarked: d.vault.IsMarked, Reopen: d.reload,
		OfficeSheet: d.officeSheet.Current, Administrator: d.administrator, Notify: d.noticeBoard().Post,
		Connected: func(device crdt.Device) bool {
			return slices.ContainsFunc(d.replica.Peers(), func(p replica.State) bool {
				return p.Device == device && p.Connected
			})
		},
	})
}
