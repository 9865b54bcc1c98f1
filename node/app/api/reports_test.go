package api

import (
	"context"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// withRequests is an office's engine with the requests and templates that another machine got from the province.
type withRequests struct {
	wholeEngine
	box *testkit.Node
}

func (e withRequests) EachPlaced(collection string, f func(engine.Placed) error) error {
	return e.box.EachPlaced(collection, f)
}

func (e withRequests) Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
	if collection == "report_forms" {
		return e.box.Get(ctx, collection, id)
	}
	return e.wholeEngine.Get(ctx, collection, id)
}

func TestASpecialistCannotReadOtherFieldsDossiersInAReportsList(t *testing.T) {
	nodes := testkit.NewWorld(t)
	hub, box := nodes.Province("03646"), nodes.Box("03646")
	o := newOffice(t, func(c *options) { c.Engine = withRequests{c.engine, box} })
	province := &reports.Desk{Engine: hub, Pack: o.cfg.Pack, Now: nodes.Now, SaveIn: hub.SaveIn}
	request := func(sketch string, ties ...sources.Tie) (path string) {
		id := testkit.Must(province.Request(t.Context(), "tinh", reports.Order{
			Template: testkit.Must(stock.Bytes(sketch)), Ties: ties, Title: "Thử", From: "2026-11-01",
			To: "2026-11-30", Due: nodes.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{"c/03646"},
		}))
		nodes.Sync(hub, box)
		return "/api/v0/reports/" + id
	}
	lan := o.signIn("lan")
	limited := lan.specialist(fieldValues{"fields": []string{"Chứng thực"}, "fields_only": true})
	lan.put("dossiers", fieldValues{"MaTTHC": birthRegistration, "ChuHoSo": "Người Ẩn"})
	table := sources.Tie{Line: "table:A3", Confirmed: true, Register: "dossiers", Stage: "all"}

	list := request("DANH SÁCH HỒ SƠ\n!STT|Chủ hồ sơ|Ghi chú\n|1||\n|2||",
		table, sources.Tie{Line: "column:B3", Confirmed: true, Shows: "ChuHoSo"})
	if page := string(lan.ask("GET", list, nil).is(200).raw); !strings.Contains(page, "Người Ẩn") {
		t.Errorf("the list lacks the dossier: %s", page)
	}
	limited.ask("GET", list, nil).is(403)
	limited.ask("GET", list+"/workbook", nil).is(403)
	limited.ask("PATCH", list, fieldValues{}).is(403)

	limited.ask("GET", request("HỒ SƠ\n!Chỉ tiêu|Số lượng\n|Tiếp nhận|\n|Đã xong|", table), nil).is(200)
}

func TestAnOwnFormIsKeptFromThoseWhoMayNotSeeItsSource(t *testing.T) {
	lan := newOffice(t).signIn("lan")
	limited := lan.specialist(fieldValues{"fields": []string{"Chứng thực"}, "fields_only": true})
	dossier := lan.put("dossiers", fieldValues{"MaTTHC": birthRegistration, "ChuHoSo": "Người Ẩn"})
	workbook := testkit.Must(stock.Bytes("BIỂU\n!Chỉ tiêu|Số lượng\n|Trâu|\n|Bò|"))
	lan.ask("POST", "/api/v0/reports/preview", fieldValues{"workbook": workbook, "trial": fieldValues{}}).is(200)
	order := fieldValues{
		"workbook": workbook, "title": "Biểu riêng", "from": "2026-11-01", "to": "2026-11-30",
		"source": fieldValues{"collection": "dossiers", "record": dossier.ID, "file": "f1"},
	}
	limited.ask("POST", "/api/v0/own-forms", order).is(404)
	var made struct{ ID string }
	lan.ask("POST", "/api/v0/own-forms", order).is(200).read(&made)
	for _, part := range []string{"", "/workbook", "/questions"} {
		lan.ask("GET", "/api/v0/reports/"+made.ID+part, nil).is(200)
		limited.ask("GET", "/api/v0/reports/"+made.ID+part, nil).is(404)
	}
	for _, answer := range []*answer{
		limited.ask("GET", "/api/v0/own-forms", nil),
		limited.ask("POST", "/api/v0/collections/own_forms/search", fieldValues{}),
		limited.ask("POST", "/api/v0/collections/own_form_files/search", fieldValues{}),
	} {
		if text := string(answer.raw); strings.Contains(text, made.ID) || strings.Contains(text, "Phan") {
			t.Errorf("the form shows in %.200s", text)
		}
	}
}
