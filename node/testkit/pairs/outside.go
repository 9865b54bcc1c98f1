package pairs

import (
	"fmt"
	"path"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/server/citizens/lookup"
	"github.com/vungxa/vungxa/node/testkit"
)

// The facts that the citizen reads in the look-up.
const (
	citizenState = "citizen.state"
	citizenDue   = "citizen.due"
)

// lookFromOutside sends the office's entries to the province, and returns what the province and the citizen then see of
// the primary record. It returns nothing for a subject without a workflow.
func (r *run) lookFromOutside() view {
	v, address := view{}, r.records[primary]
	if address == "" {
		return v
	}
	c, _ := r.machines[0].Pack().Collection(strings.Split(address, "/")[1])
	if len(c.Moves) == 0 {
		return v
	}
	w := r.worlds[len(r.machines)]
	if w.province == nil {
		w.province = r.Open(provinceCopy)
	}
	push(r.t, r.Scope, r.machines[0], w.province)
	record, err := w.province.Engine.Get(r.t.Context(), c.ID, testkit.Must(crdt.ParseRecordID(path.Base(address))))
	if node.CodeOf(err) == node.NotFound {
		return v
	}
	testkit.Check(r.t, err)
	u := r.user(0)
	_, ended, _ := c.Fact(record.Values)
	u.show(v, "province.status", record.Values[c.StatusField])
	u.show(v, "province.holder", record.Values[c.AssignedField])
	u.show(v, "province.ended", ended != nil)
	u.show(v, "province.undecided", record.Conflicts)
	if c.ID == slipcode.Dossiers && !record.Edited {
		progress := lookup.ProgressOf(c, record, r.Now())
		v[citizenState] = fmt.Sprint(progress.State)
		u.show(v, citizenDue, !progress.Due.IsZero())
	}
	return v
}

// misleadsCitizen reports whether an open question hides a hand-over that both machines have made, or announces a
// result that one of them doesn't have.
func (m merge) misleadsCitizen() bool {
	const status, ready, handedOver = primary + ".TrangThaiHoSo", "9", "10"
	state, told := m.outside[citizenState]
	a, b := m.sides[0][status], m.sides[1][status]
	if told && a == handedOver && b == handedOver {
		return state != fmt.Sprint(lookup.HandedOver)
	}
	isDisputed := strings.Contains(m.outside["province.undecided"], "TrangThaiHoSo")
	return isDisputed && state == fmt.Sprint(lookup.Ready) && (a != ready || b != ready)
}
