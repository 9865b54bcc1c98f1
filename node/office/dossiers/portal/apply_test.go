package portal_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnErasedDossierWithAnotherFormOfItsProcedureIsAskedAbout(t *testing.T) {
	for _, procedure := range []string{"1.001193.000.00.00.H14", "KHAC"} {
		t.Run(procedure, func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.receive(map[string]any{"MaTTHC": procedure, "TenTTHC": "Đăng ký khai sinh"})
			m.erase()
			testkit.Equal(t, "doubtful rows", len(m.preview(nil, finished).Doubtful), 1)
			testkit.Equal(t, "the import", m.drop(finished), "0 added, 0 updated")
		})
	}
}

func TestAProposedAgencyThatWasRefusedIsNotProposedAgain(t *testing.T) {
	m, _, _ := newMachines(t)
	m.apply(m.preview(map[string]bool{"H04.1": false}, working), nil)
	testkit.Equal(t, "the next list", m.drop(mai), "0 added, 0 updated")
}

func TestAnUpdateKeepsWhatAColleagueSavesDuringTheImport(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(working)
	p := m.preview(nil, finished)
	m.Edit("dossiers", m.only().ID, map[string]any{"TrangThaiHoSo": "5"})
	testkit.Equal(t, "the import", m.apply(p, nil), "0 added, 0 updated")
	testkit.Equal(t, "the status and the refusals", []any{m.column("TrangThaiHoSo"), p.Rejected}, "[[5] 1]")
}

func TestEvenASureMatchIsNotLinkedUnseen(t *testing.T) {
	m, _, _ := newMachines(t)
	c, _ := m.Desk.Pack().Collection("dossiers")
	m.receive(map[string]any{c.Person.Number: "099094000124"})
	list := "Mã hồ sơ,Chủ hồ sơ,Thủ tục,Ngày tiếp nhận,Số CCCD\n" + mau + "099094000124\n"
	p := testkit.Must(m.Plan(t.Context(), []byte(list), nil))
	testkit.Equal(t, "the link is proposed", p.Lines[0].Changes[0].Take, true)
	testkit.Equal(t, "the import", m.apply(p, nil), "0 added, 0 updated")
}

func TestThePreviewPointsOutDatesThatReportsCouldNotCount(t *testing.T) {
	m, _, _ := newMachines(t)
	for row, want := range map[string]string{
		mau + "Đã giải quyết,25/11/2026":          "has no day for that",
		strings.ReplaceAll(mai, "/2026", "/2027"): "still to come",
	} {
		if p := m.preview(nil, row); len(p.Remarks) != 1 || !strings.Contains(p.Remarks[0].Reason.EN, want) {
			t.Errorf("%s has the remarks %+v, want %q", row, p.Remarks, want)
		}
	}
	testkit.Equal(t, "remarks on sound rows", m.preview(nil, finished, mai).Remarks, "[]")
}
