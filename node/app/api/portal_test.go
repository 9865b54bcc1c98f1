package api

import (
	"fmt"
	"strings"
	"testing"
)

// A pasted code closes the entry, however it is written; one that another dossier has is
// refused with that dossier's number.
func TestPastedOfficialCodes(t *testing.T) {
	b := newOffice(t).signIn("lan")
	dossier := func(name string) map[string]any {
		return b.saved("dossiers", map[string]any{"MaTTHC": "1.001193", "TenTTHC": "Đăng ký khai sinh", "ChuHoSo": name})
	}
	paste := func(r map[string]any, code string) *answer {
		return b.ask("PATCH", "/api/v0/collections/dossiers/records/"+r["id"].(string), map[string]any{"version": r["version"], "values": map[string]any{"MaTrenCong": code}})
	}
	first, second := dossier("Lò Thị Mai"), dossier("Vàng A Pao")
	saved := paste(first, " h01.23-261123-0001\r\n").is(200).json
	if got := saved["values"].(map[string]any)["MaTrenCong"]; got != "H01.23-261123-0001" {
		t.Errorf("the code is kept as %v", got)
	}
	paste(saved, "H01.23-261123-0001").is(200) // its own is no other's
	number := first["values"].(map[string]any)["MaHoSo"].(string)
	for code, why := range map[string]string{"H01.23-261123-0001": number + " (Đăng ký khai sinh)", "BL-261123-1007": "H01.23-261223-0001"} {
		if said := string(paste(second, code).is(422).raw); !strings.Contains(said, why) || strings.Contains(said, "Mai") {
			t.Errorf("%s is refused by %s; want %s in it, and nobody's name", code, said, why)
		}
	}
	if got := items(b.ask("GET", "/api/v0/today?heap=official", nil), "tasks"); len(got) != 1 {
		t.Errorf("%d dossiers wait for a code; want 1", len(got))
	}
}

// A list from the official system changes dossiers by their code, and proposes it to those
// that wait for one. Nothing is written until an officer takes it.
func TestAListFromTheOfficialSystem(t *testing.T) {
	b := newOffice(t).signIn("lan")
	dossier := func(name string, more map[string]any) map[string]any {
		values := map[string]any{"MaTTHC": "1.001193", "TenTTHC": "Đăng ký khai sinh", "ChuHoSo": name, "TrangThaiHoSo": "2", "NgayTiepNhan": "2026-11-23T01:00:00Z"}
		for k, v := range more {
			values[k] = v
		}
		return b.saved("dossiers", values)
	}
	coded := dossier("Lò Thị Mai", map[string]any{"MaTrenCong": "H01.23-261123-0001", "SoDienThoai": "0912000118"})
	byNumber := dossier("Vàng A Pao", map[string]any{"MaDoiTuong": "004094000118"})
	dossier("Giàng Thị Dợ", nil)
	dossier("Tẩn Thị Thử", map[string]any{"MaDoiTuong": "004094000119"})
	dossier("Phàn Văn Thử", nil)
	dossier("Nông Văn Thử", nil) // two of one name, on one day
	dossier("Nông Văn Thử", nil)
	dossier("Hoàng Thị Thử", map[string]any{"MaTrenCong": "H01.23-261123-0009", "TrangThaiHoSo": "9", "NgayKetThucXuLy": "2026-11-23T01:30:00Z"})
	const file = `DANH SÁCH HỒ SƠ;;;;;;;
STT;Mã hồ sơ;Tên thủ tục;Người nộp;CCCD;Điện thoại;Ngày tiếp nhận;Tình trạng;Ngày trả;Hẹn trả;Ngày kết thúc
1;h01.23-261123-0001;Thủ tục đăng ký khai sinh;LÒ THỊ MAI;;0912000119;23/11/2026 08:00;Đã trả kết quả;23/11/2026;25/11/2026
2;H01.23-261123-0002;Đăng ký khai sinh;Vàng A Páo;4094000118;;23/11/2026 09:10;Đã tiếp nhận;
3;H01.23-261123-0003;Đăng ký khai sinh;Giàng Thị Dợ;;;24/11/2026 09:10;Treo;
4;H01.23-261123-0004;Đăng ký khai sinh;Nông Văn Thử;;;23/11/2026;Đã tiếp nhận;
5;H01.23-261123-0005;Đăng ký khai tử;Giàng Thị Dợ;;;23/11/2026;Đã tiếp nhận;
6;H01.23-261123-0009;Đăng ký khai sinh;Hoàng Thị Thử;;;23/11/2026;Đang xử lý;;;23/11/2026
7;;Đăng ký khai sinh;Ai Đó;;;23/11/2026;Đang xử lý;
8;H01.23-261123-0010;Đăng ký khai sinh;Tẩn Thị Thử;;;23/11/2026;Đã tiếp nhận;
9;H01.23-261123-0011;Đăng ký khai sinh;Phàn Văn Thử;;;;Đã tiếp nhận;
`
	compare := func() *answer {
		a := b.ask("POST", "/api/v0/portal/import", fieldValues{"content": []byte(file)}).is(200)
		a.json = a.json["list"].(map[string]any)
		return a
	}
	told := compare()
	var got []string
	lines := items(told, "lines")
	for _, l := range lines {
		var changes []string
		for _, c := range l["changes"].([]any) {
			c := c.(map[string]any)
			changes = append(changes, fmt.Sprintf("%s=%v/%v", c["field"], c["theirs"], c["take"]))
		}
		got = append(got, fmt.Sprintf("%v %v %v %v: %s", l["row"], l["by"], l["doubt"], l["who"], strings.Join(changes, " ")))
	}
	want := []string{
		"4 number  Vàng A Pao: MaTrenCong=H01.23-261123-0002/true",
		"5 name day Giàng Thị Dợ: MaTrenCong=H01.23-261123-0003/false",
		"6 name several Nông Văn Thử: MaTrenCong=H01.23-261123-0004/false",
		"6 name several Nông Văn Thử: MaTrenCong=H01.23-261123-0004/false",
		"10 name name Tẩn Thị Thử: MaTrenCong=H01.23-261123-0010/false",
		"11 name unsaid Phàn Văn Thử: MaTrenCong=H01.23-261123-0011/false",
		"3 code  Lò Thị Mai: SoDienThoai=0912000119/false NgayHenTra=2026-11-25T16:59:59.999Z/true NgayTra=2026-11-23T01:00:00Z/true TrangThaiHoSo=10/true",
		"8 code  Hoàng Thị Thử: TrangThaiHoSo=4/false",
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if absent := items(told, "missing"); len(absent) != 1 || absent[0]["code"] != "H01.23-261123-0005" || len(items(told, "faults")) != 1 {
		t.Errorf("not here are %v, unread %v", absent, told.json["faults"])
	}
	for _, w := range items(told, "words") {
		if (w["status"] == "") != (w["text"] == "Treo") {
			t.Errorf("the word %v means %q", w["text"], w["status"])
		}
	}
	if v := b.ask("GET", "/api/v0/collections/dossiers/records/"+byNumber["id"].(string), nil).is(200).json; v["version"] != byNumber["version"] {
		t.Error("comparing has written")
	}
	take := func(row int, r map[string]any, fields ...string) fieldValues {
		return fieldValues{"row": row, "id": r["id"], "version": r["version"], "fields": fields}
	}
	saved := b.ask("POST", "/api/v0/portal/import", fieldValues{"content": []byte(file), "apply": true, "choices": []any{
		take(3, coded, "TrangThaiHoSo", "NgayTra"), take(4, byNumber, "MaTrenCong"),
	}}).is(200).json
	if saved["updated"] != 2.0 {
		t.Errorf("taken over: %v", saved)
	}
	values := b.ask("GET", "/api/v0/collections/dossiers/records/"+coded["id"].(string), nil).is(200).json["values"].(map[string]any)
	if values["TrangThaiHoSo"] != "10" || values["NgayKetThucXuLy"] != nil {
		t.Errorf("a day that the list doesn't tell is made up: %v", values["NgayKetThucXuLy"])
	}
	b.saved("portal_words", map[string]any{"Chu": "treo", "TrangThai": "8"})
	for _, w := range items(compare(), "words") {
		if w["text"] == "Treo" && w["status"] != "8" {
			t.Errorf("the office's own word means %q", w["status"])
		}
	}
}

// takeDueDate imports a list from the portal that gives a dossier another due date.
func (b *tab) takeDueDate(code, due string) {
	b.o.t.Helper()
	request := fieldValues{"content": []byte("Mã hồ sơ;Hẹn trả;Tình trạng\n" + code + ";" + due + ";Đang xử lý\n")}
	line := b.ask("POST", "/api/v0/portal/import", request).is(200).json["list"].(map[string]any)["lines"].([]any)[0]
	match := line.(map[string]any)
	request["apply"], request["choices"] = true, []fieldValues{{
		"row": match["row"], "id": match["id"], "version": match["version"], "fields": []string{"NgayHenTra"},
	}}
	b.ask("POST", "/api/v0/portal/import", request).is(200)
}
