// Package audit keeps the audit log. An [Act] is an audit event: a record of something that an administrator did, which
// nobody can change or delete. Like all saved data, audit events are log entries, hash-chained and signed by the
// machine where they happened. They sync to the office's other machines.
package audit

import (
	"context"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Collection is the ID of the collection that holds the audit events.
const Collection = "acts"

// Fields of a record.
const (
	fieldKind   = "Viec"
	fieldAbout  = "VeGi"
	fieldBy     = "NguoiLam"
	fieldWhy    = "LyDo"
	fieldDevice = "May"
	fieldWhere  = "Noi"
)

// Kinds is the ID of the code list of event kinds.
const Kinds = "ViecQuanTri"

// The kinds of audit events, which are the codes of that list.
const (
	Found          = "found"
	InviteMachine  = "invite-machine"
	CertifyMachine = "certify-machine"
	Join           = "join"
	Invite         = "invite"
	Certify        = "certify"
	Cut            = "cut"
	Block          = "block"
	Erase          = "erase"
	Mark           = "mark" // a machine may read restricted records
	Unmark         = "unmark"
	Officer        = "officer"
	OfficerCode    = "officer-code"
	Merger         = "merger"   // communes or hamlets were renamed or merged, or that was taken back
	Register       = "register" // a province has made a version of a register
	Disaster       = "disaster" // disasters were merged, or the centre is told of one, or that was taken back
	Export         = "export"
	OpenData       = "open-data" // a province has published figures, or withdrawn them
	ReportSum      = "report-sum"
	Backup         = "backup"
	DailyBackup    = "daily-backup"
	FilesLost      = "files-lost" // an administrator has accepted the loss of attachments
	Clock          = "clock"      // a person has confirmed or corrected a machine's time
	Restore        = "restore"
	Keys           = "keys"
	Protect        = "protect" // a machine has become a protected one
	Recover        = "recover" // a recovery code was made or used
	Update         = "update"
	Token          = "token"
	TokenRevoked   = "token-revoked"
	Command        = "command" // a command that has no kind of its own
	CommandRefused = "command-refused"
	SignInRules    = "sign-in-rules"
	Connection     = "connection" // a server's addresses, or a machine's proxy
	Trust          = "trust"      // a certificate confirms the signers of PDF files
	Distrust       = "distrust"
	Failed         = "failed" // a command that was logged when it began
)

// Act is an audit event: something that an administrator has done.
type Act struct {
	Record crdt.RecordID
	Scope  crdt.Scope `json:"-"`
	AtMS   int64      // by the machine's clock
	By     string     // an officer's name, or "console:" and a user name
	Kind   string
	About  string // the subject, such as a machine, an officer or communes; never a citizen
	Why    string
	Device string // the machine that it concerns; "" if none
	Where  string // the machine at which it was done, and its office
}

// Log writes and reads a machine's audit log.
type Log struct {
	Engine Engine
	Where  string // the machine and its office, by name
}

// Engine is the access to records that this package needs.
type Engine interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
}

// Note records an audit event. Call it before the action, so that nothing is done that can't be logged.
func (l *Log) Note(ctx context.Context, a Act) error {
	values := map[string]any{fieldKind: a.Kind}
	for name, text := range map[string]string{fieldAbout: a.About, fieldBy: a.By, fieldWhy: a.Why, fieldDevice: a.Device, fieldWhere: l.Where} {
		if text != "" {
			values[name] = text
		}
	}
	// An entry has less room for a name than the record does, and a console user's name can be longer.
	officer := strings.ToValidUTF8(a.By[:min(len(a.By), crdt.MaxOfficer)], "")
	_, err := l.Engine.Save(ctx, engine.Save{
		Officer: officer, Class: crdt.ClassRecords, Keeper: Collection,
		Changes: []engine.Change{{Collection: Collection, Values: values}},
	})
	return err
}

// List returns all audit events that this machine holds, the newest first. One machine's events are in the order in
// which they happened, whatever its clock said.
func (l *Log) List() ([]Act, error) {
	var all []event
	err := l.Engine.EachPlaced(Collection, func(p engine.Placed) error {
		text := func(name string) string { return fields.Text(name).Get(p.Values) }
		all = append(all, event{stamp: p.Stamp, Act: Act{
			Record: p.ID, Scope: p.Scope, AtMS: p.MadeMS, By: text(fieldBy), Kind: text(fieldKind), About: text(fieldAbout), Why: text(fieldWhy), Device: text(fieldDevice), Where: text(fieldWhere),
		}})
		return nil
	})
	return newestFirst(all), err
}
