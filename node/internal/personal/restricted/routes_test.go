package restricted

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/base/trouble"
	"github.com/vungxa/vungxa/node/internal/testkit"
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

func TestNoMarkIsOfferedOnceARecordIsRestricted(t *testing.T) {
	_, main := newWorld(t)
	main.complain("one")
	if testkit.Must(main.Marking()).OfferFirst {
		t.Error("a mark is offered")
	}
}
