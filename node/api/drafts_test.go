package api

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
)

// What an officer has typed is there when they sign in again, and for nobody else.
func TestUnfinishedForms(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	typed := func(b *tab, key string) any {
		t.Helper()
		form, _ := b.ask("GET", "/api/v0/drafts/"+key, nil).is(200).json["form"].(map[string]any)
		return form["ChuHoSo"]
	}
	keep := func(key, name string) {
		t.Helper()
		b.ask("PUT", "/api/v0/drafts/"+key, map[string]any{"form": map[string]any{"ChuHoSo": name}}).is(204)
	}
	keep("new", "Hoàng Thị")
	keep("new", "Hoàng Thị Hồng")
	b.ask("DELETE", "/api/v0/session", nil).is(204)
	b = o.signIn("lan")
	if got := typed(b, "new"); got != "Hoàng Thị Hồng" {
		t.Errorf("after signing in again the form has %v", got)
	}
	if got := typed(o.signIn("hung"), "new"); got != nil {
		t.Errorf("another officer sees %v", got)
	}
	b.ask("PUT", "/api/v0/drafts/new", map[string]any{"form": map[string]any{"ChuHoSo": strings.Repeat("x", 64<<10)}}).is(413).problem(node.TooLarge)
	for i := range 50 {
		o.pass(time.Minute)
		keep(fmt.Sprint(i), "x")
	}
	if oldest, next := typed(b, "new"), typed(b, "0"); oldest != nil || next != "x" {
		t.Errorf("of 51 forms the oldest is %v and the next %v", oldest, next)
	}
	b.ask("DELETE", "/api/v0/drafts/0", nil).is(204)
	if got := typed(b, "0"); got != nil {
		t.Errorf("what was given up is still %v", got)
	}
	o.pass(31 * 24 * time.Hour)
	b = o.signIn("lan")
	keep("new", "x")
	if got := typed(b, "19"); got != nil {
		t.Errorf("after a month there is still %v", got)
	}
}
