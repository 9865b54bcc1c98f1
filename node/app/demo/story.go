package demo

import (
	"cmp"
	"crypto/ed25519"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// machine is a simulated machine of a neighbour.
type machine struct {
	keys        identity.Keys
	certificate []byte
	full        int // percent of its disk, at first
	protected   fleet.Keys
	saved       []time.Time

	number, starts, cuts uint64 // heartbeats, starts and power cuts so far
	began, stopped       time.Time
	reached              int    // how many of its saves had reached the province
	waiting              uint64 // unsent saves that it reported before it fell silent
}

// story feeds the simulated history of its offices to the province.
type story struct {
	past  *daemon.Past
	clock *time.Time // the province's
	now   time.Time
	draw  *rand.Rand
}

// join admits a simulated office to the province, and notes what the administrator expects of it.
func (s *story) join(n *neighbour) error {
	*s.clock = n.joined
	var certificates [][]byte
	for _, m := range n.machines {
		certificates = append(certificates, m.certificate)
	}
	if err := s.past.Join(Nodes[0].Officer.Name, n.office, certificates); err != nil {
		return err
	}
	return s.past.Expect(Nodes[0].Officer.Name, n.office.Commune.Code, n.expected(s.draw))
}

// playDays gives the province the heartbeats of an office's machines since it joined.
func (s *story) playDays(n *neighbour) error {
	return s.past.Together(func() error {
		for i, m := range n.machines {
			h := n.habit
			if i > 0 { // a laptop goes home in the evening
				h = habit{days: h.days, often: h.often, bye: h.bye, version: h.version, update: h.update,
					backup: h.backup}
			}
			for day := midnight(n.joined); day.Before(n.ends); day = day.AddDate(0, 0, 1) {
				if h.on(day) && s.draw.Float64() < h.often {
					if err := s.day(n, h, m, day); err != nil {
						return err
					}
				}
			}
		}
		return nil
	})
}

// day simulates a day on which a machine is connected. It sends a heartbeat when it connects and when it shuts down.
func (s *story) day(n *neighbour, h habit, m *machine, day time.Time) error {
	from, until := day.Add(7*time.Hour+time.Duration(s.draw.IntN(60))*time.Minute), day.Add(16*time.Hour+time.Duration(30+s.draw.IntN(60))*time.Minute)
	if h.always {
		from, until = day, day.Add(24*time.Hour-time.Minute)
	}
	if day.Equal(midnight(n.ends)) && n.ends.Before(s.now) {
		h.version, m.waiting = cmp.Or(h.update, h.version), uint64(s.draw.IntN(8))
	}
	if from.Before(n.joined) {
		from = n.joined.Add(time.Minute)
	}
	if !from.Before(n.ends) {
		return nil
	}
	if !h.always || m.starts == 0 {
		m.start(from, h.cuts && from.After(s.now.AddDate(0, 0, -7)))
	}
	if err := s.say(h, m, from, 0); err != nil {
		return err
	}
	last := n.ends
	if until.Before(last) {
		last = until
	}
	for at := from; at.Before(last); at = at.Add(time.Hour) {
		s.touch(m, at)
	}
	if !h.always && (until.Before(n.ends) || h.bye) {
		return s.say(h, m, last, 1)
	}
	s.touch(m, last)
	return nil
}

func (s *story) touch(m *machine, at time.Time) {
	*s.clock = at
	s.past.Touch(m.keys.Device())
}

// start records that a simulated machine is switched on, after a power cut if cut is true.
func (m *machine) start(at time.Time, cut bool) {
	if m.starts++; cut {
		m.cuts++
	}
	if m.starts == 1 {
		m.stopped = at
	}
	m.began = at.Add(-2 * time.Minute)
}

// say sends a simulated machine's heartbeat to the province. bye is 1 if the machine is shutting down.
func (s *story) say(h habit, m *machine, at time.Time, bye uint64) error {
	*s.clock = at
	saved := 0
	for saved < len(m.saved) && !m.saved[saved].After(at) {
		saved++
	}
	full := uint64(min(97, m.full))
	if h.fills > 0 {
		full = uint64(max(20, 94-h.fills*int(s.now.Sub(at).Hours()/24)/10))
	}
	b := fleet.Beat{
		AtMin: minutesOf(at), UpMin: minutesOf(at) - minutesOf(m.began), Starts: m.starts, Cuts: m.cuts,
		OffMin: max(0, minutesOf(m.began)-min(minutesOf(m.began), minutesOf(m.stopped))), Bye: bye, Unsent: uint64(saved - m.reached), Full: full,
		FreeMiB: (100 - full) * diskMiB / 100, BackupDay: 1, Keys: m.protected, Saves: uint64(saved), Version: h.runs(),
		Generation: fleet.Generation,
	}
	if b.Unsent > 0 {
		b.OldestMin = uint64(at.Sub(m.saved[m.reached]).Minutes())
	}
	b.Unsent, b.Saves, b.Single = b.Unsent+m.waiting, b.Saves+m.waiting, min(1, m.waiting)
	if h.reset && at.After(s.now.AddDate(0, 0, -4)) {
		b.AtMin = b.UpMin
	}
	if h.dies && at.After(s.now.AddDate(0, 0, -4)) {
		b.Codes = uint64(trouble.SetOf(trouble.Crashes))
	}
	if h.backup > 0 {
		b.BackupDay = uint64(max(1, h.backup-int(s.now.Sub(at).Hours()/24)))
	}
	m.reached = saved
	if bye == 1 {
		m.stopped = at
	}
	return s.hand(m, 0, b)
}

// hand signs a machine's next heartbeats and delivers them to the province. The last one is agoMin minutes old.
func (s *story) hand(m *machine, agoMin uint64, beats ...fleet.Beat) error {
	device, from := m.keys.Device(), m.number+1
	m.number += uint64(len(beats))
	run, err := fleet.Sign(device, from, agoMin, beats, func(message []byte) []byte { return ed25519.Sign(m.keys.Seal, message) })
	if err != nil {
		return err
	}
	word, err := run.Word(device)
	if err != nil {
		return err
	}
	s.past.Touch(device)
	return s.past.Say(device, word)
}

const diskMiB = 120 << 10

func minutesOf(t time.Time) uint64 { return uint64(t.Unix() / 60) }

// ownPast records regular contact between the province and the demo's own office over the simulated period.
func (s *story) ownPast(dir string) error {
	var devices []crdt.Device
	for _, n := range Nodes[founder:] {
		device, err := datadir.ReadDevice(filepath.Join(dir, n.Name))
		if err != nil {
			return err
		}
		devices = append(devices, device)
	}
	s.keepRunning(devices)
	return nil
}

// keepRunning records that the province's server has always run, and that some machines were on in office hours.
func (s *story) keepRunning(devices []crdt.Device) {
	for at := midnight(s.now).AddDate(0, 0, -daysKnown); at.Before(s.now); at = at.Add(time.Hour) {
		*s.clock = at
		s.past.Touch(crdt.Device{})
		if usual.on(at) && at.Hour() >= 7 && at.Hour() < 17 {
			for _, device := range devices {
				s.past.Touch(device)
			}
		}
	}
}

// open gives the office's first machine a store in dir, or opens it again. The only
// other machine that it can meet is the province's.
func (n *neighbour) open(dir string, pack *schema.Pack, now func() time.Time, random io.Reader) (*engine.Engine, func() error, error) {
	m := n.machines[0]
	s, err := store.Open(dir, store.Options{Log: slog.New(slog.DiscardHandler), Keys: keyring.Keys{Data: [keyring.KeySize]byte(m.keys.Seal)}, Ballast: -1, Now: now})
	if err != nil {
		return nil, nil, err
	}
	numbers := &reception.Numbers{Commune: n.office.Commune.Name}
	e, err := engine.Open(engine.Config{
		Store: s, Pack: pack, Device: m.keys.Device(), Role: identity.RoleBox, Scopes: []crdt.Scope{downlink.ScopeOf(n.office.Commune.Code)}, Now: now, Rand: random,
		Sign:   func(message []byte) []byte { return ed25519.Sign(m.keys.Seal, message) },
		RoleOf: func(d crdt.Device) (identity.Role, bool) { return identity.RoleHub, d != m.keys.Device() },
		Series: func() (engine.Series, error) {
			series, err := numbers.Series()
			return engine.Series{Letters: series.Letters, Digit: 1}, err // It is the office's first machine.
		},
	})
	if err != nil {
		return nil, nil, errors.Join(err, s.Close())
	}
	numbers.Engine = e
	return e, func() error { return errors.Join(e.Close(), s.Close()) }, nil
}
