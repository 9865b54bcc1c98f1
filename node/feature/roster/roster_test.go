package roster

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/fleet"
)

var now = time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)

func minutesAgo(n int64) int64 { return now.UnixMilli() - n*60_000 }

func heartbeat(madeMS, cameMS int64) (m fleet.Machine) {
	m.Last.AtMin, m.Last.GotMin = uint64(madeMS/60_000), uint64(cameMS/60_000)
	return m
}

func TestLastHeardIsTheNewestBelievableSign(t *testing.T) {
	for name, c := range map[string]struct {
		contact, save int64
		heartbeats    fleet.Machine
		want          int64
	}{
		"nothing has come":                 {},
		"a contact":                        {contact: minutesAgo(5), save: minutesAgo(9), want: minutesAgo(5)},
		"a relayed save":                   {contact: minutesAgo(9), save: minutesAgo(5), want: minutesAgo(5)},
		"a save from a slightly fast PC":   {save: minutesAgo(-3), want: minutesAgo(0)},
		"a save from tomorrow":             {contact: minutesAgo(9), save: minutesAgo(-1440), want: minutesAgo(9)},
		"a heartbeat that came late":       {heartbeats: heartbeat(minutesAgo(900), minutesAgo(1)), want: minutesAgo(900)},
		"a heartbeat after a dead battery": {heartbeats: heartbeat(60_000, minutesAgo(7)), want: minutesAgo(7)},
	} {
		held := engine.Device{LastHeardMS: &c.contact, NewestEntryMS: &c.save}
		if got := LastHeard(held, c.heartbeats, now); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

func TestAllLastHeardHasMachinesWithOnlySavesOrOnlyHeartbeats(t *testing.T) {
	saves, both, beats := crdt.Device{1}, crdt.Device{2}, crdt.Device{3}
	held := []engine.Device{
		{Device: saves, NewestEntryMS: new(minutesAgo(1))}, {Device: both, NewestEntryMS: new(minutesAgo(9))},
	}
	heartbeats := map[crdt.Device]fleet.Machine{both: {TouchMS: minutesAgo(2)}, beats: {TouchMS: minutesAgo(3)}}
	want := map[crdt.Device]int64{saves: minutesAgo(1), both: minutesAgo(2), beats: minutesAgo(3)}
	if got := AllLastHeard(held, heartbeats, now); !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestUnheardDependsOnWhetherThePeriodHasEnded(t *testing.T) {
	all := []Colleague{
		{"never", 0, 0}, {"from tomorrow", minutesAgo(-1440), 0}, {"a drive from yesterday", minutesAgo(1), 86_400_000},
		{"half an hour ago", minutesAgo(30), 0}, {"connected", minutesAgo(0), 0},
	}
	for endsIn, unheard := range map[time.Duration]int{-72 * time.Hour: 2, -10 * time.Minute: 4, 72 * time.Hour: 3} {
		if got := Unheard(all, now.Add(endsIn), now); !slices.Equal(got, all[:unheard]) {
			t.Errorf("a period that ends in %v: got %v, want %v", endsIn, got, all[:unheard])
		}
	}
}

func TestAMachineIsCompleteOnlyUpToItsNewestSaveWhileDeclaredOnesAreMissing(t *testing.T) {
	held := engine.Device{Entries: 5, NewestEntryMS: new(minutesAgo(900))}
	last := heartbeat(minutesAgo(60), minutesAgo(1)).Last
	for saves, want := range map[uint64][2]int64{5: {60, 0}, 6: {900, 900}} {
		last.Saves = saves
		for i, connected := range []bool{false, true} {
			if got := CompleteUntil(held, last, connected, now); got != minutesAgo(want[i]) {
				t.Errorf("%d saves, connected %t: got %d, want %d minutes ago", saves, connected, got, want[i])
			}
		}
	}
}
