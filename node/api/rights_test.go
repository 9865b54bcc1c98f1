package api

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

const anyone = route.Anyone

// needs is which right each operation needs of who is signed in. Nobody need be for those
// of the open door, and the command line has a door of its own.
const openDoor, commandLine schema.Right = "open", "control"

var needs = map[string]schema.Right{
	"POST /api/v0/suggestions/accents": schema.Read, "POST /api/v0/suggestions/petition": schema.Read,
	"POST /api/v0/suggestions/late": schema.Read, "POST /api/v0/suggestions/paper": schema.Write,

	"POST /api/v0/session": openDoor, "GET /api/v0/officers": openDoor, "POST /api/v0/import/{collection}": commandLine,
	"GET /api/v0/setup": openDoor, "GET /api/v0/setup/communes": openDoor, "POST /api/v0/setup": openDoor,

	"POST /api/v0/setup/password-check": openDoor,

	"GET /api/v0/setup/join": openDoor, "POST /api/v0/setup/join": openDoor, "PUT /api/v0/setup/join/words": openDoor,
	"GET /api/v0/setup/sticks": openDoor, "POST /api/v0/setup/join/stick": openDoor,
	"GET /api/v0/setup/provinces": openDoor, "POST /api/v0/setup/province": openDoor,
	"POST /api/v0/setup/safe-document": openDoor, "POST /api/v0/setup/join/code": openDoor,

	"GET /api/v0/session": anyone, "DELETE /api/v0/session": anyone, "PUT /api/v0/session/password": anyone,
	"POST /api/v0/session/activity": anyone, "POST /api/v0/session/second-factor": anyone,
	"POST /api/v0/session/second-factor/key": anyone, "PUT /api/v0/session/second-factor/key": anyone,
	"GET /api/v0/node": anyone, "GET /api/v0/schema": anyone, "GET /api/v0/events": anyone, "GET /api/v0/office/calendar": anyone,
	"GET /api/v0/drafts/{key}": anyone, "PUT /api/v0/drafts/{key}": anyone, "DELETE /api/v0/drafts/{key}": anyone,

	"GET /api/v0/changes": schema.Read, "GET /api/v0/office/tokens": schema.Manage, "POST /api/v0/office/tokens": schema.Manage, "DELETE /api/v0/office/tokens/{name}": schema.Manage,

	"POST /api/v0/batches": schema.Write, "POST /api/v0/batches/preview": schema.Write, "POST /api/v0/batches/take-back": schema.Write,
	"GET /api/v0/assignees": schema.Write, "GET /api/v0/assignees/{officer}/work": schema.Write,

	"GET /api/v0/reminders": schema.Read, "GET /api/v0/collections/{c}/records/{id}/links": schema.Read,

	"POST /api/v0/collections/{c}/search":              schema.Read,
	"GET /api/v0/collections/{c}/deleted":              schema.Read,
	"GET /api/v0/collections/{c}/records/{id}":         schema.Read,
	"GET /api/v0/collections/{c}/records/{id}/history": schema.Read,

	"GET /api/v0/collections/{c}/records/{id}/files/{hash}":    schema.Read,
	"POST /api/v0/collections/{c}/records/{id}/files":          schema.Write,
	"DELETE /api/v0/collections/{c}/records/{id}/files/{hash}": schema.Write,

	"POST /api/v0/collections/{c}/import": schema.Write, "POST /api/v0/collections/{c}/import/look": schema.Write,
	"POST /api/v0/collections/{c}/export": schema.Read, "POST /api/v0/export": anyone,
	"GET /api/v0/reports": schema.Read, "GET /api/v0/reports/{id}": schema.Read, "GET /api/v0/reports/{id}/workbook": schema.Read, "GET /api/v0/reports/{id}/rows": schema.Read,
	"POST /api/v0/reports": schema.Write, "POST /api/v0/reports/preview": schema.Write, "POST /api/v0/reports/disaster": schema.Write, "PATCH /api/v0/reports/{id}": schema.Write,
	"POST /api/v0/reports/{id}/send": schema.Write, "POST /api/v0/reports/{id}/remind": schema.Write, "PUT /api/v0/reports/{id}/closed": schema.Write,

	"GET /api/v0/collections/{c}/next": schema.Read,
	"PUT /api/v0/collections/{c}/next": schema.Write,

	"GET /api/v0/procedures":               schema.Read,
	"GET /api/v0/procedures/{code}":        schema.Read,
	"POST /api/v0/due":                     schema.Read,
	"POST /api/v0/collections/{c}/preview": schema.Read,
	"GET /api/v0/people":                   schema.Read,
	"GET /api/v0/people/one":               schema.Read,
	"GET /api/v0/find":                     schema.Read,
	"GET /api/v0/today":                    schema.Read,

	"POST /api/v0/procedures/search": schema.Read,
	"POST /api/v0/people/search":     schema.Read,
	"POST /api/v0/people/one":        schema.Read,
	"POST /api/v0/find":              schema.Read,

	"GET /api/v0/collections/{c}/records/{id}/person": schema.Read,

	"POST /api/v0/collections/{c}/records":                   schema.Write,
	"POST /api/v0/collections/{c}/similar":                   schema.Write,
	"PATCH /api/v0/collections/{c}/records/{id}":             schema.Write,
	"POST /api/v0/collections/{c}/records/{id}/moves/{move}": schema.Write,
	"POST /api/v0/collections/{c}/records/{id}/slips/{form}": schema.Write,
	"POST /api/v0/collections/{c}/records/{id}/delete":       schema.Write,
	"GET /api/v0/collections/{c}/records/{id}/findings":      schema.Read,
	"POST /api/v0/collections/{c}/records/{id}/settle":       schema.Write,
	"POST /api/v0/collections/{c}/records/{id}/take-back":    schema.Write,
	"POST /api/v0/collections/{c}/records/{id}/restore":      schema.Write,
	"GET /api/v0/inbox":                schema.Write,
	"GET /api/v0/inbox/counts":         schema.Write,
	"POST /api/v0/inbox/{id}/dismiss":  schema.Write,
	"GET /api/v0/sticks":               schema.Write,
	"POST /api/v0/portal/list":         schema.Write,
	"POST /api/v0/portal/take":         schema.Write,
	"POST /api/v0/sticks/inspect":      schema.Write,
	"POST /api/v0/sticks/swap":         schema.Write,
	"POST /api/v0/visits":              anyone,
	"POST /api/v0/demo/lines/{device}": schema.Write,

	"GET /api/v0/province/joined": anyone,
	"GET /api/v0/province/centre": schema.Manage, "POST /api/v0/province/centre": schema.Manage,

	"GET /api/v0/submissions": schema.Manage, "POST /api/v0/submissions": schema.Write, "PUT /api/v0/province/submissions": schema.Manage,

	"GET /api/v0/asks": anyone, "POST /api/v0/asks/{id}/replies": anyone, "POST /api/v0/help": anyone, "POST /api/v0/help/{id}/read": anyone,
	"GET /api/v0/province/asks": schema.Manage, "POST /api/v0/province/asks": schema.Manage, "PUT /api/v0/province/help/{id}": schema.Manage,
	"GET /api/v0/province/asks/{id}": schema.Manage, "DELETE /api/v0/province/asks/{id}": schema.Manage,
	"GET /api/v0/province/roadmap": schema.Manage, "POST /api/v0/province/roadmap": schema.Manage, "PUT /api/v0/roadmap/{id}/trouble": anyone,
	"GET /api/v0/rules": anyone, "POST /api/v0/rules/seen": anyone,
	"POST /api/v0/province/rules": schema.Manage, "POST /api/v0/province/rules/try": schema.Manage, "POST /api/v0/province/rules/{id}/end": schema.Manage,
	"POST /api/v0/province/notices":               schema.Manage,
	"DELETE /api/v0/province/notices/{id}":        schema.Manage,
	"POST /api/v0/province/sites":                 schema.Manage,
	"PUT /api/v0/province/sites/{commune}":        schema.Manage,
	"PUT /api/v0/province/machines/{device}/lost": schema.Manage,
	"GET /api/v0/province/members":                schema.Manage,
	"GET /api/v0/province/alarms":                 schema.Manage,
	"PUT /api/v0/province/alarms":                 schema.Manage,
	"POST /api/v0/province/alarms/test":           schema.Manage,
	"POST /api/v0/province/metrics":               schema.Manage,
	"DELETE /api/v0/province/metrics":             schema.Manage,

	"GET /api/v0/kpis": schema.Figures, "GET /api/v0/overview/sets/{id}": schema.Figures, "GET /api/v0/overview/communes": schema.Figures, "GET /api/v0/figures/{id}": schema.Figures,
	"GET /api/v0/figures/{id}/rows": schema.Read, "GET /api/v0/overview/overdue": schema.Read, "GET /api/v0/overview/approvals": schema.Read,
	"GET /api/v0/overview/urgent": schema.Read,
	"GET /api/v0/directives":      schema.Read, "GET /api/v0/directives/{id}": schema.Read,
	"POST /api/v0/directives": schema.Write, "POST /api/v0/directives/preview": schema.Write, "PATCH /api/v0/directives/{id}": schema.Write,

	"GET /api/v0/office/fields":              schema.Manage,
	"GET /api/v0/office/officers":            schema.Manage,
	"POST /api/v0/office/officers":           schema.Manage,
	"PUT /api/v0/office/officers/{id}":       schema.Manage,
	"POST /api/v0/office/officers/{id}/code": schema.Manage,
	"GET /api/v0/office/machines":            schema.Manage,
	"PUT /api/v0/office/machines/{id}/digit": schema.Manage,
	"GET /api/v0/office/keys":                schema.Manage,
	"GET /api/v0/office/days/{id}/promised":  schema.Read,
	"POST /api/v0/office/days/{id}/promised": schema.Write,
	"GET /api/v0/office/invitation":          schema.Manage,
	"POST /api/v0/office/invitation":         schema.Manage,
	"POST /api/v0/office/invitation/stick":   schema.Manage,
	"DELETE /api/v0/office/invitation":       schema.Manage,
	"PUT /api/v0/office/invitation/words":    schema.Manage,
	"GET /api/v0/office/firewall":            anyone,
	"POST /api/v0/office/firewall":           schema.Manage,
	"GET /api/v0/office/backup":              schema.Manage,
	"POST /api/v0/office/backup":             schema.Manage,
	"GET /api/v0/office/update":              schema.Manage,
	"POST /api/v0/office/update":             schema.Manage,
	"GET /api/v0/office/province":            schema.Manage,
	"POST /api/v0/office/province":           schema.Manage,
	"PUT /api/v0/office/province":            schema.Manage,
	"DELETE /api/v0/office/province":         schema.Manage,
	"POST /api/v0/office/province/stick":     schema.Manage,
	"GET /api/v0/office/acts":                schema.Manage,
	"GET /api/v0/province/machines":          schema.Manage, "POST /api/v0/province/machines/revoke": schema.Manage,
	"GET /api/v0/province":                   schema.Manage,
	"GET /api/v0/province/offices":           schema.Manage,
	"GET /api/v0/province/offices/{commune}": schema.Manage,
	"PUT /api/v0/province/offices/{commune}": schema.Manage,
	"POST /api/v0/province/invitations":      schema.Manage,
	"POST /api/v0/province/letters":          schema.Manage,
	"POST /api/v0/province/certify":          schema.Manage,
}

// Every operation is tried by an officer of each role, and refused to who lacks its right.
func TestRightsOfEveryRole(t *testing.T) {
	o := newOffice(t)
	for _, role := range o.pack.Roles {
		o.must(o.auth.Follow(o.staff(role.ID)))
		b := o.signIn("thu")
		if got := b.ask("GET", "/api/v0/session", nil).is(200).json["rights"].([]any); len(got) != len(role.Rights) {
			t.Errorf("%s is told of the rights %v", role.ID, got)
		}
		for operation, right := range needs {
			if right == openDoor || right == commandLine || operation == "DELETE /api/v0/session" || operation == "GET /api/v0/events" {
				continue
			}
			method, path, _ := strings.Cut(operation, " ")
			a := b.ask(method, strings.NewReplacer("{c}", "petitions", "{id}", "x", "{device}", "x", "{move}", "x", "{form}", "x").Replace(path), nil)
			if refused := a.json["code"] == "forbidden"; refused != (right != anyone && !slices.Contains(role.Rights, right)) {
				t.Errorf("%s, by %s: status %d", operation, role.ID, a.StatusCode)
			}
		}
	}
}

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
