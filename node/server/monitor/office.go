package monitor

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/sync/fleet"
)

// office is an office's status for the page, with the data from which it is derived.
type office struct {
	officestatus.Office
	all      []Machine
	alive    []*Machine             // not revoked
	unheard  []lastseen.Machine     // for too long
	known    fleet.Known            // its past contacts
	contract fleet.Contract         // the contact schedule that it is held to
	proposed *officestatus.Expected // the schedule that its habits suggest, or nil
	reason   fleet.Reason           // why it is silent
	over     bool                   // the reason is only remembered
}

func (o *office) is(s fleet.State) bool { return o.State == string(s) }

// since returns when the office's silence began.
func (o *office) since() time.Time {
	if o.known.Last.IsZero() {
		return o.known.Joined
	}
	return o.known.Last
}

func (s *survey) office(c Commune, said expected) *office {
	o := &office{
		Office: officestatus.Office{Code: c.Code, Name: c.Name, Set: said.Set, Site: s.Sites[c.Code].on(s.Now)}, all: c.Machines,
		known:   fleet.Known{Joined: time.UnixMilli(c.JoinedMS), Set: said.Set, DaysOff: s.DaysOff, Ran: s.Hub.Touched},
		unheard: c.Unheard,
	}
	if c.DaysOff != nil {
		o.known.DaysOff = c.DaysOff
	}
	var last, cut int64
	for i := range c.Machines {
		m := &c.Machines[i]
		o.known.Touched = o.known.Touched.With(m.Touched)
		last, cut = max(last, m.lastMS(s.Now)), max(cut, m.CutMS)
		if m.CutMS == 0 {
			o.add(m)
			o.SyncedMS = max(o.SyncedMS, m.syncedMS(s.Now))
		}
	}
	if last > 0 {
		o.LastMS, o.known.Last = &last, time.UnixMilli(last)
	}
	if o.Machines == 0 && cut > 0 {
		o.known.Cut = time.UnixMilli(cut)
	}
	o.agree(said, s.level, s.Now)
	o.BackupWarning, o.ContactDays = o.backupWarning(), contactDays(o.known, s.Now)
	o.Phone = cmp.Or(strings.TrimSpace(said.Phone), c.Phone)
	o.FilesWait = slices.ContainsFunc(o.alive, func(m *Machine) bool {
		replaced := m.Role == "box" && o.hasNewerMain(m)
		return m.Last.FilesWaitAt(s.Now) && !m.NotInUse && !replaced
	})
	return o
}

// contactDaysShown is the length of [officestatus.Office.ContactDays].
const contactDaysShown = 14

// contactDays returns on which recent days there was a contact. Days begin at midnight in now's zone.
func contactDays(known fleet.Known, now time.Time) string {
	days := make([]byte, contactDaysShown)
	for i := range days {
		start := time.Date(now.Year(), now.Month(), now.Day()+i+1-len(days), 0, 0, 0, 0, now.Location())
		end := start.AddDate(0, 0, 1)
		// A connection that has stayed open since yesterday may not have marked an hour of today yet.
		inTouch := !known.Last.Before(start) && known.Last.Before(end)
		for hour := start; !inTouch && hour.Before(end); hour = hour.Add(time.Hour) {
			inTouch = known.Touched.Has(hour)
		}
		switch {
		case inTouch:
			days[i] = '1'
		case known.Joined.Before(end):
			days[i] = '0'
		default:
			days[i] = '-'
		}
	}
	return string(days)
}

// backupWarning returns a warning if the office had no backup, or an old one, at its latest heartbeat, and otherwise
// "". An office that is closed for Tết or cut off from the province isn't blamed for the days since.
func (o *office) backupWarning() string {
	var heardMS int64
	for _, m := range o.alive {
		if m.Last.Number > 0 {
			heardMS = max(heardMS, minMS(m.Last.Dated().AtMin))
		}
	}
	switch {
	case heardMS == 0:
		return ""
	case o.BackupMS == nil:
		return officestatus.BackupNone
	case heardMS-*o.BackupMS >= officestatus.BackupOldAfter.Milliseconds():
		return officestatus.BackupOld
	}
	return ""
}

// agree sets the office's expected contact schedule: the entered one, else its observed habits, else the default.
func (o *office) agree(said expected, at level.Level, now time.Time) {
	o.contract = fleet.Usual
	if at == level.Centre {
		o.contract, o.known.Set, o.known.DaysOff = alwaysConnected, true, nil
	} else if c, ok := o.habits(now); ok {
		o.contract, o.proposed = c, new(expectedAs(c))
	}
	if said.Set {
		o.contract = said.Contract()
	}
	o.Expected = expectedAs(o.contract)
	o.Expected.Phone, o.Expected.Note = said.Phone, said.Note
}

// habits returns the schedule that the main machine has kept, or that of all machines if too little is known of it. A PC
// calls while the main machine is off, so one that is left on would make the office seem to be open at weekends.
func (o *office) habits(now time.Time) (fleet.Contract, bool) {
	var mainHours fleet.Hours
	for _, m := range o.all {
		if m.Role == "box" {
			mainHours = mainHours.With(m.Touched)
		}
	}
	if c, ok := fleet.Propose(mainHours, o.known.Ran, now); ok {
		return c, true
	}
	return fleet.Propose(o.known.Touched, o.known.Ran, now)
}

func expectedAs(c fleet.Contract) officestatus.Expected {
	return officestatus.Expected{Days: int(c.Days), From: c.From, To: c.To, SilentHours: c.SilentHours}
}

// add adds one machine's heartbeat to the office's totals.
func (o *office) add(m *Machine) {
	o.alive, o.Machines, o.Connected = append(o.alive, m), o.Machines+1, o.Connected || m.Connected
	last := m.Last.Dated()
	if last.Number == 0 {
		return
	}
	if unsent := m.unsent(); unsent > 0 {
		o.Unsent = max(o.Unsent, unsent) // an office's machines count the same saves
		if oldest := minMS(last.AtMin - min(last.AtMin, last.OldestMin)); o.OldestMS == nil || oldest < *o.OldestMS {
			o.OldestMS = &oldest
		}
	}
	o.Full, o.Conflicts = max(o.Full, int(last.Full)), max(o.Conflicts, int(last.Conflicts))
	if m.Last.Keys.Protected() {
		o.Protected++
	}
	if at := m.backupMS(); at != nil && (o.BackupMS == nil || *at > *o.BackupMS) {
		o.BackupMS = at
	}
	if o.Version == "" || update.Compare(last.Version, o.Version) < 0 {
		o.Version = last.Version
	}
}

// witness returns the facts about an office from which package fleet infers shared outages. It must have a machine.
func (o *office) witness(now time.Time) fleet.Witness {
	m := o.alive[0]
	for _, other := range o.alive {
		if other.TouchMS > m.TouchMS {
			m = other
		}
	}
	bye := m.FarewellMS() > 0
	w := fleet.Witness{
		Code: o.Code, Feeder: o.Site.Feeder, Line: o.Site.Line, Last: o.since(),
		Version: m.Last.Version, Updated: time.UnixMilli(m.UpdatedMS),
	}
	if deadline := o.contract.Deadline(o.known, w.Last, now); !now.Before(deadline) {
		w.Missed = deadline
	}
	w.Bye = bye && !m.RoutineBye() && now.Before(o.reopens(time.UnixMilli(m.FarewellMS()).In(now.Location())))
	w.Dropped = !bye && o.known.Dropped(now)
	return w
}

// reopens returns when an office that was shut down should be running again: on the next working day's morning.
func (o *office) reopens(shutdown time.Time) time.Time {
	day := time.Date(shutdown.Year(), shutdown.Month(), shutdown.Day()+1, fleet.Usual.From, 0, 0, 0, shutdown.Location())
	for !lastseen.IsWorkingDay(day, o.known.DaysOff) {
		day = day.AddDate(0, 0, 1)
	}
	return day.Add(lateStart)
}

func (m *Machine) lastMS(now time.Time) int64 {
	if m.Connected && m.CutMS == 0 {
		return now.UnixMilli()
	}
	return m.TouchMS
}

// syncedMS returns as of when the province has a machine's saves. What a USB drive or a colleague has brought is as old
// as the heartbeat that came with it.
func (m *Machine) syncedMS(now time.Time) int64 {
	if cameWithIt := m.TouchMS <= minMS(m.Last.GotMin+2); cameWithIt && m.Last.Late() && !m.Last.Direct && !m.Connected {
		return measuredMS(m.Last)
	}
	return min(m.lastMS(now), now.UnixMilli())
}

// unsent returns how many saves the machine reported as unsent, or 0 if the province has all of its saves by now.
func (m *Machine) unsent() int {
	if m.NotInUse || m.Last.Unsent <= m.Last.Saves && m.Entries >= m.Last.Saves {
		return 0
	}
	return int(m.Last.Unsent)
}

func (m *Machine) backupMS() *int64 {
	if made, ok := m.Last.BackupTime(); ok {
		return new(made.UnixMilli())
	}
	return nil
}

func minMS(min uint64) int64 { return int64(min) * time.Minute.Milliseconds() }
