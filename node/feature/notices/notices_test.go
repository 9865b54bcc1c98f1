package notices

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/testkit"
)

func boardOf(w *testkit.World, n *testkit.Node, scope crdt.Scope) *Board {
	return New(Config{
		Env: part.Env{Unfiltered: n.Engine, Scope: scope, Now: w.Now}, Store: n.Store,
		IsLeader: func(officer string) bool { return officer == "chairman" },
		OrLater:  func(write func() error) error { return write() },
	})
}

func unread(b *Board, officer string) (texts, ids []string) {
	for _, n := range testkit.Must(b.Unread(officer)) {
		texts, ids = append(texts, n.VI), append(ids, n.ID)
	}
	return texts, ids
}

func wantUnread(t *testing.T, b *Board, officer string, want ...string) {
	t.Helper()
	texts, _ := unread(b, officer)
	testkit.Equal(t, "unread by "+officer, texts, want)
}

func TestANoticeReachesItsRecipientsOnEveryMachineUntilEachHasReadItThere(t *testing.T) {
	w := testkit.NewWorld(t)
	boxNode, laptopNode, provinceNode := w.Box("00001"), w.Laptop("00001"), w.Province("00001")
	box, laptop := boardOf(w, boxNode, "c/00001"), boardOf(w, laptopNode, "c/00001")
	testkit.Check(t, box.Post(t.Context(), Notice{Text: node.Text{VI: "hers"}, Officers: []string{"hoa"}}))
	w.Advance(time.Minute)
	both := Notice{Text: node.Text{VI: "both"}, Officers: []string{"hoa"}, Leaders: true}
	testkit.Check(t, box.Post(t.Context(), both))
	wantUnread(t, box, "hoa", "both", "hers")
	wantUnread(t, box, "admin")

	_, ids := unread(box, "hoa")
	testkit.Check(t, box.MarkRead("admin", ids))
	testkit.Check(t, box.MarkRead("hoa", ids[:1]))
	wantUnread(t, box, "hoa", "hers")
	wantUnread(t, box, "chairman", "both")
	w.Sync(boxNode, laptopNode)
	wantUnread(t, laptop, "hoa", "both", "hers")
	testkit.Check(t, box.ForgetRead("hoa"))
	wantUnread(t, box, "hoa", "both", "hers")

	w.Sync(boxNode, provinceNode)
	wantUnread(t, boardOf(w, provinceNode, testkit.ProvinceScope), "chairman")
}

func TestNobodyIsToldOfHerOwnActWhereSheDidIt(t *testing.T) {
	w := testkit.NewWorld(t)
	boxNode, laptopNode := w.Box("00001"), w.Laptop("00001")
	box, laptop := boardOf(w, boxNode, "c/00001"), boardOf(w, laptopNode, "c/00001")
	notice := Notice{Text: node.Text{VI: "her act"}, Officers: []string{"hoa"}, Leaders: true}
	testkit.Check(t, box.Post(route.WithActor(t.Context(), "hoa"), notice))
	wantUnread(t, box, "hoa")
	wantUnread(t, box, "chairman", "her act")
	w.Sync(boxNode, laptopNode)
	wantUnread(t, laptop, "hoa", "her act")
	testkit.Check(t, box.ForgetRead("hoa"))
	wantUnread(t, box, "hoa", "her act")
}

func TestANoticeFromACommandAtRestIsPostedOnceAtTheNextStart(t *testing.T) {
	w := testkit.NewWorld(t)
	n := w.Box("00001")
	atRest, postedMS := New(Config{Env: part.Env{Now: w.Now}, Store: n.Store}), w.Now().UnixMilli()
	testkit.Check(t, atRest.Post(t.Context(), Notice{Text: node.Text{VI: "dump"}, Leaders: true}))
	w.Advance(time.Hour)
	board := boardOf(w, n, "c/00001")
	for range 2 {
		testkit.Check(t, board.Part().Open())
	}
	wantUnread(t, board, "chairman", "dump")
	testkit.Equal(t, "its time", testkit.Must(board.Unread("chairman"))[0].AtMS, postedMS)
}
