package monitor

import (
	"slices"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/fleet"
)

// lacks returns the open items of an office's checklist, some of them repeatedly. The records of its officers are
// counted only if its main machine sends no items. Release 1.1.0 sends none.
func (a *Attention) lacks(machines []Machine, staff []engine.Placed) ([]trouble.Code, error) {
	lacks, hasItems := reportedLacks(machines)
	if hasItems {
		return lacks, nil
	}
	items, err := signin.StaffItems(&officers.Office{Engine: oneOffice{a.Unfiltered, staff}, Pack: a.Pack, Now: a.Now})
	for _, item := range items {
		if !item.Done {
			lacks = append(lacks, item.Lack)
		}
	}
	return lacks, err
}

// reportedLacks returns what each machine in use says of itself, and what the main machine says of the office. While a
// replaced main machine isn't revoked yet, the newer heartbeat counts. If the main machine itself is lost, only the PCs
// can say that it was marked.
func reportedLacks(machines []Machine) (lacks []trouble.Code, hasItems bool) {
	add := func(items trouble.Items, ofOffice bool) (complete bool) {
		open, complete := items.Codes()
		for _, code := range open {
			if trouble.Of(code).OfOffice == ofOffice {
				lacks = append(lacks, code)
			}
		}
		return complete
	}
	var newest trouble.Items
	var newestMin uint64
	var hasMain, markedLost bool
	for _, m := range machines {
		if m.CutMS != 0 || m.NotInUse {
			continue
		}
		items := trouble.Items(m.Last.OpenItems)
		if complete := add(items, false); !complete && m.Last.Readiness == fleet.Unready {
			lacks = append(lacks, trouble.Unready)
		}
		open, _ := items.Codes()
		hasMain, markedLost = hasMain || m.Role == "box", markedLost || slices.Contains(open, trouble.MarkedLost)
		atMin := min(m.Last.Dated().AtMin, m.Last.GotMin) // A clock that is ahead makes nothing newer.
		switch {
		case items == 0 || m.Role != "box":
		case newest == 0 || atMin > newestMin:
			newest, newestMin = items, atMin
		case atMin == newestMin: // Their order is unknown, so only what both say is sure.
			newest &= items
		}
	}
	add(newest, true)
	if !hasMain && markedLost {
		lacks = append(lacks, trouble.MarkedLost)
	}
	return lacks, newest != 0
}

// oneOffice shows package officers only the officers of one commune.
type oneOffice struct {
	officers.Engine
	records []engine.Placed
}

func (o oneOffice) EachPlaced(_ string, f func(engine.Placed) error) (err error) {
	for i := 0; i < len(o.records) && err == nil; i++ {
		err = f(o.records[i])
	}
	return err
}
