package api

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// What has to be done is counted, the most urgent is first, and each stands there with its
// next step. Now is Monday, 23 November 2026, 9:00.
func TestToday(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	at := func(d time.Duration) string { return o.Now().Add(d).UTC().Format(time.RFC3339) }
	dossier := func(who string, more map[string]any) map[string]any {
		values := map[string]any{"MaTTHC": "1.001193", "TenTTHC": "Khai sinh", "ChuHoSo": who, "NgayTiepNhan": at(-5 * day), "TrangThaiHoSo": "4"}
		for name, v := range more {
			values[name] = v
		}
		return b.saved("dossiers", values)
	}
	dossier("Tomorrow", map[string]any{"NgayHenTra": at(day), "MaTrenCong": "H15.50-261118-0975"})
	dossier("Today", map[string]any{"NgayHenTra": at(3 * time.Hour), "GiaoCho": "lan"})
	dossier("Late since Friday", map[string]any{"NgayHenTra": at(-3 * day)})
	dossier("Late since eight", map[string]any{"NgayHenTra": at(-time.Hour)})
	dossier("Done", map[string]any{"NgayHenTra": at(time.Hour), "TrangThaiHoSo": "9", "NgayKetThucXuLy": at(-time.Hour)})
	waiting := dossier("Waiting", map[string]any{"NgayHenTra": at(2 * time.Hour)})
	b.step(waiting, "papers-missing", map[string]any{"GiayToConThieu": []string{"Giấy chứng sinh"}, "LyDo": "Thiếu"}).is(200)
	b.saved("petitions", map[string]any{"NoiDung": "Đường hỏng", "NguoiGui": "Sender", "NgayTiepNhan": at(-day), "HanGiaiQuyet": at(2 * time.Hour), "TrangThai": "received"})

	answer := b.ask("GET", "/api/v0/today", nil).is(200)
	heaps := map[string]any{}
	for _, h := range items(answer, "heaps") {
		heaps[h["id"].(string)] = h["count"]
	}
	if got, want := fmt.Sprint(heaps), "map[mine:1 official:5 overdue:2 papers:1 ready:1 today:2]"; got != want {
		t.Errorf("the heaps are %s; want %s", got, want)
	}
	rows := func(heap string) (all []string) {
		for _, r := range items(b.ask("GET", "/api/v0/today?limit=9"+heap, nil).is(200), "tasks") {
			all = append(all, fmt.Sprint(r["who"], ": ", r["due"].(map[string]any)["vi"], ", ", r["next"].(map[string]any)["label"].(map[string]any)["en"]))
		}
		return all
	}
	for heap, want := range map[string][]string{
		"": {
			"Late since Friday: Quá 3 ngày, Apologise and extend", "Late since eight: Quá 1 giờ, Finish",
			"Sender: Trước 11:00, Accept", "Today: Trước 12:00, Finish", "Tomorrow: Ngày mai, Finish",
		},
		"&heap=today":  {"Sender: Trước 11:00, Accept", "Today: Trước 12:00, Finish"},
		"&heap=mine":   {"Today: Trước 12:00, Finish"},
		"&heap=ready":  {"Done: Chờ trả, Hand over"},
		"&heap=papers": {"Waiting: Chờ từ hôm nay, Papers came"},
	} {
		if got := rows(heap); fmt.Sprintf("%q", got) != fmt.Sprintf("%q", want) {
			t.Errorf("%q lists %q; want %q", heap, got, want)
		}
	}
	if got := rows("&heap=official"); len(got) != 5 || !strings.HasSuffix(got[0], ", Enter the official code") {
		t.Errorf("without an official code are %q", got)
	}
}

func TestFindNarrowsRecordsByAYearAndPeopleByTheirBirth(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for _, year := range []string{"2024", "2025"} {
		b.saved("dossiers", map[string]any{
			"MaTTHC": "1.000894", "TenTTHC": "Đăng ký kết hôn", "ChuHoSo": "Vàng Mí Sính", "NgaySinh": "1994-05-06",
			"MaDoiTuong": "002094000123", "NgayTiepNhan": year + "-03-03T02:00:00Z",
		})
	}
	for words, want := range map[string]string{
		"ket hon":           "procedures 1, records 2",
		"ket hon 2025":      "records 1, procedures 1",
		"ket hon 2019":      "procedures 1",
		"vang mi sinh 1994": "people 1",
	} {
		var got []string
		for _, g := range items(b.ask("POST", "/api/v0/find", fieldValues{"q": words, "limit": 1}).is(200), "groups") {
			got = append(got, fmt.Sprint(g["kind"], " ", g["total"]))
		}
		if s := strings.Join(got, ", "); s != want {
			t.Errorf("%q finds %q; want %q", words, s, want)
		}
	}
}

// One question finds people, records and procedures, and a person's page has all of theirs.
func TestFind(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	first := b.saved("dossiers", map[string]any{"MaTTHC": "1.001193", "TenTTHC": "Đăng ký khai sinh", "ChuHoSo": "Vàng Mí Sính", "SoDienThoai": "0912 000 118", "MaDoiTuong": "002094000123"})
	o.pass(time.Second)
	b.saved("dossiers", map[string]any{"MaTTHC": "1.000894", "TenTTHC": "Đăng ký kết hôn", "ChuHoSo": "Vàng Mí Sính", "SoDienThoai": "0912000118", "DiaChi": "Thôn Phiêng Mường"})
	b.saved("petitions", map[string]any{"NoiDung": "Đường hỏng", "NguoiGui": "Vàng Mí Sính", "SoDienThoai": "0912000118"})
	for words, want := range map[string]string{
		"vang mi sinh": "people 1, records 2, records 1",
		"0912000118":   "people 1, records 2, records 1",
		"duong hong":   "records 1",
		"KHAI SINH":    "procedures 3, records 1",
		"1.000894":     "records 1, procedures 1",
		first["values"].(map[string]any)["MaHoSo"].(string): "records 1",
		"":  "",
		"-": "",
	} {
		var got []string
		for _, g := range items(b.ask("POST", "/api/v0/find", fieldValues{"q": words, "limit": 3}).is(200), "groups") {
			got = append(got, fmt.Sprint(g["kind"], " ", g["total"]))
		}
		if s := strings.Join(got, ", "); s != want {
			t.Errorf("%q finds %q; want %q", words, s, want)
		}
	}
	person := b.ask("GET", pathOf(first)+"/person", nil).is(200)
	if got := items(person, "tasks"); len(got) != 3 || person.json["address"] != "Thôn Phiêng Mường" || person.json["number"] != "002094000123" {
		t.Errorf("the person is %v", person.json)
	}
}
