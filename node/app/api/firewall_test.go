package api

import (
	"sync/atomic"
	"testing"

	"github.com/vungxa/vungxa/node"
)

type closedFirewall struct{ asked atomic.Bool }

func (*closedFirewall) Ports() []string { return []string{"tcp/8790"} }
func (f *closedFirewall) Ask()          { f.asked.Store(true) }

func (f *closedFirewall) Status() string {
	if f.asked.Load() {
		return "asking"
	}
	return "closed"
}

func TestOnlyTheMachineItselfAsksToOpenItsFirewall(t *testing.T) {
	const path = "/api/v0/office/firewall"
	wall := &closedFirewall{}
	visitor := newOffice(t, func(c *options) { c.Firewall, c.Visited = wall, true }).signIn("lan")
	visitor.ask("POST", path, nil).problem(node.Conflict)
	if state := visitor.ask("GET", path, nil).is(200).json["state"]; state != "closed" {
		t.Errorf("after a visitor asked: %v", state)
	}
	here := newOffice(t, func(c *options) { c.Firewall = wall }).signIn("lan")
	if state := here.ask("POST", path, nil).is(200).json["state"]; state != "asking" {
		t.Errorf("after an officer at the machine asked: %v", state)
	}
}
