package daemon

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/joining/refound"
	"github.com/vungxa/vungxa/sync/replica"
)

func (d *Daemon) refoundingPart() part.Part {
	return refound.New(refound.Config{
		Dir: d.dir, Self: d.self, Ring: d.ring, IsMarked: d.vault.IsMarked, Reopen: d.reload, Audit: d.acts().Note,
		OfficeSheet: d.officeSheet.Current, Administrator: d.administrator, Notify: d.noticeBoard().Post,
		Connected: func(device crdt.Device) bool {
			return slices.ContainsFunc(d.replica.Peers(), func(p replica.State) bool {
				return p.Device == device && p.Connected
			})
		},
		Now: d.opts.Now, Rand: d.opts.Rand,
	}).Part()
}
