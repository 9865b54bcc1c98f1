package api

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

type fieldValues = map[string]any

// staffed is an office on Monday 30/11/2026 at 09:00, with 7.5 working hours a day.
func staffed(t *testing.T) *office {
	o := newOffice(t)
	o.pass(7 * 24 * time.Hour)
	var all []auth.Officer
	for id, roles := range map[string]string{"chairman": "lanh-dao quan-tri", "deputy": "lanh-dao", "head": "chuyen-mon", "worker": "chuyen-mon", "clerk": "mot-cua"} {
		all = append(all, auth.Officer{ID: id, Name: "Cán bộ " + id, Roles: strings.Fields(roles)})
	}
	o.must(o.auth.Follow(all))
	o.must(o.numbers.Give(t.Context(), "chairman", o.numbers.Device, 1))
	b := o.signIn("chairman")
	b.put("departments", fieldValues{"Ten": "Kinh tế", "Truong": "head"})
	b.put("departments", fieldValues{"Ten": "Địa chính", "Thuoc": "Kinh tế", "ThanhVien": []string{"worker"}})
	return o
}

type entered struct {
	ID, Collection, Version string
	Values                  fieldValues
	Due                     dueState
}

func (e entered) path() string { return "/api/v0/collections/" + e.Collection + "/records/" + e.ID }

func (b *tab) put(collection string, values fieldValues) (e entered) {
	b.o.t.Helper()
	b.ask("POST", "/api/v0/collections/"+collection+"/records", fieldValues{"values": values}).is(201).read(&e)
	return e
}

func (b *tab) fresh(old entered) (e entered) {
	b.o.t.Helper()
	b.ask("GET", old.path(), nil).is(200).read(&e)
	return e
}

func (b *tab) edit(e entered, values fieldValues) *answer {
	return b.ask("PATCH", e.path(), fieldValues{"version": b.fresh(e).Version, "values": values})
}

func (b *tab) press(e entered, move string, values fieldValues) *answer {
	return b.ask("POST", e.path()+"/moves/"+move, fieldValues{"version": b.fresh(e).Version, "values": values})
}

func (e entered) has(t *testing.T, want fieldValues) {
	t.Helper()
	for name, value := range want {
		if e.Values[name] != value {
			t.Errorf("%s.%s is %v, want %v", e.Collection, name, e.Values[name], value)
		}
	}
}

func TestTermsFollowTheKindAndTheDayOfReceipt(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	b.put("terms", fieldValues{"TuNgay": "2026-12-01", "So": "petitions", "LinhVuc": "security", "GioXong": 1, "CanCu": "QĐ 1"})
	b.put("terms", fieldValues{"TuNgay": "2026-11-01", "So": "letters", "LinhVuc": "khieu nai", "GioXong": 3, "CanCu": "QĐ 2"})
	p := b.put("petitions", fieldValues{"NoiDung": "x"})
	p.has(t, fieldValues{"HanGiaiQuyet": "2026-12-09T07:30:00Z"}) // 56 hours
	b.edit(p, fieldValues{"LinhVuc": "an ninh"}).is(200)
	b.fresh(p).has(t, fieldValues{"LinhVuc": "security", "HanGiaiQuyet": "2026-12-02T03:00:00Z", "HanDau": nil}) // 16
	late := b.put("petitions", fieldValues{"NoiDung": "x", "LinhVuc": "security", "NgayTiepNhan": "2026-11-02T02:00:00Z"})
	b.edit(late, fieldValues{"LinhVuc": nil}).is(200)
	b.fresh(late).has(t, fieldValues{"HanDau": "2026-11-04T03:00:00Z"})
	b.put("letters", fieldValues{"NoiDung": "x", "Loai": "complaint"}).has(t, fieldValues{"So": "1-1/2026", "Han": "2026-11-30T07:00:00Z"})
	b.put("letters", fieldValues{"NoiDung": "x", "Loai": "request"}).has(t, fieldValues{"So": "2-1/2026", "Han": nil})
	b.put("terms", fieldValues{"TuNgay": "2026-11-01", "GioXong": 2, "CanCu": "QĐ 3"})
	b.put("tasks", fieldValues{"NoiDung": "x"}).has(t, fieldValues{"Han": "2026-11-30T04:00:00Z"})
	b.ask("POST", "/api/v0/collections/terms/records", fieldValues{"values": fieldValues{"TuNgay": "2026-11-01", "GioXong": -1, "CanCu": "x"}}).problem(node.Invalid)
	o.pass(24 * time.Hour)
	b = o.signIn("chairman")
	b.put("petitions", fieldValues{"NoiDung": "x", "LinhVuc": "security", "NgayTiepNhan": "2026-12-01T02:00:00Z"}).has(t, fieldValues{"HanGiaiQuyet": "2026-12-01T03:00:00Z"})
}

func TestAConclusionBecomesATaskAndIsCounted(t *testing.T) {
	o := staffed(t)
	b := o.signIn("clerk")
	meeting := b.put("meetings", fieldValues{"Ten": "Giao ban", "Ngay": "2026-11-30"})
	b.put("conclusions", fieldValues{"CuocHop": meeting.ID, "NoiDung": "Trực bão"})
	second := b.put("conclusions", fieldValues{"CuocHop": meeting.ID, "NoiDung": "Sửa cầu trước ngày 1/12"})
	second.has(t, fieldValues{"ThuTu": 2.0, "Ngay": "2026-11-30"})
	task := b.put("tasks", fieldValues{"TuKetLuan": second.ID, "NguoiLam": "worker"})
	const first = "2026-12-01T10:00:00Z"
	task.has(t, fieldValues{"NoiDung": "Sửa cầu trước ngày 1/12", "Han": first, "BoPhan": "Địa chính", "NguoiGiao": "clerk"})
	sub := b.put("tasks", fieldValues{"ViecCha": task.ID, "NoiDung": "Mua ván"})
	if got := b.ask("GET", sub.path()+"/links", nil).is(200).json["origins"].([]any); len(got) != 3 || !strings.Contains(fmt.Sprint(got[2]), meeting.ID) {
		t.Errorf("a subtask leads back to %v", got)
	}
	b.edit(task, fieldValues{"ViecCha": sub.ID}).problem(node.Invalid)
	b.ask("POST", "/api/v0/collections/tasks/records", fieldValues{"values": fieldValues{"NoiDung": "x", "TuDonThu": meeting.ID}}).problem(node.Invalid)

	b.press(task, "extend", fieldValues{"Han": "2026-12-04T10:00:00Z", "LyDo": "Mưa"}).is(200)
	b.press(task, "extend", fieldValues{"Han": "2026-12-08T10:00:00Z", "LyDo": "Lũ"}).is(200)
	b.edit(task, fieldValues{"HanDau": nil}).problem(node.Invalid)
	o.pass(72 * time.Hour)
	worker, head := o.signIn("worker"), o.signIn("head")
	worker.press(task, "approve", fieldValues{}).problem(node.Forbidden)
	worker.edit(task, fieldValues{"NgayXong": first}).problem(node.Forbidden)
	head.press(task, "approve", fieldValues{}).is(200)
	if task = head.fresh(task); task.Values["HanDau"] != first || task.Due.EN != "Done 2 days late" {
		t.Errorf("the first deadline is %v, and the task is %q", task.Values["HanDau"], task.Due.EN)
	}
	if got := fmt.Sprint(head.ask("GET", meeting.path()+"/links", nil).is(200).json["progress"]); got != "map[done:1 total:2]" {
		t.Errorf("the meeting's progress is %s", got)
	}
}

func TestNumbersOfTheYearSortAsNumbers(t *testing.T) {
	b := staffed(t).signIn("clerk")
	want := []string{"30-1/2025", "9-1/2026", "10-1/2026", "1-2/2026"}
	for _, number := range want {
		b.put("documents", fieldValues{"TrichYeu": "x", "So": number})
	}
	var page struct{ Items []entered }
	b.ask("POST", "/api/v0/collections/documents/search", fieldValues{"sort": route.Sort{Field: "So"}}).is(200).read(&page)
	for i, number := range want {
		page.Items[i].has(t, fieldValues{"So": number})
	}
}

func TestALetterFollowsItsTaskAndAsksForADeadline(t *testing.T) {
	o := staffed(t)
	clerk, worker := o.signIn("clerk"), o.signIn("worker")
	letter := clerk.put("letters", fieldValues{"NoiDung": "x", "Loai": "request"})
	worker.press(clerk.put("tasks", fieldValues{"TuDonThu": letter.ID}), "accept", fieldValues{}).is(200)
	clerk.fresh(letter).has(t, fieldValues{"TrangThai": "assigned", "NguoiLam": "worker", "BoPhan": "Địa chính"})
	if got := fmt.Sprint(worker.ask("GET", "/api/v0/reminders", nil).is(200).json["counts"]); got != "map[soon:1 undated:1]" {
		t.Errorf("the holder is reminded of %s", got)
	}
}

func TestADossierIsInTheHamletOfItsAddress(t *testing.T) {
	o := staffed(t)
	o.pack = o.pack.WithItems([]schema.ListItem{{List: "Thon", Item: schema.Item{Code: "Thôn 1", Label: node.Text{VI: "Thôn 1"}}}})
	for address, want := range (fieldValues{"Số 5, thon 1, xã Thử": "Thôn 1", "Thôn 12": nil}) {
		o.signIn("clerk").put("dossiers", fieldValues{"MaTTHC": "1.001193", "ChuHoSo": "A", "DiaChi": address}).has(t, fieldValues{"Thon": want})
	}
}

func TestAPoorRatingReopensAPetition(t *testing.T) {
	b := staffed(t).signIn("clerk")
	for rating, want := range map[string]fieldValues{"good": {"TrangThai": "closed"}, "poor": {"TrangThai": "processing", "NgayGiaiQuyet": nil}} {
		p := b.put("petitions", fieldValues{"NoiDung": "x"})
		b.press(p, "resolve", fieldValues{"TraLoi": "Xong"}).is(200)
		b.press(p, "close", fieldValues{"HaiLong": rating}).is(200)
		b.fresh(p).has(t, want)
	}
}

func TestRemindersGoUpByWorkingHours(t *testing.T) {
	type told = map[string]string
	for name, c := range map[string]struct {
		task  fieldValues
		hours map[int]told // by hours of the clock since Monday 09:00
	}{
		"due at 10:00": {fieldValues{"NguoiLam": "worker", "TrangThai": "doing", "Han": "2026-11-30T03:00:00Z"}, map[int]told{
			0: {"worker": "soon"}, 74: {"worker": "overdue"}, 75: {"worker": "overdue", "head": "overdue"},
			197: {"worker": "overdue", "head": "overdue"}, 198: {"worker": "overdue", "head": "overdue", "chairman": "overdue"},
		}},
		"with a department and nobody": {fieldValues{"BoPhan": "Địa chính"}, map[int]told{
			0: {"worker": "nobody"}, 98: {"worker": "nobody", "head": "nobody"}, 223: {"worker": "nobody", "head": "nobody", "chairman": "nobody"},
		}},
		"not accepted": {fieldValues{"NguoiLam": "worker"}, map[int]told{24: {}, 25: {"worker": "unaccepted"}}},
		"to approve":   {fieldValues{"NguoiLam": "worker", "TrangThai": "approval"}, map[int]told{0: {"clerk": "approval"}}},
	} {
		o, task := staffed(t), fieldValues{"NoiDung": "x", "Han": "2027-03-01T03:00:00Z"}
		maps.Copy(task, c.task)
		o.signIn("clerk").put("tasks", task)
		for hour := range 224 {
			if want, ok := c.hours[hour]; ok {
				got := told{}
				for _, who := range []string{"clerk", "worker", "head", "chairman"} {
					for reason := range o.signIn(who).ask("GET", "/api/v0/reminders", nil).is(200).json["counts"].(map[string]any) {
						got[who] = reason
					}
				}
				if !maps.Equal(got, want) {
					t.Errorf("%s, after %d hours: told are %v, want %v", name, hour, got, want)
				}
			}
			o.pass(time.Hour)
		}
	}
}

func TestWholeOfficeMineAndConcerningMe(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	hamlet := b.put("hamlets", fieldValues{"Ten": "Nà Mẫu", "PhuTrach": "head"})
	for field, value := range (fieldValues{"NguoiLam": "head", "BoPhan": "Địa chính", "PhoiHop": []string{"head"}, "Thon": "Nà Mẫu", "LyDo": "x"}) {
		b.put("tasks", fieldValues{"NoiDung": "x", field: value})
	}
	b.edit(hamlet, fieldValues{"Ten": "Nà Mới"}).is(200)
	b = o.signIn("head")
	for whose, want := range map[string]float64{"mine": 1, "concerning": 4} {
		list := b.ask("POST", "/api/v0/collections/tasks/search", fieldValues{"whose": whose}).is(200).json["total"]
		if today := b.ask("GET", "/api/v0/today?whose="+whose, nil).is(200).json["total"]; list != want || today != want {
			t.Errorf("%s: %v in the list and %v today, want %v", whose, list, today, want)
		}
	}
}

func TestMyCopiesAreThoseWhoseFeeITook(t *testing.T) {
	o := staffed(t)
	o.signIn("clerk").put("copies", fieldValues{"NguoiYeuCau": "A", "GiayTo": "Căn cước", "SoBan": 1, "NguoiThu": "Cán bộ clerk"})
	for who, want := range map[string]float64{"clerk": 1, "head": 0} {
		if got := o.signIn(who).ask("POST", "/api/v0/collections/copies/search", fieldValues{"whose": "mine"}).is(200).json["total"]; got != want {
			t.Errorf("%s has %v, want %v", who, got, want)
		}
	}
}

func TestNamingTheAccusedReachesTasksThatTheClerkCannotSee(t *testing.T) {
	o := staffed(t)
	clerk, chairman := o.signIn("clerk"), o.signIn("chairman")
	letter := clerk.put("letters", fieldValues{"NoiDung": "x", "Loai": "denunciation", "NguoiLam": "head"})
	task := chairman.put("tasks", fieldValues{"TuDonThu": letter.ID, "NguoiLam": "deputy", "HanChe": false})
	clerk.ask("GET", task.path(), nil).problem(node.NotFound)
	clerk.edit(letter, fieldValues{"VeCanBo": "deputy"}).is(200)
	o.signIn("deputy").ask("GET", task.path(), nil).problem(node.NotFound)
	chairman.fresh(task).has(t, fieldValues{"VeCanBo": "deputy", "NguoiLam": nil})
}

// Every route that shows a complaint to those who may see it shows nothing of it to the others.
func TestAComplaintAboutAnOfficerIsSeenByFew(t *testing.T) {
	o := staffed(t)
	clerk := o.signIn("clerk")
	p := clerk.put("petitions", fieldValues{"NoiDung": "BIMAT", "NguoiGui": "Lò Văn BIMAT"})
	task := clerk.put("tasks", fieldValues{"TuPhanAnh": p.ID, "NguoiLam": "worker"}) // before anybody knew
	clerk.edit(p, fieldValues{"VeCanBo": "deputy", "NoiDung": "BIMAT 1"}).is(200)
	clerk.ask("PATCH", p.path(), fieldValues{"version": p.Version, "values": fieldValues{"NoiDung": "BIMAT 2"}}).is(200) // a conflict
	clerk.edit(p, fieldValues{"CanBoXuLy": "deputy"}).problem(node.Invalid)
	gone := clerk.put("letters", fieldValues{"NoiDung": "BIMAT", "Loai": "denunciation", "NguoiLam": "worker", "VeCanBo": "deputy"})
	clerk.ask("POST", gone.path()+"/delete", fieldValues{"version": gone.Version}).is(200)
	var attached struct{ Files []struct{ Hash string } }
	clerk.ask("POST", p.path()+"/files?name=x.txt", strings.NewReader("BIMAT")).read(&attached)
	routes := map[string]any{
		"POST /api/v0/collections/petitions/search":  fieldValues{},
		"POST /api/v0/collections/tasks/search":      fieldValues{"text": "bimat", "open": true},
		"POST /api/v0/collections/petitions/similar": fieldValues{"values": fieldValues{"NguoiGui": "Lò Văn BIMAT"}},
		"POST /api/v0/find":                          fieldValues{"q": "bimat"},
		"POST /api/v0/people/search":                 fieldValues{"q": "bimat"},
		"PATCH " + p.path():                          fieldValues{"version": p.Version, "values": fieldValues{}},
	}
	for _, path := range []string{
		p.path() + "/files/" + attached.Files[0].Hash,
		p.path(), p.path() + "/history", p.path() + "/links", p.path() + "/person", task.path(), gone.path(), gone.path() + "/history",
		"/api/v0/figures/petitions.received/rows?period=2026-11", "/api/v0/overview/overdue",
		"/api/v0/collections/letters/deleted", "/api/v0/today", "/api/v0/inbox", "/api/v0/reminders?everyone=true",
	} {
		routes["GET "+path] = nil
	}
	o.pass(30 * 24 * time.Hour)
	for who, sees := range map[string]bool{"chairman": true, "clerk": true, "worker": true, "head": false, "deputy": false} {
		b := o.signIn(who)
		for route, body := range routes {
			method, path, _ := strings.Cut(route, " ")
			if a := b.ask(method, path, body); strings.Contains(string(a.raw), "BIMAT") != sees {
				t.Errorf("%s, by %s: %d %.200s", route, who, a.StatusCode, a.raw)
			}
		}
		if csv := b.exported("petitions", "csv", fieldValues{}); strings.Contains(csv, "BIMAT") != sees {
			t.Errorf("%s exports %s", who, csv)
		}
		if !sees {
			b.ask("POST", p.path()+"/delete", fieldValues{"version": p.Version}).problem(node.NotFound)
			b.ask("POST", "/api/v0/collections/tasks/records", fieldValues{"values": fieldValues{"TuPhanAnh": p.ID}}).problem(node.Invalid)
		}
	}
}
