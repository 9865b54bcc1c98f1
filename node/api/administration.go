package api

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node/internal/joining/officejoin"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/machine/auditlog"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/internal/machine/integrations"
	"github.com/vungxa/vungxa/node/internal/machine/signin"
	"github.com/vungxa/vungxa/node/internal/machine/updater"
	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
	"github.com/vungxa/vungxa/node/internal/office/errands"
	"github.com/vungxa/vungxa/node/internal/peers/firewallports"
	"github.com/vungxa/vungxa/node/internal/server/authority"
	"github.com/vungxa/vungxa/node/internal/server/cluster"
	"github.com/vungxa/vungxa/node/internal/server/monitoring"
	"github.com/vungxa/vungxa/node/internal/server/uplink"
)

// registerAdministration serves the administrators' routes whose services are released fields of Config. Each is
// declared beside its feature.
func (s *server) registerAdministration() {
	s.add(signin.OfficerHandlers{
		Pack: s.Pack, Auth: s.Auth, Office: s.Office, Proxy: s.Proxy, Machine: s.machineName,
	}.Routes()...)
	s.add(auditlog.Routes(s.Acts, s.Pack)...)
	s.add(integrations.TokenRoutes(s.Tokens, s.Pack)...)
	s.add(backups.ManualRoutes(s.Care, s.BeforeBackup)...)
	s.add(updater.Routes(s.Updating)...)
	s.add(usbdrive.Routes(s.Sticks)...)
	s.add(firewallports.Routes(s.Firewall, s.Visit == nil)...)
	s.add(officejoin.InvitationRoutes(s.Inviting)...)
	s.add(provincejoin.Routes(s.Joining)...)

	s.addIf(s.Province != nil, authority.InvitationRoutes(s.Province)...)
	s.addIf(s.Cutting != nil, authority.MachineRoutes(s.Cutting)...)
	s.addIf(s.Members != nil, cluster.Routes(s.Members)...)
	s.addIf(s.Offices != nil, monitoring.OfficeRoutes(s.Offices)...)
	s.addIf(s.Watch != nil, monitoring.SiteRoutes(s.Watch)...)
	s.addIf(s.Watch != nil, monitoring.AlarmRoutes(s.Watch, s.Alarms)...)
	s.addIf(s.Upwards != nil, uplink.Routes(s.Upwards)...)

	h := errands.Handlers{
		Pack: s.Pack, Now: s.Now, Rules: s.Rules, Communes: s.Communes,
		Asking: s.Asking, Roadmap: s.Roadmap, Asked: s.Asked, OnRoad: s.OnRoad,
	}
	s.addIf(s.Asking != nil || s.Asked != nil, h.RuleListRoutes()...)
	s.addIf(s.Asking != nil, slices.Concat(h.ProvinceAskRoutes(), h.ProvinceRuleRoutes())...)
	s.addIf(s.Roadmap != nil, h.ProvinceRoadmapRoutes()...)
	s.addIf(s.Asked != nil, slices.Concat(h.OfficeAskRoutes(), h.OfficeRuleRoutes(), h.OfficeRoadmapRoutes())...)
}

// machineName returns a device's name, and reports whether it is this machine, which "" also stands for.
func (s *server) machineName(device string) (self bool, name string) {
	here := s.Node.Info()
	device = cmp.Or(device, here.Device)
	for _, d := range s.Node.Certified() {
		if d.Device == device {
			return device == here.Device, d.Name
		}
	}
	return device == here.Device, here.Name
}
