package daemon

import (
	"slices"

	"github.com/vungxa/vungxa/node/internal/authority"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/internal/errands"
	"github.com/vungxa/vungxa/node/internal/loopstatus"
	"github.com/vungxa/vungxa/node/internal/part"
	"github.com/vungxa/vungxa/node/internal/route"
	"github.com/vungxa/vungxa/node/internal/updater"
	"github.com/vungxa/vungxa/node/internal/uplink"
)

// This file lists what each kind of node consists of. Parts are constructed and opened in the order of their list,
// and closed in reverse. A part that needs many dependencies gets them in a file wire_NAME.go.

// officeParts are those of a commune's box or laptop.
func (d *Daemon) officeParts() []part.Part {
	return []part.Part{
		d.cluster.OfficePart(addressOf),
		cluster.NoAdmin(authority.ErrNoProvince),
		authority.NoDesk(),
		authority.NoRevoker(d.provinceName),
		d.officeUpdatesPart(),
		d.usbDrivePart(),
		d.provinceJoiner().Part(),
		d.inviter().Part(),
		d.firstSyncPart(),
		d.signInPart(),
		d.auditPart(),
		d.backups().Part(),
		d.dataPart(),
		d.numberingPart(),
		d.heartbeats.OfficePart(),
		d.newMaintenance().Part(),
		d.stuckLogsPart(),
		d.discoveryPart(),
		d.remotePagePart(),
		d.officeErrandsPart(),
		d.newIntegrations().Part(),
		uplink.Unavailable(),
		d.loopStatusPart(),
	}
}

// provinceParts are those of each server of a province.
func (d *Daemon) provinceParts() []part.Part {
	return []part.Part{
		d.cluster.MemberPart(),
		d.signerPart(),
		d.clusterAdminPart(),
		d.desk.Part(),
		d.revoker().Part(),
		d.signInPart(),
		d.auditPart(),
		d.backups().Part(),
		d.dataPart(),
		d.serverHeartbeatsPart(),
		d.monitoring.Part(),
		d.newMaintenance().Part(),
		d.stuckLogsPart(),
		d.discoveryPart(),
		d.remotePagePart(),
		d.submissionsPart(),
		d.provinceUpdatesPart(),
		d.usbDrivePart(),
		d.uplinkPart(),
		d.inviter().Part(),
		d.provinceErrands().Part(),
		d.rolloutPart(),
		d.newIntegrations().Part(),
		d.loopStatusPart(),
	}
}

// centreParts are those of each server of the centre.
func (d *Daemon) centreParts() []part.Part {
	return []part.Part{
		d.cluster.MemberPart(),
		d.signerPart(),
		d.clusterAdminPart(),
		d.desk.Part(),
		d.revoker().Part(),
		d.provinceUpdatesPart(),
		d.usbDrivePart(),
		d.provinceJoiner().Part(),
		d.inviter().Part(),
		d.signInPart(),
		d.auditPart(),
		d.backups().Part(),
		d.dataPart(),
		d.serverHeartbeatsPart(),
		d.monitoring.Part(),
		d.newMaintenance().Part(),
		d.stuckLogsPart(),
		d.discoveryPart(),
		d.remotePagePart(),
		d.provinceErrands().Part(),
		d.rolloutPart(),
		d.newIntegrations().Part(),
		uplink.Unavailable(),
		d.loopStatusPart(),
	}
}

// plainHubParts are those of a hub whose node.json names no province. It only stores and orders what it is sent.
func (d *Daemon) plainHubParts() []part.Part {
	return []part.Part{
		d.cluster.MemberPart(),
		d.signerPart(),
		cluster.NoAdmin(authority.ErrNoProvince),
		authority.NoDesk(),
		authority.NoRevoker(d.provinceName),
		updater.Unavailable(),
		d.usbDrivePart(),
		d.provinceJoiner().Part(),
		d.inviter().Part(),
		d.signInPart(),
		d.auditPart(),
		d.backups().Part(),
		d.dataPart(),
		d.serverHeartbeatsPart(),
		d.newMaintenance().Part(),
		d.stuckLogsPart(),
		d.discoveryPart(),
		d.remotePagePart(),
		errands.RulesOnly(d.errandsConfig()),
		d.newIntegrations().Part(),
		uplink.Unavailable(),
		d.loopStatusPart(),
	}
}

// describedRoutes are the routes that parts declare, on any kind of node, for the OpenAPI document.
func describedRoutes() []route.Route {
	return slices.Concat(
		loopstatus.Routes(nil),
	)
}

func (d *Daemon) loopStatusPart() part.Part {
	return (&loopstatus.Service{Statuses: d.runner.Statuses}).Part()
}
