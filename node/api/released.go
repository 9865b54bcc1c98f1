package api

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/joining/officejoin"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/joining/setup"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/internal/machine/officers"
	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
	"github.com/vungxa/vungxa/node/internal/office/imports"
	"github.com/vungxa/vungxa/node/internal/office/inbox"
	"github.com/vungxa/vungxa/node/internal/office/reception"
	"github.com/vungxa/vungxa/node/internal/office/reports"
	"github.com/vungxa/vungxa/node/internal/office/suggest"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/internal/peers/firewallports"
	"github.com/vungxa/vungxa/node/internal/server/members"
	"github.com/vungxa/vungxa/node/internal/server/province"
	"github.com/vungxa/vungxa/node/internal/server/uplink"
	"github.com/vungxa/vungxa/node/internal/server/watch"
)

// The requests and answers of the features that back a [Config]. Package payload describes them.
type (
	KeySlot     = payload.KeySlot
	Backups     = payload.Backups
	BackupNote  = payload.BackupNote
	BackupOrder = payload.BackupOrder
	BackupMade  = payload.BackupMade
	Damage      = payload.Damage

	StickPlaces   = payload.StickPlaces
	StickPlace    = payload.StickPlace
	StickReader   = payload.StickReader
	StickContents = payload.StickContents
	StickFile     = payload.StickFile
	StickOrder    = payload.StickOrder
	StickSwapped  = payload.StickSwapped
	StickWritten  = payload.StickWritten

	Founding         = payload.Founding
	RecoverySheet    = payload.RecoverySheet
	FoundingOfficer  = payload.FoundingOfficer
	ProvinceFounding = payload.ProvinceFounding

	Invitation   = payload.Invitation
	StickInvite  = payload.StickInvite
	EnterOrder   = payload.EnterOrder
	EnterByStick = payload.EnterByStick
	Entering     = payload.Entering
	Arriving     = payload.Arriving

	JoiningState = payload.JoiningState

	ProvinceCommunes = payload.ProvinceCommunes
	ProvinceCommune  = payload.ProvinceCommune
	InviteOrder      = payload.InviteOrder
	Invited          = payload.Invited
	CertifyOrder     = payload.CertifyOrder
	Certifying       = payload.Certifying
	Admitted         = payload.Admitted
	ProvinceMachine  = payload.ProvinceMachine
	Cut              = payload.Cut
	RevokeOrder      = payload.RevokeOrder
	Revoked          = payload.Revoked

	ProvinceMembers = payload.ProvinceMembers
	ProvinceMember  = payload.ProvinceMember

	SendOrder = payload.SendOrder
	SentUp    = payload.SentUp
)

// These view models describe how offices are doing. See package officestatus.
type (
	ProvinceOffices = officestatus.ProvinceOffices
	Office          = officestatus.Office
	Expected        = officestatus.Expected
	OfficeNeed      = officestatus.OfficeNeed
	OfficeHistory   = officestatus.OfficeHistory
	OfficeMachine   = officestatus.OfficeMachine
	OfficeStretch   = officestatus.OfficeStretch
	OfficePoint     = officestatus.OfficePoint
	Site            = officestatus.Site
	SitesImported   = officestatus.SitesImported
	Notice          = officestatus.Notice
	Silence         = officestatus.Silence
)

// The services that a [Config] holds. Each is described beside the routes that use it.
type (
	Communes = downlink.Communes
	Care     = backups.Maker
	Sticks   = usbdrive.Drives
	Firewall = firewallports.Firewall
	Inviting = officejoin.Inviting
	Joining  = provincejoin.Joining
	Setup    = setup.FirstStart
	Newcomer = setup.Newcomer
	Province = province.Invitations
	Cutting  = province.Revocations
	Members  = members.MemberReporter
	Offices  = watch.Offices
	Watch    = watch.Watch
	Upwards  = uplink.Upwards
)

// The requests and answers of the routes that manage officers.
type (
	OfficerFields = officers.OfficerFields
	OfficerLimits = officers.OfficerLimits
	CodeAnswer    = officers.CodeAnswer
)

// The requests and answers of the routes of an office's daily work.
type (
	ReportTemplate = reports.ReportTemplate
	FoundProcedure = reception.FoundProcedure
	PrintedSlip    = workspace.PrintedSlip
	Said           = workspace.Said
	Stuck          = inbox.Stuck
	Lost           = payload.Lost
	ImportBody     = imports.ImportBody
	ImportRow      = imports.ImportRow
	ImportOutcomes = imports.ImportOutcomes
	ImportOutcome  = imports.ImportOutcome
)

// Released fields have these types. The comparison with the release recognises a moved type by its alias.
type (
	confidence  = workspace.Confidence
	ReportTrial = reports.ReportTrial
	Sureness    = suggest.Sureness
)

// ErrNoProvince is returned when a node other than a province's server is asked to send to the centre.
var ErrNoProvince = payload.ErrNoProvince

// NewLabel converts a text into the bilingual form that responses use.
func NewLabel(t node.Text) label { return label(t) }

// Trouble converts an error into a message for [StickWritten.Problem]. The result is empty if err is nil.
func Trouble(err error) optional[label] { return payload.Trouble(err) }

// Noted wraps a note for [Backups.Last]. The result is empty if n is nil.
func Noted(n *BackupNote) optional[BackupNote] { return optional[BackupNote]{Value: n} }
