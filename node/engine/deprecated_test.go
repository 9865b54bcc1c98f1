package engine

import (
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestDeprecatedEditedListsTheInbox(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, laptop := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "laptop", identity.RoleLaptop, others)
	id := box.create(map[string]any{"subject": "Việc"})
	laptop.pull(box)
	box.change(Change{Record: &id, Delete: true})
	laptop.edit(id, "", map[string]any{"subject": "Sửa"})
	box.pull(laptop)
	items, next, err := box.Edited(t.Context(), "", 10)
	if err != nil || next != "" || len(items) != 1 {
		t.Fatalf("got %+v, %q, %v; want one record", items, next, err)
	}
	if got := items[0]; got.Record != id || got.View.Values["subject"] != "Sửa" || got.Deletion.Device != box.device {
		t.Errorf("got %+v; want the laptop's edit and the box's deletion", got)
	}
}

func TestDeprecatedLateListsTheInbox(t *testing.T) {
	box, away, id := late(t)
	box.ingest(pieces(away)...)
	items, _, err := box.Late(t.Context(), "", 10)
	if err != nil || len(items) != 1 || items[0].Record != id || items[0].Wrote[0].Value != "Trễ" {
		t.Fatalf("got %+v, %v; want the late save", items, err)
	}
	if err := box.Dismiss(items[0].ID); err != nil {
		t.Error(err)
	}
}

func TestDeprecatedNamesKeepTheirMeaning(t *testing.T) {
	box := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	views, err := box.Views()
	for _, name := range []string{ViewKPI, ViewSearch} {
		if !slices.ContainsFunc(views, func(v ViewState) bool { return v.Name == name }) {
			t.Errorf("no view is called %q: %+v, %v", name, views, err)
		}
	}
	if forks, err := box.Forks(); len(forks) > 0 || err != nil || box.Quarantined(box.device) {
		t.Errorf("forks: %v, %v; want none", forks, err)
	}
	if tick, ok := ParseTick("province"); !ok || tick != Province {
		t.Errorf("ParseTick: %v, %v", tick, ok)
	}
	if !errors.Is(ErrBranch, ErrFork) {
		t.Error("ErrBranch is no ErrFork")
	}
}
