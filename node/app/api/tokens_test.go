package api

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
)

func (b *tab) program(name, rights, collections string) *tab {
	b.o.t.Helper()
	made := b.ask("POST", "/api/v0/office/tokens", fieldValues{"name": name, "rights": strings.Fields(rights), "collections": strings.Fields(collections)}).is(200)
	return b.o.stranger().with("Authorization", "Bearer "+made.json["secret"].(string))
}

func (b *tab) changesSince(position string) (a changesAnswer) {
	b.o.t.Helper()
	b.ask("GET", "/api/v0/changes?since="+position, nil).is(200).read(&a)
	return a
}

func TestAProgramWorksByItsToken(t *testing.T) {
	o := staffed(t)
	admin := o.signIn("chairman")
	p := admin.program("tong-dai", "write", "petitions")
	made := p.put("petitions", fieldValues{"NoiDung": "Đèn hỏng"})
	p.edit(made, fieldValues{"DiaDiem": "Cầu treo"}).is(200)
	if history := string(admin.ask("GET", made.path()+"/history", nil).is(200).raw); strings.Count(history, `"officer":"program:tong-dai"`) < 2 {
		t.Errorf("the history doesn't name the program: %s", history)
	}

	restricted := admin.put("petitions", fieldValues{"NoiDung": "Tố cáo", "HanChe": true})
	task := admin.put("tasks", fieldValues{"NoiDung": "Sửa đèn"})
	p.ask("GET", restricted.path(), nil).is(404)
	p.ask("GET", task.path(), nil).is(403)
	first := p.changesSince("")
	if !first.Anew || len(first.Changes) != 1 || first.Changes[0].Values["DiaDiem"] != "Cầu treo" {
		t.Errorf("the first changes: %+v", first)
	}
	admin.edit(restricted, fieldValues{"DiaDiem": "Chợ"}).is(200)
	admin.edit(made, fieldValues{"HanChe": true}).is(200)
	if next := p.changesSince(first.Position); next.Anew || len(next.Changes) != 1 || next.Changes[0].ID != made.ID || !next.Changes[0].Gone || next.Changes[0].Values != nil {
		t.Errorf("once it is restricted: %+v", next)
	}
	// A link would copy the words of a collection that the token isn't for.
	public := admin.put("petitions", fieldValues{"NoiDung": "Cống tắc"})
	admin.program("giao-viec", "write", "tasks").ask("POST", "/api/v0/collections/tasks/records", fieldValues{"values": fieldValues{"TuPhanAnh": public.ID}}).is(422)

	admin.ask("DELETE", "/api/v0/office/tokens/tong-dai", nil).is(204)
	p.ask("GET", "/api/v0/changes", nil).is(401).problem(node.Unauthenticated)
	listed := string(admin.ask("GET", "/api/v0/office/tokens", nil).is(200).raw)
	if strings.Count(listed, "revoked_ms") != 1 || strings.Count(listed, "made_ms") != 2 || strings.Contains(listed, "vxt_") {
		t.Errorf("the list: %s", listed)
	}
	if noted, err := o.cfg.Tokens.Acts.List(); err != nil || len(noted) != 3 || noted[0].By != "Cán bộ chairman" {
		t.Errorf("acts %+v, %v", noted, err)
	}
	for _, bad := range [][3]string{
		{"Tổng đài", "read", "tasks"}, {"a", "", ""}, {"a", "manage", ""}, {"a", "read", ""}, {"a", "read", "officers"}, {"a", "figures", "tasks"}, {"giao-viec", "read", "tasks"},
	} {
		if a := admin.ask("POST", "/api/v0/office/tokens", fieldValues{"name": bad[0], "rights": strings.Fields(bad[1]), "collections": strings.Fields(bad[2])}); a.StatusCode/100 != 4 {
			t.Errorf("%q: status %d", bad, a.StatusCode)
		}
	}
}
