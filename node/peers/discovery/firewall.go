package discovery

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/system/firewall"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file lets an officer see whether the machine's firewall keeps the office's other machines out, and
// have it opened. Package firewall talks to the system.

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
	State string                `json:"state" enum:"clear,closed,blocked,asking,declined,failed" doc:"clear: nothing to do, as always outside Windows; closed: no rule opens the ports for good; blocked: a rule blocks the program; asking: Windows is asking for an administrator; declined, failed: how that ended."`
	Ports jsontype.List[string] `json:"ports" doc:"Those that the office's other machines call, as tcp/8790."`
}

// FirewallHandlers has what the firewall's routes need.
type FirewallHandlers struct {
	System Firewall // nil if the page doesn't offer to open ports
}

// Routes returns the firewall's routes.
func (h FirewallHandlers) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/office/firewall", route.Anyone, "firewall",
			"Whether Windows Firewall lets the office's other machines call this one."), h.firewall),
		route.New(route.Post("/office/firewall", schema.Manage, "open-firewall",
			"Have Windows ask for an administrator, and open the ports for the local subnet."), h.openFirewall),
	)
}

func (h FirewallHandlers) firewall(context.Context, route.Caller, *struct{}) (firewallStatus, error) {
	if h.System == nil {
		return firewallStatus{State: firewall.Clear}, nil
	}
	return firewallStatus{h.System.Status(), h.System.Ports()}, nil
}

func (h FirewallHandlers) openFirewall(ctx context.Context, caller route.Caller, _ *struct{}) (firewallStatus, error) {
	if route.IsVisit(ctx) {
		return firewallStatus{}, node.Errorf(node.Conflict,
			"Windows hỏi trên màn hình của chính máy đó. Hãy đến máy đó và bấm nút này.",
			"Windows asks on that machine's own screen; press this button there")
	}
	if h.System != nil {
		h.System.Ask()
	}
	return h.firewall(ctx, caller, nil)
}
