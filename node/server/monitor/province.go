package monitor

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

// This file has what needs attention at the province as a whole.

const (
	// unreachableAfter is how long no office may be connected. Offices call again within seconds.
	unreachableAfter = 10 * time.Minute
)

func (s *survey) provinceNeeds() (needs []officestatus.ProvinceNeed) {
	for _, need := range []officestatus.ProvinceNeed{s.unreachable(), s.unheardSinceRestore()} {
		if len(need.Communes) > 0 {
			needs = append(needs, need)
		}
	}
	return needs
}

// unreachable names the offices that should be connected, if none at all is. It needs no learned habits, so it holds
// from the first day.
func (s *survey) unreachable() (none officestatus.ProvinceNeed) {
	// A server that has gone back in time has forgotten the latest contacts.
	need := officestatus.ProvinceNeed{Kind: officestatus.NeedUnreachable, SinceMS: s.RestoredMS}
	for _, o := range s.offices {
		if o.Connected {
			return none
		}
		if o.shouldBeConnected(s.Now) {
			need.Communes, need.SinceMS = append(need.Communes, o.Code), max(need.SinceMS, o.since().UnixMilli())
		}
	}
	if s.Now.Sub(time.UnixMilli(need.SinceMS)) < unreachableAfter {
		return none
	}
	t := trouble.Of(trouble.Unreachable)
	need.Text, need.Advice = t.Title(s.level, "", 0), t.Advice
	return need
}

// shouldBeConnected reports whether an office ought to be online now. One that syncs by USB drive, was shut down, keeps
// to its schedule or has a known reason for its silence needn't be.
func (o *office) shouldBeConnected(now time.Time) bool {
	if o.Machines == 0 || o.reason.Cause != "" && o.reason.Cause != fleet.CauseProvince {
		return false
	}
	if o.is(fleet.Well) && !o.witness(now).Dropped {
		return false
	}
	for _, m := range o.alive {
		if m.Direct && m.FarewellMS() == 0 {
			return true
		}
	}
	return o.LastMS == nil
}

// unheardSinceRestore lists the offices not heard from since the server noticed that it has gone back in time.
func (s *survey) unheardSinceRestore() officestatus.ProvinceNeed {
	need := officestatus.ProvinceNeed{Kind: officestatus.NeedRestored, SinceMS: s.RestoredMS}
	if s.RestoredMS == 0 {
		return need
	}
	for _, o := range s.offices {
		if o.Machines > 0 && !o.Connected && o.since().UnixMilli() < s.RestoredMS {
			need.Communes = append(need.Communes, o.Code)
		}
	}
	return need
}

const (
	majorityEvery = 5 * time.Second
	// majorityGrace bridges an election, or a quick restart.
	majorityGrace = 10 * time.Second
	// majorityCalm is how long the majority has to be back before its next loss is a new alarm.
	majorityCalm = 5 * time.Minute
)

// MajorityLoop returns the loop with which the named member raises the alarm when it can't reach most of the members,
// which lost reports. There is no leader then, so every member that runs sends its own.
func (w *Watch) MajorityLoop(member string, lost func() bool) loop.Loop {
	alarm := serverAlarm(trouble.Majority, w.level(), member)
	var wasLost bool
	var since time.Time // of the current state
	return loop.Loop{Name: "monitoring.majority", Every: majorityEvery, Run: func(ctx context.Context) error {
		now := w.cfg.Clock.Or(w.cfg.Now).Steady()
		if isLost := lost(); isLost != wasLost {
			wasLost, since = isLost, now
		}
		switch lasted := now.Sub(since); {
		case wasLost && lasted >= majorityGrace:
			return w.Alarms.RaiseAlone(ctx, alarm)
		case !wasLost && lasted >= majorityCalm:
			w.Alarms.ClearAlone(alarm.ID)
		}
		return nil
	}}
}

// ClockLoop returns the loop with which the named server raises the alarm while its time is in doubt. Each member has a
// clock of its own, so each sends its own alarm.
func (w *Watch) ClockLoop(server string) loop.Loop {
	alarm := serverAlarm(trouble.ServerClock, w.level(), server)
	c := w.cfg.Clock.Or(w.cfg.Now)
	// The delay gives the system's time service a chance after a start.
	return loop.Loop{Name: "monitoring.clock", Delay: time.Minute, Every: time.Minute,
		Run: func(ctx context.Context) error {
			if c.Doubted() {
				return w.Alarms.RaiseAlone(ctx, alarm)
			}
			w.Alarms.ClearAlone(alarm.ID)
			return nil
		},
	}
}
