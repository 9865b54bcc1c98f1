package watch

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
