package daemon

import (
	"sync"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/passwords"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/registers/books"
	"github.com/vungxa/vungxa/node/office/registers/dedupe"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/peers/joining/setup"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/server/citizens/lookup"
	"github.com/vungxa/vungxa/node/server/objectstore"
)

// partList lists every part once, with the kinds of node that run it. Parts are constructed and opened in this order,
// and closed in reverse. [Spec] reads the list of a Daemon that was never opened, so no row may use a service yet.
func (d *Daemon) partList() part.List {
	const (
		office, province, centre = route.Office, route.Province, route.Centre
		hub                      = route.Hub // It belongs to no province, and only stores and orders what it is sent.
		servers, raft            = route.Servers, route.Servers | hub
		all, none                = route.Everywhere, route.Nodes(0)
	)
	keepsHouseholds, servesCitizens := d.packHas(households.Households), d.packHas(slipcode.AddressCollection)
	hasPosters := func() bool { return servesCitizens() && d.self.Config.Commune != nil }
	hasCentre := d.packHas(figures.Sums)
	lacksCentre := func() bool { return !hasCentre() }
	hasRoadmap := func() bool { return !d.isAuthority() || d.roadmap != nil }
	fees := sync.OnceValue(func() *cash.Service { return cash.New(d.env()) })
	return part.List{
		// Every node that runs Raft.
		part.Built(raft, part.Part{Name: "raft", Loops: []loop.Loop{loop.Service("raft", d.watchHub)}}),
		part.Wired(raft, d.cluster.MemberPart),
		part.Wired(raft, d.newSigner),
		part.Wired(raft, d.serverHeartbeatsPart),
		part.Built(raft, d.scans),
		part.Wired(raft, d.backupJournalPart),
		part.Built(raft, passwords.Unavailable{}),

		// A province administers its communes, and the centre its provinces.
		part.Wired(servers, d.newMembersAdmin),
		part.Wired(servers, d.accountsPart),
		part.Built(servers, d.desk),
		part.Built(servers, d.handback),
		part.Wired(servers, d.newWebSettings),
		part.Wired(servers, d.addressServer),
		part.Wired(servers, d.revoker),
		part.Built(servers, d.watch),
		part.Wired(servers, d.newProvinceUpdates),
		part.Wired(servers, d.newRules),
		part.Wired(servers, d.roadmapPart),
		part.Wired(servers, d.keyCommandsPart),

		// Every node.
		part.Built(all, part.Part{Name: "sync", Loops: []loop.Loop{loop.Service("sync", d.runSync)}}),
		part.Wired(all, d.newSignIn),
		part.Wired(all, d.noticeBoard),
		part.Wired(all, d.newRunningGuard),
		part.Wired(all, d.auditPart),
		part.Built(all, d.rollback),
		part.Wired(all, d.Timekeeper),
		part.Wired(all, d.accessLog),
		part.Wired(all, d.newProtection),
		part.Wired(all, d.keyHolders),
		part.Wired(all, d.newUSBDrives),
		part.Wired(all, d.inviter),
		part.Wired(all, d.backups),
		part.Wired(all, d.dailyBackups),
		part.Wired(all, d.lostFiles),
		part.Wired(all, d.dataPart),
		part.Wired(all, d.newRunningTokens),
		part.Wired(all, d.newPostgres),
		part.Wired(all, d.newMirrors),
		part.Wired(all, d.newMaintenance),
		part.Wired(all, d.erasures),
		part.Wired(all, d.privacy),
		part.Wired(all, d.stuckLogsPart),
		part.Wired(all, d.discoveryPart),
		part.Wired(all, d.waysService),
		part.Wired(all, d.newRemotePages),
		part.Wired(all, d.revokedPart),
		part.Built(all, d.vault),
		part.Wired(all, d.newDrafts),
		part.Wired(all, d.newRegisterLoader),
		part.Built(all, &maintenance.Reporter{Statuses: d.runner.Statuses}),
		part.Wired(all, d.connectionLogPart),
		part.Wired(all, d.Diagnostics),

		// An office's machine and its connections.
		part.Wired(office, d.officeMembersPart),
		part.Wired(office, d.officeUpdatesPart),
		part.Wired(office|centre|hub, d.provinceJoiner),
		part.Wired(office, d.officeAddressesPart),
		part.Wired(office, d.newAllowance),
		part.Wired(office, d.redialPart),
		part.Wired(office, d.newOnline),
		part.Wired(office, d.fallbackPart),
		part.Wired(office, d.windowPart),
		part.Plain(office, lookup.OfficePart).If(servesCitizens),
		part.Wired(office, d.newFormAcknowledger).If(servesCitizens),
		part.Wired(office, d.firstSync),
		part.Built(office, d.officeSheet),
		part.Wired(office, d.newPasswords),
		part.Built(office, d.blocks),
		part.Built(office, d.attendance),
		part.Wired(office, d.newRefounding),
		part.Wired(office, d.checkpoints.HandBackPart),

		// A province's work with its communes and citizens.
		part.Wired(province, d.newReaders),
		part.Wired(province, d.newPublicSide).If(servesCitizens),
		part.Wired(province, d.newLookup).If(servesCitizens),
		part.Wired(province, d.submissionsPart).If(d.packHas(submit.Collection)),
		part.Wired(servers, d.newEmergencies),
		part.Wired(province, d.newDefinitions),
		part.Wired(province, d.newProposals),
		part.Wired(province, d.newHandouts),
		part.Wired(province, d.provinceHandoutsPart),
		part.Wired(province, d.newStaffProposals),
		part.Wired(province, d.newNextSteps),
		part.Plain(province, workflow.ProvinceQueues),
		part.Plain(province, directives.ProvinceQueue),
		part.Wired(province, d.newBenefitCounts).If(d.packHas("benefit_counts")),
		part.Wired(province, d.newScoreCounts).If(d.packHas(scores.StepsCollection)),
		part.Wired(province, d.openData).If(servesCitizens),

		// Daily work.
		part.Wired(office, d.digitPart),
		part.Wired(office, d.newNumbering),
		part.Wired(office, d.newMeanings).If(d.packHas(submit.Collection)),
		part.Wired(office|province, d.newMergers),
		part.Wired(office|province, d.newDispatch),
		part.Wired(office, d.newHamletForms).If(d.packHas(hamletforms.Collection)),
		part.Wired(office, d.newHamletQuestions).If(d.packHas(hamletquestions.Collection)),
		part.Wired(province, d.newQuestionIntake).If(d.packHas(hamletquestions.Collection)),
		part.Wired(office|province, d.newHamletDangers).If(d.packHas(hamletforms.Collection)),
		part.Wired(office, d.newResidents).If(keepsHouseholds),
		part.Wired(office|province, d.newSignatures),
		part.Wired(office|servers, d.newTemplates),
		part.Wired(office|province, d.newLaw),
		part.Wired(office, fees),
		part.Wired(all, func() *exports.Printer { return d.newPrinter(fees()) }),
		part.Wired(office, d.newReading),
		part.Wired(office, d.newBenefits).If(keepsHouseholds),
		part.Wired(office, d.newGifts).If(keepsHouseholds),
		part.Wired(office, d.newScores),
		part.Wired(office, d.newSchedule),
		part.Wired(office, d.officeReportsPart),
		part.Wired(office, d.newDuplicateReview),
		part.Plain(office, dedupe.New),
		part.Wired(office, d.redating),
		part.Wired(office, func() *books.Service { return d.newBooks(fees()) }),
		part.Wired(office, d.newHouseholdLists).If(keepsHouseholds),
		part.Wired(office, d.newStaffList),
		part.Wired(office, d.officeHandoutsPart),
		part.Plain(office, receptionapi.DaysOffPart),
		part.Wired(office, d.newPosters).If(hasPosters),
		part.Wired(office, d.heartbeats.OfficePart),
		part.Wired(office, d.newOfficeAsks),
		part.Plain(office, workflow.OfficeQueues),
		part.Wired(office, d.backlogsPart),

		// Between a province and the centre.
		part.Wired(province, d.newUplink).If(hasCentre),
		part.Wired(province, d.newRelay).If(hasCentre),
		part.Wired(province, d.newTotals).If(hasCentre),
		part.Wired(province, d.newProgress).If(hasCentre),
		part.Wired(centre, d.newCentreProgress),
		part.Wired(centre, d.newCentreRelay),

		// The routes of daily work.
		part.Served(all, d.newCounterRoutes),
		part.Served(all, d.newSlipRoutes),
		part.Served(all, d.newSubmissionRoutes),
		part.Served(all, d.newPortalRoutes),
		part.Served(all, d.newLinkRoutes),
		part.Served(all, d.newBatchRoutes),
		part.Served(all, d.newInboxRoutes),
		part.Served(all, d.newSuggestionRoutes),
		part.Served(all, d.newImportRoutes),
		part.Served(all, d.newExportRoutes),
		part.Served(all, d.newReportRoutes),
		part.Served(all, d.newFigureRoutes),
		part.Served(all, d.newKPIRoutes),
		part.Served(all, d.newDirectiveRoutes),
		part.Served(all, d.newJoinedRoutes),

		// The administrators' routes.
		part.Served(all, d.newOfficerRoutes),
		part.Served(all, d.newMachineRoutes),
		part.Served(all, d.newAuditRoutes),
		part.Served(all, d.newTokenRoutes),
		part.Served(all, d.newBackupRoutes),
		part.Served(all, d.newUpdateRoutes),
		part.Served(all, d.newFirewallRoutes),
		part.Served(all, d.newDemoRoutes),
		part.Served(all, d.newJoiningRoutes),
		part.Served(office|servers, d.newAskRoutes),
		part.Served(office|servers, d.newRuleRoutes),
		part.Served(office|servers, d.newRoadmapRoutes).If(hasRoadmap),
		part.Served(servers, d.newInvitationRoutes),
		part.Served(servers, d.newRevocationRoutes),
		part.Served(servers, d.newMemberRoutes),
		part.Served(servers, d.newOfficeRoutes),
		part.Served(servers, d.newAlarmRoutes),
		part.Served(province, d.newUplinkRoutes).If(hasCentre),

		// These answer commands with the reason why this kind of node can't run them.
		part.Wired(office|hub, d.noProvincePart),
		part.Wired(office, objectstore.Unavailable),
		part.Wired(hub, updates.Unavailable),
		part.Wired(office|centre|hub, uplink.Unavailable),
		part.Wired(province, uplink.Unavailable).If(lacksCentre),
		part.Wired(province, d.provinceJoiner).If(lacksCentre),

		// Setup serves the first start before there is a node. Here it answers that the node is founded, and its
		// wizard is only described.
		part.Built(all, (*setup.FirstStart)(nil)),
		part.Built(none, (*setup.Wizard)(nil)),
	}
}

// packHas returns the condition that the pack has a collection. The Party and the Front lack those for dossiers,
// households, citizens and the centre.
func (d *Daemon) packHas(collection string) func() bool {
	return func() bool {
		_, known := d.pack.Collection(collection)
		return known
	}
}
