//go:build campaign

package crdt

import (
	"testing"
)

// Every history of up to four Saves by three devices, each in every order in
// which their logs can arrive anywhere. Devices are alike but for their names, so
// the first to save is device 0, and the next new one device 1.
//
// What is kept apart is what doesn't meet: fields and sets have no cell in common,
// so each is walked alone; a deletion meets fields, so existence is walked with a
// field. All deeds mixed are walked to four Saves by make crdt-explore, and to three here.
func TestAllHistoriesOfFour(t *testing.T) {
	for _, x := range []struct {
		name  string
		deeds []deed
		by    Ref
	}{
		{"assign", []deed{assign}, testRef},
		{"set", []deed{put, take}, testRef},
		{"existence", []deed{create, assign, remove}, testRef},
		{"everything", []deed{assign, put, take, create, remove}, testRef},
	} {
		t.Run(x.name, func(t *testing.T) {
			e := &explorer{t: t, history: newHistory(x.by), deeds: x.deeds, length: 4}
			if x.name == "everything" {
				e.length = *saves
			}
			if testing.Short() {
				e.length = 3
			}
			e.walk(0)
			t.Logf("%d histories, %d deliveries compared", e.histories, e.history.checks)
		})
	}
}
