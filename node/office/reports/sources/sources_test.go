package sources

import (
	"testing"
	"testing/fstest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

type office map[string][]map[string]any

func (o office) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	for i, values := range o[collection] {
		if err := f(crdt.RecordID{byte(i)}, int64(i), values); err != nil {
			return err
		}
	}
	return nil
}

func TestWhatHeadingsCount(t *testing.T) {
	pack := must(packs.Commune())
	first := time.Date(2026, 11, 1, 0, 0, 0, 0, pack.Zone())
	at := func(day int) int64 { return first.AddDate(0, 0, day-1).UnixMilli() }
	dossier := func(procedure, channel, status string, received, due int, resolved any) map[string]any {
		return map[string]any{"MaTTHC": procedure, "KenhThucHien": channel, "TrangThaiHoSo": status, "NgayTiepNhan": at(received), "NgayHenTra": at(due), "NgayKetThucXuLy": resolved}
	}
	const birth, residence = "1.001193", "1.004222"
	records := office{
		"dossiers": {
			dossier(birth, "2", "10", 1, 5, at(4)),
			dossier(birth, "1", "10", 2, 5, at(6)-1),   // later on the day that it was due
			dossier(birth, "3", "7", 2, 5, at(9)),      // withdrawn
			dossier(birth, "1", "10", 0, 5, at(6)),     // from October
			dossier(birth, "1", "10", 20, 25, at(31)),  // finished in December
			dossier(birth, "1", "10", -20, -9, at(-9)), // all in October
			dossier(birth, "2", "2", 31, 35, nil),
			dossier(residence, "2", "5", 3, 9, nil), // waits for papers
		},
		"petitions": {
			{"Kenh": "Điện thoại", "TrangThai": "published", "NgayTiepNhan": at(2), "HanGiaiQuyet": at(9), "NgayGiaiQuyet": at(3)},
			{"TrangThai": "forwarded", "NgayTiepNhan": at(2), "HanGiaiQuyet": at(9), "NgayGiaiQuyet": at(3)},
		},
		"tasks":   {{"NoiDung": "Sửa cầu", "NgayGiao": at(2), "Han": at(9), "TrangThai": "doing"}, {"NoiDung": "Kín", "NgayGiao": at(2), "HanChe": true}},
		"copies":  {{"NgayChungThuc": at(2), "SoBan": int64(3), "Phi": int64(6000)}},
		"hamlets": {{"Ten": "Nà Một", "SoHo": int64(50)}, {"Ten": "Pác Hai"}},
	}
	for _, c := range []struct{ name, sketch, want string }{
		{"dossiers by sector", `!Lĩnh vực|Hồ sơ tiếp nhận|<|<|<|Hồ sơ đã giải quyết|<|<|Hồ sơ đang giải quyết|<
!^|Tổng số|Trực tuyến|Trực tiếp, bưu chính|Kỳ trước|Trước hạn|Đúng hạn (gồm xin rút)|Quá hạn|Trong hạn|Quá hạn
|Tư pháp - hộ tịch|||||||||
|Khác|||||||||
|Căn cước|||||||||`, "B3=5;1|C3=1;1|D3=3;0|E3=1;0|F3=1;0|G3=2;0|H3=1;0|I3=0;1|J3=1;0"},
		{"petitions by channel", "PHẢN ÁNH\n!Kênh|Đã xử lý|<|Đã công khai\n!^|Đúng hạn|Chuyển nơi khác|^\n|1. Điện thoại, đường dây nóng|||\n|2. Khác|||", "B4=1;0|C4=0;1|D4=1;0"},
		{"indicators", `!TT|Chỉ tiêu|Trong tháng|Lũy kế|Cùng kỳ năm trước
|I|Giải quyết thủ tục hành chính|||
|1|Số hồ sơ đã giải quyết|||
||Trong đó: đúng hạn|||
||- của người cao tuổi|||
|II|Chứng thực bản sao|||
|1|Số bản sao|||
|III|Nhiệm vụ UBND tỉnh giao|||
|1|Đang thực hiện|||`, "C3=4;3|C7=3|D3=5;4|D7=3"},
		{"indicators under a broad heading", "!TT|Chỉ tiêu|Số liệu\n|I|Cải cách hành chính|\n|1|Hồ sơ tiếp nhận|\n|2|Số trường hợp đăng ký khai sinh|\n|II|Hỗ trợ nhà ở|\n|1|Hồ sơ đã giải quyết|", "C3=5;4"},
		{"a list of tasks, without the secret one", "NHIỆM VỤ\n!TT|Nội dung nhiệm vụ|Thời hạn|Tiến độ\n|1|||", "B3=Sửa cầu|C3=09/11/2026|D3=Đang làm"},
		{"households that nobody entered", "Tổng số hộ:||\n!Thôn, bản|Tổng số hộ|Tổng số hộ nghèo\n|||", "A3=Nà Một|A3+1=Pác Hai|B3=50"},
		{"a register that isn't kept", "ĐƠN THƯ\n!Loại|Tiếp nhận\n|Khiếu nại|", ""},
		{"the rest beside an unknown row", "TTHC\n!Lĩnh vực|Tiếp nhận|Quá hạn\n|Hộ tịch||\n|Nội vụ||\n|Khác||", "B3=4"},
		{"a unit that was part of the name",
			"TTHC\n!Chỉ tiêu|Đơn vị|Số liệu\n|Hồ sơ đã giải quyết|Hồ sơ|\n|Hồ sơ tiếp nhận|Cái|\n|- Trực tuyến|Hồ sơ|",
			"C3=4"},
		{"dossiers of something else", "HỖ TRỢ SAU BÃO\n!Chỉ tiêu|Số lượng\n|Số hồ sơ tiếp nhận|", ""},
	} {
		plan, got := must(Understand(must(form.Read(must(stock.Bytes(c.sketch)), nil)), pack)), form.Values{}
		for r, found := range must(plan.Count(records, Period{first, first.AddDate(0, 1, 0)}, "Xã Thử", nil)) {
			got[r] = found.Value
		}
		if got.Encode() != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got.Encode(), c.want)
		}
	}
}

func TestAnEncryptedComplaintCountsInTheTotalButForNoHamlet(t *testing.T) {
	pack := must(packs.Commune(fstest.MapFS{})) // With an overlay it is a copy, which the test may change.
	first := time.Date(2026, 11, 1, 0, 0, 0, 0, pack.Zone())
	letter := func(encrypted bool) map[string]any {
		return map[string]any{
			"Loai": "denunciation", "Thon": "Nà Một", "NgayNhan": first.UnixMilli(),
			schema.EncryptedComplaint: encrypted,
		}
	}
	pack.CodeLists[schema.HamletList].Items = []schema.Item{{Code: "Nà Một", Label: node.Text{VI: "Nà Một"}}}
	records := office{"letters": {letter(false), letter(true)}, "hamlets": {{"Ten": "Nà Một"}}}
	for sketch, want := range map[string]string{
		"ĐƠN THƯ\n!Loại|Tiếp nhận\n|Tố cáo|":        "B3=2",
		"ĐƠN THƯ\n!Thôn, bản|Đơn thư tiếp nhận\n||": "A3=Nà Một|B3=1",
	} {
		plan, got := must(Understand(must(form.Read(must(stock.Bytes(sketch)), nil)), pack)), form.Values{}
		for r, found := range must(plan.Count(records, Period{first, first.AddDate(0, 1, 0)}, "Xã Thử", nil)) {
			got[r] = found.Value
		}
		if got.Encode() != want {
			t.Errorf("%q: got %s, want %s", sketch, got.Encode(), want)
		}
	}
}

func TestAReportHasTheSameSectorsAsTheFigures(t *testing.T) {
	pack := must(packs.Commune())
	first := time.Date(2026, 11, 1, 0, 0, 0, 0, pack.Zone())
	dossier := func(code, sector string) map[string]any {
		return map[string]any{"MaTTHC": code, "MaLinhVuc": sector, "NgayTiepNhan": first.UnixMilli()}
	}
	records := office{
		"dossiers": {
			dossier("1.001193", "Đất đai"), dossier("KHAC", "Lĩnh vực đất đai"), dossier("XA.1", "Hộ tịch"),
		},
		"own_procedures": {{"Ma": "XA.1", "LinhVuc": "Đất đai"}},
	}
	const sketch = "TTHC\n!Lĩnh vực|Tiếp nhận\n|Hộ tịch|\n|Đất đai|"
	plan, got := must(Understand(must(form.Read(must(stock.Bytes(sketch)), nil)), pack)), form.Values{}
	for r, found := range must(plan.Count(records, Period{first, first.AddDate(0, 1, 0)}, "Xã Thử", nil)) {
		got[r] = found.Value
	}
	if want := "B3=1;2"; got.Encode() != want {
		t.Errorf("got %s, want %s", got.Encode(), want)
	}
}
