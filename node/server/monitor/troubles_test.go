package monitor

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

func TestDamageAndAnOutdatedProgramRaiseOneAlarmEachWhileTheyLast(t *testing.T) {
	p := newProvince(t, always, always, always)
	p.listen()
	unusable := map[crdt.Device]int{p.Communes[1].Machines[0].Device: 2}
	p.cfg.Unusable = func(Facts) (map[crdt.Device]int, error) { return unusable, nil }
	p.say(0, fleet.Beat{Damaged: 1, BackupDay: 1})
	p.pass(2)
	p.shows("0 damage", "1 outdated")
	need := p.page().Offices[1].Needs[0]
	testkit.Equal(t, "the count and the version", []any{need.Value, need.Version}, "[2 v1.0.0]")

	clear(unusable)
	p.say(0, fleet.Beat{BackupDay: 1})
	p.pass(1)
	p.shows()
	p.mu.Lock()
	defer p.mu.Unlock()
	testkit.Equal(t, "alarms", p.sent, "[damage outdated]")
}
