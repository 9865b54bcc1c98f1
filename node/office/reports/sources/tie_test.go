package sources

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/packs"
)

// november is an office's records around November 2026, whose days are 1 to 30.
func november() (office, Period) {
	first := time.Date(2026, 11, 1, 0, 0, 0, 0, must(packs.Commune()).Zone())
	at := func(day int) int64 { return first.AddDate(0, 0, day-1).UnixMilli() }
	dossier := func(procedure, channel string, received, due, resolved int) map[string]any {
		return map[string]any{
			"MaTTHC": procedure, "KenhThucHien": channel, "TrangThaiHoSo": "10", "Phi": int64(1000),
			"NgayTiepNhan": at(received), "NgayHenTra": at(due), "NgayKetThucXuLy": at(resolved),
			"NgayTra": at(resolved + 25),
		}
	}
	const birth, residence, land = "1.001193", "1.004222", "1.013978"
	return office{
		"dossiers": {
			dossier(birth, "2", 1, 5, 4), dossier(birth, "1", 2, 5, 9), dossier(birth, "1", -29, -20, -21),
			dossier(residence, "2", 3, 9, 10), dossier(land, "1", 3, 9, 9),
		},
		"tasks": {
			{"NoiDung": "Trễ", "NgayGiao": at(2), "Han": at(9), "TrangThai": "doing", "BoPhan": "Văn hóa - Xã hội"},
			{"NoiDung": "Xong muộn", "NgayGiao": at(2), "Han": at(9), "NgayXong": at(12), "TrangThai": "done"},
			{"NoiDung": "Chưa đến hạn", "NgayGiao": at(2), "Han": at(40), "TrangThai": "doing"},
		},
		"meetings": {{"Ngay": "2026-11-30"}, {"Ngay": "2026-12-01"}},
	}, Period{first, first.AddDate(0, 1, 0)}
}

func filled(f *form.Form, ties []Tie) string {
	records, period := november()
	got := form.Values{}
	for r, found := range must(must(Follow(f, must(packs.Commune()), ties)).Count(records, period, "Xã Thử", nil)) {
		got[r] = found.Value
	}
	return got.Encode()
}

// chosen reads confirmed ties from lines such as `row:A2 "stage":"done"`.
func chosen(lines string) (ties []Tie) {
	for line := range strings.Lines(lines) {
		key, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		t := Tie{Line: key, Confirmed: true}
		must(0, json.Unmarshal([]byte("{"+rest+"}"), &t))
		ties = append(ties, t)
	}
	return ties
}

const unknownWords = "!Mảng|Một|Hai|Ba{0}|Tỷ lệ\n|Giáp||||\n|Ất||||\n|Bính||||"

var byRowsAndColumns = chosen(`table:A2 "register":"dossiers"
	row:A2 "where":[{"field":"sector","codes":["hộ tịch"]}]
	row:A3 "where":[{"field":"sector","codes":["cư trú"]}]
	row:A4 "where":[{"field":"sector","rest":true}]
	column:B2 "stage":"done","timing":"late"
	column:C2 "stage":"received","period":"previous"
	column:D2 "date":"NgayTra","sum":"Phi"
	column:E2 "percent":true,"where":[{"field":"KenhThucHien","codes":["2"]}]`)

func TestARowsTieAndAColumnsCombine(t *testing.T) {
	f := must(form.Read(must(stock.Bytes(unknownWords)), nil))
	if got, want := filled(f, byRowsAndColumns), "B2=1;1;0|C2=1;0;0|D2=2000;0;0|E2=50;100;0"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestWhatIsNotConfirmedOrNotClearFillsNothing(t *testing.T) {
	f := must(form.Read(must(stock.Bytes(unknownWords)), nil))
	for _, c := range []struct {
		name   string
		line   int
		change func(*Tie)
		want   string // of column B
	}{
		{"an unconfirmed table", 0, func(t *Tie) { t.Confirmed = false }, ""},
		{"an unconfirmed row, and so the rest", 2, func(t *Tie) { t.Confirmed = false }, "B2=1"},
		{"a typed row that may be in the rest", 2, func(t *Tie) { t.Hand, t.Where = true, nil }, "B2=1"},
		{"a typed row that says what it has", 2, func(t *Tie) { t.Hand = true }, "B2=1|B4=0"},
		{"two stages", 1, func(t *Tie) { t.Stage = open }, "B3=1;0"},
		{"two timings", 1, func(t *Tie) { t.Timing = inTime }, "B3=1;0"},
		{"a deadline without a stage", 4, func(t *Tie) { t.Stage = "" }, ""},
		{"a timing from a newer program", 4, func(t *Tie) { t.Timing = "soon" }, ""},
		{"a field that the pack lacks", 4, func(t *Tie) {
			t.Where = []TieCondition{{Field: "Mau", Codes: []string{"1"}}}
		}, ""},
		{"a register of the program's own", 0, func(t *Tie) { t.Register = "report_answers" }, ""},
		{"a figure for one sector", 4, func(t *Tie) {
			*t = Tie{Line: t.Line, Confirmed: true, Figure: "dossiers.late"}
		}, ""},
	} {
		ties := slices.Clone(byRowsAndColumns[:5])
		if c.change(&ties[c.line]); filled(f, ties) != c.want {
			t.Errorf("%s: got %s, want %s", c.name, filled(f, ties), c.want)
		}
	}
}

func TestProposalsFillOnlyOnceConfirmed(t *testing.T) {
	for _, c := range []struct{ name, sketch, want string }{
		{"sectors", "THỦ TỤC HÀNH CHÍNH\n!Lĩnh vực|Nhận mới|Đã xong|<\n!^|^|Đúng hẹn|Trễ hẹn\n|Hộ tịch|||\n|Khác|||",
			"B4=2;2|C4=1;1|D4=1;1"},
		{"late tasks", "DANH SÁCH NHIỆM VỤ CHẬM TIẾN ĐỘ THÁNG 11/2026\n!TT|Tên nhiệm vụ|Thời hạn\n|1||",
			"B3=Trễ|C3=09/11/2026"},
		{"finished tasks", "CÁC NHIỆM VỤ ĐÃ HOÀN THÀNH\n!TT|Tên nhiệm vụ|Lý lẽ\n|1||", "B3=Xong muộn"},
		{"tasks of some unknown kind", "NHIỆM VỤ TRỌNG TÂM\n!TT|Tên nhiệm vụ|Thời hạn\n|1||", ""},
		{"several registers", `BÁO CÁO THÁNG 11
!Chỉ tiêu|Trong tháng|Tháng trước
|Hồ sơ tiếp nhận||
|Hồ sơ của người cao tuổi||
|Nhiệm vụ đã hoàn thành||`, "B3=4|B5=1|C3=1"},
		{"one row without a name", "NHIỆM VỤ\n!Được giao|Đã hoàn thành|Chưa hoàn thành\n|||", "A3=3|B3=1|C3=2"},
		{"the counter's own words", "MỘT CỬA\n!Thủ tục|HS tại quầy|HS online\n|Khai sinh||", "B3=1|C3=1"},
		{"a register that only the pack knows", "CUỘC HỌP\n!Chỉ tiêu|Số lượng\n|Số cuộc họp|", "B3=1"},
	} {
		f := must(form.Read(must(stock.Bytes(c.sketch)), nil))
		ties := must(Propose(f, must(packs.Commune()), nil))
		if got := filled(f, ties); got != "" {
			t.Errorf("%s: proposals filled %s", c.name, got)
		}
		for i := range ties {
			ties[i].Confirmed = true
		}
		if got := filled(f, ties); got != c.want {
			t.Errorf("%s: got %s, want %s, by %v", c.name, got, c.want, ties)
		}
	}
}

func TestADepartmentIsFoundByItsWords(t *testing.T) {
	f := must(form.Read(must(stock.Bytes("!Mảng|Một\n|Giáp|")), nil))
	ties := chosen(`cell:B2 "register":"tasks","where":[{"field":"BoPhan","codes":["văn hoá xã hội"]}]`)
	if got := filled(f, ties); got != "B2=1" {
		t.Errorf("got %s", got)
	}
}

func TestThePickerOffersThePacksRegistersAndFields(t *testing.T) {
	plan := must(Follow(must(form.Read(must(stock.Bytes(unknownWords)), nil)), must(packs.Commune()), nil))
	offered := map[string]bool{}
	for _, r := range must(plan.Registers()) {
		for _, f := range r.Fields {
			offered[fmt.Sprint(r.ID, ".", f.Name, " ", f.Use)] = true
		}
	}
	for field, want := range map[string]bool{
		"meetings.Ngay date": true, "dossiers.sector choice": true, "copies.Phi number": true,
		"tasks.NoiDung text":   true,
		"tasks.VeCanBo choice": false, "officers.NgayThoi date": false,
	} {
		if offered[field] != want {
			t.Errorf("%s: offered is %v", field, offered[field])
		}
	}
}

func TestMoneyIsFilledInTheFormsUnit(t *testing.T) {
	for sketch, want := range map[string]string{
		"!Việc|Thu\n|Phí|": "B2=4000",
		"!Việc|Thu khoản dưới 5 triệu đồng\n|Phí|":         "B2=4000",
		"!Việc|Thu (1.000đ)\n|Phí|":                        "B2=4",
		"!Việc|ĐVT|Thu\n|Phí|Triệu đồng|":                  "C2=0,004",
		"Đơn vị tính: nghìn đồng\n!Việc|Thu\n|Phí|":        "B3=4",
		"Đơn vị tính: nghìn đồng\n!Việc|Thu (đồng)\n|Phí|": "B3=4000",
	} {
		cell, _, _ := strings.Cut(want, "=")
		ties := chosen("cell:" + cell + ` "register":"dossiers","sum":"Phi"`)
		if got := filled(must(form.Read(must(stock.Bytes(sketch)), nil)), ties); got != want {
			t.Errorf("%q: got %s, want %s", sketch, got, want)
		}
	}
}

func TestADossierThatWasPreparedAndNeverReceivedIsNotCounted(t *testing.T) {
	_, period := november()
	records := office{"dossiers": {
		{"MaTTHC": "1.014027", "TrangThaiHoSo": "7", "SoanCho": "a", "NgayKetThucXuLy": period.From.UnixMilli()},
		{"MaTTHC": "1.014027", "TrangThaiHoSo": "7", "NgayKetThucXuLy": period.From.UnixMilli()},
	}}
	c, _ := must(packs.Commune()).Collection("dossiers")
	n := 0
	must(0, (&counter{records: records}).each(&register{ID: c.ID, collection: c}, nil, func(*record) { n++ }))
	if n != 1 {
		t.Errorf("%d dossiers are counted, want only the one that wasn't prepared", n)
	}
}

func TestATaskWithoutADateIsCarriedOverAndStillOpen(t *testing.T) {
	_, period := november()
	c, _ := must(packs.Commune()).Collection("tasks")
	task := &record{of: c, values: map[string]any{"NoiDung": "Không rõ ngày giao", "TrangThai": "doing"}}
	count := &counter{Plan: &Plan{}, period: period}
	for _, s := range []Source{{stage: received}, {stage: done}, {stage: carried}, {stage: load}, {stage: open}} {
		s.register = &register{ID: c.ID, collection: c}
		if got, want := count.atStage(&s, task), s.stage != received && s.stage != done; got != want {
			t.Errorf("it counts as %s: %v, want %v", s.stage, got, want)
		}
	}
}
