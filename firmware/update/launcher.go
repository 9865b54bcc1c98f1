package update

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/gofrs/flock"
)

// The interface between a launcher and the program it starts, which must never change.
const (
	// Launched is set in the program's environment. The launcher writes one line to its standard input, and closes that
	// to stop it.
	Launched = "VUNGXA_LAUNCHED"
	// ExitAgain is the exit code with which a program that has changed the State asks to be launched again.
	ExitAgain = 75
	// ExitMendable is the exit code for an error that the previous version would have too, such as a wrong password or
	// a port in use. Any other failure counts as a crash.
	ExitMendable = 1
)

// TrialTime is how long a new version has to prove that it works.
const TrialTime = 10 * time.Minute

// A program that crashes mostCrashes times within crashesWithin is rolled back.
const (
	mostCrashes   = 3
	crashesWithin = 24 * time.Hour
)

// ErrAgain is the equivalent of ExitAgain for the installed program, which runs in the launcher's own process.
var ErrAgain = errors.New("the program is to be started again")

// Errors with which a launcher refuses to start anything.
var (
	ErrTaken   = errors.New("another launcher uses the directory")
	ErrForeign = errors.New("the programs belong to another user")
)

// Launcher runs in the originally installed program, and starts and supervises the version that the Shelf selects.
type Launcher struct {
	Shelf     *Shelf
	Version   string                      // its own
	Installed func(context.Context) error // runs in this process
	Format    func() uint32               // returns the store's format

	Args     []string
	Line     []byte        // for a program's standard input, without a line feed
	NextLine func() []byte // takes the place of Line if it isn't nil, and is called at each start
	Out, Err io.Writer
	Patience time.Duration // for a trial

	lock *flock.Flock
}

// Run launches programs until ctx ends, or one exits other than by a crash or to switch versions. With an
// *exec.ExitError, the program has already reported the cause.
func (l *Launcher) Run(ctx context.Context) (err error) {
	defer func() {
		if l.lock != nil {
			err = errors.Join(err, l.lock.Unlock())
		}
	}()
	// A trial starts only at the request of the program that has just exited, never at boot: that may be in office
	// hours, and the trial may be what took the machine down.
	for asked := false; ctx.Err() == nil; {
		if err := l.reserve(); err != nil {
			return err
		}
		p, trial := l.choose(asked)
		if p == nil {
			err = l.Installed(ctx)
		} else {
			err = l.start(ctx, p, trial)
		}
		if asked = errors.Is(err, ErrAgain); !asked && !errors.Is(err, errFailed) {
			return err
		}
	}
	return nil
}

// reserve takes the lock file that keeps a second launcher out, once there is a downloaded version to launch.
func (l *Launcher) reserve() error {
	if state, _ := l.Shelf.State(); l.lock != nil || state.Running == nil && !state.Trial {
		return nil
	}
	if !mine(string(l.Shelf.dir)) {
		return ErrForeign // else a user who has taken over the node could have root run anything
	}
	lock := flock.New(l.Shelf.dir.path("lock"))
	switch held, err := lock.TryLock(); {
	case held:
		l.lock = lock
	case err == nil:
		return ErrTaken
	}
	return nil // on an unwritable disk, the node's own lock has to do
}

// choose returns an intact program to run, or nil for the installed one, and whether it is on trial. A trial starts
// only if the last program asked for a relaunch (asked). It works on an unwritable disk too: the chosen program then
// finds the leftover state and reports it.
func (l *Launcher) choose(asked bool) (p *Program, trial bool) {
	s := l.Shelf
	state, _ := s.State() // an unreadable state selects the installed program
	if state.Running != nil && Compare(l.Version, state.Running.Version) >= 0 {
		_ = s.change(func(state *State) error { *state = State{Failure: state.Failure}; return nil }) // a package has overtaken it
		return nil, false
	}
	if asked && state.Trial {
		if s.holds(state.Next.name(), state.Next.Hash) == nil {
			return state.Next, true
		}
		_ = s.Fail(*state.Next, Damaged, "")
	}
	for _, p := range []*Program{state.Running, state.Former} {
		if p == nil || s.holds(p.name(), p.Hash) == nil {
			return p, false
		}
		_ = s.Back(l.Format(), Damaged, "")
	}
	return nil, false
}

// errFailed means that a program has failed, and that the shelf selects the one to run next.
var errFailed = errors.New("the program has failed")

func (l *Launcher) start(ctx context.Context, p *Program, trial bool) error {
	hung, err := l.watch(ctx, p, trial)
	var exit *exec.ExitError
	code := -1
	if errors.As(err, &exit) {
		code = exit.ExitCode()
	}
	switch {
	case err == nil || ctx.Err() != nil:
		return err
	case trial && l.unproved(p):
		why := Start
		if hung {
			why = Silent
		}
		_ = l.Shelf.Fail(*p, why, err.Error()) // if this fails, it is reported as interrupted
		return errFailed
	case code == ExitAgain:
		return ErrAgain
	case code == ExitMendable:
		return err
	}
	if state, _ := l.Shelf.State(); state.Running == nil || state.Running.Hash != p.Hash {
		return errFailed // it had already been replaced
	}
	if _, stuck := l.Shelf.Crashed(l.Format(), err.Error()); stuck != nil {
		return fmt.Errorf("the program has crashed (%s): %w", err.Error(), stuck)
	}
	return errFailed
}

func (l *Launcher) unproved(p *Program) bool {
	state, _ := l.Shelf.State()
	return state.Trial && state.Next.Hash == p.Hash
}

// watch runs program p until it exits. On a trial it kills p if that hasn't proved itself in time, and then sets hung.
func (l *Launcher) watch(ctx context.Context, p *Program, trial bool) (hung bool, err error) {
	cmd := exec.Command(l.Shelf.Path(p), l.Args...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), Launched+"=1"), l.Out, l.Err
	unseen(cmd)
	in, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return false, err
	}
	line := l.Line
	if l.NextLine != nil {
		line = l.NextLine()
	}
	_, _ = in.Write(append(slices.Clone(line), '\n')) // or it has ended already
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	var late <-chan time.Time
	if trial {
		t := time.NewTimer(l.Patience)
		defer t.Stop()
		late = t.C
	}
	for stop := ctx.Done(); ; {
		select {
		case err := <-ended:
			return hung, err
		case <-stop:
			stop, _ = nil, in.Close()
		case <-late:
			if hung = l.unproved(p); hung {
				_ = cmd.Process.Kill() // or it has just ended
			}
		}
	}
}

// Crashed records a crash of the running program, and rolls back after too many. It reports whether it rolled back.
// format is the store's, which the previous program must read, and how describes the crash.
func (s *Shelf) Crashed(format uint32, how string) (back bool, err error) {
	often := false
	err = s.change(func(state *State) error {
		now := s.now()
		state.CrashesMS = slices.DeleteFunc(append(state.CrashesMS, now.UnixMilli()), func(ms int64) bool {
			return now.Sub(time.UnixMilli(ms)).Abs() > crashesWithin
		})
		state.CrashesMS = state.CrashesMS[max(0, len(state.CrashesMS)-mostCrashes):]
		often = len(state.CrashesMS) == mostCrashes
		return nil
	})
	if err == nil && often {
		err = s.Back(format, Crashes, how)
	}
	return often && err == nil, err
}

// Greet smoke-tests a downloaded program: it must start and print the version that p states.
func (s *Shelf) Greet(ctx context.Context, p *Program) error { return Greet(ctx, s.Path(p), p.Version) }

// Greet smoke-tests a program by running its harmless `version` command. It fails unless that prints the given version.
func Greet(ctx context.Context, file, version string) error {
	file, err := filepath.Abs(file) // a bare name would be looked up in PATH
	if err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(ctx, time.Minute)
	defer stop()
	cmd := exec.CommandContext(ctx, file, "version")
	unseen(cmd)
	out, err := cmd.CombinedOutput()
	said, _, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
	if err != nil {
		return fmt.Errorf("%w: %s", err, said)
	}
	if Compare(said[strings.LastIndexByte(said, ' ')+1:], version) != 0 {
		return fmt.Errorf("it calls itself %q", said)
	}
	return nil
}
