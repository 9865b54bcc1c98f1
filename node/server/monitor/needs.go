package monitor

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

func (s *survey) findNeeds() {
	alike, supplied := map[fleet.Reason]int{}, map[officestatus.Site][]*office{}
	for _, o := range s.offices {
		alike[o.reason]++
		if by := o.supply(); by != (officestatus.Site{}) {
			supplied[by] = append(supplied[by], o)
		}
	}
	for _, o := range s.offices {
		if main := o.revokedMain(); main != nil {
			o.Needs = append(o.Needs, officestatus.OfficeNeed{
				Kind: string(trouble.Replace), Device: main.Device.String(), Machine: main.Name,
				SinceMS: main.CutMS, Value: o.Machines,
			})
		} else if o.reason.Cause == fleet.CauseVersion {
			o.Needs = append(o.Needs, officestatus.OfficeNeed{
				Kind: string(trouble.Version), SinceMS: o.since().UnixMilli(),
				Value: alike[o.reason], Version: o.reason.Name,
			})
		} else if o.is(fleet.Silent) {
			o.Needs = append(o.Needs, officestatus.OfficeNeed{
				Kind: string(trouble.Silent), SinceMS: o.SinceMS,
				Value: heardAfter(supplied[o.supply()], o.since().AddDate(0, 0, 1)),
			})
		}
		o.Needs = append(o.Needs, o.backupNeeds(s.Now)...) // These know more than a machine's own report of its drive.
		for _, m := range o.alive {
			for _, need := range append(s.whereabouts(o, m), m.troubles(s.Now)...) {
				need.Device, need.Machine = m.Device.String(), m.Name
				o.Needs = append(o.Needs, need)
			}
			if unusable := s.unusable[m.Device]; unusable > 0 && !m.NotInUse {
				need := m.need(trouble.Outdated, 0, unusable)
				need.Version = m.Last.Version
				o.Needs = append(o.Needs, need)
			}
		}
		o.addUnheard()
		if s.level == level.Centre {
			o.keepCentreNeeds()
		}
		o.Needs = describe(o.Needs, s.level)
		o.Well = len(o.Needs) == 0 && (o.is(fleet.Well) || o.is(fleet.Due))
		o.listMachines(s.level)
	}
}

// listMachines begins the office's list of what needs attention, with its needs and what else its machines have said.
func (o *office) listMachines(at level.Level) {
	for _, need := range o.Needs {
		item := officestatus.NewItem(trouble.Code(need.Kind), at, need.Device, need.Version, need.Value)
		item.Machine, item.SinceMS, item.Need = need.Machine, need.SinceMS, &need
		o.Attention = append(o.Attention, item)
	}
	for _, m := range o.alive {
		if bit := uint64(trouble.SetOf(trouble.Crashes)); m.Last.Codes&bit != 0 && !m.NotInUse && at == level.Province {
			item := officestatus.NewItem(trouble.Crashes, at, m.Device.String(), "", 0)
			item.Machine, item.SinceMS = m.Name, m.CodesSinceMS[bit]
			o.Attention = append(o.Attention, item)
		}
	}
	if o.FilesWait {
		o.Attention = append(o.Attention, officestatus.NewItem(trouble.Allowance, at, "", "", 0))
	}
	officestatus.SortAttention(o.Attention)
}

// addUnheard adds a need for each machine that has been unheard for too long, unless another need says why. A main
// machine that was heard before is held to the office's own schedule instead, which an administrator may have entered.
func (o *office) addUnheard() {
	for _, m := range o.unheard {
		device := m.Device.String()
		named := slices.ContainsFunc(o.Needs, func(need officestatus.OfficeNeed) bool {
			return need.Device == device && officestatus.LacksMachine(need)
		})
		if !named && (!m.Main || m.LastMS == 0) {
			o.Needs = append(o.Needs, officestatus.OfficeNeed{
				Kind: string(trouble.Unheard), Device: device, Machine: m.Name, SinceMS: m.UnheardMS, LastMS: m.LastMS,
			})
		}
	}
}

// revokedMain returns the main machine that was revoked last, unless the office has another. Without one it can neither
// reach the province nor add machines.
func (o *office) revokedMain() (main *Machine) {
	for i, m := range o.all {
		switch {
		case m.Role != "box":
		case m.CutMS == 0:
			return nil
		case main == nil || m.CutMS > main.CutMS:
			main = &o.all[i]
		}
	}
	return main
}

// supply returns what the office shares with its neighbours: its power feeder, or else its network line.
func (o *office) supply() officestatus.Site {
	if o.Site.Feeder != "" {
		return officestatus.Site{Feeder: o.Site.Feeder}
	}
	return officestatus.Site{Line: o.Site.Line}
}

func heardAfter(all []*office, t time.Time) (n int) {
	for _, o := range all {
		if o.known.Last.After(t) {
			n++
		}
	}
	return n
}

// whereabouts returns a warning if a machine was reported lost, or is a box that is locked or whose silence a laptop's
// contacts hide.
func (s *survey) whereabouts(o *office, m *Machine) []officestatus.OfficeNeed {
	last := m.lastMS(s.Now)
	if at := s.Lost[m.Device.String()]; at != 0 {
		return []officestatus.OfficeNeed{{Kind: string(trouble.Lost), SinceMS: at, LastMS: last}}
	}
	if need, locked := o.lockedMain(m); locked {
		return []officestatus.OfficeNeed{need}
	}
	if m.Role != "box" || m.Redundant || last == 0 || o.since().UnixMilli()-last < dayMS {
		return nil
	}
	own := o.known
	own.Last, own.Reason = time.UnixMilli(last), time.Time{}
	// After an outage the laptop may be back first, so it must have been heard for a while without the box.
	standing, without := o.contract.Judge(own, s.Now), 0
	own.Touched.Each(func(hour time.Time) {
		if hour.After(own.Last) {
			without++
		}
	})
	if standing.State != fleet.Silent || without < 3 || o.since().Before(standing.Since) {
		return nil
	}
	return []officestatus.OfficeNeed{{Kind: string(trouble.Missing), SinceMS: standing.Since.UnixMilli(), LastMS: last}}
}
