package monitor

import (
	"slices"
	"strings"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file has the part with which a province watches its offices, and the centre its provinces.
//
// It gathers the facts: who has joined, which machines they have, and what their heartbeats said. A [Watch]
// judges those facts, and the cluster's leader sends the alarms that follow. [Attention] adds what the communes'
// records say to their lists of what needs attention.

// ServiceConfig is what monitoring works with.
type ServiceConfig struct {
	part.Env
	Device     crdt.Device // this server
	AtCentre   bool
	Practice   bool
	Directory  *identity.Directory
	Heartbeats *heartbeat.Keeper
	// Store keeps the administrators' notes alike on all members.
	Store Store
	// Communes lists the province's communes, whether they have joined or not.
	Communes func() ([]invitations.Standing, error)
	// Connected reports which machines have a session with any member.
	Connected func() map[crdt.Device]bool
	// Attendance says which machines have been unheard for too long, and which aren't in use.
	Attendance func([]engine.Device, map[crdt.Device]fleet.Machine) ([]lastseen.Machine, error)
	DaysOff    func() (DaysOff, error)
	// RevokedAtMS returns when a machine was revoked, or 0.
	RevokedAtMS func(identity.Claims) int64
	RoleNames   map[identity.Role]string
	// ClusterFacts adds what is known of the other members and of the uplink to the centre.
	ClusterFacts func(*Facts) error
	// Unusable counts what each machine's program is too old for; see [Outdated]. It may be nil.
	Unusable func(Facts) (map[crdt.Device]int, error)
	// MajorityLost reports whether this member can't reach most of the province's members.
	MajorityLost func() bool
	// ExpectingEntries, Dangers and Queues are for [Attention].
	ExpectingEntries func() (map[string]string, error)
	Dangers          func() ([]hamletforms.HamletDanger, error)
	Queues           func() []queues.Source
}

// Service monitors a server's offices, by their heartbeats and by their records.
type Service struct {
	*Watch
	cfg          ServiceConfig
	attention    *Attention
	notesChanged atomic.Bool // by a shared item, since the watch last read them
	phones       phoneBook
}

// NewService returns a Service. It reads nothing yet.
func NewService(cfg ServiceConfig) *Service {
	s := &Service{cfg: cfg, attention: &Attention{
		Env: cfg.Env, Level: level.Province, Store: cfg.Store, ExpectingEntries: cfg.ExpectingEntries,
		Dangers: cfg.Dangers, Queues: cfg.Queues, Practice: cfg.Practice,
	}}
	if cfg.AtCentre {
		s.attention.Level = level.Centre
	}
	s.Watch = New(Config{
		Store: cfg.Store, Stale: func() bool { return s.notesChanged.Swap(false) },
		Facts: s.Facts, Beats: cfg.Heartbeats.Beats, Now: cfg.Now, Clock: cfg.Clock, Rand: cfg.Rand, Log: cfg.Log,
		Unusable: cfg.Unusable, AtCentre: cfg.AtCentre, Attend: s.attention.Add,
	})
	return s
}

// Part returns what monitoring adds to a server.
func (s *Service) Part() part.Part {
	self, _ := s.cfg.Directory.ByDevice(s.cfg.Device)
	return part.Part{
		Name: "watch",
		Loops: []loop.Loop{
			s.Loop(), s.MajorityLoop(self.Name, s.cfg.MajorityLost), s.ClockLoop(self.Name), s.attention.countingLoop(),
		},
		Items: []part.Item{
			{Kind: KindWatch, Apply: func(_ hub.Item, store func() error) error {
				defer s.notesChanged.Store(true)
				return store()
			}},
			{Kind: KindExpected},
		},
	}
}

// Facts gathers what the province knows of its offices right now.
func (s *Service) Facts() (Facts, error) {
	heard := s.cfg.Heartbeats.Machines()
	facts := Facts{Now: s.cfg.Now().In(s.cfg.Pack().Zone()), Hub: heard[s.cfg.Device]}
	facts.Hub.Touched = s.cfg.Heartbeats.ProvinceHours()
	if err := s.cfg.ClusterFacts(&facts); err != nil {
		return facts, err
	}
	daysOff, err := s.cfg.DaysOff()
	if err != nil {
		return facts, err
	}
	facts.DaysOff = daysOff.Of("")
	devices, err := s.cfg.Unfiltered.Devices()
	if err != nil {
		return facts, err
	}
	attending, err := s.cfg.Attendance(devices, heard)
	if err != nil {
		return facts, err
	}
	spare, unheard := map[crdt.Device]bool{}, map[string][]lastseen.Machine{}
	for _, m := range attending {
		if spare[m.Device] = m.NotInUse; m.UnheardMS != 0 && !s.cfg.AtCentre { // One uplink is enough.
			unheard[m.Commune()] = append(unheard[m.Commune()], m)
		}
	}
	machines := s.machinesByCommune(devices, heard, spare)
	phones, err := s.phones.read(s.cfg.Unfiltered, s.cfg.Pack())
	if err != nil {
		return facts, err
	}
	communes, err := s.cfg.Communes()
	for _, c := range communes {
		facts.Communes = append(facts.Communes, Commune{
			Code: c.Code, Name: c.Name, JoinedMS: c.JoinedMS, Machines: machines[c.Code], Unheard: unheard[c.Code],
			Uninvited: c.State == invitations.Uninvited && c.JoinedMS == 0, Phone: phones[c.Code],
			DaysOff: daysOff.own[c.Code],
		})
	}
	return facts, err
}

func (s *Service) machinesByCommune(
	devices []engine.Device, heard map[crdt.Device]fleet.Machine, spare map[crdt.Device]bool,
) map[string][]Machine {
	entries, direct := map[crdt.Device]uint64{}, map[crdt.Device]bool{}
	for _, d := range devices {
		entries[d.Device], direct[d.Device] = d.Entries, d.LastHeardMS != nil
	}
	connected, machines := s.cfg.Connected(), map[string][]Machine{}
	for _, c := range s.cfg.Directory.All() {
		for _, scope := range c.Scopes {
			if code, ok := strings.CutPrefix(string(scope), "c/"); ok && c.Role != identity.RoleHub {
				machines[code] = append(machines[code], Machine{
					Machine: heard[c.Device], Device: c.Device, Name: c.Name, Role: s.cfg.RoleNames[c.Role],
					Connected: connected[c.Device], CutMS: s.cfg.RevokedAtMS(c), Entries: entries[c.Device],
					Direct: direct[c.Device], NotInUse: spare[c.Device], Redundant: s.cfg.AtCentre,
				})
			}
		}
	}
	return machines
}

// Expect sets when an office is expected to connect. The office must have joined.
func (s *Service) Expect(by, commune string, e officestatus.Expected) error {
	communes, err := s.cfg.Communes()
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(communes, func(c invitations.Standing) bool { return c.Code == commune && c.JoinedMS != 0 }) {
		return node.Errorf(node.NotFound, "Không có xã nào mang mã %q đã tham gia tỉnh.",
			"no office with the code %q has joined the province", commune)
	}
	return s.Watch.Expect(by, commune, e)
}
