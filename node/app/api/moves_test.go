package api

import (
	"maps"
	"net/url"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
)

const day = 24 * time.Hour

// received is a dossier of three working days that was received now: Monday, 23 November
// 2026, 9:00. Tuesday is a day off.
func (b *tab) received(more map[string]any) map[string]any {
	b.o.t.Helper()
	values := b.ask("POST", "/api/v0/due", map[string]any{"procedure": "1.004873"}).is(200).json["values"].(map[string]any)
	maps.Copy(values, map[string]any{"MaTTHC": "1.004873", "ChuHoSo": "Hoàng Thị Hồng", "TrangThaiHoSo": "2", "NgayTiepNhan": b.o.Now().Format(time.RFC3339)})
	maps.Copy(values, more)
	return b.saved("dossiers", values)
}

// after lets time pass, and signs in again.
func (b *tab) after(d time.Duration) {
	b.o.t.Helper()
	b.o.pass(d)
	*b = *b.o.signIn("lan")
}

func pathOf(r map[string]any) string {
	return "/api/v0/collections/" + r["collection"].(string) + "/records/" + url.PathEscape(r["id"].(string))
}

// step takes a step with a record as it was answered.
func (b *tab) step(r map[string]any, move string, values map[string]any) *answer {
	b.o.t.Helper()
	return b.ask("POST", pathOf(r)+"/moves/"+move, map[string]any{"version": r["version"], "values": values})
}

func offered(r map[string]any) map[string]map[string]any {
	out := map[string]map[string]any{}
	for _, m := range r["moves"].([]any) {
		m := m.(map[string]any)
		out[m["id"].(string)] = m
	}
	return out
}

func says(r map[string]any) any {
	if due, ok := r["due"].(map[string]any); ok {
		return due["vi"]
	}
	return nil
}

// valuesAre compares some values of a record.
func valuesAre(t *testing.T, r map[string]any, want map[string]any) {
	t.Helper()
	got := r["values"].(map[string]any)
	for name, v := range want {
		if got[name] != v {
			t.Errorf("%s is %v; want %v", name, got[name], v)
		}
	}
}

func TestFinishingSetsItsDate(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(nil)
	r = b.ask("GET", pathOf(r), nil).is(200).json
	if m := offered(r)["finish"]; says(r) != "Còn 4 ngày" || m["values"].(map[string]any)["NgayKetThucXuLy"] != "2026-11-23T02:00:00Z" {
		t.Errorf("%v; finishing it is offered as %v", says(r), m)
	}
	b.after(day)
	done := b.step(r, "finish", nil).is(200).json
	valuesAre(t, done, map[string]any{"TrangThaiHoSo": "9", "NgayKetThucXuLy": "2026-11-24T02:00:00Z"})
	if says(done) != "Đã xong đúng hạn" || offered(done)["finish"] != nil || offered(done)["hand-over"] == nil {
		t.Errorf("when it is finished it says %v and offers %v", says(done), offered(done))
	}
	b.after(day)
	valuesAre(t, b.step(done, "hand-over", map[string]any{"NguoiNhan": "Lò Văn Thử"}).is(200).json, map[string]any{
		"TrangThaiHoSo": "10", "NgayKetThucXuLy": "2026-11-24T02:00:00Z", "NgayTra": "2026-11-25T02:00:00Z", "NguoiNhan": "Lò Văn Thử",
	})
	if h := b.ask("GET", pathOf(r)+"/history", nil).is(200).json; h["total"] != 3.0 {
		t.Errorf("%v saves; want one for each step", h["total"])
	}

	earlier := b.step(b.received(nil), "finish", map[string]any{"NgayKetThucXuLy": "2026-11-25T01:00:00Z"}).is(200).json
	valuesAre(t, earlier, map[string]any{"NgayKetThucXuLy": "2026-11-25T01:00:00Z"})

	petition := b.step(b.create("Đường hỏng"), "resolve", map[string]any{"TraLoi": "Đã sửa"}).is(200).json
	valuesAre(t, petition, map[string]any{"TrangThai": "resolved", "NgayGiaiQuyet": "2026-11-25T02:00:00Z"})
	if says(petition) != "Đã xong, trễ 3 ngày" {
		t.Errorf("a petition that was late says %v", says(petition))
	}
}

// On the form a status brings the same dates as its button, and takes them back.
func TestAStatusOfTheFormSetsDatesToo(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(nil)
	status := func(code string) {
		t.Helper()
		r = b.ask("PATCH", pathOf(r), map[string]any{"version": r["version"], "values": map[string]any{"TrangThaiHoSo": code}}).is(200).json
	}
	status("9")
	valuesAre(t, r, map[string]any{"NgayKetThucXuLy": "2026-11-23T02:00:00Z"})
	status("4")
	valuesAre(t, r, map[string]any{"NgayKetThucXuLy": nil})
	if says(r) != "Còn 4 ngày" {
		t.Errorf("open again it says %v", says(r))
	}
	atOnce := b.received(map[string]any{"TrangThaiHoSo": "10"})
	valuesAre(t, atOnce, map[string]any{"NgayKetThucXuLy": "2026-11-23T02:00:00Z", "NgayTra": "2026-11-23T02:00:00Z"})
	fromPaper := b.received(map[string]any{"TrangThaiHoSo": "10", "NgayTiepNhan": "2024-11-23T02:00:00Z"})
	valuesAre(t, fromPaper, map[string]any{"NgayKetThucXuLy": nil})
}

func TestWaitingStopsTheClock(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(nil)
	missing := b.step(r, "papers-missing", map[string]any{"LyDo": "  "}).is(422).problem(node.Invalid)
	if missing["values.LyDo"] == "" || missing["values.GiayToConThieu"] == "" {
		t.Errorf("the step lacks %v", missing)
	}
	b.after(2 * day) // Wednesday, the first of the three days
	r = b.step(r, "papers-missing", map[string]any{"LyDo": "Ảnh mờ", "GiayToConThieu": []string{"Giấy chứng sinh"}}).is(200).json
	if says(r) != "Đang chờ giấy tờ" {
		t.Errorf("waiting it says %v", says(r))
	}
	b.after(7 * day)
	if says(b.ask("GET", pathOf(r), nil).is(200).json) != "Đang chờ giấy tờ" {
		t.Error("it is overdue while the office waits")
	}
	if proposed := offered(r)["papers-came"]["values"].(map[string]any)["NgayHenTra"]; proposed != "2026-11-27T10:00:00Z" {
		t.Errorf("had the papers come at once it would be due %v", proposed)
	}
	r = b.step(r, "papers-came", nil).is(200).json // Wednesday: three days are left, from the next on
	valuesAre(t, r, map[string]any{"TrangThaiHoSo": "4", "NgayHenTra": "2026-12-07T10:00:00Z", "NgayDuGiayTo": "2026-12-02T02:00:00Z", "HenTraLanDau": nil})
	if steps := r["values"].(map[string]any)["CachTinhHan"].([]any); len(steps) != 5 {
		t.Errorf("it is due then because %q", steps)
	}
	b.after(6 * day)
	if says(b.ask("GET", pathOf(r), nil).is(200).json) != "Quá hạn 1 ngày" {
		t.Error("it isn't overdue afterwards")
	}
}

func TestOneExtension(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(nil)
	why := func(until string) map[string]any {
		return map[string]any{"NgayHenTra": until, "LyDo": "Chờ xác minh"}
	}
	if places := b.step(r, "extend", why("2026-11-26T10:00:00Z")).is(422).problem(node.Invalid); places["values.NgayHenTra"] == "" {
		t.Errorf("an earlier date is refused at %v", places)
	}
	r = b.step(r, "extend", why("2026-12-04T10:00:00Z")).is(200).json
	valuesAre(t, r, map[string]any{"TrangThaiHoSo": "2", "NgayHenTra": "2026-12-04T10:00:00Z", "HenTraLanDau": "2026-11-27T10:00:00Z"})
	if offered(r)["extend"] != nil {
		t.Error("a second extension is offered")
	}
	b.step(r, "extend", why("2026-12-11T10:00:00Z")).is(409).problem(node.Conflict)
}

// What two officers do who didn't see each other's step is kept, as with any save.
func TestStepsThatCross(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(nil)
	b.step(r, "finish", nil).is(200)
	both := b.step(r, "refuse", map[string]any{"LyDo": "Không thuộc thẩm quyền"}).is(200).json
	if c := both["conflicts"].([]any); len(c) != 1 || c[0] != "TrangThaiHoSo" {
		t.Errorf("a person has to settle %v", c)
	}
	b.step(both, "papers-came", nil).is(409).problem(node.Conflict)
	b.step(both, "nothing", nil).is(404).problem(node.NotFound)
	b.step(r, "stop", map[string]any{"LyDo": "x", "ChuHoSo": "Người khác"}).is(422).problem(node.Invalid)
}
