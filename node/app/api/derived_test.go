package api

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestPovertyIsListedPrintedExportedAndCountedOnlyWithTheRight(t *testing.T) {
	nodes := testkit.NewWorld(t)
	hub, box := nodes.Province("03646"), nodes.Box("03646")
	o := newOffice(t, func(c *options) {
		c.Roll = benefits.New(benefits.Config{Env: part.Env{Unfiltered: c.engine, Pack: c.Pack, Now: c.Now}}).Roll
		c.Engine = withRequests{c.engine, box}
	})
	lan := o.signIn("lan")
	hoa := lan.specialist(fieldValues{"sees_residents": true})
	family := func(head string) string {
		home := hoa.put("households", fieldValues{"ChuHo": head}).ID
		hoa.put("residents", fieldValues{"HoTen": head, "NamSinh": 1950, "Ho": home})
		return home
	}
	hoa.put("poverty_reviews", fieldValues{"Ho": family("Lý A Chứ"), "Nam": 2025, "PhanLoai": "poor"})

	province := &reports.Desk{Engine: hub, Pack: o.cfg.Pack, Now: nodes.Now, SaveIn: hub.SaveIn}
	poor := []sources.TieCondition{{Field: listing.Poverty, Codes: []string{"poor"}}}
	report := "/api/v0/reports/" + testkit.Must(province.Request(t.Context(), "tinh", reports.Order{
		Template: testkit.Must(stock.Bytes("THỬ\n!Chỉ tiêu|Số lượng\n|Một|\n|Hai|")), Title: "Thử", From: "2026-11-01",
		To: "2026-11-30", Due: nodes.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/03646"},
		Ties: []sources.Tie{
			{Line: "table:A3", Confirmed: true, Register: "households", Where: poor},
			{Line: "row:A3", Confirmed: true}, {Line: "column:B3", Confirmed: true},
		},
	}))
	nodes.Sync(hub, box)
	question := fieldValues{"q": "Xã có bao nhiêu hộ nghèo"}
	wantIn := func(a *answer, text string, want bool) {
		t.Helper()
		if got := string(a.is(200).raw); strings.Contains(got, text) != want {
			t.Errorf("has %s: want %t in %s", text, want, got)
		}
	}
	for b, sees := range map[*tab]bool{hoa: true, lan: false} {
		wantIn(b.ask("GET", report, nil), `"counted":"1"`, sees)
		wantIn(b.ask("POST", "/api/v0/find", question), `"total":1`, sees)
		wantIn(b.ask("GET", "/api/v0/schema", nil), `"name":"RaSoat"`, sees)
	}
	wantIn(hoa.ask("GET", report+"/rows?cell=B3", nil), "Chứ", false)

	family("Mùa A Dế")
	wantIn(hoa.ask("POST", "/api/v0/find", question), "ít nhất 1 hộ", true)
	wantIn(hoa.ask("GET", report, nil), `"counted"`, false)
	search := route.SearchBody{
		Derived: true, Filters: []route.Filter{{Field: listing.Poverty, Op: "eq", Value: "poor,near_poor"}},
	}
	var page pageAnswer
	hoa.ask("POST", "/api/v0/collections/households/search", search).is(200).read(&page)
	if want := (listing.Tally{Found: 1, People: 1, Unknown: 1, All: 2, Round: 2025}); *page.Tally != want ||
		len(page.Items) != 1 || page.Items[0].Derived[listing.Born] != 1950.0 {
		t.Errorf("got %+v with %+v", page.Items, page.Tally)
	}
	lan.ask("POST", "/api/v0/collections/households/search", search).is(403)
	file := hoa.exported("households", "csv", fieldValues{}, "ChuHo")
	for _, want := range []string{"Rà soát 2025", "1950,1,Hộ nghèo,Chưa rõ,76", "1950,1,Chưa rõ"} {
		if !strings.Contains(file, want) {
			t.Errorf("the export lacks %q: %s", want, file)
		}
	}
	var paper exports.Printout
	hoa.ask("POST", "/api/v0/collections/households/printed", fieldValues{"search": search}).is(200).read(&paper)
	if len(paper.Rows) != 1 || strings.Join(paper.Rows[0].Cells, "|") != "Lý A Chứ|1950||1|Hộ nghèo||" ||
		paper.Columns[4].Heading != "Rà soát 2025" {
		t.Errorf("the paper has %+v", paper)
	}
}
