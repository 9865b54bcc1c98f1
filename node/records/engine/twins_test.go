package engine

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/inbox"
	"github.com/vungxa/vungxa/sync/identity"
)

// restored is a second machine that a backup of p was restored on: the same device, which
// writes under another incarnation.
func (p *peer) restored() *peer {
	p.t.Helper()
	c := p.twin()
	if begun, err := c.GoOnElsewhere(c.ownLog(crdt.ClassRecords)); err != nil || !begun {
		p.t.Fatal(begun, err)
	}
	return c
}

// runTwice checks which devices run in two places, in the eyes of each peer.
func runTwice(t *testing.T, when string, want []Twin, all ...*peer) {
	t.Helper()
	for _, p := range all {
		got, err := p.Twins()
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: the %v is told %v, %v; want %v", when, p.role, got, err, want)
		}
	}
}

// A machine that is used again after its device was restored on another is told to both
// and to the others, until a week after one of the two has been left; one that is merely on
// knows it alone. An honest restore is none: neither by what was written after the backup and comes late, nor by clocks that
// are minutes off.
func TestADeviceThatRunsInTwoPlaces(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	old, laptop := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "laptop", identity.RoleLaptop, others)
	old.create(map[string]any{"subject": "Có trong bản sao lưu"})
	anew := old.restored()
	meet := func() {
		for range 2 {
			for _, p := range []*peer{old, anew} {
				laptop.pull(p)
				p.pull(laptop)
			}
		}
	}
	old.now = testNow.Add(time.Hour)
	old.create(map[string]any{"subject": "Sau bản sao lưu"})
	anew.now = old.now.Add(-inbox.TwinMargin)
	anew.create(map[string]any{"subject": "Ở máy mới"})
	told := []Twin{{Device: old.device, AtMS: anew.now.UnixMilli()}}
	meet()
	runTwice(t, "after the restore", nil, anew, laptop)

	old.now, anew.now, laptop.now = testNow.Add(3*time.Hour), testNow.Add(2*time.Hour), testNow.Add(3*time.Hour)
	runTwice(t, "the old one is on, and nobody writes there", told, old)
	runTwice(t, "nobody has written on the old one", nil, anew, laptop)
	anew.create(map[string]any{"subject": "Vẫn ở máy mới"})
	old.create(map[string]any{"subject": "Máy cũ được bật lại"})
	meet()
	both := []Twin{{Device: old.device, AtMS: anew.now.UnixMilli()}}
	runTwice(t, "both are used", both, old, anew, laptop)
	laptop.close()
	laptop.open()
	runTwice(t, "after a start", both, laptop)

	old.now, laptop.now = anew.now.Add(inbox.TwinFor), anew.now.Add(inbox.TwinFor)
	old.create(map[string]any{"subject": "Chỉ còn máy cũ"})
	laptop.pull(old)
	runTwice(t, "a week after the other was switched off", nil, old, laptop)
}

// A machine that begins logs of new names itself, and one whose clock was years ahead
// before the restore, run in one place.
func TestNewLogsOfOneMachine(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box := testEngine(t, "box", identity.RoleBox, others)
	for range 3 {
		box.create(map[string]any{"subject": "Việc"})
		box.now = box.now.Add(time.Hour)
		if begun, err := box.GoOnElsewhere(box.ownLog(crdt.ClassRecords)); err != nil || !begun {
			t.Fatal(begun, err)
		}
	}
	box.now = box.now.Add(-3 * time.Hour)
	box.create(map[string]any{"subject": "Đồng hồ bị chỉnh lùi"})
	runTwice(t, "new logs", nil, box)

	anew := box.restored()
	box.now = box.now.AddDate(9, 0, 0)
	box.create(map[string]any{"subject": "Đồng hồ sai chín năm"})
	anew.create(map[string]any{"subject": "Ở máy mới"})
	anew.pull(box)
	runTwice(t, "a clock that was years ahead", nil, anew)
}
