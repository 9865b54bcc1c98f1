//go:build desktop

package main

import (
	"context"
	_ "embed"
	"reflect"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/wailsapp/wails/v2/pkg/runtime"

	"github.com/vungxa/vungxa/desktop/window/child"
	"github.com/vungxa/vungxa/desktop/window/internal/supervisor"
)

// The scripts that every page gets.
var (
	//go:embed inpage/window.js
	windowScript string
	//go:embed inpage/leaving.js
	leavingScript string
	//go:embed inpage/zoom.js
	zoomScript string
)

// Shell is what the window's own page, start/index.html, can call. Wails lets no page of
// another origin do so, that of the node neither.
type Shell struct {
	link   *supervisor.Link
	end    func()          // closes the window
	ending <-chan struct{} // closed by end

	quitting atomic.Bool

	mu     sync.Mutex // guards the rest
	ctx    context.Context
	status supervisor.Status
	asked  []time.Time // when closing was asked for
}

// State is what the page shows.
func (s *Shell) State() child.State {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status.State
}

// Open gives the node the password of its store.
func (s *Shell) Open(password string) {
	s.link.Send(supervisor.Request{Do: supervisor.Answer, Password: password})
}

// Again starts a node that has ended.
func (s *Shell) Again() { s.link.Send(supervisor.Request{Do: supervisor.Again}) }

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
	ctx, state, trouble := s.ctx, s.status.State, s.status.Trouble
	s.mu.Unlock()
	if state.Office == nil {
		return Closing{}
	}
	forgetSessions(ctx)
	return Closing{state.ServesOffice(), state.Office.Protected, state.Office.Unsent, trouble}
}

// Close closes the window. A main machine's node goes on.
func (s *Shell) Close() { s.end() }

// Quit stops the node, which locks a protected machine, and ends the program.
func (s *Shell) Quit() { s.link.Send(supervisor.Request{Do: supervisor.Quit}) }

// begin notes the window, which Wails' functions want, and follows the node from then on.
func (s *Shell) begin(ctx context.Context) {
	s.mu.Lock()
	s.ctx = ctx
	s.mu.Unlock()
	forgetSessions(ctx) // WebView2's own processes may have outlived a crashed window, with its cookies.
	s.link.Send(supervisor.Request{Do: supervisor.Ready})
	go func() {
		for {
			select {
			case status := <-s.link.Statuses:
				s.show(ctx, status)
			case <-s.ending:
				runtime.Quit(ctx)
				return
			}
		}
	}()
}

// show takes a state of the node in. A page whose node has ended is covered: somebody else
// could answer at its address, and get a password. What is typed in it stays, and goes on
// when the node is back.
func (s *Shell) show(ctx context.Context, status supervisor.Status) {
	s.mu.Lock()
	before := s.status
	s.status = status
	s.mu.Unlock()
	if status.Starts != before.Starts {
		s.raise()
	}
	if !reflect.DeepEqual(status.State, before.State) { // A mere start must not take her off another machine's page.
		s.tell(ctx, status.State)
	}
	runtime.EventsEmit(ctx, "state", status.State)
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
	runtime.WindowExecJS(ctx, "if (!window.vungxa) {\n"+windowScript+leavingScript+zoomScript+webViewScripts+"}")
	s.tell(ctx, s.State())
}

// raise shows the window, in front of the others.
func (s *Shell) raise() {
	s.mu.Lock()
	ctx := s.ctx
	s.mu.Unlock()
	if ctx != nil {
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
