package setup

import (
	"context"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/sync/join"
)

// callPause is the time between two calls to the office's main machine.
const callPause = 2 * time.Second

// lookout waits in the background for an office to take this machine's code. Its zero value hasn't begun.
type lookout struct {
	mu       sync.Mutex // guards the rest
	state    Entering
	address  string             // of the main machine, if a person has typed it
	stop     context.CancelFunc // ends the waiting
	stopCall context.CancelFunc // ends the search that is under way, but not a call that has got through
}

// ShowCode returns the code by which an office's main machine can add this one, and begins to look for that machine.
// The code stays the same while the program runs. address is where to call, or "" to search; nil leaves it as it is.
func (w *Wizard) ShowCode(address *string) (Entering, error) {
	l := &w.lookout
	l.mu.Lock()
	defer l.mu.Unlock()
	if address != nil && strings.TrimSpace(*address) != l.address {
		if l.address = strings.TrimSpace(*address); l.stopCall != nil {
			l.stopCall()
		}
	}
	if l.stop != nil {
		return l.state, nil
	}
	text, err := join.NewCheckedCode(w.cfg.Founding.Rand)
	if err != nil {
		return l.state, err
	}
	code, err := join.ParseCode(text)
	if err != nil {
		return l.state, err
	}
	ctx, stop := context.WithCancel(context.Background())
	l.state, l.stop = Entering{State: "looking", Code: text}, stop
	w.joining.Go(func() {
		for ctx.Err() == nil && !w.call(ctx, code) {
		}
	})
	return l.state, nil
}

// call looks for the main machine once, and reports whether this machine has joined. It locks the wizard only while an
// office is admitting it, so a person can still found one instead.
func (w *Wizard) call(ctx context.Context, code join.Code) (joined bool) {
	l := &w.lookout
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	l.mu.Lock()
	address := l.address
	l.stopCall = cancel
	l.mu.Unlock()
	if call := officejoin.CallInviter(ctx, w.cfg.Newcomer, code, address); call != nil {
		joined = w.joinBy(ctx, call)
		_ = call.Close() // All that matters was received.
	}
	if !joined {
		loop.Sleep(ctx, callPause)
	}
	return joined
}

func (w *Wizard) joinBy(ctx context.Context, call *officejoin.Call) (joined bool) {
	if _, err := w.begin(nil); err != nil {
		return false
	}
	l := &w.lookout
	l.mu.Lock()
	l.stopCall = nil
	l.mu.Unlock()
	err := call.Join(ctx)
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.state.Problem = jsontype.Reason(err); err == nil {
		l.state.State = "joined"
	}
	w.finish(err == nil)
	return err == nil
}

// close ends the waiting.
func (l *lookout) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.stop != nil {
		l.stop()
	}
}
