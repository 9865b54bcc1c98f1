package monitor

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/sync/fleet"
)

func TestBackupWarningJudgesTheOfficesNewestBackupAsOfItsLatestHeartbeat(t *testing.T) {
	now := time.Date(2026, 11, 23, 2, 0, 0, 0, time.UTC)
	machine := func(heardDaysAgo int, backupDay uint64) (m Machine) {
		at := uint64(now.AddDate(0, 0, -heardDaysAgo).Unix() / 60)
		m.Last = fleet.Heard{Beat: fleet.Beat{AtMin: at, BackupDay: backupDay}, Number: 1, GotMin: at}
		return m
	}
	for name, c := range map[string]struct {
		machines []Machine
		want     string
	}{
		"never heard":                  {[]Machine{{}}, ""},
		"no backup":                    {[]Machine{machine(0, 0)}, "none"},
		"one machine is enough":        {[]Machine{machine(0, 0), machine(0, 2)}, ""},
		"four days old":                {[]Machine{machine(0, 5)}, "old"},
		"closed for Tết":               {[]Machine{machine(9, 1)}, ""},
		"the machine that did is gone": {[]Machine{machine(9, 1), machine(0, 0)}, "old"},
	} {
		s := &survey{Facts: Facts{Now: now}}
		if got := s.office(Commune{Machines: c.machines}, expected{}).BackupWarning; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// runs lets days pass, on each of which the first office reports at 08:00. Its backup grows older.
func (p *province) runs(days int, beat fleet.Beat) {
	for range days {
		p.pass(8)
		p.say(0, beat)
		p.pass(16)
		if beat.BackupDay > 0 {
			beat.BackupDay++
		}
	}
}

func TestBackupNeeds(t *testing.T) {
	daily := func(backupDay uint64) fleet.Beat { return fleet.Beat{BackupDay: backupDay, DailyBackup: 1} }
	for name, play := range map[string]func(*province){
		"a missing drive is named on the third day, until it is back": func(p *province) {
			p.runs(3, daily(1))
			p.shows()
			p.runs(1, daily(4))
			p.shows("0 drive")
			if need := p.page().Offices[0].Needs; len(need) != 1 || need[0].Value != 3 || need[0].Device == "" {
				p.t.Errorf("the needs are %+v", need)
			}
			p.runs(1, daily(1))
			p.shows()
		},
		"the first heartbeat after Tết comes before the backup": func(p *province) {
			p.runs(1, daily(1))
			p.pass(9 * 24)
			p.runs(1, daily(11))
			p.shows()
		},
		"a program that doesn't tell of daily backups": func(p *province) {
			p.runs(4, fleet.Beat{BackupDay: 1})
			p.shows()
			p.runs(1, fleet.Beat{BackupDay: 5})
			p.shows("0 backup")
		},
		"an office that has never made one": func(p *province) {
			p.Communes[0].JoinedMS = p.Now.UnixMilli()
			p.runs(6, fleet.Beat{})
			p.shows()
			p.runs(1, fleet.Beat{})
			p.shows("0 no-backup")
		},
		"a PC's old backup by hand beside a main machine's daily ones": func(p *province) {
			p.runs(5, fleet.Beat{BackupDay: 50})
			p.shows("0 backup")
			pc := p.Communes[0].Machines[0]
			pc.Device[15], pc.Role, pc.Troubles = 1, "laptop", fleet.Troubles{fleet.TroubleBackup: 1}
			p.Communes[0].Machines = append(p.Communes[0].Machines, pc)
			p.say(0, daily(1))
			p.shows()
		},
		"days under a wrong date don't count": func(p *province) {
			p.runs(1, daily(1))
			m := &p.Communes[0].Machines[0]
			today := uint64(p.Now.UnixMilli() / dayMS)
			m.Days = append(m.Days, fleet.Day{Day: today + 30}, fleet.Day{Day: today + 31}, fleet.Day{Day: today + 32})
			p.shows()
		},
	} {
		t.Run(name, func(t *testing.T) { play(newProvince(t, always)) })
	}
}
