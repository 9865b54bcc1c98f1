package parttest

import (
	"testing"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
)

// WantWaiting checks how many items with an age a part's queues have.
func WantWaiting(t testing.TB, p part.Part, want int) {
	t.Helper()
	got := 0
	for _, source := range p.Queues {
		err := source(t.Context(), func(item queues.Item) {
			if item.SinceMS > 0 {
				got++
			}
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if got != want {
		t.Errorf("the queues of %s have %d items, want %d", p.Name, got, want)
	}
}
