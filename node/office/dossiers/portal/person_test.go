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
		"Nông Văn Mẫu (ủy quyền),": false, "Lò Thị Mai,4090000001": false, "Nông Văn Mẫu,004090000002": false,

		"Lò Thị Mai,": true, "Nông Văn Đúng,": true, "Nông Thị Mẫu,": true, "Hoàng Văn Mẫu,": true,
		"Nông Văn Mậu Tài,": true, "Nùng Văn Mẫu,004090000002": true,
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
