package daemon

import (
	"slices"

	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup"
	"github.com/vungxa/vungxa/node/internal/citizens/opendata"
	"github.com/vungxa/vungxa/node/internal/diagnostics"
	"github.com/vungxa/vungxa/node/internal/feature/notices"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/joining/officejoin"
	"github.com/vungxa/vungxa/node/internal/joining/refound"
	"github.com/vungxa/vungxa/node/internal/joining/setup"
	"github.com/vungxa/vungxa/node/internal/machine/accesslog"
	"github.com/vungxa/vungxa/node/internal/machine/attendance"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/internal/machine/keyholders"
	"github.com/vungxa/vungxa/node/internal/machine/loopstatus"
	"github.com/vungxa/vungxa/node/internal/machine/lostfiles"
	"github.com/vungxa/vungxa/node/internal/machine/officesheet"
	"github.com/vungxa/vungxa/node/internal/machine/passwords"
	"github.com/vungxa/vungxa/node/internal/machine/protection"
	"github.com/vungxa/vungxa/node/internal/machine/rollback"
	"github.com/vungxa/vungxa/node/internal/machine/signin"
	"github.com/vungxa/vungxa/node/internal/machine/stafflist"
	"github.com/vungxa/vungxa/node/internal/machine/timekeeper"
	"github.com/vungxa/vungxa/node/internal/machine/updates"
	"github.com/vungxa/vungxa/node/internal/office/books"
	"github.com/vungxa/vungxa/node/internal/office/cash"
	"github.com/vungxa/vungxa/node/internal/office/definitions"
	"github.com/vungxa/vungxa/node/internal/office/definitions/handout"
	"github.com/vungxa/vungxa/node/internal/office/definitions/proposal"
	"github.com/vungxa/vungxa/node/internal/office/dispatch"
	"github.com/vungxa/vungxa/node/internal/office/drafts"
	"github.com/vungxa/vungxa/node/internal/office/mergers"
	"github.com/vungxa/vungxa/node/internal/office/numbering"
	"github.com/vungxa/vungxa/node/internal/office/reading"
	"github.com/vungxa/vungxa/node/internal/office/reception"
	"github.com/vungxa/vungxa/node/internal/office/redating"
	"github.com/vungxa/vungxa/node/internal/office/rules"
	"github.com/vungxa/vungxa/node/internal/office/scores"
	"github.com/vungxa/vungxa/node/internal/office/signatures"
	"github.com/vungxa/vungxa/node/internal/office/templates"
	"github.com/vungxa/vungxa/node/internal/office/twins"
	"github.com/vungxa/vungxa/node/internal/peers/addresses"
	"github.com/vungxa/vungxa/node/internal/peers/allowance"
	"github.com/vungxa/vungxa/node/internal/peers/blocklist"
	"github.com/vungxa/vungxa/node/internal/peers/ways"
	"github.com/vungxa/vungxa/node/internal/people/benefits"
	"github.com/vungxa/vungxa/node/internal/people/duplicates/review"
	"github.com/vungxa/vungxa/node/internal/people/households/lists"
	"github.com/vungxa/vungxa/node/internal/people/residents"
	"github.com/vungxa/vungxa/node/internal/personal/privacy"
	"github.com/vungxa/vungxa/node/internal/personal/restricted"
	"github.com/vungxa/vungxa/node/internal/server/emergencies"
	"github.com/vungxa/vungxa/node/internal/server/handback"
	"github.com/vungxa/vungxa/node/internal/server/members"
	"github.com/vungxa/vungxa/node/internal/server/progress"
	"github.com/vungxa/vungxa/node/internal/server/province"
	"github.com/vungxa/vungxa/node/internal/server/relay"
	"github.com/vungxa/vungxa/node/internal/server/scanstore"
	"github.com/vungxa/vungxa/node/internal/server/totals"
	"github.com/vungxa/vungxa/node/internal/server/uplink"
	"github.com/vungxa/vungxa/node/internal/server/watch"
	"github.com/vungxa/vungxa/node/internal/server/websettings"
)

// This file lists what each kind of node consists of. Parts are constructed and opened in the order of their list,
// and closed in reverse. A part that needs many dependencies gets them in a file wire_NAME.go.

// commonParts returns the features that every kind of node runs.
func (d *Daemon) commonParts() []part.Part {
	return []part.Part{
		{Name: "sync", Loops: []loop.Loop{loop.Service("sync", d.runSync)}},
		d.signInPart(),
		d.noticeBoard().Part(),
		d.guardPart(),
		d.auditPart(),
		d.rollback.Part(),
		d.Timekeeper().Part(),
		d.accessLog().Part(),
		d.protectionPart(),
		d.keyHolders().Part(),
		d.usbDrivePart(),
		d.inviter().Part(),
		d.backups().Part(),
		d.dailyBackups().Part(),
		d.lostFiles().Part(),
		d.dataPart(),
		d.tokensPart(),
		d.newPostgres().Part(),
		d.newMaintenance().Part(),
		d.erasures().Part(),
		d.newPrivacy(func() *auth.Auth { return d.signIn.Auth }).Part(),
		d.stuckLogsPart(),
		d.discoveryPart(),
		d.waysService().Part(),
		d.remotePagePart(),
		d.revokedPart(),
		d.vault.Part(),
		(&drafts.Service{Engine: d.engine, Pack: d.Pack, Encrypts: d.vault.Active}).Part(),
		d.registerLoaderPart(),
		d.loopStatusPart(),
		d.connectionLogPart(),
		d.Diagnostics().Part(),
	}
}

// officeParts returns the features that a commune's box or laptop runs.
func (d *Daemon) officeParts() []part.Part {
	return slices.Concat(d.commonParts(), d.withoutAuthority(), []part.Part{
		d.cluster.OfficePart(addressOf),
		d.officeUpdatesPart(),
		scanstore.Unavailable(),
		d.provinceJoiner().Part(),
		d.officeAddressesPart(),
		d.allowancePart(),
		d.redialPart(),
		d.fallbackPart(),
		d.officeLookupPart(),
		d.firstSyncPart(),
		d.officeSheet.Part(),
		d.passwordsPart(),
		d.blocks.Part(),
		d.attendance.Part(),
		d.refoundingPart(),
		d.checkpoints.HandBackPart(),
		d.numberingPart(),
		d.consecutiveNumbersPart(),
		d.dispatchPart(),
		d.mergersPart(),
		d.residentsPart(),
		d.signaturesPart(),
		d.templatesPart(),
		(&cash.Service{Pack: d.Pack, Engine: d.engine}).Part(),
		(&reading.Service{Engine: d.engine, Store: d.store, Pack: d.Pack, HasFile: d.attachments.Has}).Part(),
		d.benefitsPart(),
		d.scoresPart(),
		d.reportsPart(),
		d.duplicatesPart(),
		(&twins.Service{Engine: d.engine, Pack: d.Pack}).Part(),
		d.redatingPart(),
		d.booksPart(),
		d.householdListsPart(),
		d.staffListPart(),
		d.officeHandoutsPart(),
		reception.DaysOffPart(d.engine, d.Pack, d.opts.Now),
		d.postersPart(),
		d.heartbeats.OfficePart(),
		d.officeAsksPart(),
		uplink.Unavailable(),
	})
}

// provinceParts returns the features that each server of a province runs.
func (d *Daemon) provinceParts() []part.Part {
	return slices.Concat(d.serverParts(), d.authorityParts(), d.commonParts(), d.publicParts(), []part.Part{
		d.submissionsPart(),
		d.emergenciesPart(false),
		d.definitionsPart(),
		d.staffProposalsPart(),
		d.nextStepsPart(),
		d.benefitCountsPart(),
		d.scoreCountsPart(),
		d.openData().Part(),
		d.signaturesPart(),
		d.mergersPart(),
		d.templatesPart(),
		d.dispatchPart(),
		d.uplinkPart(),
		d.relayPart(),
		d.totalsPart(),
		d.progressPart(),
	})
}

// centreParts returns the features that each server of the centre runs.
func (d *Daemon) centreParts() []part.Part {
	return slices.Concat(d.serverParts(), d.authorityParts(), d.commonParts(), []part.Part{
		d.progressPart(),
		d.provinceJoiner().Part(),
		d.templatesPart(),
		d.emergenciesPart(true),
		(&relay.Centre{Records: d.engine, Joined: d.desk.JoinedCommunes}).Part(),
		uplink.Unavailable(),
	})
}

// plainHubParts returns the features of a hub that belongs to no province, and only stores and orders what it is sent.
func (d *Daemon) plainHubParts() []part.Part {
	return slices.Concat(d.serverParts(), d.withoutAuthority(), d.commonParts(), []part.Part{
		d.provinceJoiner().Part(),
		updates.Unavailable(),
		uplink.Unavailable(),
	})
}

// serverParts returns the features of every node that runs Raft.
func (d *Daemon) serverParts() []part.Part {
	return []part.Part{
		{Name: "raft", Loops: []loop.Loop{loop.Service("raft", d.watchHub)}},
		d.cluster.MemberPart(),
		d.signerPart(),
		d.serverHeartbeatsPart(),
		d.scans.Part(),
		d.backupJournal().Part(d.journalServer()),
		passwords.Unavailable(),
	}
}

// authorityParts returns the features with which a province administers its communes, and the centre its provinces.
func (d *Daemon) authorityParts() []part.Part {
	return []part.Part{
		d.clusterAdminPart(),
		d.accountsPart(),
		d.desk.Part(),
		d.handback.Part(),
		d.webSettings(d.reload).Part(),
		d.addressServer().Part(),
		d.revoker().Part(),
		d.monitoring.Part(),
		d.provinceUpdatesPart(),
		d.rulesPart(),
		d.roadmapPart(),
	}
}

// withoutAuthority answers the commands of authorityParts with the reason why this node can't run them.
func (d *Daemon) withoutAuthority() []part.Part {
	return []part.Part{
		members.NoAdmin(province.ErrNoProvince),
		province.NoDesk(),
		{Name: "no addresses", Jobs: part.RefusedJobs(province.ErrNoProvince, addresses.Job, websettings.Job)},
		province.NoRevoker(d.provinceName),
	}
}

// describedRoutes are the routes that parts declare, on any kind of node, for the OpenAPI document.
func describedRoutes() []route.Route {
	return slices.Concat(
		benefits.Routes(nil),
		books.Routes(nil),
		cash.Routes(nil),
		scores.Routes(nil),
		scores.ProvinceRoutes(nil),
		review.Routes(nil),
		definitions.Routes(nil),
		definitions.NodeRoutes(nil),
		dispatch.Routes(nil),
		drafts.Routes(nil),
		emergencies.Routes(nil),
		totals.Routes(nil),
		rules.Routes(nil),
		relay.ProvinceRoutes(nil),
		relay.CentreRoutes(nil),
		numbering.Routes(nil),
		reading.Routes(nil),
		redating.Routes(nil),
		proposal.Routes(proposal.Config{}),
		handout.Routes(nil),
		stafflist.Routes(nil),
		stafflist.ProvinceRoutes(nil),
		watch.StepRoutes(nil),
		progress.Routes(nil),
		mergers.Routes(nil),
		lists.Routes(nil),
		opendata.Routes(nil),
		opendata.PosterRoutes(nil),
		signatures.Routes(nil),
		templates.Routes(nil),
		addresses.Routes(nil),
		province.Routes(nil),
		handback.Routes(nil),
		websettings.Routes(nil),
		ways.Routes(nil),
		allowance.Routes(nil),
		lookup.Routes(nil),
		loopstatus.Routes(nil),
		rollback.Routes(nil),
		timekeeper.Routes(nil),
		diagnostics.Routes(nil),
		accesslog.Routes(nil),
		notices.Routes(nil),
		signin.Routes(nil),
		backups.Routes(nil),
		lostfiles.Routes(nil),
		blocklist.Routes(nil),
		attendance.Routes(nil),
		refound.Routes(nil),
		keyholders.Routes(nil),
		privacy.Routes(nil),
		residents.Routes(nil),
		restricted.Routes(nil),
		protection.Routes(nil),
		officesheet.Routes(nil),
		officejoin.Routes(nil),
		setup.Routes(nil),
		passwords.Routes(nil),
	)
}

func (d *Daemon) loopStatusPart() part.Part {
	return (&loopstatus.Service{Statuses: d.runner.Statuses}).Part()
}
