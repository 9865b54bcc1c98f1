package watch

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/internal/base/trouble"
	"github.com/vungxa/vungxa/node/watch"
	"github.com/vungxa/vungxa/sync/fleet"
)

func TestTheProvinceNamesTheOpenItemsOfAnOfficesMachines(t *testing.T) {
	type machines = []watch.Machine
	type codes = []trouble.Code
	said := func(minute uint64, open ...trouble.Code) (m watch.Machine) {
		const start = 30_000_000
		m.Last.AtMin, m.Last.GotMin = start+minute, start+minute
		m.Last.Readiness, m.Last.OpenItems = fleet.Unready, uint64(trouble.ItemsOf(open...))
		return m
	}
	lost := said(5, trouble.MarkedLost)
	stale := said(9, trouble.Unmarked)
	revoked, spare, carried, older, later, fast := stale, stale, stale, stale, lost, said(1, trouble.Unmarked)
	revoked.CutMS, spare.NotInUse, older.Last.OpenItems = 1, true, 0
	carried.Last.AtMin -= 1000
	fast.Last.AtMin += 60
	later.Last.OpenItems |= 1 << 40
	laterReady := later
	laterReady.Last.Readiness = fleet.Ready
	for name, c := range map[string]struct {
		others machines
		more   codes
	}{
		"alone":               {},
		"a PC that is off":    {machines{said(1, trouble.Unmarked, trouble.NoSheet)}, codes{trouble.NoSheet}},
		"the same minute":     {machines{said(5, trouble.MarkedLost, trouble.NoLeader)}, nil},
		"machines out of use": {machines{revoked, spare}, nil},
		"a late USB drive":    {machines{carried}, nil},
		"a fast clock":        {machines{fast}, nil},
		"release 1.1.0":       {machines{older}, codes{trouble.Unready}},
		"an unknown item":     {machines{later}, codes{trouble.Unready}},
		"an optional unknown": {machines{laterReady}, nil},
		"an unprotected PC":   {machines{said(1, trouble.Unprotected, trouble.NoSheet)}, codes{trouble.Unprotected}},
	} {
		all, want := append(c.others, lost), append(codes{trouble.MarkedLost}, c.more...)
		for range 2 {
			slices.Reverse(all)
			if got, _ := reportedLacks(all); !slices.Equal(trouble.Causes(got), want) {
				t.Errorf("%s: got %v; want %v", name, got, want)
			}
		}
	}
}

func TestAPCsItemsAboutItsOfficeExpireWhileAnOlderMainMachineIsHeard(t *testing.T) {
	for daysOff, counts := range map[uint64]bool{0: true, 3: true, 4: false} {
		var main, pc watch.Machine
		pc.Last.AtMin, pc.Last.OpenItems = 30_000_000, uint64(trouble.ItemsOf(trouble.NoLeader))
		main.Last.AtMin = pc.Last.AtMin + daysOff*24*60
		pc.Last.GotMin, main.Last.GotMin = pc.Last.AtMin, main.Last.AtMin
		lacks, hasItems := reportedLacks([]watch.Machine{main, pc})
		if hasItems != counts || slices.Contains(lacks, trouble.NoLeader) != counts {
			t.Errorf("after %d days: got %v, %v", daysOff, lacks, hasItems)
		}
	}
}
