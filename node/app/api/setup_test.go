package api

import (
	"context"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/peers/joining/setup"
)

// Where there is no office, who holds the printed link founds one, and nobody else.
func TestSetup(t *testing.T) {
	var asked setup.Founding
	o := newOffice(t, func(c *options) {
		c.SetupSecret = "printed"
		c.FirstStart = &setup.FirstStart{Found: func(_ context.Context, f setup.Founding) (string, error) {
			asked = f
			return "nong-thi-hoa", nil
		}}
	})
	b := o.stranger()
	if b.ask("GET", "/api/v0/setup", nil).is(200).json["needed"] != true {
		t.Error("an office to be founded isn't said to be needed")
	}
	order := map[string]any{"commune": "01290", "officer": map[string]any{"name": "Nông Thị Hoa", "password": "mật khẩu của tôi"}}
	b.ask("POST", "/api/v0/setup", order).is(401).problem(node.Unauthenticated)
	b.with(setupHeader, "guessed").ask("GET", "/api/v0/setup/communes?q=bao", nil).is(401).problem(node.Unauthenticated)
	b = b.with(setupHeader, "printed")
	b.with("Origin", "http://elsewhere.example").ask("POST", "/api/v0/setup", order).is(403).problem(node.Forbidden)
	b.with("Host", "elsewhere.example").ask("POST", "/api/v0/setup", order).is(403).problem(node.Forbidden)
	if asked != (setup.Founding{}) {
		t.Fatalf("founded by a stranger: %+v", asked)
	}
	found := b.ask("GET", "/api/v0/setup/communes?q=bao+lam+cao+bang", nil).is(200)
	if want := `[{"code":"01290","name":"Xã Bảo Lâm","province":"Tỉnh Cao Bằng"}`; !strings.HasPrefix(string(found.raw), want) {
		t.Errorf("communes %s", found.raw)
	}
	if b.ask("POST", "/api/v0/setup", order).is(200).json["officer"] != "nong-thi-hoa" || asked.Officer.Password != "mật khẩu của tôi" {
		t.Errorf("founded %+v", asked)
	}
	b.ask("GET", "/api/v0/node", nil).is(404).problem(node.NotFound) // there is none yet
	b.ask("GET", "/", nil).is(200)                                   // the page is there
}

func TestSetupIsOver(t *testing.T) {
	b := newOffice(t).stranger().with(setupHeader, "")
	if b.ask("GET", "/api/v0/setup", nil).is(200).json["needed"] != false {
		t.Error("an office that is founded is said to be needed")
	}
	b.ask("POST", "/api/v0/setup", map[string]any{}).is(409).problem(node.Conflict)
	b.ask("GET", "/api/v0/setup/communes", nil).is(409).problem(node.Conflict)
}
