// Package lastseen finds the machines of an office that haven't been heard for longer than they usually are, and lets
// an administrator mark a spare PC as not in use.
//
// An office's machines and the province apply the same rule (rule.go), each to what it has heard itself. The result is
// computed on request and never stored. Only the marks are records (spare.go).
package lastseen

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// Engine is the access to records that this package needs.
type Engine interface {
	audit.Engine
	memo.Revisions
	Devices() ([]engine.Device, error)
}

// Config is what a Service works with.
type Config struct {
	Self       identity.Claims
	Unfiltered Engine
	Certified  func() []identity.Claims
	// IsLost reports whether a machine is revoked or blocked. The claims may have only its device and scope.
	IsLost     func(identity.Claims) bool
	Heartbeats func() map[crdt.Device]fleet.Machine
	Connected  func() map[crdt.Device]bool
	// AwaitedFiles counts the files that a machine has attached, and that no other is known to have.
	AwaitedFiles func(context.Context, crdt.Device) (int, error)
	// DaysOff returns a commune's days that differ from their weekday, as the function [DaysOff] does.
	DaysOff func(commune string) (map[string]bool, error)
	Now     func() time.Time // in the offices' zone
}

// Service knows the machines of one office, or of all offices of a province. It is safe for concurrent use.
type Service struct {
	cfg Config

	mu       sync.Mutex // guards what follows
	admitted memo.Cache[logVersion, []audit.Act]
	events   int // in the audit log, when it was last read
}

// New returns a Service. It reads nothing yet.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Machine is an office's machine.
type Machine struct {
	Device crdt.Device
	Scope  crdt.Scope
	Name   string
	Main   bool
	// Certified is false if only the office's audit log names the machine. A certificate travels with its machine's
	// first save or receipt, so it is missing exactly where nothing has come.
	Certified bool
	JoinedMS  int64 // 0 if it isn't known
	LastMS    int64 // when it was last heard, by any carrier; 0 if never
	NotInUse  bool
	UnheardMS int64 // since when it has been unheard for too long; 0 if it isn't

	completeMS     int64
	isSelf         bool
	saves, missing uint64 // its saves that are here, and those that it has declared and that aren't
	heard          fleet.Machine
}

// Commune returns the code of the machine's office.
func (m Machine) Commune() string { return strings.TrimPrefix(string(m.Scope), communePrefix) }

const communePrefix = "c/"

// Machines returns the machines by office and name.
func (s *Service) Machines() ([]Machine, error) {
	devices, err := s.cfg.Unfiltered.Devices()
	if err != nil {
		return nil, err
	}
	return s.From(devices, s.cfg.Heartbeats())
}

// Colleagues returns the office's other machines that are in use.
func (s *Service) Colleagues() ([]roster.Colleague, error) {
	all, err := s.Machines()
	return colleaguesIn(all), err
}

func colleaguesIn(all []Machine) (others []roster.Colleague) {
	for _, m := range all {
		if !m.isSelf && !m.NotInUse {
			behindMS := m.LastMS - m.completeMS
			others = append(others, roster.Colleague{Name: m.Name, HeardMS: m.LastMS, BehindMS: behindMS})
		}
	}
	return others
}

// From is Machines for a caller that has already read the engine's devices and the heartbeats.
func (s *Service) From(devices []engine.Device, heartbeats map[crdt.Device]fleet.Machine) ([]Machine, error) {
	now := s.cfg.Now()
	all, err := s.roster(now)
	if err != nil {
		return nil, err
	}
	marks, err := s.marks()
	if err != nil {
		return nil, err
	}
	held, connected := map[crdt.Device]engine.Device{}, s.cfg.Connected()
	for _, d := range devices {
		held[d.Device] = d
	}
	offices := map[crdt.Scope][]*Machine{}
	for i := range all {
		m := &all[i]
		m.hear(held[m.Device], heartbeats[m.Device], now)
		if m.isSelf = m.Device == s.cfg.Self.Device; m.isSelf || connected[m.Device] {
			m.LastMS = now.UnixMilli()
		}
		m.completeMS = roster.CompleteUntil(held[m.Device], m.heard.Last, connected[m.Device], now)
		m.NotInUse = marks.cover(m)
		offices[m.Scope] = append(offices[m.Scope], m)
	}
	for _, office := range offices {
		daysOff, err := s.cfg.DaysOff(office[0].Commune())
		if err != nil {
			return nil, err
		}
		for _, m := range office {
			if !m.NotInUse && s.canHear(m, office) {
				m.UnheardMS = unheardSince(m, office, calendar{now.Location(), daysOff})
			}
		}
	}
	return all, nil
}

// hear fills in what has come from a machine.
func (m *Machine) hear(held engine.Device, heard fleet.Machine, now time.Time) {
	m.heard, m.saves = heard, held.Entries
	m.missing = heard.Last.Saves - min(heard.Last.Saves, held.Entries)
	m.LastMS = roster.LastHeard(held, heard, now)
}

// canHear reports whether a machine's heartbeats would come here. A PC gets those of other PCs from the main machine,
// and earlier releases don't pass them on while they reach the province.
func (s *Service) canHear(m *Machine, office []*Machine) bool {
	return m.Main || s.cfg.Self.Role != identity.RoleLaptop || slices.ContainsFunc(office, func(main *Machine) bool {
		return main.Main && (main.heard.Last.Number == 0 || main.heard.Last.Generation > 0)
	})
}

// inOffices returns a machine for each office of a certificate whose records are kept here. A server is in none.
func (s *Service) inOffices(c identity.Claims, certified bool) (all []Machine) {
	for _, scope := range c.Scopes {
		if strings.HasPrefix(string(scope), communePrefix) && c.Role != identity.RoleHub && s.cfg.Self.Covers(scope) {
			main := c.Role == identity.RoleBox
			all = append(all, Machine{Device: c.Device, Scope: scope, Name: c.Name, Main: main, Certified: certified})
		}
	}
	return all
}

// Lost returns the revoked and blocked machines, which Machines leaves out. It doesn't say when they were heard.
func (s *Service) Lost() (all []Machine) {
	for _, c := range s.cfg.Certified() {
		if s.cfg.IsLost(c) {
			all = append(all, s.inOffices(c, true)...)
		}
	}
	return all
}

// roster lists the machines that have a certificate here, or that an office has admitted according to its audit log.
func (s *Service) roster(now time.Time) (all []Machine, err error) {
	admissions, err := s.admissions(now)
	if err != nil {
		return nil, err
	}
	add := func(c identity.Claims, certified bool) {
		if !s.cfg.IsLost(c) {
			all = append(all, s.inOffices(c, certified)...)
		}
	}
	known, joinedMS := map[crdt.Device]bool{}, map[crdt.Device]int64{}
	for _, c := range s.cfg.Certified() {
		known[c.Device] = true
		add(c, true)
	}
	for _, event := range admissions {
		device, err := crdt.ParseDevice(event.Device)
		if err != nil {
			continue // Any machine can write an event.
		}
		if event.AtMS <= now.UnixMilli() {
			joinedMS[device] = max(joinedMS[device], event.AtMS)
		}
		if !known[device] {
			known[device] = true
			scopes := []crdt.Scope{event.Scope}
			add(identity.Claims{Device: device, Name: event.About, Role: identity.RoleLaptop, Scopes: scopes}, false)
		}
	}
	for i := range all {
		all[i].JoinedMS = joinedMS[all[i].Device]
	}
	slices.SortFunc(all, func(a, b Machine) int {
		return cmp.Or(cmp.Compare(a.Scope, b.Scope), cmp.Compare(a.Name, b.Name), slices.Compare(a.Device[:], b.Device[:]))
	})
	return all, nil
}

// logVersion says when the audit log has to be read again.
type logVersion struct {
	revision uint64
	hour     int64
}

// longLog is the number of events from which the audit log is read once an hour, and not after every change. A
// province's log changes all day, and a new machine isn't missed for a week.
const longLog = 2000

// admissions returns the audit events with which offices have admitted machines.
func (s *Service) admissions(now time.Time) ([]audit.Act, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	version := logVersion{revision: s.cfg.Unfiltered.Revision(audit.Collection)}
	if s.events >= longLog {
		version = logVersion{hour: now.Unix() / 3600}
	}
	return s.admitted.Get(version, func() ([]audit.Act, error) {
		all, err := (&audit.Log{Engine: s.cfg.Unfiltered}).List()
		if err != nil && node.CodeOf(err) != node.Damaged { // Damage has its own warning, and mustn't stop the figures.
			return nil, fmt.Errorf("read which machines were admitted: %w", err)
		}
		s.events = len(all)
		return slices.Clone(slices.DeleteFunc(all, func(a audit.Act) bool { return a.Kind != audit.CertifyMachine })), nil
	})
}
