// Package tokens keeps the API tokens with which other programs call one machine, or all members of a province. A token
// has a name, a scope and a 256-bit secret, of which only the SHA-256 is stored.
//
// A token ends when it is revoked, when it expires, or when the officer who made it is disabled.
//
// Tokens are kept out of logs and backups, so a restore can't bring back a revoked one. A machine that has gone back
// in time in another way refuses all that it had then.
package tokens

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Scope is the name and the permissions of an API token.
type Scope struct {
	Name        string         `json:"name" doc:"1 to 40 of a-z, 0-9, dot and hyphen. Histories say program:NAME."`
	Rights      []schema.Right `json:"rights" enum:"read,write,figures" nullable:"false"`
	Collections []string       `json:"collections" nullable:"false" doc:"Those that it may read or write."`
	// A token never exports, so that right isn't among these.
	Withheld []schema.Right `json:"withheld,omitempty" enum:"delete,deleted,fee" nullable:"false" doc:"Rights that it lacks."`

	Commands  []string `json:"commands,omitempty" nullable:"false" doc:"Those that it may run on a protected machine."`
	ExpiresMS int64    `json:"expires_ms,omitempty" doc:"When it ends. Absent: never."`
}

// Commands lists the commands that a token can allow. None of them signs anyone in or creates another token.
var Commands = []string{"audit", "backup", "dump", "export", "import", "kpi", "postgres"}

// Token describes an API token, without its secret.
type Token struct {
	Scope
	By        string `json:"by" doc:"Who made it."`
	ByID      string `json:"by_id,omitempty" doc:"Her sign-in name, if an officer made it."`
	MadeMS    int64  `json:"made_ms"`
	RevokedMS int64  `json:"revoked_ms,omitempty"`
}

// Author returns the name under which the program's entries are saved. No officer's handle contains a colon.
func (t *Token) Author() string { return "program:" + t.Name }

// Covers reports whether the token gives access to a collection.
func (t *Token) Covers(c *schema.Collection) bool {
	return Offered(c) && slices.Contains(t.Collections, c.ID)
}

// Offered reports whether tokens can be for a collection: it is a register that officers write, and isn't confidential.
func Offered(c *schema.Collection) bool {
	return c.Place != schema.PlaceSettings && c.KeptBy == "" && !c.Confidential
}

// Book stores a machine's API tokens, each under the hash of its secret.
type Book struct {
	Store *store.Store
	Pack  *schema.Pack
	Acts  *audit.Log
	Now   func() time.Time
	Clock *clock.Clock // if it is nil, Now is taken as true
	Rand  io.Reader
	Group Group // nil unless the machine is a member of a cluster
	// MakerDisabled reports whether the officer who made a token no longer works here. It may be nil.
	MakerDisabled func(Token) (bool, error)
	// BeforeMake is called before a token is made, and refuses that with an error. It may be nil.
	BeforeMake func(context.Context, Token) error

	making sync.Mutex // held from checking a name until its token is stored
}

// Group replicates tokens among the members of a province.
type Group interface {
	// Share writes a local item on all members.
	Share(ctx context.Context, kind, name string, value []byte) error
	// Ready returns when this member holds all that the others have written.
	Ready(context.Context) error
	// Serves returns an error if this member may have missed a revocation.
	Serves() error
}

// Kind is the kind of the local items that store tokens.
const Kind = "token"

// prefix starts every secret, so that a leaked one can be recognised.
const prefix = "vxt_"

var nameForm = lazyregexp.New(`^[a-z0-9][a-z0-9.-]{0,39}$`)

// Make creates a token and returns its secret, which can't be retrieved later.
func (b *Book) Make(ctx context.Context, by string, s Scope) (secret string, err error) {
	return b.MakeAs(ctx, "", by, s)
}

// MakeAs is like [Book.Make], for a token that ends when the officer with the handle byID is disabled.
func (b *Book) MakeAs(ctx context.Context, byID, by string, s Scope) (secret string, err error) {
	if s, err = b.checked(s); err != nil {
		return "", err
	}
	drawn := make([]byte, 32)
	if _, err := io.ReadFull(b.Rand, drawn); err != nil {
		return "", err
	}
	secret = prefix + hex.EncodeToString(drawn)
	b.making.Lock()
	defer b.making.Unlock()
	taken, err := b.valid(ctx, s.Name)
	if err == nil && len(taken) > 0 {
		err = node.Errorf(node.Conflict, "Chương trình %s đã có mã truy cập. Hãy thu hồi mã đó, hoặc chọn tên khác.", "the program %s has a token already; revoke it, or choose another name", s.Name)
	}
	t := Token{Scope: s, By: by, ByID: byID, MadeMS: b.Now().UnixMilli()}
	if err == nil && b.BeforeMake != nil {
		err = b.BeforeMake(ctx, t)
	}
	if err != nil {
		return "", err
	}
	if err := b.Acts.Note(ctx, audit.Act{Kind: audit.Token, By: by, About: s.String()}); err != nil {
		return "", err
	}
	return secret, b.put(ctx, keyOf(secret), t)
}

// String describes the scope in one line, for the audit log.
func (s Scope) String() string {
	var rights []string
	for _, r := range s.Rights {
		rights = append(rights, string(r))
	}
	for _, command := range s.Commands {
		rights = append(rights, "vungxa "+command)
	}
	for _, r := range s.Withheld {
		rights = append(rights, "-"+string(r))
	}
	line := strings.TrimSuffix(s.Name+": "+strings.Join(rights, ", ")+"; "+strings.Join(s.Collections, ", "), "; ")
	return line[:min(len(line), 300)]
}

// checked validates and normalizes a scope. The right to write implies the right to read.
func (b *Book) checked(s Scope) (Scope, error) {
	if !nameForm.MatchString(s.Name) {
		return s, node.Errorf(node.Invalid, "Tên chương trình gồm 1 đến 40 chữ thường không dấu, chữ số, dấu chấm hoặc gạch ngang, ví dụ ke-toan.",
			"a program's name is 1 to 40 lower case letters, digits, dots or hyphens, such as accounts")
	}
	if s.ExpiresMS != 0 && s.ExpiresMS <= b.Now().UnixMilli() {
		return s, node.Errorf(node.Invalid, "Ngày hết hạn đã qua. Hãy chọn một ngày sắp tới.",
			"the day of expiry has passed; choose a later one")
	}
	s.Commands = slices.Compact(slices.Sorted(slices.Values(s.Commands)))
	if slices.ContainsFunc(s.Commands, func(command string) bool { return !slices.Contains(Commands, command) }) {
		return s, node.Errorf(node.Invalid, "Hãy chọn trong các lệnh: %s.", "choose among the commands %s",
			strings.Join(Commands, ", "))
	}
	s.Withheld = slices.Compact(slices.Sorted(slices.Values(s.Withheld)))
	for _, right := range s.Withheld {
		if right != schema.Delete && right != schema.SeeDeleted && right != schema.ChangeFee {
			return s, node.Errorf(node.Invalid, "Chỉ bớt được các quyền delete, deleted và fee.",
				"only the rights delete, deleted and fee can be withheld")
		}
	}
	rights := slices.Clone(s.Rights)
	if slices.Contains(rights, schema.Write) {
		rights = append(rights, schema.Read)
	}
	s.Rights = append([]schema.Right{}, slices.Compact(slices.Sorted(slices.Values(rights)))...)
	s.Collections = append([]string{}, slices.Compact(slices.Sorted(slices.Values(s.Collections)))...)
	isOther := func(r schema.Right) bool { return r != schema.Read && r != schema.Write && r != schema.Figures }
	if len(rights)+len(s.Commands) == 0 || slices.ContainsFunc(rights, isOther) {
		return s, node.Errorf(node.Invalid, "Hãy chọn quyền: read (đọc), write (ghi) hoặc figures (số liệu).", "choose among the rights read, write and figures")
	}
	var offered []string
	for _, c := range b.Pack.Collections {
		if Offered(c) {
			offered = append(offered, c.ID)
		}
	}
	reads := slices.Contains(rights, schema.Read)
	if !reads && len(s.Collections) > 0 {
		return s, node.Errorf(node.Invalid, "Quyền số liệu áp dụng cho mọi sổ: hãy bỏ danh sách sổ, hoặc thêm quyền đọc.", "figures are those of all registers: name none, or add the right read")
	}
	if reads && (len(s.Collections) == 0 || slices.ContainsFunc(s.Collections, func(id string) bool { return !slices.Contains(offered, id) })) {
		return s, node.Errorf(node.Invalid, "Hãy chọn các sổ mà chương trình được dùng, trong số: %s.", "choose the registers that the program may use, among: %s", strings.Join(offered, ", "))
	}
	return s, nil
}

// Revoke ends a program's token. It stays in the list.
func (b *Book) Revoke(ctx context.Context, by, name string) error {
	found, err := b.valid(ctx, name)
	if err == nil && len(found) == 0 {
		err = node.Errorf(node.NotFound, "Không có mã truy cập nào còn hiệu lực với tên này.", "no valid token has this name")
	}
	for key, t := range found {
		if t.RevokedMS = max(b.Now().UnixMilli(), 1); err == nil {
			err = b.put(ctx, key, t)
		}
	}
	if err != nil {
		return err
	}
	return b.Acts.Note(context.WithoutCancel(ctx), audit.Act{Kind: audit.TokenRevoked, By: by, About: name})
}

// List returns the valid tokens sorted by name, followed by the revoked ones.
func (b *Book) List() ([]Token, error) {
	all := []Token{}
	err := b.Store.View(func(tx *store.Tx) error { return each(tx, func(_ string, t Token) { all = append(all, t) }) })
	slices.SortFunc(all, func(a, b Token) int {
		return cmp.Or(cmp.Compare(min(a.RevokedMS, 1), min(b.RevokedMS, 1)), cmp.Compare(b.RevokedMS, a.RevokedMS), strings.Compare(a.Name, b.Name))
	})
	return all, err
}

// Check returns the valid token with the given secret.
func (b *Book) Check(secret string) (t *Token, err error) {
	if b.Group != nil {
		if err := b.Group.Serves(); err != nil {
			return nil, err
		}
	}
	var back *rollback.State
	err = b.Store.View(func(tx *store.Tx) (err error) {
		if back, err = rollback.Read(tx); err != nil {
			return err
		}
		kept, err := tx.Local(Kind, keyOf(secret))
		if err != nil || kept == nil {
			return err
		}
		return json.Unmarshal(kept, &t)
	})
	if err == nil && t != nil && isLostTo(back, *t) {
		return nil, errRolledBack
	}
	if err == nil && (t == nil || t.RevokedMS != 0) {
		return nil, node.Errorf(node.Unauthenticated, "Máy này không biết mã truy cập đó, hoặc mã đã bị thu hồi. Hãy hỏi người quản trị.",
			"this machine doesn't know the token, or it was revoked; ask the administrator")
	}
	if err == nil {
		err = b.checkEnded(*t)
	}
	if err != nil {
		return nil, err
	}
	return t, nil
}

var (
	errExpired = node.Errorf(node.Unauthenticated, "Mã truy cập đã hết hạn. Hãy xin người quản trị mã mới.",
		"the token has expired; ask the administrator for a new one")
	errRolledBack = node.Errorf(node.Unauthenticated,
		"Dữ liệu của máy này đã được đưa về thời điểm cũ, nên mã truy cập cấp trước đó không còn dùng được. "+
			"Hãy xin người quản trị mã mới.",
		"this machine's data were put back to an earlier state, so tokens from before that are refused; "+
			"ask the administrator for a new one")
	errMakerDisabled = node.Errorf(node.Unauthenticated,
		"Người cấp mã truy cập này đã thôi làm việc nên mã không còn hiệu lực. Hãy xin người quản trị mã mới.",
		"the token has ended because the officer who made it has left; ask the administrator for a new one")
)

// checkEnded returns an error for a token that has ended by itself.
func (b *Book) checkEnded(t Token) error {
	if t.ExpiresMS != 0 && b.Clock.Or(b.Now).HasExpired(time.UnixMilli(t.MadeMS), time.UnixMilli(t.ExpiresMS).Add(-1)) {
		return errExpired
	}
	if b.MakerDisabled == nil {
		return nil
	}
	disabled, err := b.MakerDisabled(t)
	if disabled {
		return errMakerDisabled
	}
	return err
}

// RevokeEnded revokes the tokens that have expired or whose maker is disabled. They then stay ended, even if the clock
// is set back or the officer returns, and their names are free again.
func (b *Book) RevokeEnded(ctx context.Context) error {
	all, err := b.List()
	for _, t := range all {
		if err != nil || t.RevokedMS != 0 {
			break // The revoked ones come last.
		}
		if err = b.checkEnded(t); errors.Is(err, errExpired) || errors.Is(err, errMakerDisabled) {
			err = b.Revoke(ctx, "", t.Name)
		}
	}
	return err
}

// isLostTo reports whether a rollback, which may be nil, is why a token is refused.
func isLostTo(back *rollback.State, t Token) bool {
	return back != nil && !back.OnlyMoved && t.MadeMS < back.NoticedMS && (back.IsOpen() || t.RevokedMS != 0)
}

// RevokeBefore revokes the tokens that were made before a moment.
func (b *Book) RevokeBefore(ctx context.Context, ms int64) error {
	all, err := b.List()
	for _, t := range all {
		if err == nil && t.RevokedMS == 0 && t.MadeMS < ms {
			err = b.Revoke(ctx, "", t.Name)
		}
	}
	return err
}

func keyOf(secret string) string {
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:])
}

// valid returns the unrevoked tokens with a name, by key. There is one at most, unless two were created concurrently.
func (b *Book) valid(ctx context.Context, name string) (map[string]Token, error) {
	if b.Group != nil {
		if err := b.Group.Ready(ctx); err != nil {
			return nil, err
		}
	}
	found := map[string]Token{}
	return found, b.Store.View(func(tx *store.Tx) error {
		return each(tx, func(key string, t Token) {
			if t.Name == name && t.RevokedMS == 0 {
				found[key] = t
			}
		})
	})
}

// Revoked reports whether a stored item is a revoked token.
func Revoked(kept []byte) bool {
	var t Token
	return json.Unmarshal(kept, &t) == nil && t.RevokedMS != 0
}

func each(tx *store.Tx, f func(key string, t Token)) error {
	return tx.Locals(Kind, func(key string, kept []byte) error {
		var t Token
		err := json.Unmarshal(kept, &t)
		f(key, t)
		return err
	})
}

func (b *Book) put(ctx context.Context, key string, t Token) error {
	kept, err := json.Marshal(t)
	if err != nil {
		return err
	}
	if b.Group != nil {
		return b.Group.Share(ctx, Kind, key, kept)
	}
	return b.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(Kind, key, kept) })
}

// AuthorOf returns the program whose token a secret is or was, or "" if this machine never had that token.
func (b *Book) AuthorOf(secret string) string {
	var t Token
	err := b.Store.View(func(tx *store.Tx) error {
		kept, err := tx.Local(Kind, keyOf(secret))
		if err != nil {
			return err
		}
		return json.Unmarshal(kept, &t)
	})
	if err != nil {
		return ""
	}
	return t.Author()
}
