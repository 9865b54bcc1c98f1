//go:build desktop

package main

import (
	"context"
	_ "embed"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/wailsapp/wails/v2/pkg/options"
	"github.com/wailsapp/wails/v2/pkg/runtime"

	"github.com/vungxa/vungxa/desktop/window/child"
	"github.com/vungxa/vungxa/desktop/window/internal/mainmachine"
)

// The scripts that every page gets.
var (
	//go:embed inpage/window.js
	windowScript string
	//go:embed inpage/leaving.js
	leavingScript string
)

// Shell is what the window's own page, start/index.html, can call. Wails lets no page of
// another origin do so, that of the node neither.
type Shell struct {
	node   *child.Keeper
	duties *mainmachine.Duties
	end    func()          // stops the node and the program
	ending <-chan struct{} // closed by end

	quitting atomic.Bool

	mu     sync.Mutex // guards the rest
	ctx    context.Context
	state  child.State
	hidden bool
	asked  []time.Time // when closing was asked for
}

// State is what the page shows.
func (s *Shell) State() child.State {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state
}

// Open gives the node the password of its store.
func (s *Shell) Open(password string) { s.node.Answer(password) }

// Again starts a node that has ended.
func (s *Shell) Again() { s.node.Again() }

// Closing says what the officer must be told before the window closes.
type Closing struct {
	GoesOn    bool   `json:"goesOn"` // the node keeps running
	Protected bool   `json:"protected"`
	Unsent    bool   `json:"unsent"`
	Trouble   string `json:"trouble"` // why the program can't start by itself or keep the PC awake
}

// Left is called once the node's page is gone. That page has signed out if it could. Since a session needs its cookie,
// removing the cookies also shuts the sessions that it couldn't end.
func (s *Shell) Left() Closing {
	s.mu.Lock()
	ctx, state := s.ctx, s.state
	s.mu.Unlock()
	if state.Office == nil {
		return Closing{}
	}
	forgetSessions(ctx)
	return Closing{state.ServesOffice(), state.Office.Protected, state.Office.Unsent, s.duties.Trouble()}
}

// Hide closes the window and leaves the node running.
func (s *Shell) Hide() {
	s.mu.Lock()
	s.hidden, s.asked = true, nil
	ctx := s.ctx
	s.mu.Unlock()
	runtime.WindowHide(ctx)
}

// Quit stops the node, which locks a protected machine, and ends the program.
func (s *Shell) Quit() { s.end() }

// begin notes the window, which Wails' functions want.
func (s *Shell) begin(ctx context.Context) {
	s.mu.Lock()
	s.ctx = ctx
	s.mu.Unlock()
	go func() {
		<-s.ending
		runtime.Quit(ctx)
	}()
}

// show takes a state of the node in. A page whose node has ended is covered: somebody else
// could answer at its address, and get a password. What is typed in it stays, and goes on
// when the node is back.
func (s *Shell) show(state child.State) {
	s.mu.Lock()
	s.state = state
	ctx, hidden := s.ctx, s.hidden
	s.mu.Unlock()
	s.duties.Follow(state)
	if hidden && !state.ServesOffice() { // Somebody has to see that the office has stopped.
		s.raise()
	}
	s.tell(ctx, state)
	runtime.EventsEmit(ctx, "state", state)
}

// tell lets the node's page know how its node is; the window's own page listens to events.
func (s *Shell) tell(ctx context.Context, state child.State) {
	switch {
	case state.Page != "":
		run(ctx, "goOn", state.Page)
	case state.Ask || state.Said != "":
		run(ctx, "back", startPage)
	default:
		run(ctx, "cover")
	}
}

// loaded gives each page the shell's few functions.
func (s *Shell) loaded(ctx context.Context) {
	runtime.WindowExecJS(ctx, "if (!window.vungxa) {\n"+windowScript+leavingScript+webViewScripts+"}")
	s.tell(ctx, s.State())
}

// startedAgain handles a second start of the program. An installer never ends a window in which somebody may work.
func (s *Shell) startedAgain(second options.SecondInstanceData) {
	s.mu.Lock()
	hidden := s.hidden
	s.mu.Unlock()
	if hidden && (slices.Contains(second.Args, "--quit") || slices.Contains(second.Args, "-quit")) {
		s.Quit()
		return
	}
	s.raise()
}

// raise shows the window, in front of the others.
func (s *Shell) raise() {
	s.mu.Lock()
	ctx := s.ctx
	s.hidden = false
	s.mu.Unlock()
	if ctx != nil {
		runtime.EventsEmit(ctx, "raised")
		runtime.WindowShow(ctx)
		presentWindow(ctx)
	}
}

// Somebody who asks stubborn times within patience is let out, whatever the page says.
const (
	stubborn = 5
	patience = 10 * time.Second
)

// mayClose asks the page first: it goes to the window's own, unless something typed isn't
// saved and the officer wants to stay.
func (s *Shell) mayClose(ctx context.Context) (prevent bool) {
	select {
	case <-s.ending:
		return s.quitting.Swap(true) // Wails asks too at a signal, and GTK's loop must be ended only once.
	default:
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked = append(s.asked, time.Now())
	if n := len(s.asked) - stubborn; n >= 0 && time.Since(s.asked[n]) < patience {
		return false
	}
	run(ctx, "close", startPage, strconv.FormatInt(time.Now().UnixMilli(), 10))
	return true
}

// run calls one of the functions in inpage/, where the page has them.
func run(ctx context.Context, function string, args ...string) {
	js := "window.vungxa?." + function + "("
	for i, arg := range args {
		if i > 0 {
			js += ","
		}
		js += strconv.QuoteToASCII(arg)
	}
	runtime.WindowExecJS(ctx, js+")")
}
