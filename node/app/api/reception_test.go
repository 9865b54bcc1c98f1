package api

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
)

// saved saves a record of a collection.
func (b *tab) saved(collection string, values map[string]any) map[string]any {
	b.o.t.Helper()
	return b.ask("POST", "/api/v0/collections/"+collection+"/records", map[string]any{"values": values}).is(201).json
}

func each(t *testing.T, a *answer, key string) (values []string) {
	t.Helper()
	var items []map[string]any
	a.read(&items)
	for _, i := range items {
		s, _ := i[key].(string)
		values = append(values, s)
	}
	return values
}

func TestProcedures(t *testing.T) {
	b := newOffice(t).signIn("lan")
	if got := each(t, b.ask("POST", "/api/v0/procedures/search", fieldValues{"q": "khai sinh"}).is(200), "code"); len(got) == 0 || got[0] != "1.001193" {
		t.Errorf("khai sinh finds %v", got)
	}
	birth := b.ask("GET", "/api/v0/procedures/1.001193", nil).is(200).json
	if birth["term"].(map[string]any)["vi"] != "trong ngày, nhận trước 15:00" || len(birth["cases"].([]any)) < 2 || len(birth["asks"].([]any)) == 0 {
		t.Errorf("birth registration is %v", birth)
	}
	b.ask("GET", "/api/v0/procedures/0.0", nil).is(404).problem(node.NotFound)
	b.saved("own_procedures", map[string]any{"Ma": "X1", "Ten": "Cấp giấy phép họp chợ", "DonVi": "working_days", "ThoiHan": 2, "GiayTo": []string{"Đơn"}})
	if got := each(t, b.ask("POST", "/api/v0/procedures/search", fieldValues{"q": "hop cho"}).is(200), "code"); len(got) == 0 || got[0] != "X1" {
		t.Errorf("the office's own isn't found: %v", got)
	}
}

// Now is Monday, 23 November 2026, 9:00; Tuesday is a day off.
func TestDueDates(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	ask := func(body map[string]any) map[string]any {
		t.Helper()
		return b.ask("POST", "/api/v0/due", body).is(200).json["values"].(map[string]any)
	}
	for name, c := range map[string]struct {
		body map[string]any
		want any
	}{
		"today":                {map[string]any{"procedure": "1.001193"}, "2026-11-23T10:00:00Z"},
		"another of its terms": {map[string]any{"procedure": "1.001193", "term": 0}, "2026-11-27T10:00:00Z"},
		"received elsewhere":   {map[string]any{"procedure": "1.001193", "elsewhere_ms": o.Now().AddDate(0, 0, 2).UnixMilli()}, "2026-11-25T10:00:00Z"},
		"nobody knows a term":  {map[string]any{"procedure": "0.0"}, nil},
	} {
		if got := ask(c.body); got["NgayHenTra"] != c.want {
			t.Errorf("%s: %v; want %v", name, got, c.want)
		}
	}
	b.ask("POST", "/api/v0/due", map[string]any{"procedure": "1.001193", "term": 7}).is(422).problem(node.Invalid)
	b.saved("office_hours", map[string]any{"TuNgay": "2026-11-01", "Thu": []string{"6"}, "SangTu": "8:00", "SangDen": "11:00"})
	if got := ask(map[string]any{"procedure": "1.004873"}); got["NgayHenTra"] != "2026-11-27T10:00:00Z" {
		t.Errorf("open on Saturdays too: %v", got)
	}
	b.saved("office_hours", map[string]any{"TuNgay": "2026-01-01", "Thu": []string{"1", "3"}, "SangTu": "8:00", "SangDen": "12:00"})
	b.saved("office_hours", map[string]any{"TuNgay": "2026-01-01", "Thu": []string{"2", "4", "5"}}) // closed
	b.saved("office_days", map[string]any{"Ngay": "2026-11-25", "Ten": "Lễ hội xã"})
	if got := ask(map[string]any{"procedure": "1.004873"}); got["NgayHenTra"] != "2026-12-02T05:00:00Z" || got["ThoiHan"] != "3 ngày làm việc" {
		t.Errorf("by the office's own hours and days: %v", got)
	}
}

func TestWhoWasHereBefore(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	hong := map[string]any{"MaTTHC": "1.001193", "TenTTHC": "Khai sinh", "ChuHoSo": "Hoàng Thị Hồng", "MaDoiTuong": "004196000123", "SoDienThoai": "0912 000 771", "DiaChi": "Thôn Nà Mẫu"}
	b.saved("dossiers", hong)
	o.pass(time.Second)
	b.saved("dossiers", map[string]any{"MaTTHC": "1.000894", "TenTTHC": "Kết hôn", "ChuHoSo": "Hoàng Thị Hồng", "MaDoiTuong": "004 196 000 123"})
	b.saved("dossiers", map[string]any{"MaTTHC": "1.000894", "ChuHoSo": "Hoàng Thị Hồng", "DiaChi": "Thôn Phiêng Mường"})
	o.pass(time.Second)
	b.saved("petitions", map[string]any{"NoiDung": "Đường hỏng", "NguoiGui": "Hoàng Thị Hồng", "SoDienThoai": "0912000771"})
	for words, want := range map[string]int{"hoang thi hong": 2, "Hồng 1996": 1, "0912000771": 1, "0912 000 771": 1, "004196000123": 1, "nà mẫu": 1, "khai sinh": 0, "": 0} {
		if got := each(t, b.ask("POST", "/api/v0/people/search", fieldValues{"q": words}).is(200), "name"); len(got) != want {
			t.Errorf("%q finds %v; want %d", words, got, want)
		}
	}
	var found []map[string]any
	b.ask("POST", "/api/v0/people/search", fieldValues{"q": "004196000123"}).is(200).read(&found)
	if p := found[0]; p["born"] != "1996" || p["address"] != "Thôn Nà Mẫu" || p["times"] != 2.0 || p["last"].(map[string]any)["title"] != "Kết hôn" {
		t.Errorf("found %v", p)
	}
}

// Two dossiers of one number are in the inbox until one of them has another.
func TestEqualNumbersAreInTheInbox(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	b.ask("PUT", "/api/v0/office/machines/"+o.numbers.Device+"/digit", map[string]any{"digit": 1}).is(200)
	b.ask("PUT", "/api/v0/office/machines/ffff/digit", map[string]any{"digit": 2}).is(404).problem(node.NotFound)
	values := map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Mai"}
	first := b.saved("dossiers", values)["values"].(map[string]any)["MaHoSo"]
	if first != "T-261123-1001" {
		t.Errorf("the first dossier has the number %v", first)
	}
	values["MaHoSo"] = first
	second := b.saved("dossiers", values)
	if got := items(b.ask("GET", "/api/v0/inbox?kind=number", nil).is(200), "items"); len(got) != 2 || got[0]["number"] != first {
		t.Errorf("the inbox has %v", got)
	}
	b.ask("PATCH", "/api/v0/collections/dossiers/records/"+second["id"].(string), map[string]any{"version": second["version"], "values": map[string]any{"MaHoSo": nil}}).is(200)
	if got := b.ask("GET", "/api/v0/inbox/counts", nil).is(200).json["numbers"]; got != 0.0 {
		t.Errorf("%v still wait", got)
	}
}

// A request that the same person has made is pointed out while it is open, and for a while after.
func TestTheSameRequestAgain(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	dossier := func(procedure, name, number, phone, born string, more ...any) map[string]any {
		v := map[string]any{"MaTTHC": procedure, "ChuHoSo": name, "MaDoiTuong": jsontype.OrNull(number), "SoDienThoai": jsontype.OrNull(phone), "NgaySinh": jsontype.OrNull(born)}
		for i := 0; i < len(more); i += 2 {
			v[more[i].(string)] = more[i+1]
		}
		return v
	}
	const long, recent = "2026-09-01T02:00:00Z", "2026-11-03T02:00:00Z"
	done := []any{"TrangThaiHoSo", "10", "NgayKetThucXuLy", recent}
	for _, v := range []map[string]any{
		dossier("1.001193", "Hoàng Thị Hồng", "004196000123", "0912000771", "1996-02-03", "NgayTiepNhan", long),
		dossier("1.001193", "Hoàng Thị Hồng", "", "0912000771", "", append(done, "NgayTiepNhan", recent)...),
		dossier("1.001193", "Hoàng Thị Hồng", "", "", "1996-02-03", append(done, "NgayTiepNhan", long)...),
		dossier("1.000894", "Hoàng Thị Hồng", "004196000123", "", ""),
		dossier("1.001193", "Hoàng Thị Hồng", "004187000555", "", "1987-05-06"),
	} {
		b.saved("dossiers", v)
	}
	for name, c := range map[string]struct {
		form map[string]any
		want int
	}{
		"by number":                  {dossier("1.001193", "hoang thi hong", "004 196 000 123", "", ""), 1},
		"by name and telephone":      {dossier("1.001193", "hoang thi hong", "", "0912.000.771", ""), 2},
		"by name and day of birth":   {dossier("1.001193", "Hoàng Thị Hồng", "", "", "1996-02-03"), 1},
		"by name alone":              {dossier("1.001193", "Hoàng Thị Hồng", "", "", ""), 0},
		"another procedure":          {dossier("1.004222", "Hoàng Thị Hồng", "004196000123", "", ""), 0},
		"no procedure, half a date":  {dossier("", "Hoàng Thị Hồng", "004196000123", "", "19"), 0},
		"another person of the name": {dossier("1.001193", "Hoàng Thị Hồng", "004190000999", "", "1990-01-01"), 0},
	} {
		got := b.ask("POST", "/api/v0/collections/dossiers/similar", map[string]any{"values": c.form}).is(200)
		if found := items(got, "records"); len(found) != c.want {
			t.Errorf("%s: found %v; want %d", name, found, c.want)
		}
	}
}

// A dossier that was received here is the same one when the national system sends it.
func TestOfficialCodes(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	const official, other = "H15.50.05.13-261123-0975", "H15.50.05.13-261123-0976"
	own := b.saved("dossiers", map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Mai", "MaTrenCong": official})
	number := own["values"].(map[string]any)["MaHoSo"].(string)
	sent := func(code, result string) string {
		t.Helper()
		row := map[string]any{"number": 2, "key": "cong/" + code, "values": map[string]any{"MaHoSo": "cong/" + code, "MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Mai", "MaKetQua": "17"}}
		got := items(o.commandLine().ask("POST", "/api/v0/import/dossiers", map[string]any{"rows": []any{row}}).is(200), "outcomes")[0]
		if got["result"] != result {
			t.Errorf("%s is %v; want %s", code, got, result)
		}
		return got["record"].(string)
	}
	if id := sent(official, "changed"); id != own["id"] {
		t.Errorf("the dossier is doubled as %s", id)
	}
	sent(official, "unchanged")
	sent(other, "created")
	for words, want := range map[string]string{number: number, official: number, other: "cong/" + other} {
		found := items(b.ask("POST", "/api/v0/collections/dossiers/search", map[string]any{"text": words}).is(200), "items")
		if len(found) != 1 || found[0]["values"].(map[string]any)["MaHoSo"] != want || found[0]["values"].(map[string]any)["MaKetQua"] != "17" {
			t.Errorf("%s finds %v; want %s alone", words, found, want)
		}
	}
}

// A record of which only the starred fields are filled in stands first in its list, and among
// the open ones.
func TestANewRecordIsWhereOneLooksForIt(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for _, v := range []map[string]any{{"NgayTiepNhan": "2026-11-20T02:00:00Z"}, {}, {"TrangThaiHoSo": "10"}} {
		v["MaTTHC"], v["ChuHoSo"] = "1.001193", "Lò Thị Mai"
		b.saved("dossiers", v)
	}
	b.saved("petitions", map[string]any{"NoiDung": "Đường hỏng"})
	for _, c := range []struct {
		collection, status, starts string
		open                       int
	}{{"dossiers", "TrangThaiHoSo", "2", 2}, {"petitions", "TrangThai", "received", 1}} {
		all := items(b.ask("POST", "/api/v0/collections/"+c.collection+"/search", map[string]any{}).is(200), "items")
		if v := all[0]["values"].(map[string]any); v["NgayTiepNhan"] != "2026-11-23T02:00:00Z" || v[c.status] != c.starts {
			t.Errorf("%s begin with %v", c.collection, v)
		}
		if open := items(b.ask("POST", "/api/v0/collections/"+c.collection+"/search", map[string]any{"open": true}).is(200), "items"); len(open) != c.open || open[0]["id"] != all[0]["id"] {
			t.Errorf("%d %s are open; want %d", len(open), c.collection, c.open)
		}
	}
}
