package api

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
)

func TestLeadersQuestionsAreCountedWithinTheirRights(t *testing.T) {
	o := newOffice(t)
	o.must(o.auth.Follow([]auth.Officer{
		{ID: "chairman", Name: "Chủ Tịch", Roles: []string{"lanh-dao"}},
		{ID: "party", Name: "Bí Thư", Roles: []string{"dang-mat-tran"}},
		{ID: "admin", Name: "Quản Trị", Roles: []string{"quan-tri"}},
	}))
	chairman, party := o.signIn("chairman"), o.signIn("party")
	for _, code := range []string{"1.012766", "1.012796", "1.001193"} { // two of land, and a birth
		chairman.saved("dossiers", fieldValues{"MaTTHC": code, "ChuHoSo": "Người Mẫu"})
	}
	read := func(b *tab, path, question string) []receptionapi.Reading {
		var got receptionapi.InterpretationAnswer
		b.ask("POST", "/api/v0"+path, fieldValues{"q": question}).is(200).read(&got)
		if len(got.Readings) == 0 {
			t.Fatalf("%s has no reading of %q", path, question)
		}
		return got.Readings
	}
	for _, asker := range []struct {
		*tab
		path string
	}{{chairman, "/questions"}, {party, "/questions"}, {chairman, "/find"}} {
		if r := read(asker.tab, asker.path, "hồ sơ đất đai chưa xong")[0]; !r.Sure || r.Total == nil || *r.Total != 2 {
			t.Errorf("%s gives %+v; want both dossiers of land", asker.path, r)
		}
		for _, r := range read(asker.tab, asker.path, "hồ sơ chưa xong của Người Mẫu") {
			if r.Sure || r.Total != nil || asker.tab == party && r.Collection != "" {
				t.Errorf("%s gives %+v for unknown words", asker.path, r)
			}
		}
	}
	if r := read(party, "/questions", "ai để hồ sơ quá hạn")[0]; r.Refusal != "rights" {
		t.Errorf("a viewer who asks about officers gets %+v", r)
	}
	o.signIn("admin").ask("POST", "/api/v0/questions", fieldValues{"q": "hồ sơ quá hạn"}).is(403)
}

func TestALeaderChangesAReadingsFiltersAndGetsTheNewCount(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for _, code := range []string{"1.012766", "1.012796", "1.001193"} { // two of land, and a birth
		b.saved("dossiers", fieldValues{"MaTTHC": code, "ChuHoSo": "Người Mẫu"})
	}
	for sector, want := range map[string]int{"Đất đai": 2, "Hộ tịch": 1, "Thuế": 0} {
		var got receptionapi.InterpretationAnswer
		body := fieldValues{"q": "hồ sơ đất đai chưa xong", "filters": fieldValues{"key": sector}}
		b.ask("POST", "/api/v0/questions", body).is(200).read(&got)
		if r := got.Readings[0]; r.Key != sector || r.Total == nil || *r.Total != want || len(r.Filters) == 0 {
			t.Errorf("%s gives %+v; want %d dossiers", sector, r, want)
		}
	}
}

func TestAQuestionAboutATimeBeforeTheFirstRecordGetsNoZero(t *testing.T) {
	b := newOffice(t).signIn("lan")
	b.saved("dossiers", fieldValues{
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "NgayTiepNhan": "2026-03-31T03:00:00Z",
	})
	const unrecorded = -1
	for question, want := range map[string]int{
		"hồ sơ tiếp nhận năm 2025":                 unrecorded,
		"hồ sơ tiếp nhận tháng 2 năm 2026":         unrecorded,
		"hồ sơ đất đai tiếp nhận tháng 2 năm 2026": unrecorded,
		"tỷ lệ hồ sơ đúng hạn năm 2025":            unrecorded,
		"hồ sơ tiếp nhận tháng 3 năm 2026":         1,
		"hồ sơ đất đai tiếp nhận tháng 3 năm 2026": 0,
		"hồ sơ tiếp nhận tháng 4 năm 2026":         0,
		"phản ánh tiếp nhận hôm nay":               0,
	} {
		var got receptionapi.InterpretationAnswer
		b.ask("POST", "/api/v0/questions", fieldValues{"q": question}).is(200).read(&got)
		r := got.Readings[0]
		right := r.Refusal == "" && r.Total != nil && *r.Total == want
		if want == unrecorded {
			right = r.Refusal != "" && !r.Sure && r.Total == nil && strings.Contains(r.Suggested.Why.EN, "no records")
		}
		if !right {
			t.Errorf("%q gives %+v; want %d", question, r, want)
		}
	}
}

func TestAQuestionCountsAnUnlistedProcedureUnderItsWrittenSector(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for _, sector := range []string{"Đất đai", "Xây dựng", "Y tế dự phòng"} {
		b.saved("dossiers", fieldValues{
			"MaTTHC": "KHAC", "TenTTHC": "Việc ghi khác", "MaLinhVuc": sector, "ChuHoSo": "Người Mẫu",
			"TrangThaiHoSo": "4", "NgayTiepNhan": "2026-11-02T01:00:00Z", "NgayHenTra": "2026-11-05T01:00:00Z",
		})
		var got receptionapi.InterpretationAnswer
		b.ask("POST", "/api/v0/questions", fieldValues{"q": "hồ sơ " + sector + " quá hạn"}).is(200).read(&got)
		if r := got.Readings; len(r) == 0 || r[0].By != "sector" || r[0].Total == nil || *r[0].Total != 1 {
			t.Errorf("%s gives %+v; want one dossier", sector, r)
		}
	}
}

func TestAQuestionCountsTheStatusThatItsListShows(t *testing.T) {
	b := staffed(t).signIn("chairman")
	b.dossier("2026-12-01T10:00:00Z")
	b.dossier("2026-12-01T10:00:00Z", fieldValues{"NgayYeuCauBoSung": "2026-10-21T02:00:00Z"}) // Its status wasn't set.
	var got receptionapi.InterpretationAnswer
	b.ask("POST", "/api/v0/questions", fieldValues{"q": "hồ sơ chờ dân bổ sung"}).is(200).read(&got)
	if r := got.Readings[0]; r.Total == nil || *r.Total != 1 {
		t.Errorf("the reading is %+v, want the one dossier that shows as waiting", r)
	}
}
