package restricted

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestALostMarkedMachineDiffersFromNoneEverMarked(t *testing.T) {
	w, main := newWorld(t)
	want := func(lack trouble.Code, offered bool) {
		t.Helper()
		item, marking := testkit.Must(main.Checklist(t.Context()))[0], testkit.Must(main.Marking())
		if item.Done || item.Lack != lack || marking.OfferFirst != offered {
			t.Errorf("got %+v and the offer %t; want %s and %t", item, marking.OfferFirst, lack, offered)
		}
	}
	safe := w.laptop("safe")
	want(trouble.Unmarked, true)
	main.mark(safe)
	w.lose(safe)
	want(trouble.MarkedLost, false)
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

func TestNoMarkIsOfferedOnceARecordIsRestricted(t *testing.T) {
	_, main := newWorld(t)
	main.complain("one")
	if testkit.Must(main.Marking()).OfferFirst {
		t.Error("a mark is offered")
	}
}
