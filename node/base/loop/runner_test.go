package loop_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
)

// fixture runs one loop on synctest's virtual clock, and records when its passes begin.
type fixture struct {
	runner loop.Runner
	log    bytes.Buffer
	began  time.Time

	mu        sync.Mutex // guards the fields below
	passes    []time.Duration
	fail      error
	changed   chan struct{}
	revisions map[string]uint64
}

func newFixture() *fixture {
	f := &fixture{began: time.Now(), changed: make(chan struct{}), revisions: map[string]uint64{}}
	f.runner = loop.Runner{Log: slog.New(slog.NewTextHandler(&f.log, nil)), Now: time.Now, Records: f}
	return f
}

func (f *fixture) Changed() <-chan struct{} {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.changed
}

func (f *fixture) Revision(collection string) uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.revisions[collection]
}

func (f *fixture) save(collection string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.revisions[collection]++
	close(f.changed)
	f.changed = make(chan struct{})
}

func (f *fixture) failWith(err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.fail = err
}

func (f *fixture) pass(context.Context) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.passes = append(f.passes, time.Since(f.began))
	return f.fail
}

func (f *fixture) start(t *testing.T, l loop.Loop) {
	l.Name = "test"
	if l.Run == nil {
		l.Run = f.pass
	}
	go func() {
		if err := f.runner.Run(t.Context(), l); err != nil {
			t.Errorf("Run: %v", err)
		}
	}()
	synctest.Wait()
}

// advance moves the virtual clock on, and lets the loop do what is then due.
func advance(seconds time.Duration) {
	<-time.After(seconds * time.Second)
	synctest.Wait()
}

func (f *fixture) wantPasses(t *testing.T, seconds ...time.Duration) {
	t.Helper()
	synctest.Wait()
	f.mu.Lock()
	defer f.mu.Unlock()
	for i := range seconds {
		seconds[i] *= time.Second
	}
	if !slices.Equal(f.passes, seconds) {
		t.Errorf("passes began at %v, want %v", f.passes, seconds)
	}
}

func TestIntervalFollowsTheDelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		f.start(t, loop.Loop{Delay: 3 * time.Second, Every: 10 * time.Second})
		advance(25)
		f.wantPasses(t, 3, 13, 23)
	})
}

func TestNextChoosesEachInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		var wait time.Duration
		f.start(t, loop.Loop{Next: func() time.Duration { wait += time.Second; return wait }})
		advance(7)
		f.wantPasses(t, 0, 1, 3, 6)
	})
}

func TestOnlyWatchedCollectionsStartAPass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		f.start(t, loop.Loop{Watch: []string{"rules"}})
		advance(1)
		f.save("dossiers")
		advance(1)
		f.save("rules")
		advance(1000)
		f.wantPasses(t, 0, 2)
	})
}

func TestChangeDuringAPassIsNotMissed(t *testing.T) {
	for _, trigger := range []string{"watch", "changed"} {
		synctest.Test(t, func(t *testing.T) {
			f := newFixture()
			saveOnce := sync.OnceFunc(func() { f.save("rules") })
			l := loop.Loop{Run: func(ctx context.Context) error { saveOnce(); return f.pass(ctx) }}
			if trigger == "watch" {
				l.Watch = []string{"rules"}
			} else {
				l.Changed = []func() <-chan struct{}{f.Changed}
			}
			f.start(t, l)
			f.wantPasses(t, 0, 0)
		})
	}
}

func TestFailuresBackOffAndAreLoggedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		broken := errors.New("the disk is full")
		f.failWith(broken)
		f.start(t, loop.Loop{Every: time.Hour, Watch: []string{"rules"}, Backoff: loop.Backoff{Max: 4 * time.Second}})
		f.save("rules") // A change doesn't shorten the backoff.
		advance(12)
		if got := f.runner.Statuses()[0]; got.Failures != 5 || got.LastError != broken {
			t.Errorf("status while failing: %+v", got)
		}
		f.failWith(nil)
		advance(60)
		f.wantPasses(t, 0, 1, 3, 7, 11, 15)

		want := loop.Status{
			Name: "test", LastRun: f.began.Add(15 * time.Second),
			LastError: broken, LastErrorAt: f.began.Add(11 * time.Second),
		}
		if got := f.runner.Statuses()[0]; got != want {
			t.Errorf("status after the recovery is %+v, want %+v", got, want)
		}
		log := f.log.String()
		if strings.Count(log, broken.Error()) != 1 || strings.Count(log, "works again") != 1 {
			t.Errorf("want one failure and one recovery in the log:\n%s", log)
		}
	})
}

func TestWakeEndsABackoff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		f.failWith(errors.New("no connection"))
		wake := loop.NewSignal()
		f.start(t, loop.Loop{Wake: wake, Backoff: loop.Backoff{Min: time.Hour}})
		advance(5)
		wake.Notify()
		f.wantPasses(t, 0, 5)
	})
}

func TestFatalErrorStopsAllLoopsWhileDoneStopsOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		broken := errors.New("the listener is gone")
		err := f.runner.Run(t.Context(),
			loop.Loop{Name: "steady", Every: 2 * time.Second, Run: f.pass},
			loop.Loop{Name: "done", Every: time.Second, Run: func(context.Context) error { return loop.ErrDone }},
			loop.Service("server", func(ctx context.Context) error { loop.Sleep(ctx, 5*time.Second); return broken }),
		)
		if err != broken {
			t.Errorf("Run returned %v, want %v", err, broken)
		}
		f.wantPasses(t, 0, 2, 4)
		if done := f.runner.Statuses()[1]; !done.LastRun.Equal(f.began) || done.Failures != 0 {
			t.Errorf("status of the finished loop: %+v", done)
		}
	})
}

func TestLeaderOnlyLoopRunsDuringEachTerm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		// This node follows for ten seconds and leads for five, in turn.
		f.runner.WhileLeading = func(ctx context.Context, run func(context.Context) error) error {
			for loop.Sleep(ctx, 10*time.Second); ctx.Err() == nil; loop.Sleep(ctx, 10*time.Second) {
				term, end := context.WithTimeout(ctx, 5*time.Second)
				err := run(term)
				end()
				if err != nil {
					return err
				}
			}
			return nil
		}
		f.start(t, loop.Loop{Every: 3 * time.Second, LeaderOnly: true})
		advance(35)
		f.wantPasses(t, 10, 13, 25, 28)
	})
}

func TestInterruptedPassIsNoFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		ctx, stop := context.WithTimeout(t.Context(), time.Second)
		defer stop()
		err := f.runner.Run(ctx, loop.Loop{Name: "slow", Run: func(ctx context.Context) error {
			<-ctx.Done()
			return ctx.Err()
		}})
		if status := f.runner.Statuses()[0]; err != nil || status.Failures != 0 || f.log.Len() > 0 {
			t.Errorf("Run returned %v with status %+v and log %q", err, status, f.log.String())
		}
	})
}

func TestDuplicateNamesAreRefused(t *testing.T) {
	f := newFixture()
	twin := loop.Loop{Name: "twin", Run: f.pass}
	if err := f.runner.Run(t.Context(), twin, twin); err == nil || len(f.passes) > 0 {
		t.Errorf("Run returned %v after %d passes", err, len(f.passes))
	}
}

func TestLoopStaysInStepAfterAChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture()
		f.start(t, loop.Loop{Every: 5 * time.Second, InStep: true, Watch: []string{"dossiers"}})
		advance(7)
		f.save("dossiers")
		advance(9)
		f.wantPasses(t, 0, 5, 7, 10, 15)
	})
}

func TestFailuresEndWhenNoPassWillReturn(t *testing.T) {
	for name, c := range map[string]struct {
		loop loop.Loop
		want int
	}{
		"a port is served at last": {loop.Loop{}, 0},
		"the lead is lost":         {loop.Loop{Every: time.Hour, LeaderOnly: true}, 0},
		"a periodic pass hangs":    {loop.Loop{Every: time.Hour}, 3},
	} {
		synctest.Test(t, func(t *testing.T) {
			f, passes := newFixture(), 0
			f.runner.WhileLeading = func(ctx context.Context, run func(context.Context) error) error { return run(ctx) }
			c.loop.Run = func(ctx context.Context) error {
				if passes++; passes <= 3 {
					return errors.New("busy")
				}
				<-ctx.Done()
				return ctx.Err()
			}
			ctx, cancel := context.WithTimeout(t.Context(), 24*time.Hour)
			defer cancel()
			if err := f.runner.Run(ctx, c.loop); err != nil {
				t.Fatal(err)
			}
			if got := f.runner.Statuses()[0].Failures; got != c.want {
				t.Errorf("%s: %d failures, want %d", name, got, c.want)
			}
		})
	}
}
