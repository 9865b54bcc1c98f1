package supervisor

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/vungxa/vungxa/desktop/window/child"
)

var (
	serving  = child.State{Page: "http://127.0.0.1:1/", Office: &child.Office{Main: true}}
	locked   = child.State{Page: serving.Page, Locked: true, Office: serving.Office}
	ordinary = child.State{Page: serving.Page, Office: &child.Office{}}
	errCrash = errors.New("crashed")
)

// running says which parts of the program run.
type running struct{ program, node, window bool }

// desk is a supervisor with a node and windows that the test controls.
type desk struct {
	*Supervisor
	running
	shown   *window
	refusal error // why no window can start
	starts  chan Start
	signOut func()
	result  error
}

func (d *desk) Keep(ctx context.Context) {
	d.node = true
	<-ctx.Done()
	d.node = false
}
func (*desk) Answer(string) {}
func (*desk) Again()        {}

func newDesk(t *testing.T) *desk {
	ctx, signOut := context.WithCancel(t.Context())
	d := &desk{Supervisor: New(nil), running: running{program: true}, starts: make(chan Start), signOut: signOut}
	d.open = func() (*window, error) {
		if d.window {
			t.Error("a second window was opened")
		}
		if d.refusal != nil {
			return noWindow, d.refusal
		}
		d.window = true
		d.shown = &window{
			statuses: make(chan Status, 1), requests: make(chan Request), ended: make(chan struct{}),
			close: func() { d.window = false },
		}
		return d.shown, nil
	}
	go func() {
		d.result = d.Run(ctx, d, &Instance{Release: func() {}, starts: d.starts})
		d.program = false
	}()
	synctest.Wait()
	return d
}

func TestWhatRunsAfterEachEvent(t *testing.T) {
	type steps []func(*desk)
	var (
		ready   = func(d *desk) { d.shown.requests <- Request{Do: Ready} }
		quit    = func(d *desk) { d.shown.requests <- Request{Do: Quit} }
		closed  = func(d *desk) { d.window = false; close(d.shown.ended) }
		crash   = func(d *desk) { d.shown.err = errCrash; closed(d) }
		refuse  = func(d *desk) { d.refusal = errCrash }
		start   = func(d *desk) { d.starts <- ToShow }
		install = func(d *desk) { d.starts <- ToQuit }
		signOut = func(d *desk) { d.signOut() }
		becomes = func(state child.State) func(*desk) { return func(d *desk) { d.SetState(state) } }
		main    = func(d *desk) { ready(d); d.SetState(serving) }
		restart = becomes(child.State{Office: serving.Office})

		all, background, nothing = running{true, true, true}, running{program: true, node: true}, running{}
	)
	for name, c := range map[string]struct {
		steps steps
		want  running
		err   error
	}{
		"the node waits for its window":      {nil, running{program: true, window: true}, nil},
		"a main machine's window crashes":    {steps{main, crash}, background, nil},
		"a main machine's window is closed":  {steps{main, closed}, background, nil},
		"a start after a crash":              {steps{main, crash, start, ready}, all, nil},
		"a start with an open window":        {steps{main, start, start}, all, nil},
		"no window can start":                {steps{main, crash, refuse, start}, background, nil},
		"the node restarts without a window": {steps{main, crash, restart}, background, nil},
		"the node locks without a window":    {steps{main, crash, becomes(locked)}, all, nil},
		"no longer the main machine":         {steps{main, closed, becomes(ordinary)}, all, nil},
		"a locked machine's window crashes":  {steps{main, crash, becomes(locked), crash}, nothing, errCrash},
		"another PC's window crashes":        {steps{ready, becomes(ordinary), crash}, nothing, errCrash},
		"lock and quit":                      {steps{main, crash, start, quit}, nothing, nil},
		"signing out with a window":          {steps{main, signOut}, nothing, nil},
		"signing out without a window":       {steps{main, crash, signOut}, nothing, nil},
		"an installer with a window":         {steps{main, install}, all, nil},
		"an installer without a window":      {steps{main, closed, install}, nothing, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d := newDesk(t)
				for _, step := range c.steps {
					step(d)
					synctest.Wait()
				}
				if d.running != c.want || !errors.Is(d.result, c.err) {
					t.Errorf("got %+v and %v, want %+v and %v", d.running, d.result, c.want, c.err)
				}
			})
		})
	}
}

func TestAWindowThatWasFrozenGetsTheLatestStatus(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDesk(t)
		d.SetState(locked)
		d.starts <- ToShow
		synctest.Wait()
		d.SetState(serving)
		d.SetTrouble("denied")
		synctest.Wait()
		if got, want := <-d.shown.statuses, (Status{State: serving, Trouble: "denied", Starts: 1}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	})
}
