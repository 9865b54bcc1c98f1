package daemon

import (
	"time"

	"github.com/vungxa/vungxa/node/internal/machine/attendance"
	"github.com/vungxa/vungxa/node/reception"
)

func (d *Daemon) newAttendance() *attendance.Service {
	return attendance.New(attendance.Config{
		Self: d.self.Claims, Unfiltered: d.engine, Certified: d.self.Directory.All, IsLost: d.isLost,
		Heartbeats: d.health.Machines, Connected: d.cluster.Connected, DaysOff: d.daysOff,
		Now: func() time.Time { return d.opts.Now().In(d.Pack().Zone()) },
	})
}

func (d *Daemon) daysOff() (map[string]bool, error) {
	calendar, err := (&reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}).Calendar()
	if err != nil {
		return nil, err
	}
	return attendance.DaysOff(calendar, d.opts.Now()), nil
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
