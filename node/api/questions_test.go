package api

import (
	"testing"

	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/office/reception"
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
	read := func(b *tab, path, question string) []reception.Reading {
		var got reception.InterpretationAnswer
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
		var got reception.InterpretationAnswer
		body := fieldValues{"q": "hồ sơ đất đai chưa xong", "filters": fieldValues{"key": sector}}
		b.ask("POST", "/api/v0/questions", body).is(200).read(&got)
		if r := got.Readings[0]; r.Key != sector || r.Total == nil || *r.Total != want || len(r.Filters) == 0 {
			t.Errorf("%s gives %+v; want %d dossiers", sector, r, want)
		}
	}
}
