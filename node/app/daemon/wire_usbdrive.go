package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
)

// OpenSticks opens a node that isn't running as far as USB drives need it, without connections and page.
func OpenSticks(dir string, opts Options) (*Daemon, error) {
	d := unopened(dir, opts)
	return d.open(d.lock, d.openKeys, d.readSelf, d.limitMemory, d.loadPack, d.openStore, d.openAttachments,
		d.openEngine, d.openHealth, d.makeParts, d.openHub, d.openReplica, func() error {
			d.onClose(d.uplink.Close) // A command may open the uplink's node.
			d.onClose(func() error {  // The next command then knows the registers that the drive has brought.
				d.loader.AdoptNow(context.Background())
				return nil
			})
			return d.usb.Open()
		})
}

func (d *Daemon) newUSBDrives() *usbdrive.Service {
	d.usb = usbdrive.New(usbdrive.Config{
		Dir: d.dir, Self: d.self, Syncer: func() usbdrive.Syncer { return d.replica }, Deliveries: d.engine,
		DeviceName: d.DeviceName, RoleNames: roleNames, IsMember: d.cluster.InGroup, Notices: d.revocation,
		LeaveProof: func(drive *bundle.Stick) error { return d.provinceJoiner().LeaveProof(drive) },
		TakeProofs: d.takeProofs, FilesWait: d.filesWaitFor,
		Excluded: func(c identity.Claims) bool {
			return d.isLost(c) || d.cluster.NeedsNoDrive(c.Device)
		},
		BeforeExport: func(ctx context.Context) {
			d.loader.AdoptNow(ctx)
			if d.asks != nil {
				d.asks.RunNow(ctx)
			}
		},
		Ready: func(ctx context.Context) error {
			if d.hub == nil {
				return nil
			}
			return d.hub.Ready(ctx) // A hub that was just opened has to elect itself first.
		},
		JoinRequests: func(path string) []string {
			if d.desk == nil {
				return nil
			}
			return provincejoin.CommunesOn(path, d.desk.Desk)
		},
	})
	return d.usb
}
