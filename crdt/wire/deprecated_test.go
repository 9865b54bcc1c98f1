package wire

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

func TestForkNameIsTheReleasedHash(t *testing.T) {
	first := crdt.Hash{1, 2, 3}
	want := tagged("vungxa fork 1", first[:])
	if got := ForkName(first); got != crdt.Incarnation(want[:8]) {
		t.Errorf("got %x, want %x", got, want[:8])
	}
}
