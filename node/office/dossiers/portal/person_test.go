package portal_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/portal"
)

// stranger is another person's row under the code of Mẫu's dossier.
const stranger = code + ",Lò Thị Mai,Đăng ký kết hôn,26/11/2026 08:00,Đã giải quyết,30/11/2026,27/11/2026 10:00"

func isProposed(line portal.Line) bool {
	return slices.ContainsFunc(line.Changes, func(c portal.Change) bool { return c.Take })
}

func TestAnotherPersonsRowChangesNoDossierUnlessItIsChosen(t *testing.T) {
	for name, begin := range map[string]func(*machine){
		"imported":      func(m *machine) { m.drop(working) },
		"received here": func(m *machine) { m.receive(map[string]any{"MaTrenCong": code}) },
		"renamed here": func(m *machine) {
			m.drop(working)
			m.Edit("dossiers", m.only().ID, map[string]any{"ChuHoSo": "Nông Văn Đúng"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			begin(m)
			before, p := m.only(), m.preview(nil, stranger)
			if len(p.Lines) != 1 || p.Lines[0].Doubt != portal.OtherPerson || isProposed(p.Lines[0]) {
				t.Errorf("the lines are %+v, want one that is doubted and not proposed", p.Lines)
			}
			if m.apply(p, nil); !reflect.DeepEqual(m.only().Values, before.Values) {
				t.Fatalf("without a choice the dossier is\n%v, want\n%v", m.only().Values, before.Values)
			}
			if left := m.All("portal_left_out"); len(left) != 1 || left[0].Values["DaXong"] == true {
				t.Errorf("the rows left out are %v, want one that is open", left)
			}
			choice := portal.Choice{Row: 2, ID: before.ID.String(), Version: before.Version, Fields: []string{"ChuHoSo"}}
			m.apply(m.preview(nil, stranger), []portal.Choice{choice})
			if got := m.only().Values["ChuHoSo"]; got != "Lò Thị Mai" {
				t.Errorf("after her choice the applicant is %v", got)
			}
			if left := m.All("portal_left_out"); len(left) != 1 || left[0].Values["DaXong"] != true {
				t.Errorf("after her choice the rows left out are %v, want one that is settled", left)
			}
		})
	}
}

func TestOnlyAnotherPersonUnderTheSameCodeIsDoubted(t *testing.T) {
	o := newOffice(t)
	o.receive(map[string]any{"MaTrenCong": code})
	for person, isDoubted := range map[string]bool{
		"NONG VAN MAU,": false, "Nông Văn Mậu,": false, "Nôngvăn Mẫu,": false, "Nông Văn Mẫuu,": false,
		"Nông Văn Muẫ,": false, "Nùng Văn Mẫu,": false, "Nông Mẫu,": false, ",": false,
		"Nông Văn Mẫu (ủy quyền),": false, "Lò Thị Mai,4090000001": false, "Nông Văn Mẫu,085123456": false,
		"Nông Văn Mẫu,000000000000": false, "Nông Văn Mẫu,C1234567": false,

		"Lò Thị Mai,": true, "Nông Văn Đúng,": true, "Nông Thị Mẫu,": true, "Hoàng Văn Mẫu,": true,
		"Nông Văn Mậu Tài,": true, "Nùng Văn Mẫu,004090000002": true, "Nông Văn Mẫu,004090000002": true,
		"Nông Văn Mẫu,4090000002": true, ",004090000002": true,
	} {
		lines := o.compare(strings.Join([]string{code, person, "Đăng ký khai sinh,23/11/2026,Đang xử lý"}, ",")).Lines
		if len(lines) != 1 || (lines[0].Doubt != "") != isDoubted || isProposed(lines[0]) == isDoubted {
			t.Errorf("%q: the lines are %+v, want a doubt: %t", person, lines, isDoubted)
		}
	}
}

func TestAFillerInPlaceOfANumberMakesNoTwoPeopleOne(t *testing.T) {
	o := newOffice(t)
	o.receive(map[string]any{"MaTrenCong": code, "MaDoiTuong": "111111111111"})
	lines := o.compare(code + ",Lò Thị Mai,111111111111,Đăng ký khai sinh,23/11/2026,Đang xử lý").Lines
	if len(lines) != 1 || lines[0].Doubt != portal.OtherPerson {
		t.Errorf("the lines are %+v, want one that is doubted", lines)
	}
}

func TestADoubtedRowWithoutItsDayOfEndingIsPointedOut(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(working)
	p := m.preview(nil, code+",Lò Thị Mai,Đăng ký khai sinh,23/11/2026 08:00,Đã giải quyết,25/11/2026")
	if len(p.Remarks) != 1 {
		t.Errorf("the remarks are %+v, want one about the day of ending", p.Remarks)
	}
}

func TestANamesakesRowIsAskedAboutOnce(t *testing.T) {
	for name, c := range map[string]struct{ cells, takes string }{
		"another number":              {cells: "004090000002,Đăng ký khai sinh"},
		"another procedure":           {cells: ",Đăng ký kết hôn"},
		"his number, for another one": {cells: "004090000001,Đăng ký kết hôn"},
		"a procedure of longer name":  {cells: ",Đăng ký khai sinh có yếu tố nước ngoài"},
		"both":                        {cells: "004090000002,Đăng ký kết hôn"},
		"both, taking the number":     {cells: "004090000002,Đăng ký kết hôn", takes: "MaDoiTuong"},
	} {
		t.Run(name, func(t *testing.T) {
			box, laptop, sync := newMachines(t)
			box.receive(map[string]any{"MaTrenCong": code})
			list := func(status string) string {
				return headings + code + ",Nông Văn Mẫu," + c.cells + ",23/11/2026," + status + "\n"
			}
			box.click(box.read(list("Đã trả")))
			want(t, "the status without an answer", box.column("TrangThaiHoSo"), []string{"2"})
			p := box.read(list("Đang xử lý"))
			want(t, "the doubt", p.Lines[0].Doubt, portal.OtherPerson)
			choice := sameDossier(p.Lines[0])
			choice.Fields = append(choice.Fields, c.takes)
			box.click(p, choice)
			sync()
			laptop.click(laptop.read(list("Đã trả")))
			want(t, "the status after her answer", laptop.column("TrangThaiHoSo"), []string{"10"})
			want(t, "the procedure", laptop.column("MaTTHC"), []string{"1.001193"})
		})
	}
}

func TestAnUnknownWordingOfAProcedureIsNoDoubt(t *testing.T) {
	o := newOffice(t)
	o.receive(map[string]any{"MaTrenCong": code})
	want(t, "the lines", proposed(o.compare(code+",Nông Văn Mẫu,,Làm giấy cho cháu,23/11/2026,Đang xử lý")),
		[]string{"code//true"})
}

func TestAnEqualNumberAloneJoinsNobody(t *testing.T) {
	m, _, _ := newMachines(t)
	m.receive(nil)
	m.click(m.read(headings + code + ",Lò Thị Mai,004090000001,Đăng ký kết hôn,23/11/2026,Đã trả\n"))
	m.apply(m.read(headings+"H04.1-261123-0002,Vi Thị Lan,004090000001,Đăng ký khai sinh,23/11/2026,Đã trả\n"), nil)
	want(t, "the applicants", m.column("ChuHoSo"), []string{"Lò Thị Mai", "Nông Văn Mẫu"})
	want(t, "their codes", m.column("MaTrenCong"), []string{"<nil>", code})
}

func TestAnOldCardsNumberHidesNoReception(t *testing.T) {
	o := newOffice(t)
	o.receive(nil)
	want(t, "the lines", proposed(o.compare(code+",Nông Văn Mẫu,085123456,Đăng ký khai sinh,23/11/2026,Đang xử lý")),
		[]string{"name/name/false"})
}

func TestANearlyEqualNameOfAnotherDayIsDoubted(t *testing.T) {
	o := newOffice(t)
	o.receive(map[string]any{"MaTrenCong": code})
	lines := o.compare(code + ",Nùng Văn Mẫu,,Đăng ký khai sinh,24/11/2026,Đang xử lý").Lines
	if len(lines) != 1 || lines[0].Doubt != portal.OtherPerson || isProposed(lines[0]) {
		t.Errorf("the lines are %+v, want one that is doubted", lines)
	}
}
