//go:build campaign

package kpi

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// TestHistories compares after every step of random histories. When it fails, rapid
// prints the seed and the flag that replays it.
func TestHistories(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		h := &history{engine: New(Vietnam), now: start, rows: map[int]row{}, named: map[string]bool{}}
		h.engine.Advance(At(start.UnixMilli()))
		t.Repeat(map[string]func(*rapid.T){
			"":        h.check,
			"create":  h.create,
			"create2": h.create, // more births than deaths
			"rewrite": h.rewrite,
			"edit":    h.editOne,
			"delete":  h.remove,
			"clock":   h.pass,
			"sleep":   h.sleep,
		})
		h.checkRebuilt(t)
		for _, i := range slices.Sorted(maps.Keys(h.rows)) {
			h.told = h.engine.Apply(h.rows[i].fact(), nil)
			delete(h.rows, i)
			h.check(t)
		}
	})
}
