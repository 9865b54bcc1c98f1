package redating

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) expectAsked(want ...crdt.RecordID) (all []findings.Finding) {
	m.t.Helper()
	all = testkit.Must(findings.All(m.t.Context(), m.Part().Findings))
	var got []crdt.RecordID
	for _, f := range all {
		got = append(got, f.Records[0].ID)
	}
	if !slices.Equal(got, want) {
		m.t.Fatalf("it asks about %v, want %v", got, want)
	}
	return all
}

func TestAFutureReceiptOrEndingIsAskedAboutUntilItIsCorrectedOrItsDayComes(t *testing.T) {
	for _, field := range []string{"NgayTiepNhan", "NgayKetThucXuLy"} {
		pc := newOffice(t).add(0)
		v := pc.receive(nil)
		pc.expectAsked()
		future := values{"TrangThaiHoSo": "9", field: pc.Now().Add(2 * day).UnixMilli()}
		pc.node.Edit("dossiers", v.ID, future)
		if question := pc.expectAsked(v.ID)[0].Question.EN; !strings.Contains(question, "25/11/2026") {
			t.Errorf("the question %q lacks the day", question)
		}
		pc.node.Edit("dossiers", v.ID, values{field: pc.Now().UnixMilli()})
		pc.expectAsked()
		pc.node.Edit("dossiers", v.ID, future)
		pc.expectAsked(v.ID)
		pc.pass(2 * day)
		pc.expectAsked()
	}
}

func TestAMachineThatDoubtsItsClockCallsNoDateAFutureOne(t *testing.T) {
	o := newOffice(t)
	pc, slow := o.add(0), o.add(-3*day)
	pc.receive(nil)
	pc.meet(slow)
	slow.hearProvince(0)
	slow.expectAsked()
}
