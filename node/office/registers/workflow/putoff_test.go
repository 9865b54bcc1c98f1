package workflow_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnEarlierSaveGivesNoClerkTheRightToPutOffAFirstDeadline(t *testing.T) {
	for name, c := range map[string]struct {
		first values
		field string
	}{
		"an emptied receipt":           {values{"NgayTiepNhan": nil}, "NgayHenTra"},
		"and the first due date":       {values{"NgayTiepNhan": nil}, "HenTraLanDau"},
		"an impossible due date":       {values{"NgayHenTra": in(-day)}, "NgayHenTra"},
		"an impossible first due date": {values{"HenTraLanDau": in(-day)}, "HenTraLanDau"},
	} {
		t.Run(name, func(t *testing.T) {
			r := overdueDossier(t)
			testkit.Check(t, r.edit(clerk, c.first))
			r.after(21 * day)
			said := values{c.field: in(30 * day), "NgayTiepNhan": in(0)}
			if got := refusal(t, r.edit(clerk, said)); got != c.field {
				t.Errorf("refused at %q, want %q", got, c.field)
			}
			said[c.field] = in(day)
			testkit.Check(t, r.edit(clerk, said))
			r.wantDeadlines(in(day), in(day))
		})
	}
}

func TestAnotherProcedureCountsFromTheEarliestReceipt(t *testing.T) {
	r := newDossier(t, clerk, chairman).after(2 * day)
	testkit.Check(t, r.edit(clerk, values{"NgayTiepNhan": in(2 * day)}))
	testkit.Check(t, r.edit(clerk, values{"MaTTHC": parentage}))
	r.wantDeadlines(in(3*day), in(3*day))
}

func TestOnlyWhoEnteredALatePetitionTodayGainsTimeByCorrectingItsReceipt(t *testing.T) {
	for _, by := range []auth.Officer{clerk, specialist} {
		t.Run(by.Name, func(t *testing.T) {
			said := values{"NoiDung": "Rác", "TrangThai": "received"}
			r := newRecord(t, "petitions", said, clerk, specialist, chairman)
			r.id = testkit.Must(r.node.Save(t.Context(), engine.Save{
				Officer: clerk.Name, Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: r.c.ID, Values: said}},
			}))[0]
			received := r.c.KPI.Received
			testkit.Check(t, r.edit(clerk, values{received: in(-60 * day)}))
			testkit.Check(t, r.edit(by, values{received: in(-day)}))
			state := facts.Stored(r.c, r.view().Values)
			if *state.Due < in(0) {
				t.Error("the deadline hasn't followed the receipt")
			}
			if onTime := *state.FirstDue > in(0); onTime != (by.ID == clerk.ID) {
				t.Errorf("it is on time: %t", onTime)
			}
		})
	}
}

func TestALateDossierThatWasEnteredTodayKeepsItsFirstDeadline(t *testing.T) {
	r := newRecord(t, "dossiers", values{
		"MaTTHC": birth, "ChuHoSo": "Thử", "TrangThaiHoSo": "2", "NgayTiepNhan": in(-31 * day), "NgayHenTra": in(-30 * day),
	}, clerk, chairman)
	testkit.Check(t, r.edit(clerk, values{"NgayTiepNhan": in(0)}))
	if got := refusal(t, r.edit(clerk, values{"NgayHenTra": in(day)})); got != "NgayHenTra" {
		t.Errorf("refused at %q, want the due date", got)
	}
	testkit.Check(t, r.edit(clerk, values{"MaTTHC": parentage, "NgayTiepNhan": in(-day)}))
	r.wantDeadlines(in(-30*day), in(-30*day))
}
