package daemon

import (
	"context"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/monitor"
)

func (d *Daemon) newAttendance() *lastseen.Service {
	return lastseen.New(lastseen.Config{
		Self: d.self.Claims, Unfiltered: d.engine, Certified: d.self.Directory.All, IsLost: d.isLost,
		Heartbeats: d.health.Machines, Connected: d.cluster.Connected,
		AwaitedFiles: func(ctx context.Context, from crdt.Device) (int, error) {
			return d.engine.AttachmentIndex().AwaitedFrom(ctx, from, d.attachments.Has)
		},
		DaysOff: func(commune string) (map[string]bool, error) {
			days, err := d.daysOff()
			return days.Of(commune), err
		},
		Now: func() time.Time { return d.opts.Now().In(d.Pack().Zone()) },
	})
}

// daysOffCache spares each look at the fleet a reading of the rules, of which a province has a copy for every commune.
type daysOffCache struct {
	sync.Mutex
	memo.Cache[memo.Daily, monitor.DaysOff]
}

// daysOff returns the days by which machines are judged.
func (d *Daemon) daysOff() (monitor.DaysOff, error) {
	d.daysOffCache.Lock()
	defer d.daysOffCache.Unlock()
	now := d.officeTime()
	key := memo.Daily{Revision: memo.Revision(d.engine, rules.Collection, "office_days"), Day: now.Format(time.DateOnly)}
	return d.daysOffCache.Get(key, func() (monitor.DaysOff, error) { return monitor.ReadDaysOff(d.env()) })
}

func (d *Daemon) unheardMachines() (names []string, err error) {
	machines, err := d.attendance.Machines()
	for _, m := range machines {
		if m.UnheardMS != 0 {
			names = append(names, m.Name)
		}
	}
	return names, err
}
