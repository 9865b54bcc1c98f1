package benefits

import (
	"runtime"
	"testing"
	"time"
	"weak"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheRollIsReleasedWhenNobodyAsks(t *testing.T) {
	m := newOffice(t)
	id := m.add(resident{Name: "An"})
	for _, idle := range []time.Duration{10 * time.Minute, -time.Hour} {
		roll := weak.Make(testkit.Must(m.Roll()))
		wantHeld := func(after time.Duration, want bool) {
			t.Helper()
			m.world.Advance(after)
			for _, l := range m.Part().Loops {
				testkit.Check(t, l.Run(t.Context()))
			}
			if runtime.GC(); (roll.Value() != nil) != want || (len(m.mirror.registers) > 0) != want {
				t.Errorf("after %v: want the roll and its mirror held: %t", after, want)
			}
		}
		wantHeld(time.Minute, true)
		wantHeld(idle, false)
	}
	if testkit.Must(m.Roll()).People[id] == nil {
		t.Error("the next roll lacks her")
	}
}
