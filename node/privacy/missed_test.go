package privacy

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// on returns the office as a further machine has it, after a sync.
func (o *office) on(n *testkit.Node) *office {
	cfg := o.cfg
	cfg.Unfiltered, cfg.Erasures = n.Engine, erasures.New(erasures.Config{
		Env: part.Env{Unfiltered: n.Engine, Now: o.Now, Pack: cfg.Pack}, LoadedPack: cfg.Pack(), Device: n.ID,
		Machines: func(crdt.Scope) []erasures.Machine { return nil },
	})
	other := &office{Service: New(cfg), World: o.World, t: o.t, box: n}
	o.meet(other)
	return other
}

// meet syncs two machines, and has both obey.
func (o *office) meet(other *office) {
	o.Sync(o.box, other.box)
	check(o.t, o.cfg.Erasures.Apply(o.t.Context()))
	check(o.t, other.cfg.Erasures.Apply(o.t.Context()))
}

func (o *office) questions() []findings.Finding { return testkit.Must(o.Findings(o.t.Context())) }

// answer takes a choice of the first question: 0 asks for the erasure, and 1 keeps the record.
func (o *office) answer(choice int) {
	open := o.questions()
	caller := route.Caller{Officer: admin, Records: visibletest.All(o.box.Engine)}
	check(o.t, findings.Settle(o.t.Context(), caller, open, open[0].ID(), open[0].Choices[choice].ID))
}

func (o *office) wantMissed(questions int, refs ...string) {
	o.t.Helper()
	var got []string
	for _, order := range testkit.Must(o.Overview(o.t.Context())).Orders {
		for _, r := range order.Missed {
			got = append(got, r.Ref)
		}
	}
	equal(o.t, "missed", got, refs)
	equal(o.t, "questions", len(o.questions()), questions)
}

// erasedApart erases a petition on the box, while a laptop makes a record from it. They haven't synced yet.
func erasedApart(t *testing.T, collection, text string) (box, laptop *office, made string) {
	box = newOffice(t)
	petition := box.add("petitions", map[string]any{"NoiDung": "Đường hỏng", "TrangThai": "resolved"})
	laptop = box.on(box.Laptop("00001"))
	values := map[string]any{text: "Trả lời " + name, "TuPhanAnh": box.record(petition).ID.String()}
	if collection == "outgoing" {
		values["Loai"] = "TB"
	}
	made = laptop.add(collection, values)
	check(t, box.erase("theo đơn", petition))
	box.wantMissed(0)
	laptop.wantMissed(0)
	return box, laptop, made
}

func TestAnErasureReopensForWhatWasMadeFromItsRecordMeanwhile(t *testing.T) {
	for collection, text := range map[string]string{"tasks": "NoiDung", "outgoing": "TrichYeu"} {
		t.Run(collection, func(t *testing.T) {
			box, laptop, made := erasedApart(t, collection, text)
			hits := func(o *office) int {
				query := engine.Query{Collection: collection, Text: name, Limit: 1}
				return testkit.Must(o.box.Search(t.Context(), query)).Total
			}
			box.meet(laptop)
			province := box.on(box.Province("00001"))
			equal(t, "her name is found", hits(box), 1)
			box.wantMissed(1, made)
			laptop.wantMissed(1, made)

			laptop.answer(0)
			equal(t, "who is told", box.told[len(box.told)-1].Officers, []string{admin.ID})
			box.meet(laptop)
			box.wantMissed(0, made)
			check(t, box.erase("theo đơn", testkit.Must(box.Requests())[0].Records[0].Ref))
			box.meet(laptop)
			box.meet(province)
			for _, o := range []*office{box, laptop, province} {
				o.wantMissed(0)
				equal(t, "her name is found", hits(o), 0)
			}
		})
	}
}

func TestKeepingAMissedRecordCompletesTheErasure(t *testing.T) {
	box, laptop, _ := erasedApart(t, "tasks", "NoiDung")
	box.meet(laptop)
	laptop.answer(1)
	box.meet(laptop)
	box.wantMissed(0)
	equal(t, "requests", len(testkit.Must(box.Requests())), 0)
}

func TestARequestToEraseOutweighsKeepingOnAnotherMachine(t *testing.T) {
	box, laptop, task := erasedApart(t, "tasks", "NoiDung")
	box.meet(laptop)
	box.answer(0)
	laptop.answer(1)
	box.meet(laptop)
	laptop.wantMissed(0, task)
}

func TestDeletingAMissedRecordOrDismissingItsRequestLeavesTheErasureOpen(t *testing.T) {
	box, laptop, task := erasedApart(t, "tasks", "NoiDung")
	box.meet(laptop)
	box.box.Write(engine.Change{Collection: "tasks", Record: new(box.record(task).ID), Delete: true})
	box.wantMissed(1, task)
	box.answer(0)
	check(t, box.Dismiss(t.Context(), admin, testkit.Must(box.Requests())[0].ID))
	box.wantMissed(1, task)
	check(t, box.erase("theo đơn", task))
	box.wantMissed(0)
	refused(t, "erasing it again", box.erase("theo đơn", task), node.Conflict)
}
