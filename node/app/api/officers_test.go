package api

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// staff is one officer with a role.
func (o *office) staff(role string) []auth.Officer {
	return []auth.Officer{{ID: "thu", Name: "Cán bộ thử", Roles: []string{role}}}
}

const staffRoute = "/api/v0/office/officers"

func hoa(roles ...string) map[string]any {
	return map[string]any{"name": "Nông Thị Hoa", "roles": roles, "stand_in": "hung"}
}

// An officer is added, signs in by the code, forgets the password and gets another code,
// is given another role while she works, and leaves.
func TestAnOfficersDays(t *testing.T) {
	o := newOffice(t)
	lan := o.signIn("lan")
	added := lan.ask("POST", staffRoute, hoa("mot-cua")).is(201).json
	if second := lan.ask("POST", staffRoute, hoa("mot-cua")).is(201).json["officer"].(map[string]any)["id"]; second != "nong-thi-hoa-2" {
		t.Errorf("another one of that name is %v", second)
	}
	b := o.enter(map[string]any{"code": added["code"]})
	b.ask("PUT", "/api/v0/session/password", map[string]any{"password": "một mật khẩu"}).is(204)
	b.ask("PUT", "/api/v0/session/password", map[string]any{"password": "của người khác"}).is(422).problem(node.Invalid)

	again := lan.ask("POST", staffRoute+"/nong-thi-hoa/code", map[string]any{}).is(200).json
	if again["device_name"] != "Hộp của xã" || again["until_ms"] != float64(o.Now().Add(24*time.Hour).UnixMilli()) {
		t.Errorf("the code is %v", again)
	}
	b = o.enter(map[string]any{"code": again["code"]})
	b.ask("PUT", "/api/v0/session/password", map[string]any{"password": "mật khẩu mới"}).is(204)
	b = o.enter(map[string]any{"officer": "nong-thi-hoa", "password": "mật khẩu mới"})

	b.ask("GET", staffRoute, nil).is(403).problem(node.Forbidden)
	lan.ask("PUT", staffRoute+"/nong-thi-hoa", hoa("quan-tri")).is(200)
	list := string(b.ask("GET", staffRoute, nil).is(200).raw)
	if !strings.Contains(list, `"roles":["quan-tri"],"fields":[],"stand_in":"hung","left":null,"password_set":true,"last_seen_ms":`) {
		t.Errorf("officers %s", list)
	}
	gone := hoa("quan-tri")
	gone["left"] = "2026-11-23"
	lan.ask("PUT", staffRoute+"/nong-thi-hoa", gone).is(200)
	b.ask("GET", "/api/v0/session", nil).is(401)
	lan.ask("POST", staffRoute+"/nong-thi-hoa/code", map[string]any{}).is(404)
}

// enter signs in as one of the two ways asks for.
func (o *office) enter(how map[string]any) *tab {
	o.t.Helper()
	b := o.stranger()
	a := b.ask("POST", "/api/v0/session", how).is(200)
	b.header.Set(sessionHeader, a.json["secret"].(string))
	b.cookie = a.Cookies()[0]
	return b
}

func TestTheLastAdministratorStays(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	b.ask("PUT", staffRoute+"/hung", map[string]any{"name": "Trần Văn Hùng", "roles": []string{"lanh-dao"}}).is(200)
	lan := map[string]any{"name": "Nguyễn Thị Lan", "roles": []string{"mot-cua"}}
	b.ask("PUT", staffRoute+"/lan", lan).is(409).problem(node.Conflict)
	lan["roles"], lan["left"] = []string{"quan-tri"}, "2027-01-01"
	b.ask("PUT", staffRoute+"/lan", lan).is(409).problem(node.Conflict)
}

func TestWhatIsWrongWithAnOfficer(t *testing.T) {
	b := newOffice(t).signIn("lan")
	wrong := map[string]any{"name": " ", "roles": []string{}, "stand_in": "ai-do"}
	for _, place := range []string{"name", "roles", "stand_in"} {
		if got := b.ask("POST", staffRoute, wrong).is(422).problem(node.Invalid); got[place] == "" {
			t.Errorf("nothing is said of %s: %v", place, got)
		}
	}
	if got := b.ask("POST", staffRoute, hoa("vua")).is(422).problem(node.Invalid); got["roles"] == "" {
		t.Errorf("a role that there isn't: %v", got)
	}
}

func TestACollidedNameOpensNoRestrictedRecordOfEitherPerson(t *testing.T) {
	o := staffed(t)
	for _, f := range o.auth.Officers() {
		testkit.Must(o.cfg.Office.Add(t.Context(), "Lan", officers.Officer{Name: f.ID, Roles: f.Roles}))
	}
	clerk := o.signIn("clerk")
	letter := clerk.put("letters",
		fieldValues{"NoiDung": "x", "Loai": "denunciation", "NguoiLam": "worker", "VeCanBo": "deputy"})
	o.signIn("worker").ask("GET", letter.path(), nil).is(200)
	for _, handle := range []string{"worker", "deputy"} {
		values := map[string]any{"TenDangNhap": handle, "HoTen": "Người khác", "VaiTro": []string{"lanh-dao"}}
		testkit.Must(o.cfg.Office.Engine.Save(t.Context(), engine.Save{
			Class: crdt.ClassRecords, Keeper: officers.Collection,
			Changes: []engine.Change{{Collection: officers.Collection, Values: values}},
		}))
		testkit.Check(t, o.cfg.Office.Follow())
		o.signIn(handle).ask("GET", letter.path(), nil).problem(node.NotFound)
	}
	decision := officers.Settlement{ID: "deputy", Separate: true}
	for _, person := range testkit.Must(o.cfg.Office.Find("deputy")).People {
		decision.Seen = append(decision.Seen, person.Fingerprint())
	}
	for _, person := range testkit.Must(o.cfg.Office.Settle(t.Context(), auth.Officer{Name: "Lan"}, decision)) {
		o.signIn(person.ID).ask("GET", letter.path(), nil).problem(node.NotFound)
	}
}

func TestAComplaintAboutAFullNameStaysHiddenAfterASeparation(t *testing.T) {
	o := staffed(t)
	letter := o.signIn("clerk").put("letters",
		fieldValues{"NoiDung": "x", "Loai": "denunciation", "VeCanBo": "Hà Thị Thủy"})
	decision := officers.Settlement{ID: "ha-thi-thuy", Separate: true}
	for _, name := range []string{"Hà Thị Thủy", "Hà Thị Thúy"} {
		values := map[string]any{"TenDangNhap": decision.ID, "HoTen": name, "VaiTro": []string{"lanh-dao"}}
		testkit.Must(o.cfg.Office.Engine.Save(t.Context(), engine.Save{
			Class: crdt.ClassRecords, Keeper: officers.Collection,
			Changes: []engine.Change{{Collection: officers.Collection, Values: values}},
		}))
	}
	for _, person := range testkit.Must(o.cfg.Office.Find(decision.ID)).People {
		decision.Seen = append(decision.Seen, person.Fingerprint())
	}
	for _, person := range testkit.Must(o.cfg.Office.Settle(t.Context(), auth.Officer{Name: "Lan"}, decision)) {
		o.signIn(person.ID).ask("GET", letter.path(), nil).problem(node.NotFound)
	}
}
