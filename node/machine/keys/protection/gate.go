package protection

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// After freeTries wrong passwords, a Gate takes one in each pause. That only slows down someone at the keyboard: a
// thief guesses on his own machines, against argon2id.
const (
	freeTries = 5
	pause     = 30 * time.Second
)

// Gate stands in for a node that is locked, and takes the secret that opens it.
type Gate struct {
	dir    string
	now    func() time.Time
	opened chan []keyring.Secret

	mu       sync.Mutex // held during a try, so that one argon2id runs at a time; guards the rest
	failures int
	failedAt time.Time
}

// NewGate returns a Gate for the node in a directory.
func NewGate(dir string, now func() time.Time) *Gate {
	return &Gate{dir: dir, now: now, opened: make(chan []keyring.Secret, 1)}
}

// Opened delivers the secrets that open the node.
func (g *Gate) Opened() <-chan []keyring.Secret { return g.opened }

// Routes returns all that a locked node serves.
func (g *Gate) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		unlockRoute(g.Unlock), requestRoute(g.dir),
	)
}

// UnlockRequest has a password or a recovery code.
type UnlockRequest struct {
	Password string `json:"password,omitempty" maxLength:"256" doc:"An officer's password, or"`
	Code     string `json:"code,omitempty" maxLength:"200" doc:"the recovery sheet's code, or an answer of the province or the main machine."`
	Officer  string `json:"officer,omitempty" maxLength:"200" doc:"Whose password it is. That saves trying everybody's."`
}

func unlockRoute(unlock func(UnlockRequest) error) route.Route {
	return route.New(route.Open(http.MethodPost, "/unlock", "unlock",
		"Unlock a protected node. It signs nobody in, and does nothing if the node is open."),
		func(_ context.Context, _ route.Caller, in *struct{ Body UnlockRequest }) (Acknowledged, error) {
			return Acknowledged{}, unlock(in.Body)
		})
}

// Unlock tries a secret. A recovery code is never delayed, since nobody can guess one.
func (g *Gate) Unlock(r UnlockRequest) (err error) {
	if !g.mu.TryLock() {
		return node.Errorf(node.Unavailable, "Máy đang thử một mật khẩu khác. Hãy thử lại sau ít giây.",
			"another password is being tried; try again in a few seconds")
	}
	defer g.mu.Unlock()
	var secrets []keyring.Secret
	if r.Code != "" {
		secrets, err = openByCode(g.dir, r.Code)
	} else {
		secrets, err = g.openByPassword(keyring.TypedPassword(r.Password).Of(fold.Text(r.Officer)))
	}
	if err == nil && len(g.opened) == 0 {
		g.opened <- secrets
	}
	return err
}

func (g *Gate) openByPassword(password keyring.Secret) ([]keyring.Secret, error) {
	if since := g.now().Sub(g.failedAt); g.failures >= freeTries && since >= 0 && since < pause {
		return nil, node.Errorf(node.RateLimited, "Đã gõ sai nhiều lần. Hãy chờ %d giây rồi thử lại.",
			"too many wrong passwords; wait %d seconds and try again", int((pause-since).Seconds())+1)
	}
	secrets, err := open(g.dir, password)
	if node.CodeOf(err) != node.Unauthenticated {
		return secrets, err
	}
	g.failures, g.failedAt = g.failures+1, g.now()
	return nil, g.wrongPassword()
}

// wrongPassword says what to do next, which differs between an office's machine and a server.
func (g *Gate) wrongPassword() error {
	if config, err := datadir.ReadConfig(g.dir); err == nil && config.Commune == nil {
		return node.Errorf(node.Unauthenticated,
			"Mật khẩu này không mở được máy. Hãy gõ lại, hoặc dùng tờ khôi phục. Máy chủ chỉ mở bằng mật khẩu "+
				"của người quản trị đã đăng nhập ở đây từ khi nó được bảo vệ.",
			"this password doesn't unlock the machine. Type it again, or use the recovery sheet. Only "+
				"administrators who have signed in here since it was protected can unlock a server")
	}
	if slots, err := keyring.Read(g.dir); err == nil && slots.Has(keyring.Shared) {
		return node.Errorf(node.Unauthenticated,
			"Họ tên hoặc mật khẩu không đúng. Phiếu mới hay mật khẩu vừa đổi chỉ mở được máy này sau khi nó đồng bộ: "+
				"hãy dùng mật khẩu trước đó, hoặc nhờ một đồng nghiệp mở trước.",
			"the name or the password is wrong. A new slip or password unlocks this machine only once it has synced: "+
				"use your previous password, or ask a colleague to unlock it first")
	}
	return node.Errorf(node.Unauthenticated,
		"Mật khẩu này không mở được máy. Máy chính và máy đã đánh dấu chỉ mở bằng mật khẩu riêng của máy, không bằng "+
			"mật khẩu chung hay phiếu. Nếu bạn chưa đăng nhập ở máy này từ khi nó được bảo vệ, hãy nhờ một đồng nghiệp "+
			"mở trước, hoặc dùng tờ khôi phục.",
		"this password doesn't unlock the machine. The main machine and a marked one take only passwords of their own, "+
			"and no shared password or slip. If you haven't signed in here since it was protected, ask a colleague to "+
			"unlock it first, or use the recovery sheet")
}

// IsRecoveryCode reports whether a text is the sheet's code, or the province's answer, for the node in a directory.
func IsRecoveryCode(dir, typed string) bool {
	_, err := openByCode(dir, typed)
	return err == nil && !IsOfficeCode(dir, typed)
}

// IsOfficeCode reports whether a text is the main machine's answer for the node in a directory.
func IsOfficeCode(dir, typed string) bool {
	secrets, err := keyring.RecoverySecrets(typed)
	if err == nil {
		isOther := func(s keyring.Secret) bool { return s.Kind != keyring.OfficeSheet }
		_, err = open(dir, slices.DeleteFunc(secrets, isOther)...)
	}
	return err == nil
}

func openByCode(dir, code string) ([]keyring.Secret, error) {
	secrets, err := keyring.RecoverySecrets(code)
	if err != nil {
		return nil, err
	}
	return open(dir, secrets...)
}

// open returns the secrets with the data key, if one of them opens a slot.
func open(dir string, secrets ...keyring.Secret) ([]keyring.Secret, error) {
	ring, err := keyring.ReadOnly(dir, secrets...)
	if err != nil {
		return nil, err
	}
	// A key beside the data opens the ring for any secret. An interrupted conversion may have left one.
	hasSlot := func(s keyring.Secret) bool { slot, _ := ring.SlotOf(s); return slot != 0 }
	if ring.Protection().Has(keyring.Beside) && !slices.ContainsFunc(secrets, hasSlot) {
		return nil, node.Errorf(node.Unauthenticated, "Mã này không mở được dữ liệu của máy này.",
			"this code doesn't open this machine's data")
	}
	return append(secrets, ring.Secret()), nil
}
