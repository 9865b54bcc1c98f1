package auth

import (
	"context"
	"crypto/ed25519"
	"net/netip"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// SharedPasswords are the passwords that an office's machines share. A session that one of them has opened can change
// only that password, and never sets one of this machine.
type SharedPasswords interface {
	// Admits reports whether an officer's shared password lets her work here, or with a SharedKey's ID, whether that
	// one still does. It must not block, or call the Auth.
	Admits(o Officer, id *[32]byte) bool
	// Match returns the key of the officer's password or slip that was typed, or nil.
	Match(officer, typed string) (*SharedKey, error)
	// Used is called when an officer has signed in with her shared password, or has set it.
	Used(officer string)
	// Replace sets an officer's shared password.
	Replace(ctx context.Context, o Officer, old SharedKey, password string) (*SharedKey, error)
	// IsReused reports whether a password of this machine must differ from the officer's shared ones, and doesn't.
	IsReused(officer, password string) bool
	// Explain returns what to tell someone whose password was refused, if anything.
	Explain() node.Text
}

// SharedKey proves that an officer has typed her shared password, or the code of a slip with which she sets it.
type SharedKey struct {
	ID     [32]byte
	IsSlip bool
	Sign   ed25519.PrivateKey // a session keeps only a slip's
}

var errReusedElsewhere = node.Errorf(node.Forbidden,
	"Mật khẩu của bạn ở máy này trùng với mật khẩu chung, nên phải đổi. Hãy đăng nhập ngay tại máy này, hoặc dùng mã "+
		"đăng nhập.",
	"your password of this machine is also your shared one, so it has to be replaced; sign in at this machine itself, "+
		"or use a sign-in code")

// UsesShared reports whether a shared password or a slip has opened the session.
func (a *Auth) UsesShared(s *Session) bool { return a.sharedKey(s) != nil }

// IsReused reports whether the session's officer must replace her password because it is also her shared one.
func (a *Auth) IsReused(s *Session) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return s.reused
}

func (a *Auth) sharedKey(s *Session) *SharedKey {
	a.mu.Lock()
	defer a.mu.Unlock()
	return s.shared
}

// ForgetPassword removes an officer's password of this machine, and ends the sessions that it has opened.
func (a *Auth) ForgetPassword(officer string) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	i, known := a.find(officer)
	if !known || a.accounts[i].Hash == "" {
		return nil
	}
	next := slices.Clone(a.accounts)
	next[i].Hash = ""
	if err := a.store(next); err != nil {
		return err
	}
	for _, s := range a.sessions {
		if s.Officer.ID == officer && s.shared == nil {
			a.end(s)
		}
	}
	return nil
}

// describe returns an officer, who has a password if either kind signs her in here. a.mu is held.
func (a *Auth) describe(c account) Officer {
	o := c.officer()
	o.PasswordSet = o.PasswordSet || a.Shared != nil && a.Shared.Admits(o, nil)
	return o
}

// stillAdmits reports false once the shared password that has opened a session is replaced, or no longer lets its
// officer work here. Any PC can give her a role, so this is asked at each request. a.mu is held.
func (a *Auth) stillAdmits(s *Session) bool {
	if s.shared == nil {
		return true
	}
	i, known := a.find(s.Officer.ID)
	if !known || a.Shared == nil {
		return false
	}
	o := a.accounts[i].officer()
	return a.Shared.Admits(o, &s.shared.ID) || s.replacing && a.Shared.Admits(o, nil)
}

// hasShared reports whether an officer has a shared password that lets her work here.
func (a *Auth) hasShared(officer string) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	i, known := a.find(officer)
	return known && a.Shared != nil && a.Shared.Admits(a.accounts[i].officer(), nil)
}

// matchShared returns nil unless typed is the officer's shared password or slip.
func (a *Auth) matchShared(ctx context.Context, officer, typed string) (*SharedKey, error) {
	if a.Shared == nil || len(typed) > MaxPassword {
		return nil, nil
	}
	if err := a.gate.enter(ctx); err != nil {
		return nil, err
	}
	defer a.gate.leave()
	return a.Shared.Match(officer, typed)
}

// isShared reports whether typed is an officer's shared password, and that lets her work here. A slip isn't enough.
func (a *Auth) isShared(ctx context.Context, o Officer, typed string) (bool, error) {
	if a.Shared == nil || !a.Shared.Admits(o, nil) {
		return false, nil
	}
	key, err := a.matchShared(ctx, o.ID, typed)
	return key != nil && !key.IsSlip, err
}

func (a *Auth) isReused(ctx context.Context, officer, password string) (bool, error) {
	if a.Shared == nil {
		return false, nil
	}
	if err := a.gate.enter(ctx); err != nil {
		return false, err
	}
	defer a.gate.leave()
	return a.Shared.IsReused(officer, password), nil
}

func (a *Auth) announceReused(officer string) error {
	for _, o := range a.Officers() {
		if o.ID == officer && a.BeforeReused != nil {
			return a.BeforeReused(o)
		}
	}
	return nil
}

func (a *Auth) refuseReused(ctx context.Context, officer, password string) error {
	reused, err := a.isReused(ctx, officer, password)
	if reused {
		return fieldError("password", "Mật khẩu ở máy này phải khác mật khẩu chung của bạn, kể cả các mật khẩu chung cũ.",
			"Your password on this machine must differ from your shared password, and from your earlier ones.")
	}
	return err
}

// isAtMachine reports whether a request's source is this machine's own browser.
func isAtMachine(source string) bool {
	address, err := netip.ParseAddr(strings.TrimSuffix(source, "/64"))
	return err == nil && (address.IsLoopback() || address == netip.IPv6Unspecified()) // the network of ::1
}

// signInShared opens a session if typed is the officer's shared password or slip. Otherwise it returns no session.
func (a *Auth) signInShared(ctx context.Context, officer, typed string) (*Session, Proof, error) {
	key, err := a.matchShared(ctx, officer, typed)
	if key == nil || err != nil {
		return nil, Proof{}, err
	}
	s, p, err := a.openShared(officer, *key)
	if s != nil && !key.IsSlip {
		a.Shared.Used(officer)
	}
	return s, p, err
}

func (a *Auth) openShared(officer string, key SharedKey) (*Session, Proof, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	i, known := a.find(officer)
	if !known || !a.Shared.Admits(a.accounts[i].officer(), &key.ID) {
		return nil, Proof{}, nil
	}
	if !key.IsSlip {
		key.Sign = nil
	}
	s, p, err := a.open(a.accounts[i])
	if err == nil {
		s.shared, s.byCode = &key, key.IsSlip
	}
	return s, p, err
}

func (a *Auth) wrongPassword() error {
	text := node.Text{VI: "Tên đăng nhập hoặc mật khẩu không đúng.", EN: "the officer or the password is wrong"}
	if a.Shared != nil {
		if more := a.Shared.Explain(); more.VI != "" {
			text.VI, text.EN = text.VI+" "+more.VI, text.EN+". "+more.EN
		}
	}
	return &node.Error{Code: node.Unauthenticated, Message: text}
}

// setShared is SetPassword for a session that a shared password or a slip has opened.
func (a *Auth) setShared(ctx context.Context, s *Session, key *SharedKey, password, current string) (err error) {
	if !key.IsSlip {
		user := mark{byUser, s.Officer.ID}
		if _, err := a.tryPassword([]mark{user}, s.Officer.ID); err != nil {
			return err
		}
		if key, err = a.matchShared(ctx, s.Officer.ID, current); err == nil && (key == nil || key.IsSlip) {
			return fieldError("current", "Mật khẩu hiện tại không đúng.", "The current password is wrong.")
		}
		if a.undo(user); err != nil {
			return err
		}
	}
	if err := a.gate.enter(ctx); err != nil {
		return err
	}
	defer a.gate.leave()
	if !a.beginReplacing(s) {
		return noSession()
	}
	key, err = a.Shared.Replace(ctx, s.Officer, *key, password)
	if a.endReplacing(s, key); err == nil {
		a.Shared.Used(s.Officer.ID)
	}
	return err
}

// beginReplacing keeps a session alive while the password that has opened it ends.
func (a *Auth) beginReplacing(s *Session) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	s.replacing = a.sessions[s.Tag] == s && a.lives(s)
	return s.replacing
}

// endReplacing moves a session to the new password, unless key is nil.
func (a *Auth) endReplacing(s *Session, key *SharedKey) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if s.replacing = false; key != nil {
		s.shared, s.byCode = key, false
	}
}
