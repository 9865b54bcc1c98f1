package api

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/firewall"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Firewall is the machine's firewall, as far as it concerns the office's other machines.
type Firewall interface {
	// Status returns one of the states that GET /office/firewall describes.
	Status() string
	// Ports returns the ports that must be open, as "tcp/8790".
	Ports() []string
	// Ask has the system ask for an administrator and open the ports. It does not wait.
	Ask()
}

type firewallStatus struct {
	State string       `json:"state" enum:"clear,closed,blocked,asking,declined,failed" doc:"clear: nothing to do, as always outside Windows; closed: no rule opens the ports for good; blocked: a rule blocks the program; asking: Windows is asking for an administrator; declined, failed: how that ended."`
	Ports list[string] `json:"ports" doc:"Those that the office's other machines call, as tcp/8790."`
}

func (s *server) registerFirewall() {
	add := s.group(route.TagMachine, route.Everywhere)
	add(route.New(route.Get("/office/firewall", route.Anyone, "firewall",
		"Whether Windows Firewall lets the office's other machines call this one."), s.firewall))
	add(route.New(route.Post("/office/firewall", schema.Manage, "open-firewall",
		"Have Windows ask for an administrator, and open the ports for the local subnet."), s.openFirewall))
}

func (s *server) firewall(context.Context, route.Caller, *struct{}) (firewallStatus, error) {
	if s.Firewall == nil {
		return firewallStatus{State: firewall.Clear}, nil
	}
	return firewallStatus{s.Firewall.Status(), s.Firewall.Ports()}, nil
}

func (s *server) openFirewall(ctx context.Context, caller route.Caller, _ *struct{}) (firewallStatus, error) {
	if s.Visit == nil {
		return firewallStatus{}, node.Errorf(node.Conflict,
			"Windows hỏi trên màn hình của chính máy đó. Hãy đến máy đó và bấm nút này.",
			"Windows asks on that machine's own screen; press this button there")
	}
	if s.Firewall != nil {
		s.Firewall.Ask()
	}
	return s.firewall(ctx, caller, nil)
}
