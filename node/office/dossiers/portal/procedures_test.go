package portal_test

import (
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	copyName                      = "Chứng thực bản sao từ bản chính giấy tờ do cơ quan của Việt Nam cấp"
	certifiedCopy, extract, other = "2.000815", "2.000635", "KHAC"
)

// copyRow is a row without a due date, whose procedure the catalogue words otherwise.
func copyRow(serial int) string {
	return fmt.Sprintf("H04.1-261126-1%03d,Lò Thị Mai,%s,26/11/2026 08:00,Đã tiếp nhận", serial, copyName)
}

// mean imports some rows, and says that copyName means a code.
func (m *machine) mean(code string, rows ...string) string {
	m.Procedures = map[string]string{copyName: code}
	defer func() { m.Procedures = nil }()
	return m.drop(rows...)
}

func (m *machine) wantCodes(when string, want ...string) {
	m.t.Helper()
	if got := m.column("MaTTHC"); !slices.Equal(got, want) {
		m.t.Errorf("%s: the procedures are %v, want %v", when, got, want)
	}
	for _, r := range m.All("dossiers") {
		if v := testkit.Must(m.Get(m.t.Context(), "dossiers", r.ID)); len(v.Conflicts) > 0 {
			m.t.Errorf("%s: a dossier has conflicts in %v", when, v.Conflicts)
		}
	}
}

func (m *machine) planFile(name string) *portal.Plan {
	now := m.Desk.Now().AddDate(0, 0, 10)
	m.Desk.Now = func() time.Time { return now }
	content := testkit.Must(os.ReadFile("testdata/" + name))
	return testkit.Must(m.Plan(m.t.Context(), content, map[string]bool{"H04.12": true}))
}

func TestAListWithoutHandOverDaysOrReasonsMakesNoWrongData(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(mau+"Dừng xử lý,25/11/2026,24/11/2026 10:00", strings.Replace(mai, "Đã tiếp nhận", "Yêu cầu bổ sung", 1))
	m.apply(m.planFile("portal-without-day-of-handover.csv"), nil)
	if got, want := m.column("TrangThaiHoSo"), []string{"10", "10", "10", "10", "5", "8"}; !slices.Equal(got, want) {
		t.Fatalf("the statuses are %v, want %v", got, want)
	}
	for _, r := range m.All("dossiers") {
		v := testkit.Must(m.Get(t.Context(), "dossiers", r.ID))
		if len(v.Flags) > 0 || v.Values["NgayTra"] != nil {
			t.Errorf("a dossier has the warnings %v and was handed over at %v", v.Flags, v.Values["NgayTra"])
		}
		if next := testkit.Must(m.Desk.Next(v)); next != nil && next.ID == "hand-over" {
			t.Errorf("a dossier of status %v is offered for handing over", v.Values["TrangThaiHoSo"])
		}
	}
	if ready := testkit.Must(m.Desk.Work(t.Context(), reception.Officer{}, "ready", 10)); ready.Total != 0 {
		t.Errorf("%d dossiers are due for handing over", ready.Total)
	}
}

func TestAListWithoutDaysOfEndingMakesNoWrongData(t *testing.T) {
	m, _, _ := newMachines(t)
	list := "Mã hồ sơ,Chủ hồ sơ,Thủ tục,Ngày tiếp nhận,Trạng thái\n" + mau + "Đã giải quyết\n" +
		"H04.1-261126-0001,Lò Thị Mai,Đăng ký kết hôn,26/11/2026 08:00,Đã trả\n"
	p := testkit.Must(m.Plan(t.Context(), []byte(list), nil))
	if got := m.apply(p, nil); got != "2 added, 0 updated" || len(p.Remarks) != 2 {
		t.Fatalf("%s, with the remarks %v; want two of each", got, p.Remarks)
	}
	for _, r := range m.All("dossiers") {
		if v := testkit.Must(m.Get(t.Context(), "dossiers", r.ID)); len(v.Flags) > 0 {
			t.Errorf("a dossier of status %v has the warnings %v", v.Values["TrangThaiHoSo"], v.Flags)
		}
	}
}

func TestAMeaningOverrulesTheCataloguesOwnMatch(t *testing.T) {
	m, _, _ := newMachines(t)
	m.Procedures = map[string]string{"Đăng ký kết hôn": extract}
	m.drop(mai)
	m.wantCodes("with the answer", extract)
	m.Procedures = nil
	m.drop(strings.Replace(mai, "-0001", "-0002", 1))
	m.wantCodes("in the next list", extract, extract)
	m.drop(strings.Replace(mai, "-0001,Lò Thị Mai,", "-0003,Lò Thị Mai,1.000894 - ", 1))
	m.wantCodes("with a code in the row", "1.000894", extract, extract)
}

func TestThePreviewProposesProceduresForWrittenNames(t *testing.T) {
	m, _, _ := newMachines(t)
	p := m.planFile("portal-certification-worded-otherwise.csv")
	if len(p.Names) != 2 {
		t.Fatalf("the names are %+v, want two", p.Names)
	}
	if n := p.Names[0]; n.Text != copyName || n.New != 3 || n.Answered || n.Proposals[0].Code != certifiedCopy {
		t.Errorf("the first name is %+v", n)
	}
	if n := p.Names[1]; n.New != 1 || !strings.Contains(n.Proposals[0].Name, "hạn giấy phép xây dựng") {
		t.Errorf("the second name is %+v", n)
	}
	m.apply(p, nil)
	m.wantCodes("without an answer", other, other, other, other)
}

func TestAMeaningIsRememberedAndChangesOnlyTheCode(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.drop(copyRow(1))
	box.Edit("dossiers", box.only().ID, map[string]any{"Phi": int64(5000), "TenTre": "Lò Văn Bé"})
	want := maps.Clone(box.only().Values)
	want["MaTTHC"] = certifiedCopy
	if got := box.mean(certifiedCopy, copyRow(1)); got != "0 added, 1 updated" {
		t.Errorf("the answer: %s", got)
	}
	if got := box.only().Values; !reflect.DeepEqual(got, want) {
		t.Errorf("the dossier is\n%v, want\n%v", got, want)
	}
	sync()
	shouted := strings.ToUpper(copyRow(2))
	if n := laptop.preview(nil, shouted).Names; len(n) != 1 || !n[0].Answered || n[0].Code != certifiedCopy {
		t.Errorf("the other machine's preview has %+v", n)
	}
	if got := laptop.drop(shouted); got != "1 added, 0 updated" {
		t.Errorf("the next list: %s", got)
	}
	laptop.wantCodes("after the next list", certifiedCopy, certifiedCopy)
	if got := laptop.column("NgayHenTra"); !slices.Equal(got, []string{"<nil>", "<nil>"}) {
		t.Errorf("the deadlines are %v, want none", got)
	}
	before := laptop.Position()
	if laptop.mean(certifiedCopy, shouted); laptop.Position() != before {
		t.Error("the same answer was saved again")
	}
}

func TestAMeaningCanBeCorrectedAndLeavesTypedCodesAlone(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(copyRow(1))
	m.Edit("dossiers", m.only().ID, map[string]any{"MaTTHC": extract})
	m.mean(extract, copyRow(2), copyRow(3))
	m.mean(certifiedCopy, copyRow(3))
	m.wantCodes("corrected", extract, certifiedCopy, certifiedCopy)
	m.mean("", copyRow(3))
	m.drop(copyRow(4))
	m.wantCodes("taken back", extract, other, other, other)

	m.Procedures = map[string]string{copyName: "9.999999"}
	if _, err := m.Plan(t.Context(), []byte(columns+copyRow(1)), nil); node.CodeOf(err) != node.Invalid {
		t.Errorf("an unknown code gives %v", err)
	}
}

func TestMeaningsOnMachinesThatAreApart(t *testing.T) {
	t.Run("only one explains", func(t *testing.T) {
		box, laptop, sync := newMachines(t)
		box.mean(certifiedCopy, copyRow(1))
		laptop.drop(copyRow(1), copyRow(2))
		sync()
		box.wantCodes("after the sync", certifiedCopy, other)
		box.drop(mai)
		box.wantCodes("after any next list", "1.000894", certifiedCopy, certifiedCopy)
	})
	t.Run("both say the same", func(t *testing.T) {
		box, laptop, sync := newMachines(t)
		box.mean(certifiedCopy, copyRow(1))
		laptop.mean(certifiedCopy, copyRow(1), copyRow(2))
		sync()
		box.wantCodes("after the sync", certifiedCopy, certifiedCopy)
	})
	for _, settled := range []string{certifiedCopy, extract} {
		t.Run("they differ, and she settles on "+settled, func(t *testing.T) {
			box, laptop, sync := newMachines(t)
			box.mean(certifiedCopy, copyRow(1))
			laptop.mean(extract, copyRow(1), copyRow(2))
			sync()
			if n := box.preview(nil, copyRow(1)).Names; len(n) != 1 || n[0].Answered || n[0].Stored != 2 {
				t.Errorf("the preview has %+v, want the question again", n)
			}
			box.mean(settled, copyRow(1))
			sync()
			laptop.drop(copyRow(3))
			laptop.wantCodes("settled", settled, settled, settled)
		})
	}
}
