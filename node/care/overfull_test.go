package care_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/care"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestRepairKeepsEveryVersionOfAnOverfullRecord(t *testing.T) {
	o := newOffice(t)
	minutes := engine.Change{Collection: "meetings", Values: map[string]any{"Ten": "Giao ban", "Ngay": "2026-11-23"}}
	save := func() engine.Save { return engine.Save{Officer: "Hoa", Changes: []engine.Change{minutes}} }
	id := testkit.Must(o.Engine.Save(t.Context(), save()))[0]
	view := func() *engine.View { return testkit.Must(o.Engine.Get(t.Context(), "meetings", id)) }
	minutes.Record, minutes.Seen = &id, view().Version
	const saved = 24
	for i := range saved {
		minutes.Values = map[string]any{"BienBan": fmt.Sprint(i, strings.Repeat("ế", 7900))}
		testkit.Must(o.Engine.Save(t.Context(), save()))
		if i == saved-2 { // The backup's copy of the record has stubs too.
			o.backUp(0)
		}
	}
	versions := func() (all []any) {
		for _, s := range view().Cells["BienBan"].Siblings {
			all = append(all, s.Value)
		}
		return all
	}
	before := versions()

	testkit.Must(o.repair(t.Context(), care.RepairOrder{From: o.set}))
	o.start()
	if after := versions(); len(after) != saved || !reflect.DeepEqual(after, before) {
		t.Errorf("%d versions after the repair; want the same %d", len(after), saved)
	}
	items, _, err := o.Engine.Inbox(t.Context(), engine.InboxOverfull, "", 10)
	if err != nil || len(items) != 1 || !view().Overfull {
		t.Errorf("%d overfull records in the inbox, %v; want this one", len(items), err)
	}
	if found := o.findings(); len(found) > 0 {
		t.Errorf("verify finds %v", found)
	}
}
