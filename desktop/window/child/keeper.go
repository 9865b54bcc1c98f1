package child

import (
	"context"
	"sync"
	"time"
)

// State is what a window shows of its node.
type State struct {
	Page string `json:"page"` // where the node listens; "" while it doesn't
	Ask  bool   `json:"ask"`  // it waits for the password of its store
	Said string `json:"said"` // why it doesn't run, or the last password was wrong

	Locked bool `json:"locked"` // the page only unlocks or sets up the machine
	// Office is the last status that the node has reported, or nil. It outlasts a restart.
	Office *Office `json:"office"`
}

// ServesOffice reports whether this is a main machine that works, or is restarting, without a person's help.
func (s State) ServesOffice() bool {
	return s.Office != nil && s.Office.Main && !s.Locked && !s.Ask && (s.Page != "" || s.Said == "")
}

// Keeper runs a node again when it ends by itself, as on a full disk, and stops
// trying when that doesn't help.
type Keeper struct {
	Run  func(ctx context.Context, told func(Told), answers <-chan string) error // Node.Run
	Show func(State)
	Wait func(ctx context.Context, d time.Duration)
	Now  func() time.Time
	// Paused, unless it is nil, reports that the system is shutting down. A node that started then would be killed.
	Paused func() bool

	answers chan string
	again   chan struct{}
	office  *Office // the last status

	mu     sync.Mutex // guards these passwords
	typed  string     // the last one
	opened string     // the one that has opened the store
}

// NewKeeper makes a Keeper of a node that tells show what to show.
func NewKeeper(n Node, now func() time.Time, show func(State)) *Keeper {
	return &Keeper{Run: n.Run, Show: show, Wait: sleep, Now: now, answers: make(chan string, 1), again: make(chan struct{}, 1)}
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// Answer gives the node the password that it waits for.
func (k *Keeper) Answer(password string) {
	k.mu.Lock()
	k.typed = password
	k.mu.Unlock()
	send(k.answers, password)
}

// Again tries to run a node that has ended too often.
func (k *Keeper) Again() { send(k.again, struct{}{}) }

// send leaves a value for who reads next, unless one lies there already.
func send[T any](to chan T, v T) {
	select {
	case to <- v:
	default:
	}
}

// A node that has run for lived before it ended is started at once and as new. One that
// ends sooner gets tries in all, with a pause between: another may still be closing
// the same store.
const (
	lived = time.Minute
	tries = 4
	pause = time.Second
)

// Keep keeps the node running until ctx ends, and returns when the node has closed.
func (k *Keeper) Keep(ctx context.Context) {
	said := ""
	for tried := 1; ; tried++ {
		k.Show(State{Office: k.office})
		for ctx.Err() == nil && k.Paused != nil && k.Paused() {
			k.Wait(ctx, pause)
		}
		if ctx.Err() != nil {
			return
		}
		began := k.Now()
		asked, err := k.live(ctx, said)
		if ctx.Err() != nil {
			return
		}
		said = ""
		switch {
		case k.Now().Sub(began) > lived:
			tried = 0
		case asked: // the password was wrong: the next question says so
			said, tried = err.Error(), 0
		case tried < tries:
			k.Show(State{Office: k.office})
			k.Wait(ctx, pause)
		default:
			k.Show(State{Said: err.Error(), Office: k.office})
			select {
			case <-ctx.Done():
				return
			case <-k.again:
				tried = 0
			}
		}
	}
}

// live runs the node once.
func (k *Keeper) live(ctx context.Context, said string) (asked bool, err error) {
	select {
	case <-k.answers: // typed for the life before
	default:
	}
	var state State
	err = k.Run(ctx, func(t Told) {
		if t.Office != nil {
			k.office, state.Office = t.Office, t.Office
			k.Show(state)
			return
		}
		if k.office != nil { // An older program may have taken over, which would never report the end of the day.
			k.office = &Office{Main: k.office.Main, Protected: k.office.Protected, Unsent: k.office.Unsent}
		}
		if known := k.known(t); t.Ask && known != "" {
			send(k.answers, known)
			return
		}
		asked = asked || t.Ask
		state = State{Page: t.Page, Ask: t.Ask, Said: said, Locked: t.Locked, Office: k.office}
		k.Show(state)
	}, k.answers)
	return asked, err
}

// known is the password that opened the store before, good for one more life: the officer
// may be in the middle of a form.
func (k *Keeper) known(t Told) (password string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if t.Page != "" {
		k.opened = k.typed
		return ""
	}
	password, k.opened = k.opened, ""
	return password
}
