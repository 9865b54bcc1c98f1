package api

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
)

// The settings are written by who manages the office, who sees them without seeing
// dossiers.
func TestRightsInTheSettings(t *testing.T) {
	o := newOffice(t)
	day := map[string]any{"values": map[string]any{"Ngay": "2026-12-24", "Ten": "Lễ hội xã"}}
	for role, want := range map[string]struct{ days, create, dossiers int }{
		"mot-cua": {200, 403, 200}, "quan-tri": {200, 201, 403}, "tinh-xem": {403, 403, 403},
	} {
		o.must(o.auth.Follow(o.staff(role)))
		b := o.signIn("thu")
		b.ask("POST", "/api/v0/collections/office_days/search", map[string]any{}).is(want.days)
		b.ask("POST", "/api/v0/collections/office_days/records", day).is(want.create)
		b.ask("POST", "/api/v0/collections/dossiers/search", map[string]any{}).is(want.dossiers)
		told := string(b.ask("GET", "/api/v0/schema", nil).is(200).raw)
		if strings.Contains(told, `"id":"dossiers"`) != (want.dossiers == 200) || strings.Contains(told, `"id":"office_days"`) != (want.days == 200) {
			t.Errorf("%s is told of other collections than it may see", role)
		}
	}
}

// Officers are kept by their own page: a record of them is neither saved nor imported.
func TestOfficersAreNoRecordsToSave(t *testing.T) {
	o := newOffice(t)
	values := map[string]any{"TenDangNhap": "ke-gian", "HoTen": "Kẻ gian", "VaiTro": []string{"quan-tri"}}
	o.signIn("lan").ask("POST", "/api/v0/collections/officers/records", map[string]any{"values": values}).is(403).problem(node.Forbidden)
	o.commandLine().ask("POST", "/api/v0/import/officers", map[string]any{"rows": []any{map[string]any{"number": 1, "key": "x", "values": values}}}).
		is(403).problem(node.Forbidden)
	if all, err := o.cfg.Office.List(); err != nil || len(all) != 2 {
		t.Errorf("officers %v, %v", all, err)
	}
}

func TestOneRecordOfTheOffice(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	for _, name := range []string{"UBND xã Thử", "Ủy ban nhân dân xã Thử"} {
		b.ask("POST", "/api/v0/collections/office/records", map[string]any{"values": map[string]any{"TenCoQuan": name}}).is(201)
	}
	found := b.ask("POST", "/api/v0/collections/office/search", map[string]any{}).is(200).json
	if items := found["items"].([]any); len(items) != 1 || items[0].(map[string]any)["title"] != "Ủy ban nhân dân xã Thử" {
		t.Errorf("the office is %v", items)
	}
}
