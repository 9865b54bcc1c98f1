package restricted

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestALostMarkedMachineDiffersFromNoneEverMarked(t *testing.T) {
	w, main := newWorld(t)
	want := func(lack trouble.Code) {
		t.Helper()
		if item := testkit.Must(main.Checklist(t.Context()))[0]; item.Done || item.Lack != lack {
			t.Errorf("got %+v; want %s", item, lack)
		}
	}
	safe := w.laptop("safe")
	want(trouble.Unmarked)
	main.mark(safe)
	w.lose(safe)
	want(trouble.MarkedLost)
}

func TestTheChecklistSaysWhoHasTheKeysThatAReplacementLacks(t *testing.T) {
	for holder, lack := range map[string]trouble.Code{"province": trouble.MarkedLost, "backup": trouble.SoleKey} {
		t.Run(holder, func(t *testing.T) {
			w, main := newWorld(t)
			safe, spare := w.laptop("safe"), w.laptop("spare")
			all := []*machine{main, spare}
			if holder == "province" {
				all = append(all, w.province())
			}
			main.mark(safe)
			main.complain("one")
			w.meet(append(all, safe)...)
			w.lose(safe)
			main.mark(spare)
			w.meet(all...)
			item := testkit.Must(main.Checklist(t.Context()))[0]
			if item.Done || item.Lack != lack || !strings.Contains(item.Detail.EN, holder) {
				t.Errorf("got %+v; want %s", item, lack)
			}
			if holder == "province" {
				all[2].mark(spare)
				w.meet(all...)
				equal(t, "done after the grant", testkit.Must(main.Checklist(t.Context()))[0].Done, true)
			}
		})
	}
}
