package engine

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestAFirstCheckpointLeavesSettledRecordsAlone(t *testing.T) {
	box := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	box.fill(0, 3*crdt.MaxRecords)
	id := box.create(map[string]any{"subject": "Việc"})
	box.edit(id, "", map[string]any{"subject": "Việc đã sửa"})
	c := (&province{ms: testNow.AddDate(1, 0, 0).UnixMilli()}).checkpoint(crdt.Checkpoint{})
	defer box.surveyCheckpoint(c, hashOf(c))()
	next, err := box.toReread(c, &crdt.Authority{}, new(crdt.Authority).Reach(c))
	if err != nil {
		t.Fatal(err)
	}
	if places, err := next(nil); err != nil || len(places) != 0 {
		t.Errorf("%d records are to be reread, %v; want none", len(places), err)
	}
}

// The checkpoint makes the laptop's edit lose, and the figures have to follow.
func TestWhatArrivesDuringASurveyIsReread(t *testing.T) {
	for name, outcome := range map[string]error{"it ends": nil, "it fails": errors.New("a read failed")} {
		t.Run(name, func(t *testing.T) {
			others := map[crdt.Device]identity.Role{}
			box := testEngine(t, "box", identity.RoleBox, others)
			laptop := testEngine(t, "laptop", identity.RoleLaptop, others)
			id := box.create(map[string]any{"subject": "Việc", "state": "open", "received": testNow.UnixMilli()})
			laptop.pull(box)
			laptop.now = testNow.AddDate(0, 1, 0)
			laptop.edit(id, "", map[string]any{"received": testNow.AddDate(0, -2, 0).UnixMilli()})

			meanwhile := int64(-1)
			box.close()
			box.onStep = func(_ context.Context, step string) error {
				if step != "survey" {
					return nil
				}
				box.now = testNow.Add(time.Hour)
				box.edit(id, "", map[string]any{"received": testNow.UnixMilli() + 1}) // This needs the lock.
				box.pull(laptop)
				meanwhile = box.received()
				return outcome
			}
			box.open()
			box.settle()
			box.checkpoint((&province{ms: testNow.UnixMilli()}).checkpoint(crdt.Checkpoint{
				Witnesses: []crdt.Witness{{Log: laptop.ownLog(crdt.ClassRecords), Seq: 1, TimeMS: testNow.UnixMilli()}},
			}))
			if after := box.received(); meanwhile != 0 || after != 1 {
				t.Errorf("received %d during the survey and %d after it; want 0 and 1", meanwhile, after)
			}
		})
	}
}
