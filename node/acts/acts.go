// Package acts keeps the audit log. An [Act] is an audit event: a record of something that an administrator did, which
// nobody can change or delete. Like all saved data, audit events are log entries, hash-chained and signed by the
// machine where they happened. They sync to the office's other machines.
package acts

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/node/engine"
)

// Collection is that of the records.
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

// Kinds is the code list of kinds.
const Kinds = "ViecQuanTri"

// Kinds of acts: its codes.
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
	Export         = "export"
	OpenData       = "open-data" // a province has published figures, or withdrawn them
	Backup         = "backup"
	DailyBackup    = "daily-backup"
	Restore        = "restore"
	Keys           = "keys"
	Protect        = "protect" // a machine has become a protected one
	Recover        = "recover" // a recovery code was made or used
	Update         = "update"
	Token          = "token"
	TokenRevoked   = "token-revoked"
	Command        = "command" // one that has no kind of its own
	CommandRefused = "command-refused"
	SignInRules    = "sign-in-rules"
	Connection     = "connection" // a server's addresses, or a machine's proxy
	Failed         = "failed"     // a command that was logged when it began
)

// Act is something that an administrator has done.
type Act struct {
	Record crdt.RecordID
	Scope  crdt.Scope `json:"-"`
	AtMS   int64      // as the machine's clock said
	By     string     // a name; of who worked at the console, "console:" and a user
	Kind   string
	About  string // a machine, an officer, communes: never a citizen
	Why    string
	Device string // the machine that it is about; "": none
	Where  string // the machine at which it was done, and its office
}

// Log is where a machine keeps them.
type Log struct {
	Engine Engine
	Where  string // the machine and its office, by name
}

// Engine is what is asked of the records.
type Engine interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
}

// Note writes an act down. It comes before what it tells of: nothing is done that can't be
// noted.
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

// List gives all that are held here, the newest first.
func (l *Log) List() (all []Act, err error) {
	err = l.Engine.EachPlaced(Collection, func(p engine.Placed) error {
		text := func(name string) string { s, _ := p.Values[name].(string); return s }
		all = append(all, Act{
			Record: p.ID, Scope: p.Scope, AtMS: p.MadeMS, By: text(fieldBy), Kind: text(fieldKind), About: text(fieldAbout), Why: text(fieldWhy), Device: text(fieldDevice), Where: text(fieldWhere),
		})
		return nil
	})
	order.Sort(all, func(a, b Act) int {
		return cmp.Or(cmp.Compare(b.AtMS, a.AtMS), slices.Compare(b.Record[:], a.Record[:]))
	})
	return all, err
}
