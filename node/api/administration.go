package api

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/joining/officejoin"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/machine/auditlog"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/internal/machine/officers"
	"github.com/vungxa/vungxa/node/internal/machine/tokens"
	"github.com/vungxa/vungxa/node/internal/machine/updates"
	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
	"github.com/vungxa/vungxa/node/internal/office/asks"
	"github.com/vungxa/vungxa/node/internal/office/rules"
	"github.com/vungxa/vungxa/node/internal/peers/firewallports"
	"github.com/vungxa/vungxa/node/internal/server/alarms"
	"github.com/vungxa/vungxa/node/internal/server/members"
	"github.com/vungxa/vungxa/node/internal/server/province"
	"github.com/vungxa/vungxa/node/internal/server/roadmap"
	"github.com/vungxa/vungxa/node/internal/server/uplink"
	"github.com/vungxa/vungxa/node/internal/server/watch"
)

// registerAdministration serves the administrators' routes whose services are released fields of Config. Each is
// declared beside its feature.
func (s *server) registerAdministration() {
	s.add(officers.Handlers{
		Pack: s.Pack, Auth: s.Auth, Office: s.Office, Proxy: s.Proxy, Machine: s.machineName,
	}.Routes()...)
	s.add(auditlog.Routes(s.Acts, s.Pack, s.ws.OfficersOf)...)
	s.add(tokens.Routes(s.Tokens, s.Pack)...)
	s.add(backups.ManualRoutes(s.Care, s.BeforeBackup)...)
	s.add(updates.Routes(s.Updating)...)
	s.add(usbdrive.Routes(s.Sticks)...)
	s.add(firewallports.Routes(s.Firewall, s.Visit == nil)...)
	s.add(officejoin.InvitationRoutes(s.Inviting)...)
	s.add(provincejoin.Routes(s.Joining)...)

	s.addIf(s.Province != nil, province.InvitationRoutes(s.Province)...)
	s.addIf(s.Cutting != nil, province.MachineRoutes(s.Cutting)...)
	s.addIf(s.Members != nil, members.Routes(s.Members)...)
	s.addIf(s.Offices != nil, watch.OfficeRoutes(s.Offices)...)
	s.addIf(s.Watch != nil, watch.SiteRoutes(s.Watch)...)
	s.addIf(s.Watch != nil, alarms.Routes(s.Watch, s.Alarms)...)
	s.addIf(s.Upwards != nil, uplink.Routes(s.Upwards)...)

	ask := asks.Handlers{
		Pack: s.Pack, Rules: s.Rules, Communes: s.Communes, Asking: s.Asking, Asked: s.Asked, OnRoad: s.OnRoad,
	}
	rule := rules.Handlers{Pack: s.Pack, Now: s.Now, Rules: s.Rules, Communes: s.Communes, Roadmap: s.Roadmap}
	if s.Asked != nil {
		rule.Office = s.settingsOffice
	}
	road := roadmap.Handlers{Pack: s.Pack, Roadmap: s.Roadmap, OnRoad: s.OnRoad}
	s.addIf(s.Asking != nil || s.Asked != nil, rule.ListRoutes()...)
	s.addIf(s.Asking != nil, slices.Concat(ask.ProvinceRoutes(), rule.ProvinceRoutes())...)
	s.addIf(s.Roadmap != nil, road.ProvinceRoutes()...)
	s.addIf(s.Asked != nil, slices.Concat(ask.OfficeRoutes(), rule.OfficeRoutes(), road.OfficeRoutes())...)
}

// settingsOffice returns the office whose settings this machine applies. They are the same for every officer.
func (s *server) settingsOffice() rules.Office {
	return rules.Office{Engine: s.Unfiltered, Scope: crdt.Scope(s.basicInfo().Scope), Desk: s.desk()}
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
