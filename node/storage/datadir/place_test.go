package datadir

import (
	"testing"

	"github.com/vungxa/vungxa/crdt/wire"
)

// A store has moved only if something that could be read both times differs.
func TestWhatCantBeReadCountsAsUnchanged(t *testing.T) {
	here := place{File: "12", Born: "1800000000", Hardware: "box-1"}
	for name, c := range map[string]struct {
		was, is place
		moved   bool
	}{
		"a restart":                           {here, here, false},
		"a container that hides the hardware": {here, place{File: "12", Born: "1800000000"}, false},
		"nothing could be read before":        {place{}, here, false},
		"a copy":                              {place{File: "9", Born: "1700000000", Hardware: "box-1"}, here, true},
		"an image on another machine":         {place{File: "12", Born: "1800000000", Hardware: "box-2"}, here, true},
	} {
		kept, err := wire.Marshal(c.was)
		if err != nil {
			t.Fatal(err)
		}
		now, moved, err := c.is.since(kept)
		if err != nil || moved != c.moved {
			t.Errorf("%s: moved %t, %v", name, moved, err)
		}
		var next place
		if err := wire.Unmarshal(now, maxPlace, &next); err != nil || next != here {
			t.Errorf("%s: remembers %+v, %v", name, next, err)
		}
	}
}
