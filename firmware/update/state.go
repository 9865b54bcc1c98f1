package update

import (
	"encoding/json"
	"errors"
	"io"
	"runtime"
	"slices"
	"time"
)

// Program identifies one version of the program on a machine.
type Program struct {
	Version string   `json:"version"`
	Hash    Hash     `json:"hash"`
	Reads   []uint32 `json:"reads"`
	Round   int64    `json:"round,omitempty"` // the round of the offer that delivered it
}

const programPrefix = "vungxa-"

func (p *Program) name() string {
	name := programPrefix + p.Hash.String()[:16]
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	return name
}

// Path returns the path of a program's file.
func (s *Shelf) Path(p *Program) string { return s.dir.path(p.name()) }

// State records which program runs, which ran before and which is next. It is one file, so every switch is atomic. The
// launcher may be years older than the program that wrote it, so fields must keep their meaning.
type State struct {
	Installed Program  `json:"installed"`         // as of the first update
	Former    *Program `json:"former,omitempty"`  // nil: the installed one
	Running   *Program `json:"running,omitempty"` // nil: the installed one
	Next      *Program `json:"next,omitempty"`
	Image     bool     `json:"image,omitempty"` // the programs are in Slots, not on the shelf

	Trial bool `json:"trial,omitempty"` // Next is on trial
	Meet  bool `json:"meet,omitempty"`  // the trial includes reaching a peer, as Running could

	Failure   *Failure `json:"failure,omitempty"`    // the last one
	CrashesMS []int64  `json:"crashes_ms,omitempty"` // of Running
}

// Failure records why an update to a version failed.
type Failure struct {
	Version string `json:"version"`
	Round   int64  `json:"round,omitempty"`
	Reason  Reason `json:"reason"`
	Detail  string `json:"detail,omitempty"`
	AtMS    int64  `json:"at_ms"`
	Tries   int    `json:"tries"` // in this round
}

// Reason is why an update is waiting or has failed.
type Reason string

// The reasons. A later program may know more.
const (
	Hours   Reason = "hours"   // the office is open
	Metered Reason = "metered" // there is no delta, and the connection is metered
	Locked  Reason = "locked"  // the node couldn't open its store again without a person
	Trying  Reason = "trying"

	Allowance Reason = "allowance" // the monthly data allowance is low

	Packaged Reason = "packaged" // it is the installed program, so there is no former

	Signature Reason = "signature"
	System    Reason = "system"  // the release has no file for this kind of machine
	Minimum   Reason = "minimum" // an earlier release has to come first
	Format    Reason = "format"  // the program doesn't read this store
	Damaged   Reason = "damaged"
	Disk      Reason = "disk"

	Start       Reason = "start"
	Store       Reason = "store"
	Page        Reason = "page"
	Peer        Reason = "peer"
	Silent      Reason = "silent"      // it hung
	Interrupted Reason = "interrupted" // the machine was stopped during the trial
	Crashes     Reason = "crashes"     // it kept crashing after its trial
)

const stateFile = "state.json"

// State reads the shelf's state. A damaged file counts as the zero State, with which the installed program runs.
func (s *Shelf) State() (state State, err error) {
	b, err := s.Get(stateFile)
	if err != nil || json.Unmarshal(b, &state) != nil {
		return State{}, err
	}
	state.Trial = state.Trial && state.Next != nil
	return state, nil
}

func (s *Shelf) change(f func(*State) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changeHeld(f)
}

func (s *Shelf) changeHeld(f func(*State) error) error {
	state, err := s.State()
	if err == nil {
		err = f(&state)
	}
	if err != nil {
		return err
	}
	b, err := json.Marshal(state)
	if err != nil {
		return err
	}
	return s.putBytes(stateFile, b)
}

// Stage builds the next program from a stored part and the running program's file. If the part has been damaged, it is
// removed and the error is fs.ErrNotExist.
func (s *Shelf) Stage(next Program, f File, p Part, running io.ReaderAt) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.checked(p); err != nil {
		return err
	}
	part, err := s.disk.Open(p.Hash.String())
	if err != nil {
		return err
	}
	err = s.put(next.name(), func(w io.Writer) error { return f.build(w, running, part) })
	if err = errors.Join(err, part.Close()); err != nil {
		return err
	}
	return s.changeHeld(func(state *State) error {
		state.Next, state.Trial = &next, false
		return nil
	})
}

// Unstage cancels the pending update: it forgets the program that Stage prepared, and ends any trial of it.
func (s *Shelf) Unstage() error {
	return s.change(func(state *State) error {
		state.Next, state.Trial = nil, false
		return nil
	})
}

var errNoNext = errors.New("there is no next program")

// Begin puts the next program on trial. The running program calls it with its own description, and then exits with
// ExitAgain. meet and image set the State's fields of those names.
func (s *Shelf) Begin(running Program, meet, image bool) error {
	return s.change(func(state *State) error {
		if state.Next == nil {
			return errNoNext
		}
		if state.Running == nil {
			state.Installed = running
		}
		state.Trial, state.Meet, state.Image = true, meet, image
		return nil
	})
}

// Prove completes an update: the program on trial becomes the running one, and the old one is kept for a rollback.
func (s *Shelf) Prove() error {
	return s.change(func(state *State) error {
		if !state.Trial {
			return errNoNext
		}
		*state = State{Installed: state.Installed, Image: state.Image, Former: state.Running, Running: state.Next}
		return nil
	})
}

// Fail records why an update to p failed, and gives up the next program.
func (s *Shelf) Fail(p Program, why Reason, detail string) error {
	return s.change(func(state *State) error {
		state.fail(p, why, detail, s.now())
		state.Next, state.Trial = nil, false
		return nil
	})
}

func (state *State) fail(p Program, why Reason, detail string, now time.Time) {
	f := &Failure{Version: p.Version, Round: p.Round, Reason: why, Detail: detail, AtMS: now.UnixMilli(), Tries: 1}
	if before := state.Failure; before != nil && before.Version == p.Version && before.Round == p.Round {
		f.Tries += before.Tries
	}
	state.Failure = f
}

// Forgive lets a program that has failed be tried again.
func (s *Shelf) Forgive() error {
	return s.change(func(state *State) error {
		state.Failure = nil
		return nil
	})
}

// CloseWayBack forbids a rollback, by [Shelf.Back] or by an older launcher, to the programs whose version is below
// first, because they may no longer be able to open the node.
func (s *Shelf) CloseWayBack(first string) error {
	if state, _ := s.State(); state.Running == nil { // An unreadable state selects the installed program.
		return nil
	}
	return s.change(func(state *State) error {
		for _, p := range []*Program{&state.Installed, state.Former} {
			if p != nil && Compare(p.Version, first) < 0 {
				p.Reads = nil
			}
		}
		return nil
	})
}

// Before returns the program that a rollback would return to: the previous version, or else the installed one.
func (state State) Before() Program {
	if state.Former != nil {
		return *state.Former
	}
	return state.Installed
}

// ErrNoWayBack means that a rollback is impossible, because the previous program can't read the store any more.
var ErrNoWayBack = errors.New("the former program doesn't read the store as it is now")

// Back rolls back to the previous program, if that reads a store of this format. A non-empty why is recorded as the
// running program's failure.
func (s *Shelf) Back(format uint32, why Reason, detail string) error {
	return s.change(func(state *State) error {
		if state.Running == nil || !slices.Contains(state.Before().Reads, format) {
			return ErrNoWayBack
		}
		if why != "" {
			state.fail(*state.Running, why, detail, s.now())
		}
		*state = State{Installed: state.Installed, Image: state.Image, Running: state.Former, Failure: state.Failure}
		if state.Image {
			state.Running = nil // the other slot has the one that was given up
		}
		return nil
	})
}
