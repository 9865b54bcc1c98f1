package doctor

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/sync/identity"
)

// MachinesJob is the job that lists the machines.
const MachinesJob = "machines"

// States that a machine can have besides those of a peer.
const (
	Here    = "here"
	Blocked = "blocked" // by its office, and not yet revoked by a province
)

// Machine is a machine whose certificate a node has.
type Machine struct {
	Device string `json:"device"`
	Name   string `json:"name"`
	Office string `json:"office"` // whoever has certified it, by today's name
	Kind   string `json:"kind"`
	// State is Here, Connected, Down, Revoked, Blocked or, on a stopped node, Unknown.
	State         string `json:"state"`
	LastContactMS int64  `json:"last_contact_ms,omitempty"`
	RevokedMS     int64  `json:"revoked_ms,omitempty"` // or when it was blocked
	Version       string `json:"version,omitempty"`    // as of its latest heartbeat
}

// MachineFacts is what the store knows of a machine.
type MachineFacts struct {
	Claims                              identity.Claims
	RevokedMS, BlockedMS, LastContactMS int64
	Office, Version                     string
}

// Machines lists the machines by office and name. It needs the store.
func (s *Service) Machines(context.Context, struct{}) ([]Machine, error) {
	known, err := s.cfg.Stored.Machines()
	if err != nil {
		return nil, err
	}
	d := s.facts()
	connected := map[string]bool{}
	for _, p := range d.Peers {
		connected[p.Device] = p.State == Connected
	}
	all := make([]Machine, len(known))
	for i, facts := range known {
		m := Machine{
			Device: facts.Claims.Device.String(), Name: facts.Claims.Name, Office: facts.Office,
			Kind: KindOf(facts.Claims), State: Down, LastContactMS: facts.LastContactMS, Version: facts.Version,
		}
		if m.Device == d.Device {
			facts.RevokedMS, m.Kind, m.Version, m.LastContactMS = d.RevokedMS, d.Kind, d.Version, 0
		}
		switch {
		case facts.RevokedMS != 0:
			m.State, m.RevokedMS = Revoked, facts.RevokedMS
		case facts.BlockedMS != 0:
			m.State, m.RevokedMS = Blocked, facts.BlockedMS
		case m.Device == d.Device:
			m.State = Here
		case connected[m.Device]:
			m.State = Connected
		case d.State != Running:
			m.State = Unknown
		}
		all[i] = m
	}
	slices.SortStableFunc(all, func(a, b Machine) int {
		return cmp.Or(strings.Compare(a.Office, b.Office), strings.Compare(a.Name, b.Name))
	})
	return all, nil
}
