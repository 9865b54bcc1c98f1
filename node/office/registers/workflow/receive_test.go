package workflow

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// receiving is an office with a holder of numbers, and a document that the province delivered three days ago.
type receiving struct {
	Office
	t   *testing.T
	box *testkit.Node
	id  crdt.RecordID
}

func newReceiving(t *testing.T) *receiving {
	w, pack := testkit.NewWorld(t), testkit.Pack(t)
	server, box := w.Province("00001"), w.Box("00001")
	ids := testkit.Must(server.SaveIn(t.Context(), []engine.Save{{
		Keeper: engine.KeeperDelivery, Class: crdt.ClassRecords, Scope: "c/00001",
		Changes: []engine.Change{{Collection: "documents", Key: "1", Values: map[string]any{
			"TrichYeu": "Thử", "NoiGui": "04", "TrangThai": "new", "NgayDen": w.Now().UnixMilli(),
		}}},
	}}))
	w.Advance(72 * time.Hour)
	w.Sync(server, box)
	testkit.Must(box.Save(t.Context(), engine.Save{
		Keeper: schema.KeeperNumbering, Class: crdt.ClassRecords,
		Changes: []engine.Change{{Collection: "number_series", Values: map[string]any{"Ma": "documents", "MayGiu": "x"}}},
	}))
	desk := &reception.Desk{Engine: box.Engine, Pack: func() *schema.Pack { return pack }, Now: w.Now}
	clerk := Office{Engine: box.Engine, Whole: box.Engine, Desk: desk, Me: auth.Officer{ID: "hoa"}}
	return &receiving{clerk, t, box, ids[0][0]}
}

func (r *receiving) view() *engine.View {
	return testkit.Must(r.box.Get(r.t.Context(), "documents", r.id))
}

// save makes a move, or saves the form if there is none.
func (r *receiving) save(move string, said map[string]any) (err error) {
	v := r.view()
	if move != "" {
		if said, err = r.Move(v, v.Version, move, said); err != nil {
			return err
		}
	}
	changes, err := r.Complete(r.t.Context(), r.collection(v),
		engine.Change{Collection: v.Collection, Record: &r.id, Seen: v.Version, Values: said})
	if err == nil {
		r.box.Write(changes[0])
	}
	return err
}

func TestDeliveredDocumentIsRegisteredAsOfToday(t *testing.T) {
	for name, c := range map[string]struct {
		move       string
		said       map[string]any
		registered bool
		asks       bool
	}{
		"registering":     {move: "register", registered: true, asks: true},
		"passing it on":   {move: "assign", registered: true, asks: true},
		"filing it":       {move: "keep", registered: true, asks: true},
		"typing a number": {said: map[string]any{"SoDen": "17"}, registered: true},
		"correcting it":   {said: map[string]any{"DoKhan": "Khẩn"}},
		"returning it":    {move: "return", said: map[string]any{"LyDo": "Gửi nhầm"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReceiving(t)
			testkit.Check(t, r.save(c.move, c.said))
			v, now := r.view().Values, r.Desk.Now().UnixMilli()
			testkit.Equal(t, "it is registered", v["VaoSoLuc"] == now, c.registered)
			testkit.Equal(t, "it arrived today", v["NgayDen"] == now, c.registered)
			testkit.Equal(t, "the clerk entered it", v["NguoiVaoSo"] == "hoa", c.registered)
			testkit.Equal(t, "it has the machine's number", v["So"] != nil, c.registered)
			due, _ := v["Han"].(int64)
			testkit.Equal(t, "its term runs from today", due > r.Desk.Now().AddDate(0, 0, 4).UnixMilli(),
				c.registered && c.move != "keep")
			testkit.Equal(t, "it asks for a number", v["XinSoLuc"] != nil, c.asks)
		})
	}
}

func TestOnlyAnUnregisteredDeliveryCanBeReturned(t *testing.T) {
	r, reason := newReceiving(t), map[string]any{"LyDo": "Gửi nhầm"}
	_, next, err := r.Steps(r.view())
	testkit.Check(t, err)
	testkit.Equal(t, "the next step", next.ID, "register")
	testkit.Refused(t, "without a reason", r.save("return", nil), node.Invalid)
	testkit.Check(t, r.save("register", nil))
	testkit.Refused(t, "once it is registered", r.save("return", reason), node.Conflict)

	r.id = r.box.Create("documents", map[string]any{"TrichYeu": "Bản giấy", "TrangThai": "new"})
	testkit.Refused(t, "one that was typed", r.save("return", reason), node.Conflict)
	testkit.Refused(t, "registering one that was typed", r.save("register", nil), node.Conflict)
}

func TestMakingATaskRegistersADeliveredDocument(t *testing.T) {
	r := newReceiving(t)
	tasks, _ := r.Desk.Pack().Collection("tasks")
	task := engine.Change{Collection: tasks.ID, Values: map[string]any{"TuVanBan": r.id.String()}}
	for _, change := range testkit.Must(r.Complete(t.Context(), tasks, task)) {
		r.box.Write(change)
	}
	v := r.view().Values
	testkit.Equal(t, "its status", v["TrangThai"], "assigned")
	testkit.Equal(t, "it has a deadline", v["Han"] != nil, true)
	testkit.Equal(t, "it is registered and asks for a number", v["VaoSoLuc"] != nil && v["XinSoLuc"] != nil, true)
}

func TestMakingATaskGivesAHolderOnlyToUnfinishedWork(t *testing.T) {
	for move, want := range map[string]any{"register": "lan", "keep": nil} {
		r := newReceiving(t)
		testkit.Check(t, r.save(move, nil))
		tasks, _ := r.Desk.Pack().Collection("tasks")
		task := engine.Change{Collection: tasks.ID, Values: map[string]any{"TuVanBan": r.id.String(), "NguoiLam": "lan"}}
		for _, change := range testkit.Must(r.Complete(t.Context(), tasks, task)) {
			r.box.Write(change)
		}
		testkit.Equal(t, "the holder after "+move, r.view().Values["NguoiLam"], want)
	}
}

func TestDocumentWaitsForItsNumberFromItsRegistrationUnlessAnotherSystemGivesIt(t *testing.T) {
	for name, c := range map[string]struct {
		series map[string]any
		waits  bool
	}{
		"nobody holds the series": {nil, true},
		"another system":          {map[string]any{"Ma": "documents", "NoiKhacCap": true}, false},
		"only outgoing ones":      {map[string]any{"Ma": "outgoing", "NoiKhacCap": true}, true},
	} {
		w, pack := testkit.NewWorld(t), testkit.Pack(t)
		box := w.Box("00001")
		if c.series != nil {
			testkit.Must(box.Save(t.Context(), engine.Save{
				Keeper: schema.KeeperNumbering, Class: crdt.ClassRecords,
				Changes: []engine.Change{{Collection: "number_series", Values: c.series}},
			}))
		}
		desk := &reception.Desk{Engine: box.Engine, Pack: func() *schema.Pack { return pack }, Now: w.Now}
		clerk := Office{Engine: box.Engine, Whole: box.Engine, Desk: desk, Me: auth.Officer{ID: "hoa"}}
		documents, _ := pack.Collection("documents")
		changes := testkit.Must(clerk.Complete(t.Context(), documents, engine.Change{
			Collection: documents.ID, Values: map[string]any{"TrichYeu": "Thử"},
		}))
		if waits := changes[0].Values["XinSoLuc"] != nil; waits != c.waits {
			t.Errorf("%s: it waits: %v, want %v", name, waits, c.waits)
		}
	}
}

func TestDocumentWaitsNoLongerOnceItsNumberIsTyped(t *testing.T) {
	w, pack := testkit.NewWorld(t), testkit.Pack(t)
	box := w.Box("00001")
	desk := &reception.Desk{Engine: box.Engine, Pack: func() *schema.Pack { return pack }, Now: w.Now}
	clerk := Office{Engine: box.Engine, Whole: box.Engine, Desk: desk, Me: auth.Officer{ID: "hoa"}}
	documents, _ := pack.Collection("documents")
	id := box.Create(documents.ID, testkit.Must(clerk.Complete(t.Context(), documents, engine.Change{
		Collection: documents.ID, Values: map[string]any{"TrichYeu": "Thử"},
	}))[0].Values)
	box.Write(testkit.Must(clerk.Complete(t.Context(), documents, engine.Change{
		Collection: documents.ID, Record: &id, Seen: testkit.Must(box.Get(t.Context(), documents.ID, id)).Version,
		Values: map[string]any{"SoDen": "125"},
	}))[0])
	if v := testkit.Must(box.Get(t.Context(), documents.ID, id)); v.Values["XinSoLuc"] != nil {
		t.Errorf("number %v still waits for a number", v.Values["SoDen"])
	}
}
