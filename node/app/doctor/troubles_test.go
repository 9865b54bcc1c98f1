package doctor

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/system/firewall"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

func TestEveryTroubleReachesEachReaderAndClears(t *testing.T) {
	isAdvice := func(declared trouble.Trouble) bool { return !declared.IsNeed() }
	all := slices.DeleteFunc(slices.Clone(trouble.All), isAdvice) // Package monitor plants those.
	testkit.Equal(t, "rows", len(planted), len(all))
	for _, declared := range all {
		t.Run(string(declared.Code), func(t *testing.T) {
			row := planted[declared.Code]
			if row.machine == nil && row.province == nil {
				t.Fatal("it has no row")
			}
			if row.machine != nil {
				followFromMachine(t, declared, row)
			}
			if row.province != nil {
				p := newWatched(t)
				for range 2 { // The second alarm shows that the first has ended.
					row.province(p)
					p.wantTrouble(string(declared.Code), row.metric)
					p.mend()
					p.wantWell()
				}
			}
		})
	}
}

func followFromMachine(t *testing.T, declared trouble.Trouble, row planting) {
	s, code := healthy(), string(declared.Code)
	row.machine(s)
	service := New(s.Config)
	for _, d := range []Diagnosis{service.Status(t.Context()), service.Doctor(t.Context())} {
		problems := d.AnonymousProblems()
		if len(problems) != 1 || len(d.Troubles) != 1 {
			t.Fatalf("the command has %v, and the page %v", problems, d.Troubles)
		}
		shown := d.Troubles[0]
		testkit.Equal(t, "the code and gravities", []any{shown.Code, shown.Gravity, problems[0].Result},
			[]any{code, declared.Gravity, declared.Gravity})
		texts := []string{problems[0].ID, shown.Text.VI, shown.Text.EN, shown.Advice.VI, shown.Advice.EN}
		if slices.ContainsFunc(texts, isMalformed) {
			t.Errorf("it says %q", texts)
		}
	}
	codes := uint64(service.Troubles(t.Context()))
	testkit.Equal(t, "heartbeats carry it", codes != 0, row.stays == "")
	service.cfg = healthy().Config
	testkit.Equal(t, "troubles once it is mended", len(service.Status(t.Context()).Troubles), 0)
	if codes == 0 {
		return
	}
	p := newWatched(t)
	for range 2 {
		measured(fleet.Beat{Codes: codes})(p)
		p.wantTrouble(code, "")
		testkit.Equal(t, "since", testkit.Must(p.Offices()).Offices[0].Needs[0].SinceMS, noon.UnixMilli())
		measured(fleet.Beat{Codes: uint64(service.Troubles(t.Context()))})(p)
		p.wantWell()
	}
	p.Hub.Last.Codes = codes
	p.wantTrouble("server-"+code, fmt.Sprintf(`server_needs{kind=%q} 1`, code))
}

// wantTrouble checks the province's page, alarms and metrics. Without a metric, it is a trouble of the first office.
func (p *watched) wantTrouble(code, metric string) {
	p.t.Helper()
	page, alarm := testkit.Must(p.Offices()), code
	switch office := page.Offices[0]; {
	case metric == "":
		if office.Well || len(office.Needs) != 1 || office.Needs[0].Kind != code {
			p.t.Fatalf("the office is well: %t, and needs %+v", office.Well, office.Needs)
		}
		need := office.Needs[0]
		if slices.ContainsFunc([]string{need.Text.VI, need.Text.EN, need.Advice.VI, need.Advice.EN}, isMalformed) {
			p.t.Errorf("the page says %+v", need)
		}
		p.wantMetric(`office_well{commune="0",name="Xã"} 0`)
		metric = fmt.Sprintf(`office_needs{commune="0",kind=%q,name="Xã"} 1`, code)
	case code == "unreachable": // The page says it at once, and the alarm is that of the outage.
		testkit.Equal(p.t, "the page", page.Needs[0].Text.VI, "Không xã nào kết nối được")
		alarm = "outage-province"
	case strings.HasPrefix(code, "outage-"):
		testkit.Equal(p.t, "the page", "outage-"+page.Silences[0].Cause, code)
	}
	if metric != noMetric {
		p.wantMetric(metric)
	}
	testkit.Equal(p.t, "alarms", slices.Compact(p.newAlarms()), []string{alarm})
}

func (p *watched) wantMetric(line string) {
	p.t.Helper()
	if !strings.Contains(p.metrics(), "\nvungxa_"+line) {
		p.t.Errorf("the metrics lack %s", line)
	}
}

func (p *watched) wantWell() {
	p.t.Helper()
	page := testkit.Must(p.Offices())
	if !page.Offices[0].Well || len(page.Needs)+len(page.Silences) > 0 {
		p.t.Errorf("the page still has %+v", page)
	}
	p.wantMetric(`office_well{commune="0",name="Xã"} 1`)
	if metrics := p.metrics(); strings.Contains(metrics, "_needs{") || strings.Contains(metrics, "outage_offices{") {
		p.t.Error("the metrics still have a trouble")
	}
	testkit.Equal(p.t, "alarms", len(p.newAlarms()), 0)
}

func TestCodesOfALaterProgramShowAsATrouble(t *testing.T) {
	p := newWatched(t)
	measured(fleet.Beat{Codes: 3 << 62})(p)
	p.wantTrouble("unknown", "")
	measured(fleet.Beat{})(p)
	p.wantWell()
}

func TestOnlyDoctorListsWhatAnotherTroubleExplains(t *testing.T) {
	s := healthy()
	for _, code := range []trouble.Code{"task", "cannot-store", "disk-full"} {
		planted[code].machine(s)
	}
	status := New(s.Config).Status(t.Context())
	testkit.Equal(t, "findings and alerts", []int{len(status.AnonymousProblems()), len(status.Troubles)}, "[3 1]")
	p := newWatched(t)
	measured(fleet.Beat{Codes: uint64(New(s.Config).Troubles(t.Context()))})(p)
	p.wantTrouble("disk-full", "")

	p.addPC(fleet.Beat{Codes: uint64(trouble.SetOf("task"))})
	testkit.Equal(t, "alarms for another machine", p.newAlarms(), "[task]")
}

func TestOrdinarySituationsRaiseNoAlert(t *testing.T) {
	for name, change := range map[string]func(*situation){
		"no network":               planted["offline"].machine,
		"saves wait":               planted["unsent"].machine,
		"two members make backups": cluster("whole", 2),
		"drives take turns":        backsUpTo(backups.BackupDestination{}, backups.BackupDestination{Connected: true}),
		"a disk is 89 % full":      func(s *situation) { s.room.Free = 11 << 30 },
		"the drive is locked away": backsUpTo(backups.BackupDestination{}),
		"no rule names the ports":  func(s *situation) { s.Firewall = func() string { return firewall.Closed } },
		"a failed drive is away": backsUpTo(
			backups.BackupDestination{Problem: &private}, backups.BackupDestination{Connected: true}),
		"a backup is under way": func(s *situation) {
			planted["no-backup"].machine(s)
			backsUpTo(backups.BackupDestination{Connected: true, Running: true})(s)
		},
	} {
		s := healthy()
		change(s)
		testkit.Equal(t, name, New(s.Config).Troubles(t.Context()), 0)
		for _, shown := range New(s.Config).Status(t.Context()).Troubles {
			testkit.Equal(t, name, shown.Alert, "none")
		}
	}
}

func TestTodaySaysThatARealOfficeHasNoBackup(t *testing.T) {
	none := planted["no-backup"].machine
	practice := func(s *situation) { s.Self.Config.Practice = true }
	oldElsewhere := func(s *situation) {
		s.Live.ColleaguesBackup = func() time.Time { return s.Now().AddDate(0, -1, 0) }
	}
	for name, c := range map[string]struct {
		changes []func(*situation)
		onToday bool
	}{
		"no drive was chosen": {[]func(*situation){none}, true},
		"the drive was pulled before the first backup": {
			[]func(*situation){none, backsUpTo(backups.BackupDestination{})}, true,
		},
		"a colleague's backup is old": {[]func(*situation){none, oldElsewhere}, false},
		"a practice node":             {[]func(*situation){none, practice}, false},
		"the backup is only old":      {[]func(*situation){planted["backup"].machine}, false},
	} {
		s := healthy()
		for _, change := range c.changes {
			change(s)
		}
		troubles := New(s.Config).Status(t.Context()).Troubles
		if len(troubles) != 1 || (troubles[0].Alert == string(onToday)) != c.onToday {
			t.Errorf("%s: got %+v; want it on Today: %v", name, troubles, c.onToday)
		}
	}
}

func TestADriveThatCannotBeWrittenIsATroubleBeforeABackupFails(t *testing.T) {
	s := healthy()
	backsUpTo(backups.BackupDestination{Connected: true, Problem: &private, Foreseen: true})(s)
	testkit.Equal(t, "the troubles", New(s.Config).Troubles(t.Context()), trouble.SetOf("drive"))
}

func TestAnOldBackupDoesNotHideWhyBackupsFail(t *testing.T) {
	p := newWatched(t)
	forDays(fleet.Beat{BackupDay: 9, DailyBackup: 1, Codes: uint64(trouble.SetOf("backup-failed"))})(p)
	var kinds []string
	for _, need := range testkit.Must(p.Offices()).Offices[0].Needs {
		kinds = append(kinds, need.Kind)
	}
	testkit.Equal(t, "the needs", kinds, "[backup-failed drive]")
}

func TestAHeartbeatCallsNoMember(t *testing.T) {
	s := healthy()
	cluster("short", 1)(s)
	s.Live.Members = func(context.Context) (members.ProvinceMembers, error) {
		t.Error("the members were polled")
		return members.ProvinceMembers{}, nil
	}
	testkit.Equal(t, "the troubles", New(s.Config).Troubles(t.Context()).Codes(), "[sole-backup]")
}

func TestCertificatesAreReadAgainOnlyForAReason(t *testing.T) {
	s, self, reads := healthy(), &datadir.Self{}, 0
	s.Dir, s.Live.Identity = t.TempDir(), new(IdentityCache)
	s.Live.ReadSelf = func() (*datadir.Self, error) {
		reads++
		return self, nil
	}
	lookTwice := func(when string, wantReads int, wantCodes string) {
		t.Helper()
		for range 2 {
			testkit.Equal(t, when, New(s.Config).Troubles(t.Context()).Codes(), wantCodes)
		}
		testkit.Equal(t, "reads "+when, reads, wantReads)
	}
	lookTwice("at the start", 1, "[]")
	testkit.Check(t, os.WriteFile(filepath.Join(s.Dir, datadir.FileSealKey), nil, 0o600))
	lookTwice("after a change", 2, "[]")
	s.Now = func() time.Time { return noon.Add(time.Hour) }
	lookTwice("an hour later", 3, "[]")
	self.Bad = []datadir.BadFile{{Name: "other.cose"}}
	New(s.Config).Doctor(t.Context())
	lookTwice("once doctor has found damage", 6, "[identity]")
	self.Bad = nil
	lookTwice("after the repair", 7, "[]")
}
