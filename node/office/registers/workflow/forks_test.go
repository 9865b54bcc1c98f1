package workflow_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// duringAFork lets the chairman act on a machine that was put back, and then the deputy on a PC that has seen that.
// It ends the fork, and returns what the deputy had left. With isNew, the record itself belongs to the losing history.
func duringAFork(a *record, isNew bool, first, second action) (b *record, saw values) {
	putBack, log := a.node.Image(), a.node.Log()
	a.node.Create("petitions", values{"NoiDung": "forgotten"})
	province := a.elsewhere().node
	if a.node = putBack(); isNew {
		said := a.view().Values
		delete(said, a.c.CodeField)
		a.id = a.node.Create(a.c.ID, said)
	}
	a.world.Advance(time.Minute)
	first(a, chairman)
	b = a.elsewhere()
	a.world.Advance(time.Minute)
	second(b, deputy)
	saw = b.decided()
	for _, n := range []*testkit.Node{a.node, b.node} {
		testkit.Check(a.t, n.GiveWay(testkit.Must(province.Segment(log, 0, 0))))
		a.world.Push(province, n)
	}
	a.meet(b)
	return b, saw
}

func TestChoosingAColleaguesWorkAfterAForkLeavesWhatSheHad(t *testing.T) {
	rename := form(values{"ChuHoSo": "Vàng Thị Thu"})
	correct := func(said values) action {
		return func(r *record, me auth.Officer) {
			testkit.Check(r.t, r.store(me, engine.Change{Collection: r.c.ID, Record: &r.id, Values: said}))
		}
	}
	for name, c := range map[string]struct {
		start         func(*testing.T) *record
		first, second action
	}{
		"all steps":           {unpaid, rename, both(step("process", nil), both(finish, step("hand-over", nil)))},
		"further steps":       {unpaid, step("process", nil), finish},
		"a signature":         {held, step("submit", nil), sign},
		"sending back":        {held, step("submit", nil), sendBack},
		"after an extension":  {held, extend, withdraw},
		"another holder":      {held, reassign, step("assign", values{"GiaoCho": "lan"})},
		"a corrected fee":     {unpaid, pay, correct(values{"Phi": int64(15000)})},
		"a redated fee":       {unpaid, pay, correct(values{"NgayThuPhi": in(-day)})},
		"a reworded document": {draft, reword, sign},
		"an issued document":  {draft, sign, issue},
	} {
		for age, isNew := range map[string]bool{"new record": true, "older record": false} {
			t.Run(name+", "+age, func(t *testing.T) {
				a := c.start(t)
				b, saw := duringAFork(a, isNew, c.first, c.second)
				if len(b.view().Disputes) > 0 {
					testkit.Check(t, b.choose(deputy, deputy))
					a.meet(b)
				}
				testkit.Equal(t, "the record", a.decided(), saw)
				testkit.Equal(t, "the remaining disputes", len(a.view().Disputes), 0)
			})
		}
	}
}
