package update

import (
	"encoding/json"
	"errors"
	"io"
	"runtime"
	"slices"
	"time"
)

// Program is one that a machine has.
type Program struct {
	Version string   `json:"version"`
	Hash    Hash     `json:"hash"`
	Reads   []uint32 `json:"reads"`
	Round   int64    `json:"round,omitempty"` // of the offer by which it came
}

const programPrefix = "vungxa-"

func (p *Program) name() string {
	name := programPrefix + p.Hash.String()[:16]
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	return name
}

// Path is where a program lies.
func (s *Shelf) Path(p *Program) string { return s.dir.path(p.name()) }

// State says which program runs. It is one file, and every switch is one write of it.
// The launcher may be years older than the program that wrote it: fields keep their meaning.
type State struct {
	Installed Program  `json:"installed"`         // as it was when it first gave way
	Former    *Program `json:"former,omitempty"`  // nil: the installed one
	Running   *Program `json:"running,omitempty"` // nil: the installed one
	Next      *Program `json:"next,omitempty"`
	Image     bool     `json:"image,omitempty"` // they lie in Slots, not here

	Trial bool `json:"trial,omitempty"` // Next has been told to prove itself
	Meet  bool `json:"meet,omitempty"`  // ... also by meeting a peer, as the running one could

	Failure   *Failure `json:"failure,omitempty"`    // the last one
	CrashesMS []int64  `json:"crashes_ms,omitempty"` // of Running
}

// Failure says why a version doesn't run.
type Failure struct {
	Version string `json:"version"`
	Round   int64  `json:"round,omitempty"`
	Reason  Reason `json:"reason"`
	Detail  string `json:"detail,omitempty"`
	AtMS    int64  `json:"at_ms"`
	Tries   int    `json:"tries"` // in this round
}

// Reason is why a machine waits, or goes on with its old program.
type Reason string

// The reasons. A later program may know more.
const (
	Hours   Reason = "hours"   // the office is open
	Metered Reason = "metered" // there is no delta, and the line is paid by the byte
	Locked  Reason = "locked"  // the node couldn't open its store again without a person
	Trying  Reason = "trying"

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
	Crashes     Reason = "crashes"     // after it had proved itself
)

const stateFile = "state.json"

// State reads it. One that is damaged is none: then the installed program runs.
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

// Stage makes the next program of a part that is here, and of the running one's file. If the part
// has been damaged since it came, it is removed and the error is fs.ErrNotExist.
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

// Unstage gives up the next program.
func (s *Shelf) Unstage() error {
	return s.change(func(state *State) error {
		state.Next, state.Trial = nil, false
		return nil
	})
}

var errNoNext = errors.New("there is no next program")

// Begin puts the next program on trial. The running one says what it is, and then ends with ExitAgain.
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

// Prove makes the program on trial the running one.
func (s *Shelf) Prove() error {
	return s.change(func(state *State) error {
		if !state.Trial {
			return errNoNext
		}
		*state = State{Installed: state.Installed, Image: state.Image, Former: state.Running, Running: state.Next}
		return nil
	})
}

// Fail notes why a program doesn't become the running one, and gives it up as the next.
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

// CloseWayBack notes that the programs before the running one may no longer be able to open the node, so that neither
// [Shelf.Back] nor an older launcher returns to them. The next update opens a way back to the running one.
func (s *Shelf) CloseWayBack() error {
	if state, _ := s.State(); state.Running == nil { // What can't be read is the installed program's turn.
		return nil
	}
	return s.change(func(state *State) error {
		state.Installed.Reads = nil
		if state.Former != nil {
			state.Former.Reads = nil
		}
		return nil
	})
}

// Before is the program that runs after Back.
func (state State) Before() Program {
	if state.Former != nil {
		return *state.Former
	}
	return state.Installed
}

// ErrNoWayBack says that the store has been converted since the former program ran.
var ErrNoWayBack = errors.New("the former program doesn't read the store as it is now")

// Back makes the former program the running one, if that reads a store of this format. With a
// reason it is the running one's failure.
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
