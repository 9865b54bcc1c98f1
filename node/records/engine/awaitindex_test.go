package engine

import (
	"context"
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// unindexed returns an engine whose index has to be built for another pack, with a hook before each step of that.
func unindexed(t *testing.T, step func(context.Context, string) error) *peer {
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	p.fill(0, 50)
	p.close()
	p.onStep = step
	p.openWith(laterPack)
	return p
}

func TestAwaitIndexReturnsWhenTheIndexAnswers(t *testing.T) {
	g := newGate("behind")
	p := unindexed(t, g.step)
	<-g.arrived
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	if err := p.AwaitIndex(cancelled); !errors.Is(err, context.Canceled) {
		t.Errorf("while the build is held: %v; want it to wait until it is cancelled", err)
	}
	close(g.pass)
	go func() {
		for {
			select {
			case <-g.arrived:
			case <-t.Context().Done():
				return
			}
		}
	}()
	if err := p.AwaitIndex(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := p.Search(t.Context(), Query{Collection: "cases", Limit: 1, Text: "viec"}); err != nil {
		t.Error(err)
	}
}

func TestAwaitIndexReturnsWhenTheBuildFails(t *testing.T) {
	failure := errors.New("the disk fails")
	p := unindexed(t, func(_ context.Context, step string) error { return map[string]error{"behind": failure}[step] })
	if err := p.AwaitIndex(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := p.Search(t.Context(), Query{Collection: "cases", Limit: 1, Text: "viec"}); !errors.Is(err, failure) {
		t.Errorf("the search says %v; want why the build stopped", err)
	}
}
