package doctor

import (
	"context"
	"os"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/system/firewall"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/monitor"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// planting says how to cause a trouble. Each of its functions is tried by itself.
type planting struct {
	// machine causes it on a machine. The province then has to name it, unless stays says why not.
	machine func(*situation)
	stays   string
	// province causes what the province finds itself, also from the heartbeats of older programs.
	province func(*watched)
	// metric is the line that shows a trouble of the whole province, or noMetric. It is empty for an office's.
	metric string
}

const (
	noContact = "the province can't be told while it lasts"
	inferred  = "the province finds it itself"
	ofServer  = "only a server has it"
	noMetric  = "none"
)

// private must never reach the province.
var private = node.Text{VI: `D:\Lan`, EN: `D:\Lan`}

// planted has a row for every trouble but advice. The codes are spelled out, since they must never change.
var planted = map[trouble.Code]planting{
	"lost":    {province: func(p *watched) { testkit.Check(p.t, p.ReportLost(p.box(0).Device.String(), true)) }},
	"replace": {province: func(p *watched) { p.box(0).CutMS = noon.UnixMilli() }},
	"version": {province: func(p *watched) {
		p.silence(5*day, 0, 1)
		p.box(0).UpdatedMS, p.box(1).UpdatedMS = p.box(0).TouchMS, p.box(1).TouchMS
	}},
	"locked": {machine: func(s *situation) { s.State = Locked }, stays: noContact, province: func(p *watched) {
		p.silence(time.Hour, 0)
		p.addPC(fleet.Beat{MainLocked: 1})
	}},
	"stopped":      {machine: func(s *situation) { s.State = Stopped }, stays: noContact},
	"unopened":     {machine: func(s *situation) { s.Unopened = os.ErrPermission }, stays: noContact},
	"revoked":      {machine: func(s *situation) { s.revokedMS = 1 }, stays: noContact},
	"copied":       {machine: foundElsewhere("copied")},
	"disk-full":    {machine: func(s *situation) { s.room.Free = 1 << 20 }},
	"cannot-store": {machine: foundElsewhere("cannot-store")},
	"silent":       {province: func(p *watched) { p.silence(10*day, 0) }},
	"missing": {province: func(p *watched) {
		p.silence(10*day, 0)
		p.addPC(fleet.Beat{})
	}},
	"unheard": {stays: inferred,
		machine:  func(s *situation) { s.Stored.Unheard = func() ([]string, error) { return []string{"Lan"}, nil } },
		province: func(p *watched) { p.Communes[0].Unheard = []lastseen.Machine{{Device: crdt.Device{9}}} }},
	"majority": {machine: cluster("lost", 3), stays: ofServer, metric: noMetric,
		province: func(p *watched) { p.majorityLost = true }},
	"removed":     {machine: cluster("removed", 3), stays: ofServer},
	"member-full": {machine: cluster("full", 3), stays: ofServer},
	"member": {machine: cluster("short", 3), stays: ofServer, metric: `server_needs{kind="member"} 1`,
		province: func(p *watched) { p.MembersOut = []string{"two"} }},
	"centre": {stays: ofServer, metric: `server_needs{kind="centre"} 1`,
		province: func(p *watched) { p.CentreSilent = true },
		machine: func(s *situation) {
			all := members.ProvinceMembers{State: "alone"}
			all.Centre.Value = &jsontype.Label{}
			s.Live.Members = func(context.Context) (members.ProvinceMembers, error) { return all, nil }
		}},
	"unreachable": {metric: `server_needs{kind="unreachable"} 1`,
		province: func(p *watched) { p.silence(5*time.Hour, 0, 1, 2, 3) }},
	"disk": {machine: func(s *situation) { s.room.Free = 10 << 30 }, province: measured(fleet.Beat{Full: 90})},
	"damage": {province: measured(fleet.Beat{Damaged: 1}),
		machine: func(s *situation) { s.Stored.Damage = func() recovery.Damage { return recovery.Damage{Count: 1} } }},
	"unflushed": {machine: foundElsewhere("unflushed")},
	"key-file": {machine: func(s *situation) {
		s.Live.ReadKeyFile = func() (keyring.Protection, error) { return keyring.Protection{Damaged: true}, nil }
	}},
	"identity": {machine: func(s *situation) {
		s.Live.ReadSelf = func() (*datadir.Self, error) { return &datadir.Self{Bad: []datadir.BadFile{{Name: "Lan"}}}, nil }
	}},
	"rejected": {machine: func(s *situation) { s.peer.State = Refuses }, stays: noContact},
	"peer-full": {stays: noContact, machine: func(s *situation) {
		s.peer.State = Down
		s.peer.err = &reconcile.Refusal{Remote: true, Code: reconcile.Unavailable, Where: reconcile.WhereDiskFull}
	}},
	"refused":  {machine: func(s *situation) { s.peer.Why = &private }, province: measured(fleet.Beat{Refused: 1})},
	"withheld": {machine: func(s *situation) { s.peer.Why, s.peer.withheld = &private, true }},
	"files": {province: measured(fleet.Beat{LostFiles: 1}), machine: func(s *situation) {
		one := func() (int, error) { return 1, nil }
		s.Stored.Files = &Files{Search: func(context.Context) error { return nil }, Lost: one, Unsent: one}
	}},
	"clock": {stays: inferred, province: measured(fleet.Beat{TimeHeld: 1}), machine: func(s *situation) {
		s.Clock = func() clock.Status { return clock.Status{Now: noon, System: noon, Doubt: clock.DiffersFromPeer} }
	}},
	"server-clock": {metric: noMetric, province: func(p *watched) { p.hearTime(day) }},
	"clock-early":  {machine: func(s *situation) { s.peer.LastContactMS = noon.Add(day).UnixMilli() }},
	"system-clock": {machine: func(s *situation) {
		s.Clock = func() clock.Status { return clock.Status{Now: noon, System: noon.Add(day)} }
	}},
	"rollback":        {machine: wentBack(rollback.RollbackReport{Finding: &private})},
	"temporary-codes": {machine: wentBack(rollback.RollbackReport{TemporaryCodes: &private})},
	"object-store":    {machine: serviceDown("object-store")},
	"database":        {machine: serviceDown("database")},
	"mirror":          {machine: serviceDown("mirror")},
	"view":            {machine: foundElsewhere("view")},
	"task":            {machine: func(s *situation) { s.loops = []loop.Status{{Name: "scrub", Failures: 3}} }},
	"task-retried":    {machine: func(s *situation) { s.loops = []loop.Status{{Name: "scrub", Failures: 1}} }},
	"unreadable": {machine: func(s *situation) {
		s.Live.Others = func() ([]trouble.Code, error) { return nil, os.ErrPermission }
	}},
	"recoveries": {machine: func(s *situation) {
		s.Stored.RecoversOften = func() (bool, error) { return true, nil }
	}},
	"power": {province: func(p *watched) {
		for cuts := range uint64(3) {
			p.hear(p.box(0), noon, fleet.Beat{Cuts: cuts + 1, BackupDay: 1})
		}
	}},
	"backup": {machine: func(s *situation) { s.backup = noon.Add(-9 * day) }, stays: inferred,
		province: forDays(fleet.Beat{BackupDay: 9})},
	"drive": {machine: func(s *situation) {
		s.backup = noon.Add(-9 * day)
		backsUpTo(backups.BackupDestination{Path: private.EN})(s)
	}, province: forDays(fleet.Beat{BackupDay: 9, DailyBackup: 1})},
	"backup-failed": {machine: backsUpTo(backups.BackupDestination{Connected: true, Problem: &private})},
	"no-backup": {machine: func(s *situation) { s.backup = time.Time{} }, stays: inferred,
		province: forDays(fleet.Beat{})},
	"journal": {machine: func(s *situation) {
		s.Live.Journal = func() backups.JournalState { return backups.JournalState{} }
	}},
	"sole-backup": {machine: cluster("whole", 1)},
	"update": {machine: func(s *situation) {
		own := []updates.Report{{Device: s.Self.Claims.Device.String(), State: updates.Failed}}
		s.Live.Update = func() (updates.Standing, error) { return updates.Standing{Offered: "v2", Machines: own}, nil }
	}},
	"outdated":    {province: func(p *watched) { p.unusable = map[crdt.Device]int{p.box(0).Device: 1} }},
	"firewall":    {machine: func(s *situation) { s.Firewall = func() string { return firewall.Blocked } }},
	"unconfirmed": {machine: func(s *situation) { s.joining.Offer = "Cao Bằng" }, stays: noContact},
	"joining": {stays: noContact,
		machine: func(s *situation) { s.joining.SinceMS, s.joining.Why.Value = new(int64(1)), &jsontype.Label{} }},
	"uncertified": {stays: ofServer, machine: func(s *situation) {
		s.Self.Config.Province = &datadir.Commune{Code: "04"}
		s.Live.Communes = func() (province.ProvinceCommunes, error) {
			return province.ProvinceCommunes{Communes: []province.ProvinceCommune{{State: "waits"}}}, nil
		}
	}},
	"offline": {machine: func(s *situation) { s.peer.State, s.peer.Why = Down, &private }, stays: noContact},
	"unsent": {stays: noContact, machine: func(s *situation) {
		s.Stored.Unsent = func() (int, *int64, error) { return 1, new(noon.Add(-2 * day).UnixMilli()), nil }
	}},
	"outage-power":    outage("power", officestatus.Site{Feeder: "371"}, 0, 1),
	"outage-line":     outage("line", officestatus.Site{Line: "1"}, 0, 1),
	"outage-together": outage("together", officestatus.Site{}, 0, 1, 2),
	"outage-province": outage("province", officestatus.Site{}, 0, 1, 2, 3),
}

func foundElsewhere(codes ...trouble.Code) func(*situation) {
	return func(s *situation) { s.Live.Others = func() ([]trouble.Code, error) { return codes, nil } }
}

// serviceDown also fails a loop, which must not show as a second trouble.
func serviceDown(code trouble.Code) func(*situation) {
	return func(s *situation) {
		s.loops = []loop.Status{{Name: "move", Failures: 3}}
		s.Live.Outages = func() ([]trouble.Outage, error) {
			return []trouble.Outage{{Code: code, Cause: os.ErrDeadlineExceeded, Loop: "move"}}, nil
		}
	}
}

// cluster makes the machine one of three members, of which some make backups.
func cluster(state string, backedUp byte) func(*situation) {
	all := members.ProvinceMembers{State: state}
	for i := range byte(3) {
		all.Members = append(all.Members, members.ProvinceMember{Device: crdt.Device{i + 1}.String()})
	}
	return func(s *situation) {
		s.Live.Members = func(context.Context) (members.ProvinceMembers, error) { return all, nil }
		s.Live.OtherMembers = func() []identity.Claims {
			return []identity.Claims{{Device: crdt.Device{2, 1}}, {Device: crdt.Device{3, 1}}}
		}
		s.Live.IsBackedUp = func(d crdt.Device) (bool, error) {
			return d == s.Self.Claims.Device || d[0] <= backedUp, nil
		}
	}
}

func wentBack(report rollback.RollbackReport) func(*situation) {
	return func(s *situation) {
		s.Stored.Rollback = func(context.Context) (rollback.RollbackReport, error) { return report, nil }
	}
}

func backsUpTo(all ...backups.BackupDestination) func(*situation) {
	return func(s *situation) {
		s.Stored.Daily = func() (backups.DailyBackups, error) { return backups.DailyBackups{Destinations: all}, nil }
	}
}

func measured(beat fleet.Beat) func(*watched) {
	beat.BackupDay = 1
	return func(p *watched) { p.hear(p.box(0), noon, beat) }
}

func forDays(beat fleet.Beat) func(*watched) {
	return func(p *watched) {
		for at := noon.Add(-3 * day); !at.After(noon); at = at.Add(day) {
			p.hear(p.box(0), at, beat)
		}
	}
}

func outage(cause string, shared officestatus.Site, offices ...int) planting {
	return planting{metric: `outage_offices{cause="` + cause, province: func(p *watched) {
		p.silence(5*time.Hour, offices...)
		for _, i := range offices {
			testkit.Check(p.t, p.SetSite(p.Communes[i].Code, shared))
		}
	}}
}

func (p *watched) addPC(beat fleet.Beat) {
	pc := monitor.Machine{Device: crdt.Device{9}, Role: "laptop", Connected: true}
	pc.Touched = p.Hub.Touched
	p.hear(&pc, noon, beat)
	p.Communes[0].Machines = append(p.Communes[0].Machines, pc)
}
