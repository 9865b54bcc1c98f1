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
		for _, draft := range items(b.ask("GET", "/api/v0/drafts", nil).is(200), "drafts") {
			if draft["key"] == key {
				return draft["form"].(map[string]any)["ChuHoSo"]
			}
		}
		return nil
	}
	keep := func(key, name string) *answer {
		t.Helper()
		return b.ask("POST", "/api/v0/drafts", fieldValues{
			"key": key, "revision": 1, "title": "", "address": "", "form": fieldValues{"ChuHoSo": name},
		})
	}
	keep("new", "Hoàng Thị").is(204)
	keep("new", "Hoàng Thị Hồng").is(204)
	b.ask("DELETE", "/api/v0/session", nil).is(204)
	b = o.signIn("lan")
	if got := typed(b, "new"); got != "Hoàng Thị Hồng" {
		t.Errorf("after signing in again the form has %v", got)
	}
	if got := typed(o.signIn("hung"), "new"); got != nil {
		t.Errorf("another officer sees %v", got)
	}
	keep("new", strings.Repeat("x", 64<<10)).is(413).problem(node.TooLarge)
	for i := range 50 { // The route stops at 40, but an earlier release has stored more.
		o.pass(time.Minute)
		o.must(o.engine.PutDraft("lan", fmt.Sprint(i), []byte(`{"ChuHoSo": "x"}`)))
	}
	if oldest, next := typed(b, "new"), typed(b, "0"); oldest != nil || next != "x" {
		t.Errorf("of 51 forms the oldest is %v and the next %v", oldest, next)
	}
	b.ask("POST", "/api/v0/drafts/drop", fieldValues{"key": "0", "revision": 0}).is(204)
	if got := typed(b, "0"); got != nil {
		t.Errorf("what was given up is still %v", got)
	}
	o.pass(31 * 24 * time.Hour)
	b = o.signIn("lan")
	keep("new", "x").is(204)
	if got := typed(b, "19"); got != nil {
		t.Errorf("after a month there is still %v", got)
	}
}
