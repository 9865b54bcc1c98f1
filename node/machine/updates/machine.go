package updates

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Machine updates this machine to the versions that its province offers. It fetches and stages a release, restarts into
// it, and reports the outcome.
type Machine struct {
	Records Records
	Save    func(context.Context, engine.Save) ([]crdt.RecordID, error)
	Carrier *Carrier
	Node    Node
	Now     func() time.Time
	Wake    func()       // schedules a call of Step
	Log     *slog.Logger // may be nil

	Self    Report // its device, name, system and memory
	Dir     string // the data directory, which is removed from reports
	Version string
	File    string       // the running program or image
	Format  uint32       // of the store
	Slots   update.Slots // nil unless the machine boots whole images
	Fixed   bool         // nothing would start another program, as in the demo

	mu    sync.Mutex // held during a step
	hash  update.Hash
	asked time.Time // when an administrator last asked to update now
}

// Node is what a Machine needs from the running node.
type Node interface {
	// ProvinceKeys returns the keys that may sign the grant of trusted release keys.
	ProvinceKeys() []ed25519.PublicKey
	// Working reports whether people are at work, or about to be.
	Working() (bool, error)
	// Reopens reports whether the store would open after a restart with the secrets that the program was given.
	Reopens() bool
	// Connected reports whether a peer has answered on a connection that is still open.
	Connected() bool
	// Greet checks that a downloaded program starts and prints the right version.
	Greet(context.Context, *update.Program) error
	// Again exits the program, so that the launcher starts the one that the shelf names.
	Again()
}

// A failure that the connection or a power cut may have caused is tried up to mostTries times, with a pause.
const (
	mostTries = 3
	pause     = time.Hour
)

var passing = []Reason{update.Peer, update.Interrupted, update.Disk}

// Peace is the margin before and after office hours in which an office still counts as working, so that updates wait. A
// trial takes less.
const Peace = 30 * time.Minute

// askedFor is how long a request to update now stays valid. It shouldn't apply to a file that arrives tomorrow.
const askedFor = time.Hour

// step is the state of one pass over the offers.
type step struct {
	*Machine
	ctx   context.Context
	shelf *update.Shelf
	state update.State
	said  map[string]Report // this machine's reports, by version
	waits bool              // for time to pass
	ended bool              // the program is exiting for another version
}

// Step advances any pending update. It reports whether it must be called again later even if no record changes and no
// part arrives.
func (m *Machine) Step(ctx context.Context) (waits bool, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	offers, err := m.offers()
	if err != nil || len(offers) == 0 {
		return false, err
	}
	s, err := m.begin(ctx)
	if err != nil {
		return false, err
	}
	next := "" // the highest version that this machine can change to
	for _, o := range offers {
		switch {
		case s.ended:
		case o.withdrawn:
			err = errors.Join(err, s.withdrawn(o))
		case update.Compare(o.version, m.Version) <= 0:
			err = errors.Join(err, s.reached(o))
		case next != "":
			err = errors.Join(err, s.unless(o, Report{State: Waiting}))
		default:
			fit, failed := s.pursue(o, offers)
			if err = errors.Join(err, failed); fit {
				next = o.version
			}
		}
	}
	if s.ended || err != nil {
		return s.waits, err
	}
	return s.waits, s.sweep(offers, next)
}

// offers returns the province's offers, or else the releases that were added here, the highest version first.
func (m *Machine) offers() ([]offer, error) {
	all, err := readOffers(m.Records)
	if err != nil || len(all) > 0 {
		return all, err
	}
	err = eachAdded(m.Carrier.Shelf, func(r *update.Manifest, signed []byte) {
		all = append(all, offer{version: r.Version, signed: signed, round: r.MadeMS})
	})
	slices.SortFunc(all, func(a, b offer) int { return update.Compare(b.version, a.version) })
	return all, err
}

func (m *Machine) begin(ctx context.Context) (s *step, err error) {
	s = &step{Machine: m, ctx: ctx, shelf: m.Carrier.Shelf, said: map[string]Report{}}
	reports, err := readReports(m.Records)
	if err != nil {
		return nil, err
	}
	for _, r := range reports {
		if r.Device == m.Self.Device {
			s.said[r.version] = r
		}
	}
	s.state, err = s.shelf.State()
	return s, err
}

// say saves a report, if it differs from the last one.
func (s *step) say(o offer, r Report) error {
	was := s.said[o.version]
	r.Device, r.Name, r.System, r.MemoryMiB = s.Self.Device, s.Self.Name, s.Self.System, s.Self.MemoryMiB
	r.Bytes, r.AtMS = cmp.Or(r.Bytes, was.Bytes), cmp.Or(r.AtMS, s.Now().UnixMilli())
	if was.round == o.round && was.State == r.State && was.Reason == r.Reason && was.part == r.part {
		return nil
	}
	_, err := s.Save(s.ctx, r.Save(o.version, o.round))
	if err == nil && s.Log != nil {
		level := slog.LevelInfo
		if r.State == Failed {
			level = slog.LevelWarn
		}
		s.Log.Log(s.ctx, level, "an update has a new state", "version", o.version, "state", r.State, "reason", r.Reason)
	}
	return err
}

// unless saves a report about an offered version, but only if this machine was fetching or waiting for it.
func (s *step) unless(o offer, r Report) error {
	if was := s.said[o.version].State; was != Fetching && was != Waiting {
		return nil
	}
	return s.say(o, r)
}

func (s *step) reached(o offer) error {
	if update.Compare(o.version, s.Version) == 0 {
		return s.say(o, Report{State: Running})
	}
	return s.unless(o, Report{State: Running, Detail: s.Version})
}

// failure returns how a version has failed here in this round, or nil.
func (s *step) failure(o offer) *update.Failure {
	if f := s.state.Failure; f != nil && f.Version == o.version && f.Round == o.round {
		return f
	}
	return nil
}

func (s *step) withdrawn(o offer) error {
	order, f := update.Compare(o.version, s.Version), s.failure(o)
	was, spoke := s.said[o.version]
	switch {
	case order != 0 && f != nil:
		return s.say(o, Report{State: Failed, Reason: f.Reason, Detail: f.Detail, AtMS: f.AtMS})
	case order > 0 && spoke && was.State != Failed:
		return s.say(o, Report{State: Back})
	case order != 0:
		return s.unless(o, Report{State: Back})
	case s.state.Running == nil || s.state.Running.Version != o.version:
		return s.say(o, Report{State: Running, Reason: update.Packaged})
	case !s.Node.Reopens():
		return s.say(o, Report{State: Running, Reason: update.Locked})
	}
	if working, err := s.Node.Working(); !o.atOnce && (working || err != nil) {
		s.waits = true
		return errors.Join(err, s.say(o, Report{State: Running}))
	}
	err := s.shelf.Back(s.Format, "", "")
	if errors.Is(err, update.ErrNoWayBack) {
		return s.say(o, Report{State: Running, Reason: update.Format})
	}
	if err == nil && s.Slots != nil {
		err = s.Slots.Back()
	}
	return s.giveWay(err)
}

func (s *step) giveWay(unless error) error {
	if s.ended = unless == nil; s.ended {
		s.Node.Again()
	}
	return unless
}

// pursue takes the next step of the update to o, one of all offers. fit is false if this machine can't install it.
func (s *step) pursue(o offer, all []offer) (fit bool, err error) {
	keys, err := s.trusted(all)
	if err != nil {
		return true, err
	}
	m, f, why := s.judge(o, keys)
	// A seldom connected office gets two releases at once, which is no fault of the later one.
	if why == update.Minimum && slices.ContainsFunc(all, func(step offer) bool {
		return !step.withdrawn && update.Compare(step.version, m.Minimum) >= 0 && update.Compare(step.version, o.version) < 0
	}) {
		return false, s.say(o, Report{State: Waiting, Reason: why})
	}
	if why != "" {
		return false, s.say(o, Report{State: Failed, Reason: why})
	}
	next := update.Program{Version: m.Version, Hash: f.Hash, Reads: m.Reads, Round: o.round}
	r, err := s.approach(o, next, f)
	if err != nil || s.ended {
		return true, err
	}
	s.waits = s.waits || r.State == Waiting
	return true, s.say(o, r)
}

// trusted returns the keys that may sign releases: those of the newest grant that this machine has ever seen.
func (s *step) trusted(all []offer) ([]ed25519.PublicKey, error) {
	kept, err := s.shelf.Get(grantFile)
	if err != nil {
		return nil, err
	}
	province := s.Node.ProvinceKeys()
	newest, err := update.OpenGrant(kept, province)
	if err != nil {
		newest = update.Grant{}
	}
	for _, o := range all {
		if g, err := update.OpenGrant(o.grant, province); err == nil && g.MadeMS > newest.MadeMS {
			if err := s.shelf.Put(grantFile, o.grant); err != nil {
				return nil, err
			}
			newest = g
		}
	}
	return newest.Keys, nil
}

func (s *step) judge(o offer, keys []ed25519.PublicKey) (m *update.Manifest, f update.File, why Reason) {
	m, err := update.Open(o.signed, keys)
	if err != nil || m.Version != o.version {
		return nil, f, update.Signature
	}
	f, ok := m.File(s.Self.System)
	switch {
	case !ok:
		why = update.System
	case m.Minimum != "" && update.Compare(s.Version, m.Minimum) < 0:
		why = update.Minimum
	case !slices.Contains(m.Reads, s.Format):
		why = update.Format
	}
	return m, f, why
}

func (s *step) urged(o offer) bool { return o.atOnce || s.Now().Sub(s.asked).Abs() < askedFor }

// approach fetches, stages and restarts into a version, as far as is possible now.
func (s *step) approach(o offer, next update.Program, f update.File) (Report, error) {
	if failed := s.failure(o); failed != nil {
		r := Report{State: Failed, Reason: failed.Reason, Detail: failed.Detail, AtMS: failed.AtMS}
		if failed.Tries >= mostTries || !slices.Contains(passing, failed.Reason) {
			return r, nil
		}
		if r.State = Waiting; s.Now().Sub(time.UnixMilli(failed.AtMS)).Abs() < pause {
			return r, nil
		}
	}
	if staged := s.state.Next; staged == nil || staged.Hash != next.Hash || staged.Round != next.Round {
		return s.stage(o, next, f)
	}
	working, err := s.Node.Working()
	switch {
	case err != nil || working && !s.urged(o):
		return Report{State: Waiting, Reason: update.Hours}, err
	case !s.Node.Reopens():
		return Report{State: Waiting, Reason: update.Locked}, nil
	}
	running := update.Program{Version: s.Version, Reads: []uint32{s.Format}}
	if err = s.shelf.Begin(running, s.Node.Connected(), s.Slots != nil); err == nil && s.Slots != nil {
		err = s.Slots.Install(s.shelf.Path(&next), next.Version)
	}
	return Report{}, s.giveWay(err)
}

// choose picks the download, full or delta, for a new program file: one that is complete (here), or else the smallest.
func (s *step) choose(f update.File) (p update.Part, here bool, err error) {
	if s.hash == (update.Hash{}) {
		if s.hash, err = update.HashFile(s.File); err != nil {
			return p, false, err
		}
	}
	fit := f.For(s.hash)
	for _, p := range fit {
		if have, err := s.shelf.Have(p); err != nil || have == p.Size {
			return p, true, err
		}
	}
	return fit[0], false, nil
}

func (s *step) stage(o offer, next update.Program, f update.File) (Report, error) {
	p, here, err := s.choose(f)
	if err != nil {
		return Report{}, err
	}
	fetching := Report{State: Fetching, part: p.Hash.String(), Bytes: p.Size}
	switch begun := s.said[o.version].part == fetching.part; {
	case !here && p.Whole() && s.Carrier.Metered && !begun && !s.urged(o):
		return Report{State: Waiting, Reason: update.Metered, Bytes: p.Size}, nil
	case !here:
		if s.Carrier.Paused != nil && s.Carrier.Paused() { // It still counts as fetching, so a USB drive asks for it.
			fetching.Reason = update.Allowance
		}
		return fetching, nil
	}
	why, err := s.build(next, f, p)
	switch {
	case s.ctx.Err() != nil:
		return Report{}, s.ctx.Err()
	case why == update.Disk && errors.Is(err, fs.ErrNotExist): // it was damaged here
		return fetching, nil
	case err != nil:
		if unwritten := s.shelf.Fail(next, why, Detail(err, s.Dir)); unwritten != nil {
			return Report{State: Waiting, Reason: update.Disk}, nil
		}
	}
	if s.state, err = s.shelf.State(); err != nil {
		return Report{}, err
	}
	if f := s.failure(o); s.state.Next == nil && f == nil {
		return Report{}, errors.New("the shelf doesn't keep what is written to it")
	}
	r, err := s.approach(o, next, f)
	r.Bytes = p.Size
	return r, err
}

// build assembles the next program's file f from the download p, and checks that it starts while this one keeps
// running. The Reason applies only if there is an error.
func (s *step) build(next update.Program, f update.File, p update.Part) (Reason, error) {
	running, err := os.Open(s.File)
	if err != nil {
		return update.Damaged, err
	}
	switch err = errors.Join(s.shelf.Stage(next, f, p, running), running.Close()); {
	case errors.Is(err, update.ErrContent):
		return update.Damaged, err
	case err != nil:
		return update.Disk, err
	case s.Slots != nil:
		return "", nil
	}
	return update.Start, s.Node.Greet(s.ctx, &next)
}

// Detail formats an error for a report: short, and without the data directory, whose path may name a person.
func Detail(err error, dir string) string {
	line, _, _ := strings.Cut(strings.ReplaceAll(err.Error(), dir, "."), "\n")
	letters := []rune(strings.Join(strings.Fields(line), " "))
	return string(letters[:min(len(letters), 250)])
}

// sweep removes old downloads, and a staged program other than the version next. It keeps the parts of the newest
// offers, since another machine of the office may need them.
func (s *step) sweep(offers []offer, next string) error {
	if staged := s.state.Next; staged != nil && staged.Version != next {
		if err := s.shelf.Unstage(); err != nil {
			return err
		}
	}
	needed, err := s.Carrier.Needed()
	if err != nil {
		return err
	}
	kept := slices.Clone(needed)
	for i, o := range offers {
		if i < 2 || o.version == next {
			kept = append(kept, o.parts()...)
		}
	}
	return s.shelf.Sweep(kept)
}
