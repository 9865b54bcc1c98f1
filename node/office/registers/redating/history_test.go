package redating

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) saveTimes(v *engine.View) []SaveTime {
	history := testkit.Must(m.node.History(m.t.Context(), v.Collection, v.ID, "", engine.MaxPage))
	return testkit.Must(m.SaveTimes(m.t.Context(), v.ID, history.Saves))
}

func TestHistoryHasUncertainAndThenCorrectedTimes(t *testing.T) {
	o := newOffice(t)
	pc, leaders := o.add(0), o.add(0)
	v := pc.receive(nil)
	equal(t, "with a right clock", len(pc.saveTimes(v)), 0)
	o.pass(4 * day)
	pc.answer(-3 * day)
	finished := o.Now().UnixMilli()
	pc.move(v, "finish", nil)
	pc.answer(0)
	pc.meet(leaders)
	equal(t, "before the decision", leaders.saveTimes(v), []SaveTime{{Uncertain: true}, {}})
	leaders.acceptAll()
	pc.meet(leaders)
	equal(t, "after it", pc.saveTimes(v), []SaveTime{{Redates: true}, {CorrectedMS: finished}, {}})
}

func TestKeptTimeIsNoLongerUncertain(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.answer(-3 * day)
	v := pc.receive(nil)
	pc.decideAll(DateDecision{Keep: true})
	equal(t, "times", pc.saveTimes(v), []SaveTime{{}})
}
