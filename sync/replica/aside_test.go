package replica_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/replica"
)

// asker sends a question when it is told to, and answers the peer's.
type asker struct {
	replica.Asides       // Bundles aren't used.
	asks, owes, answered atomic.Bool
	idle                 atomic.Bool // as it was last told
}

func (a *asker) Talk(crdt.Device) replica.Talk { return a }
func (a *asker) Close(bool)                    {}

func (a *asker) Next(idle bool) ([]byte, error) {
	a.idle.Store(idle)
	switch {
	case a.asks.Swap(false):
		return []byte("question"), nil
	case a.owes.Swap(false):
		return []byte("answer"), nil
	}
	return nil, nil
}

func (a *asker) Heard(message []byte) error {
	a.owes.Store(string(message) == "question")
	a.answered.Store(string(message) == "answer")
	return nil
}

func TestAnIdleSessionAnswersASideMessageAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, laptop, box, _ := office(t)
		box.peers = box.peers[:1]
		var atLaptop, atBox asker
		laptop.configure = func(c *replica.Config) { c.Asides = &atLaptop }
		box.configure = func(c *replica.Config) { c.Asides = &atBox }
		start(laptop, box)
		time.Sleep(20 * time.Second)
		atLaptop.asks.Store(true)
		laptop.r.Speak()
		time.Sleep(time.Second)
		if !atLaptop.answered.Load() {
			t.Error("the answer hasn't come")
		}
		halt(laptop, box)
	})
}

// A province sends its figures only when it has been told so, and nothing else may happen on its connection for hours.
func TestBothSidesAreToldAtOnceThatTheyAreInSync(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, laptop, box, _ := office(t)
		box.peers = box.peers[:1]
		var atLaptop, atBox asker
		laptop.configure = func(c *replica.Config) { c.Asides = &atLaptop }
		box.configure = func(c *replica.Config) { c.Asides = &atBox }
		start(laptop, box)
		time.Sleep(time.Second)
		if !atLaptop.idle.Load() || !atBox.idle.Load() {
			t.Errorf("the laptop was told: %t; the box: %t", atLaptop.idle.Load(), atBox.idle.Load())
		}
		halt(laptop, box)
	})
}
