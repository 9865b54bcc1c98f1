package overview_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/fleet"
)

func TestAMachineIsCompleteOnlyUpToWhatHasArrived(t *testing.T) {
	now := time.Date(2026, 11, 2, 9, 0, 0, 0, time.UTC)
	daysAgo := func(days int) int64 { return now.AddDate(0, 0, -days).UnixMilli() }
	beat := func(days int, saves uint64) fleet.Heard {
		measured := fleet.Beat{AtMin: uint64(daysAgo(days) / 60_000), Saves: saves}
		return fleet.Heard{Beat: measured, Number: 1, GotMin: uint64(now.Unix() / 60)}
	}
	direct := beat(9000, 10)
	direct.Direct = true
	for name, c := range map[string]struct {
		connected      bool
		last           fleet.Heard
		newestMS, want int64
	}{
		"connected":                      {true, beat(0, 10), daysAgo(5), daysAgo(0)},
		"connected, with saves to come":  {true, beat(0, 11), daysAgo(5), daysAgo(5)},
		"a USB drive that was just read": {false, beat(3, 10), daysAgo(5), daysAgo(3)},
		"one with a save after its beat": {false, beat(3, 9), daysAgo(2), daysAgo(2)},
		"a program that sends no beats":  {false, fleet.Heard{}, daysAgo(5), daysAgo(5)},
		"a direct beat by a slow clock":  {false, direct, daysAgo(5), daysAgo(0)},
		"a save from the future":         {false, beat(3, 10), daysAgo(-30), daysAgo(3)},
	} {
		m := overview.Machine{Connected: c.connected}
		held := engine.Device{Entries: 10, NewestEntryMS: &c.newestMS, LastHeardMS: new(daysAgo(0))}
		m.Hear(held, fleet.Machine{Last: c.last, TouchMS: daysAgo(0)}, now)
		if m.CompleteMS != c.want {
			t.Errorf("%s: complete until %v, want %v", name, time.UnixMilli(m.CompleteMS), time.UnixMilli(c.want))
		}
	}
}
