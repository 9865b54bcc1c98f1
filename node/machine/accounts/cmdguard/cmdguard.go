// Package cmdguard decides who may run commands on a protected node.
//
// Being able to read the data directory, or to unlock the store, is not enough there: every officer at a PC can do
// both. A command must present an administrator's password (with her second factor, if she has one), a token that was
// made for that command, or the recovery sheet. The sheet is the way in for a sole administrator who has forgotten her
// password.
//
// A command that opens a node at rest calls [Guard.Admit]. One that talks to a running node first sends the job
// "authenticate", which does the same and returns a grant: a random secret that lets the jobs of that one command
// through [Guard.Authorize]. Every job is guarded unless it is listed as open, so a new one is safe by default.
//
// Like roles, the guard binds this program. It doesn't hold against someone who has the store's key and brings a
// program of her own.
package cmdguard

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Job is the job that exchanges credentials for a grant.
const Job = "authenticate"

// TrustReleases stands for the one request of the open job "update" that needs an operator. Whoever chooses a machine's
// release keys can have it start a program of her own, and that program is handed the data key.
const TrustReleases = "update-trust"

// Protect is the command that follows founding, and so comes before a server's administrator has a second factor. Until
// she has one, her password admits it, as it would let her choose that factor on the page.
const Protect = "protect"

// grantIdle is how long a grant lasts after its last use. An invitation waits up to ten minutes between two jobs.
const grantIdle = 15 * time.Minute

// openJobs show no records and let nobody in. Bundles are encrypted for certified machines.
var openJobs = []string{
	Job, "verify", "visit", "update", "province-members", "bundle-export", "bundle-import", "bundle-inspect",
	"status", "doctor", "machines", "commune-codes",
}

// commandOfJob names the command of each job that is called differently.
var commandOfJob = map[string]string{
	"code-lists": "import", "import-words": "import", "database": "postgres", "invite-words": "invite",
	"register-overlays": "import", "database-report": "postgres", "database-forget": "postgres",
	"audit-access": "audit", "backup-daily": "backup", "backup-stop-daily": "backup", TrustReleases: "update",
	"province-letters": "province-invite", "sheet-new": "sheet", "sheet-code": "sheet", "invite-complaints": "invite",
}

// copyingCommands can hand out restricted records, which an administrator doesn't see on the page.
var copyingCommands = []string{"backup", "dump", "export", "rescue"}

// MayUseOfficeCode reports whether a code from the main machine admits a command. It does so only for those that save a
// damaged machine's data, since others could let its holder into an account.
func MayUseOfficeCode(command string) bool { return command == "repair" || command == "rescue" }

// IsGuarded reports whether a job needs credentials on a protected node.
func IsGuarded(job string) bool { return !slices.Contains(openJobs, job) }

func commandOf(job string) string { return cmp.Or(commandOfJob[job], job) }

// Continues reports whether a job is a further step of the command that an earlier job began. They share a grant.
func Continues(job, earlier string) bool {
	return IsGuarded(earlier) && job != earlier && commandOf(job) == earlier
}

// Credentials are what a command presents. Password may also be the code on the recovery sheet.
type Credentials struct {
	Password     string `json:"password,omitempty"`
	SecondFactor string `json:"second_factor,omitempty"`
	Token        string `json:"token,omitempty"`
}

// Request asks for admission to a job.
type Request struct {
	Job string `json:"job"`
	Credentials
	// Unlocked says that the password was typed to unlock the store. Any officer's does that, so it is no failed
	// attempt if it isn't an administrator's.
	Unlocked bool `json:"-"`
}

// What an [Admission] can still need.
const (
	NeedsPassword     = "password"
	NeedsSecondFactor = "second_factor"
)

// Admission answers a Request. The command may run if it needs nothing more.
type Admission struct {
	Needs string `json:"needs,omitempty"`
	Grant string `json:"grant,omitempty"`
	// NoSheet says that the question for a password must not invite typing the office's recovery sheet.
	NoSheet bool `json:"no_sheet,omitempty"`
	// Operator is the zero value where no credentials are needed.
	Operator Operator `json:"-"`
}

// Operator is who runs a command.
type Operator struct {
	ID   string // an administrator's handle; empty for a token and for the recovery sheet
	Name string // as the audit log names her
}

// recoverySheet stands for whoever holds the sheet.
var recoverySheet = Operator{Name: "tờ khôi phục"}

type operatorKey struct{}

// WithOperator returns the context of a command that an operator runs.
func WithOperator(ctx context.Context, o Operator) context.Context {
	return context.WithValue(ctx, operatorKey{}, o)
}

// OperatorOf returns who runs a command. It is the zero value if the command needed no credentials.
func OperatorOf(ctx context.Context) Operator {
	o, _ := ctx.Value(operatorKey{}).(Operator)
	return o
}

// Config is what a Guard works with.
type Config struct {
	// Auth returns the machine's accounts. The guard is on if they enforce a policy.
	Auth   func() *auth.Auth
	Pack   *schema.Pack
	Tokens *tokens.Book
	// IsRecoveryCode reports whether a text is the code on the recovery sheet.
	IsRecoveryCode func(typed string) bool
	// IsOfficeCode, unless nil, reports whether a text is the main machine's code for this one.
	IsOfficeCode func(typed string) bool
	// NoSheet, unless nil, reports whether this is a PC of an office whose sheet is typed only on its main machine.
	NoSheet func() bool
	// Revoked, unless nil, returns why this machine takes no tokens any more, or nil.
	Revoked func() error
	// Record writes an event about a job to the audit log, in the name of the context's operator.
	Record func(ctx context.Context, kind, job string) error
	Notify func(context.Context, notices.Notice) error
	// NotifyLater, unless nil, keeps a notice until the store takes writes again.
	NotifyLater func(context.Context, notices.Notice)
	Machine     string           // this machine's name
	Now         func() time.Time // only measures how long a grant has been idle
	Rand        io.Reader
}

// Guard admits commands.
type Guard struct {
	cfg Config

	mu     sync.Mutex // guards grants
	grants map[[sha256.Size]byte]grant
}

type grant struct {
	command  string
	operator Operator
	token    string // checked again at each use; empty for a person
	used     time.Time
}

// New returns a Guard.
func New(cfg Config) *Guard { return &Guard{cfg: cfg, grants: map[[sha256.Size]byte]grant{}} }

// TakeGrants keeps the commands that previous has admitted going after the node has reopened. Call it before g is used.
func (g *Guard) TakeGrants(previous *Guard) {
	previous.mu.Lock()
	defer previous.mu.Unlock()
	maps.Copy(g.grants, previous.grants)
}

// Part returns what the guard adds to a running node.
func (g *Guard) Part() part.Part {
	return part.Part{
		Name: "command guard", Jobs: []part.Job{part.NewJob(Job, g.issueGrant)},
	}
}

func (g *Guard) guards(job string) bool {
	_, protected := g.cfg.Auth().Policy()
	return protected && IsGuarded(job)
}

// Admit checks a command's credentials, and records the outcome before the command runs.
func (g *Guard) Admit(ctx context.Context, r Request) (Admission, error) {
	if !g.guards(r.Job) {
		return Admission{}, nil
	}
	if r.Password == "" && r.Token == "" {
		return g.needsPassword(), nil
	}
	command := commandOf(r.Job)
	operator, err := g.identify(ctx, command, r.Credentials)
	ctx = WithOperator(ctx, operator)
	switch {
	case errors.Is(err, auth.ErrSecondFactorNeeded):
		return Admission{Needs: NeedsSecondFactor}, nil
	case err != nil && r.Unlocked && operator.ID == "":
		return g.needsPassword(), nil
	case node.CodeOf(err) == node.Forbidden || node.CodeOf(err) == node.Invalid:
		return Admission{}, errors.Join(err, g.cfg.Record(ctx, audit.CommandRefused, command))
	case err != nil:
		return Admission{}, err
	}
	if err := g.cfg.Record(ctx, audit.Command, command); err != nil {
		return Admission{}, err
	}
	if r.Token == "" && slices.Contains(copyingCommands, command) { // A token was announced when it was made.
		err = g.announceCopy(ctx, g.copyNotice(operator, command))
	}
	return Admission{Operator: operator}, err
}

func (g *Guard) needsPassword() Admission {
	return Admission{Needs: NeedsPassword, NoSheet: g.cfg.NoSheet != nil && g.cfg.NoSheet()}
}

func (g *Guard) identify(ctx context.Context, command string, c Credentials) (Operator, error) {
	if c.Token != "" {
		return g.checkToken(c.Token, command)
	}
	if g.cfg.IsRecoveryCode(c.Password) {
		return recoverySheet, nil
	}
	if MayUseOfficeCode(command) && g.cfg.IsOfficeCode != nil && g.cfg.IsOfficeCode(c.Password) {
		return recoverySheet, nil
	}
	officer, err := g.cfg.Auth().Identify(ctx, g.administrators(), c.Password, c.SecondFactor)
	if command == Protect && errors.Is(err, auth.ErrNoSecondFactor) {
		err = nil
	}
	return Operator{ID: officer.ID, Name: officer.Name}, err
}

func (g *Guard) checkToken(secret, command string) (Operator, error) {
	if g.cfg.Revoked != nil {
		if err := g.cfg.Revoked(); err != nil {
			return Operator{}, err
		}
	}
	token, err := g.cfg.Tokens.Check(secret)
	if node.CodeOf(err) == node.Unauthenticated { // Commands take that code to mean that the node has restarted.
		return Operator{}, &node.Error{Code: node.Forbidden, Message: node.Reason(err)}
	}
	if err != nil {
		return Operator{}, err
	}
	if !slices.Contains(token.Commands, command) {
		err = node.Errorf(node.Forbidden, "Mã truy cập này không được cấp cho lệnh %s.",
			"this token wasn't made for the command %s", command)
	}
	return Operator{Name: token.Author()}, err
}

func (g *Guard) administrators() (handles []string) {
	for _, o := range g.cfg.Auth().Officers() {
		if slices.Contains(g.cfg.Pack.Rights(o.Roles), schema.Manage) {
			handles = append(handles, o.ID)
		}
	}
	return handles
}

// announceCopy doesn't fail on a store that takes no writes, because the copy may be its rescue.
func (g *Guard) announceCopy(ctx context.Context, notice notices.Notice) error {
	err := g.cfg.Notify(ctx, notice)
	if store.IsReadOnly(err) && g.cfg.NotifyLater != nil {
		g.cfg.NotifyLater(ctx, notice)
	}
	return store.IgnoreReadOnly(err)
}

// copyNotice is posted before the command runs, so it can't say that anything was copied.
func (g *Guard) copyNotice(o Operator, command string) notices.Notice {
	who := node.Text{VI: o.Name, EN: o.Name}
	if o == recoverySheet {
		who = node.Text{VI: "Người giữ tờ khôi phục", EN: "Someone with the recovery sheet"}
	}
	return notices.Notice{Leaders: true, Text: node.Text{
		VI: fmt.Sprintf("%s đã yêu cầu chạy lệnh “vungxa %s” tại %s. Lệnh này chép được cả hồ sơ hạn chế.",
			who.VI, command, g.cfg.Machine),
		EN: fmt.Sprintf("%s asked to run “vungxa %s” on %s. That command can copy restricted records too.",
			who.EN, command, g.cfg.Machine),
	}}
}

// AnnounceBackup tells the leaders of a protected node that an officer asks for a backup on the page, which copies as
// much as the command does.
func (g *Guard) AnnounceBackup(ctx context.Context, officer string) error {
	if !g.guards("backup") {
		return nil
	}
	return g.announceCopy(ctx, notices.Notice{Leaders: true, Text: node.Textf(
		"%s đã yêu cầu sao lưu tại %s. Bản sao lưu có cả hồ sơ hạn chế.",
		"%s asked for a backup on %s. It holds restricted records too.", officer, g.cfg.Machine)})
}

// AnnounceToken tells the leaders of a new token that can copy restricted records.
func (g *Guard) AnnounceToken(ctx context.Context, t tokens.Token) error {
	if !slices.ContainsFunc(t.Commands, func(command string) bool { return slices.Contains(copyingCommands, command) }) {
		return nil
	}
	return g.cfg.Notify(ctx, notices.Notice{Leaders: true, Text: node.Textf(
		"%s đã cấp mã truy cập “%s” tại %s. Mã này chép được cả hồ sơ hạn chế.",
		"%s made the token “%s” on %s. It can copy restricted records too.", t.By, t.Name, g.cfg.Machine)})
}

func (g *Guard) issueGrant(ctx context.Context, r Request) (Admission, error) {
	admission, err := g.Admit(ctx, r)
	if err != nil || admission.Operator.Name == "" {
		return admission, err
	}
	secret := make([]byte, 32)
	if _, err := io.ReadFull(g.cfg.Rand, secret); err != nil {
		return Admission{}, fmt.Errorf("draw a grant: %w", err)
	}
	admission.Grant = hex.EncodeToString(secret)
	now := g.cfg.Now()
	g.mu.Lock()
	defer g.mu.Unlock()
	maps.DeleteFunc(g.grants, func(_ [sha256.Size]byte, old grant) bool { return now.Sub(old.used) > grantIdle })
	g.grants[sha256.Sum256([]byte(admission.Grant))] = grant{commandOf(r.Job), admission.Operator, r.Token, now}
	return admission, nil
}

// ErrNotAdmitted refuses a command that has no valid credentials.
var ErrNotAdmitted = node.Errorf(node.Forbidden,
	"Máy này đã được bảo vệ: lệnh cần mật khẩu của người quản trị, tờ khôi phục của chính máy này, "+
		"hoặc mã truy cập trong VUNGXA_TOKEN.",
	"this machine is protected: the command needs an administrator's password, this machine's own recovery sheet, "+
		"or a token in VUNGXA_TOKEN")

// Authorize implements the function of that name in api.Control.
func (g *Guard) Authorize(ctx context.Context, job, secret string) (_ context.Context, name string, err error) {
	held, ok := g.useGrant(secret, commandOf(job))
	switch {
	case !ok && !g.guards(job):
		return ctx, "", nil
	case !ok || held.operator.ID != "" && !slices.Contains(g.administrators(), held.operator.ID):
		err = ErrNotAdmitted
	case held.token != "":
		_, err = g.checkToken(held.token, held.command)
	}
	return WithOperator(ctx, held.operator), held.operator.Name, err
}

func (g *Guard) useGrant(secret, command string) (grant, bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	key, now := sha256.Sum256([]byte(secret)), g.cfg.Now()
	held, ok := g.grants[key]
	if !ok || held.command != command || now.Sub(held.used) > grantIdle {
		return grant{}, false
	}
	held.used = now
	g.grants[key] = held
	return held, true
}
