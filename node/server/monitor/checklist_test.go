package monitor

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/sync/fleet"
)

func TestTheProvinceNamesTheOpenItemsOfAnOfficesMachines(t *testing.T) {
	type machines = []Machine
	type codes = []trouble.Code
	said := func(minute uint64, open ...trouble.Code) (m Machine) {
		const start = 30_000_000
		m.Role, m.Last.AtMin, m.Last.GotMin = "box", start+minute, start+minute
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
	newPC := said(9, trouble.Unmarked, trouble.NoSheet)
	newPC.Role = "laptop"
	laterReady := later
	laterReady.Last.Readiness = fleet.Ready
	for name, c := range map[string]struct {
		others machines
		more   codes
	}{
		"alone":               {},
		"a new PC":            {machines{newPC}, codes{trouble.NoSheet}},
		"a replaced machine":  {machines{said(1, trouble.Unmarked, trouble.NoSheet)}, codes{trouble.NoSheet}},
		"the same minute":     {machines{said(5, trouble.MarkedLost, trouble.NoLeader)}, nil},
		"machines out of use": {machines{revoked, spare}, nil},
		"a late USB drive":    {machines{carried}, nil},
		"a fast clock":        {machines{fast}, nil},
		"release 1.1.0":       {machines{older}, codes{trouble.Unready}},
		"an unknown item":     {machines{later}, codes{trouble.Unready}},
		"an optional unknown": {machines{laterReady}, nil},
		"no protection":       {machines{said(1, trouble.Unprotected, trouble.NoSheet)}, codes{trouble.Unprotected}},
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

func TestAPCDoesNotSpeakForAnOfficeWhoseMainMachineSendsNoItems(t *testing.T) {
	main, pc := Machine{Role: "box"}, Machine{Role: "laptop"}
	pc.Last.OpenItems = uint64(trouble.ItemsOf(trouble.Unmarked))
	if lacks, hasItems := reportedLacks([]Machine{main, pc}); hasItems || len(lacks) > 0 {
		t.Errorf("got %v, %v; want no items", lacks, hasItems)
	}
}

func TestAPCNamesAMarkedMainMachineThatWasLost(t *testing.T) {
	main, pc := Machine{Role: "box", CutMS: 1}, Machine{Role: "laptop"}
	pc.Last.OpenItems = uint64(trouble.ItemsOf(trouble.MarkedLost, trouble.Unmarked))
	if lacks, _ := reportedLacks([]Machine{main, pc}); !slices.Equal(lacks, []trouble.Code{trouble.MarkedLost}) {
		t.Errorf("got %v; want only the lost marked machine", lacks)
	}
}
