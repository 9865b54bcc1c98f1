package registers_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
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

func TestAReceiptThatWasMistypedIsCorrectedOnTheDayOfEntry(t *testing.T) {
	t.Run("a petition", func(t *testing.T) {
		r := newRecord(t, "petitions", values{"NoiDung": "Rác", "TrangThai": "received"}, clerk, chairman)
		received := r.c.KPI.Received
		testkit.Check(t, r.edit(clerk, values{received: in(-60 * day)}))
		testkit.Check(t, r.edit(clerk, values{received: in(-day)}))
		due := r.view().Values[r.c.KPI.Due].(int64)
		if r.wantDeadlines(due, due); due < in(0) {
			t.Error("the deadline hasn't followed the receipt")
		}
	})
	t.Run("a dossier, in two saves", func(t *testing.T) {
		r := newRecord(t, "dossiers", values{
			"MaTTHC": birth, "ChuHoSo": "Thử", "TrangThaiHoSo": "2", "NgayTiepNhan": in(-31 * day), "NgayHenTra": in(-30 * day),
		}, clerk, chairman)
		testkit.Check(t, r.edit(clerk, values{"NgayTiepNhan": in(0)}))
		testkit.Check(t, r.edit(clerk, values{"NgayHenTra": in(day)}))
		r.wantDeadlines(in(day), in(day))
	})
}
