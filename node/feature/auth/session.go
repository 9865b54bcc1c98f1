package auth

import (
	"crypto/ecdh"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"time"

	"github.com/vungxa/vungxa/node"
)

// How long a session lasts: Idle without a request, Absolute in any case.
const (
	Idle     = 2 * time.Hour
	Absolute = 12 * time.Hour
)

// MaxSessions is how many sessions an officer may have; one more ends the one
// unused for longest.
const MaxSessions = 8

const (
	tagBytes    = 6
	secretBytes = 32
)

// Proof holds the credentials with which a browser tab uses a session. Tag identifies the session and isn't secret.
// Cookie and Secret are the two secrets, and both are required.
type Proof struct {
	Tag, Cookie, Secret string
}

// Session is a signed-in officer's session.
type Session struct {
	Officer Officer // as of the sign-in
	Tag     string

	cookie, secret digest
	begun          time.Time
	used           time.Time // guarded by Auth.mu
	byCode         bool      // a password may be set without the old one; guarded by Auth.mu
	done           chan struct{}

	personalKeys []*ecdh.PrivateKey // guarded by Auth.mu

	// These matter only under a policy, and are guarded by Auth.mu.
	weakPassword bool   // she signed in with a common password, and may replace it without typing it again
	verified     bool   // she has given her second factor
	enrolling    []byte // the key of the second factor that she is setting up

	// These are guarded by Auth.mu too.
	shared    *SharedKey // nil unless a shared password or a slip has opened the session
	replacing bool       // that password is being replaced in this session
	reused    bool       // her password of this machine is also a shared one, so she has to replace it
}

// Succeed takes over the sessions and unused codes of an earlier Auth, which had the same officers and was closed
// before this one was created.
func (a *Auth) Succeed(before *Auth) {
	a.mu.Lock()
	defer a.mu.Unlock()
	before.mu.Lock()
	defer before.mu.Unlock()
	a.sessions, a.codes, a.pace = before.sessions, before.codes, before.pace
	before.sessions, before.codes, before.pace = map[string]*Session{}, map[digest]code{}, pacer{}
}

// Done returns a channel that is closed when the session ends. Timeouts are only noticed by Check and Live.
func (s *Session) Done() <-chan struct{} { return s.done }

// open starts a session with new secrets, whatever the browser held before. a.mu is held.
func (a *Auth) open(c account) (*Session, Proof, error) {
	b, err := a.draw(tagBytes + 2*secretBytes)
	if err != nil {
		return nil, Proof{}, err
	}
	b64 := base64.RawURLEncoding.EncodeToString
	p := Proof{
		Tag:    hex.EncodeToString(b[:tagBytes]),
		Cookie: b64(b[tagBytes : tagBytes+secretBytes]),
		Secret: b64(b[tagBytes+secretBytes:]),
	}
	now := a.steady()
	s := &Session{
		Officer: c.officer(), Tag: p.Tag, begun: now, used: now, done: make(chan struct{}),
		cookie: sha256.Sum256([]byte(p.Cookie)), secret: sha256.Sum256([]byte(p.Secret)),
	}
	if i, ok := a.find(c.ID); ok {
		a.accounts[i].SeenMS, a.unstored = a.now().UnixMilli(), true
	}
	a.bound(c.ID)
	a.sessions[s.Tag] = s
	return s, p, nil
}

// bound makes room for one more session of an officer, and drops all expired sessions. a.mu is held.
func (a *Auth) bound(officer string) {
	var oldest *Session
	n := 0
	for _, s := range a.sessions {
		if !a.lives(s) {
			a.end(s)
			continue
		}
		if s.Officer.ID != officer {
			continue
		}
		n++
		if oldest == nil || s.used.Before(oldest.used) {
			oldest = s
		}
	}
	if n >= MaxSessions {
		a.end(oldest)
	}
}

// Check returns the session that a proof authenticates. That counts as activity unless a policy is enforced.
func (a *Auth) Check(p Proof) (*Session, error) {
	cookie, secret := sha256.Sum256([]byte(p.Cookie)), sha256.Sum256([]byte(p.Secret))
	a.mu.Lock()
	defer a.mu.Unlock()
	s, ok := a.sessions[p.Tag]
	if !ok {
		s, ok = a.ended[p.Tag]
	}
	if !ok || subtle.ConstantTimeCompare(s.cookie[:], cookie[:])&subtle.ConstantTimeCompare(s.secret[:], secret[:]) != 1 {
		return nil, noSession()
	}
	if a.sessions[p.Tag] != s {
		return nil, a.endedBecause
	}
	if !a.lives(s) {
		a.end(s)
		return nil, noSession()
	}
	if a.policy == nil {
		s.used = a.steady()
	}
	return s, nil
}

func noSession() error {
	return node.Errorf(node.Unauthenticated, "Chưa đăng nhập, hoặc phiên làm việc đã hết. Hãy đăng nhập lại.",
		"not signed in, or the session is over; sign in again")
}

// Live reports whether a session is still valid, without counting as activity.
func (a *Auth) Live(s *Session) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.sessions[s.Tag] == s && a.lives(s)
}

// Known reports whether a tag names a valid session. It authenticates nothing.
func (a *Auth) Known(tag string) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	s, ok := a.sessions[tag]
	return ok && a.lives(s)
}

// SignOut ends a session.
func (a *Auth) SignOut(s *Session) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.sessions[s.Tag] == s {
		a.end(s)
	}
}

// EndSessions ends the sessions that began before a moment. Whoever still proves one of them gets the error why.
func (a *Auth) EndSessions(before time.Time, why error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.ended, a.endedBecause = map[string]*Session{}, why
	if a.Clock != nil {
		before = a.steady().Add(min(0, before.Sub(a.now())))
	}
	for _, s := range a.sessions {
		if s.begun.Before(before) {
			a.ended[s.Tag] = &Session{cookie: s.cookie, secret: s.secret} // Her keys aren't kept.
			a.end(s)
		}
	}
}

// Officer returns the current details of a session's officer.
func (a *Auth) Officer(s *Session) Officer {
	a.mu.Lock()
	defer a.mu.Unlock()
	if i, ok := a.find(s.Officer.ID); ok && a.stillAdmits(s) { // Otherwise a new role must not reach the session.
		return a.describe(a.accounts[i])
	}
	return s.Officer
}

// ByCode reports whether the session's officer may set a password without the old one.
func (a *Auth) ByCode(s *Session) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return s.byCode
}

func (a *Auth) end(s *Session) {
	delete(a.sessions, s.Tag)
	close(s.done)
}

func (a *Auth) lives(s *Session) bool {
	now, idle := a.steady(), Idle
	if a.policy != nil {
		idle = a.policy.Idle
	}
	return elapsed(now, s.used) <= idle && elapsed(now, s.begun) <= Absolute && a.stillAdmits(s)
}

// elapsed returns the longer of the monotonic and the wall-clock interval. The first stops while a laptop sleeps, and
// the second may be set back.
func elapsed(now, then time.Time) time.Duration {
	return max(now.Sub(then), now.Round(0).Sub(then.Round(0)))
}
