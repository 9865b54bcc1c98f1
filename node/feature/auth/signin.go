package auth

import (
	"context"
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/typable"
	"github.com/vungxa/vungxa/node"
)

// CodeLifetime is how long a one-time code can be used.
const CodeLifetime = 24 * time.Hour

// MaxCodes is how many unused codes an officer may have; one more ends the oldest.
const MaxCodes = 4

const codeSymbols = 13 // of 27 typable ones, which makes 61 bits

// alphabet is Crockford's base 32: no letter is mistaken for another.
const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

type digest [sha256.Size]byte

type code struct {
	officer string
	made    time.Time
	issuer  Issuer
}

// Issuer is what a machine knows of who made a code. A code from another machine carries no name.
type Issuer struct {
	ID      string      // her sign-in name; empty if no officer is known to have made the code
	Name    string      // as the audit log names her; empty if it isn't known
	Machine crdt.Device // zero for this machine
}

// NewCode makes a one-time code for an officer: 13 symbols in three groups.
func (a *Auth) NewCode(officer string) (string, error) { return a.NewCodeBy(Issuer{}, officer) }

// NewCodeBy is like NewCode, and remembers who issues the code.
func (a *Auth) NewCodeBy(issuer Issuer, officer string) (string, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if _, ok := a.find(officer); !ok {
		return "", node.Errorf(node.NotFound, "Máy này không có cán bộ đó.", "this device has no such officer")
	}
	symbols, err := typable.Draw(a.rand, alphabet, codeSymbols)
	if err != nil {
		return "", err
	}
	a.dropCodes(officer, MaxCodes-1)
	a.codes[sha256.Sum256([]byte(symbols))] = code{officer, a.steady(), issuer}
	return grouped(symbols), nil
}

// spell encodes each byte as one symbol of the alphabet.
func spell(b []byte) string {
	out := make([]byte, len(b))
	for i := range b {
		out[i] = alphabet[b[i]&31]
	}
	return string(out)
}

func grouped(symbols string) string { return symbols[:4] + "-" + symbols[4:8] + "-" + symbols[8:] }

// dropCodes deletes an officer's oldest one-time codes until at most keep are left. a.mu is held.
func (a *Auth) dropCodes(officer string, keep int) {
	for {
		var oldest digest
		n := 0
		for d, c := range a.codes {
			if c.officer != officer {
				continue
			}
			if n++; n == 1 || c.made.Before(a.codes[oldest].made) {
				oldest = d
			}
		}
		if n <= keep {
			return
		}
		delete(a.codes, oldest)
	}
}

// asMeant corrects the usual mistakes in a code that was copied by hand.
var asMeant = strings.NewReplacer("-", "", " ", "", "O", "0", "I", "1", "L", "1")

// SignInByCode redeems a one-time code and opens a session. A correct code from this machine is never delayed. source
// is where the request came from.
func (a *Auth) SignInByCode(source, typed string) (*Session, Proof, error) {
	c, issuer, err := a.redeem(source, symbolsOf(typed))
	if _, enforced := a.Policy(); err == nil && enforced && a.BeforeReset != nil {
		err = a.BeforeReset(c.officer(), source, issuer)
	}
	if err != nil {
		return nil, Proof{}, err
	}
	return a.openByCode(c.ID)
}

// redeem uses up the one-time code symbols, and returns whose it was and who made it. Failures count against source.
func (a *Auth) redeem(source, symbols string) (account, Issuer, error) {
	d := digest(sha256.Sum256([]byte(symbols)))
	a.mu.Lock()
	defer a.mu.Unlock()
	c, ok := a.codes[d]
	delete(a.codes, d)
	if i, known := a.find(c.officer); ok && known && elapsed(a.steady(), c.made) <= CodeLifetime {
		return a.accounts[i], c.issuer, nil
	}
	from := mark{byCode, source}
	if wait := a.pace.enter(a.steady(), from); wait > 0 {
		return account{}, Issuer{}, &Delayed{wait}
	}
	owner, machine, known, err := a.fromElsewhere(symbols)
	if err != nil {
		return account{}, Issuer{}, err
	}
	if known {
		a.pace.undo(from)
		return owner, Issuer{Machine: machine}, nil
	}
	return account{}, Issuer{}, node.Errorf(node.Unauthenticated,
		"Mã đăng nhập không đúng, đã dùng, đã hết hạn, hoặc là của máy khác. Hãy xem ngày giờ của máy này có đúng không, rồi xin người quản trị mã mới, hoặc lấy ở máy đang chạy chương trình: `vungxa signin --dir THƯ_MỤC`.",
		"the sign-in code is wrong, used up, too old or for another machine; see whether this machine's date is right, and ask an administrator for a new one, or get it at the machine that runs the program: `vungxa signin --dir DIR`")
}

func (a *Auth) openByCode(officer string) (*Session, Proof, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	i, known := a.find(officer)
	if !known { // She was disabled a moment ago.
		return nil, Proof{}, noSession()
	}
	if a.policy != nil {
		if err := a.resetAccount(i); err != nil {
			return nil, Proof{}, err
		}
	}
	s, p, err := a.open(a.accounts[i])
	if err == nil {
		s.byCode = true
	}
	return s, p, err
}

// SignInByPassword checks a password; source is where the request came from. An
// unknown officer, and one without a password, are refused in the same words
// and at the same cost as a wrong password.
func (a *Auth) SignInByPassword(ctx context.Context, source, officer, password string) (*Session, Proof, error) {
	officer = a.HandleOf(officer)
	marks := []mark{{bySource, source}}
	if len(officer) <= MaxHandle {
		marks = append(marks, mark{byUser, officer})
	}
	hash, err := a.tryPassword(marks, officer)
	if err != nil {
		return nil, Proof{}, err
	}
	s, p, err := a.signIn(ctx, source, officer, hash, password)
	if s == nil && err == nil {
		return nil, Proof{}, a.wrongPassword()
	}
	if s != nil {
		a.addPersonalKey(ctx, s, password)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.pace.undo(marks...); s != nil {
		delete(a.pace, mark{byUser, officer})
	}
	return s, p, err
}

// signIn tries a password as that of this machine, which has the hash, and as a shared one. It returns no session and
// no error if it is neither.
func (a *Auth) signIn(ctx context.Context, source, officer, hash, password string) (*Session, Proof, error) {
	isOwn, err := a.verify(ctx, hash, password)
	reused := false
	if isOwn {
		reused, err = a.isReused(ctx, officer, password)
	}
	switch {
	case err != nil:
		return nil, Proof{}, err
	case reused && !isAtMachine(source): // A colleague who has learned it must not get to replace it first.
		return nil, Proof{}, errReusedElsewhere
	case !isOwn || !reused && a.hasShared(officer):
		if s, p, err := a.signInShared(ctx, officer, password); s != nil || err != nil || !isOwn {
			return s, p, err
		}
	case reused:
		if err := a.announceReused(officer); err != nil {
			return nil, Proof{}, err
		}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	i, known := a.find(officer)
	if !known || a.accounts[i].Hash != hash { // It may have changed in between.
		return nil, Proof{}, nil
	}
	s, p, err := a.open(a.accounts[i])
	if err == nil && a.policy != nil { // The password may be older than the policy.
		s.weakPassword, s.reused = a.refuseCommon(password, s.Officer) != nil, reused
	}
	return s, p, err
}

// tryPassword counts a sign-in attempt against marks, and returns the officer's password hash, or "" if she has none.
func (a *Auth) tryPassword(marks []mark, officer string) (string, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if wait := a.pace.enter(a.steady(), marks...); wait > 0 {
		return "", &Delayed{wait}
	}
	if i, ok := a.find(officer); ok {
		return a.accounts[i].Hash, nil
	}
	return "", nil
}

func (a *Auth) verify(ctx context.Context, hash, password string) (bool, error) {
	if len(password) > MaxPassword {
		password = "" // never matches, and avoids hashing a huge input
	}
	if err := a.gate.enter(ctx); err != nil {
		return false, err
	}
	defer a.gate.leave()
	ok, err := a.gate.matches(hash, norm.NFC.String(password))
	if ok {
		a.observeEntered(hash, password)
	}
	return ok, err
}

// SetPassword sets the password of the session's officer. If she has one, current must match it, unless she has just
// signed in with a code. Her other sessions and unused codes end.
func (a *Auth) SetPassword(ctx context.Context, s *Session, password, current string) error {
	err := a.setPassword(ctx, s, password, current)
	if err == nil {
		a.addPersonalKey(ctx, s, password)
	}
	return err
}

func (a *Auth) setPassword(ctx context.Context, s *Session, password, current string) error {
	password, err := checkPassword(password)
	if err != nil {
		return err
	}
	if _, enforced := a.Policy(); enforced || a.RealData {
		if err := a.refuseCommon(password, s.Officer); err != nil {
			return err
		}
	}
	if key := a.sharedKey(s); key != nil {
		return a.setShared(ctx, s, key, password, current)
	}
	user := mark{byUser, s.Officer.ID}
	old, err := a.tryPassword([]mark{user}, s.Officer.ID)
	if err != nil {
		return err
	}
	if old != "" && !a.ByCode(s) && a.NextStep(s) != StepPassword {
		ok, err := a.verify(ctx, old, current)
		if err == nil && !ok {
			return fieldError("current", "Mật khẩu hiện tại không đúng.", "The current password is wrong.")
		}
		if err != nil {
			a.undo(user)
			return err
		}
	}
	a.undo(user)
	if err := a.refuseReused(ctx, s.Officer.ID, password); err != nil {
		return err
	}
	return a.replace(ctx, s, old, password)
}

func (a *Auth) undo(m mark) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.pace.undo(m)
}

func (a *Auth) replace(ctx context.Context, s *Session, old, password string) (err error) {
	hash, err := a.newHash(ctx, password)
	if err != nil {
		return err
	}
	defer func() { // This runs after the lock is released.
		if err == nil {
			a.observeEntered(hash, password)
		}
	}()
	a.mu.Lock()
	defer a.mu.Unlock()
	i, ok := a.find(s.Officer.ID)
	if !ok || a.sessions[s.Tag] != s || a.accounts[i].Hash != old {
		return node.Errorf(node.Conflict, "Mật khẩu vừa được đổi ở nơi khác. Hãy đăng nhập lại.", "the password was changed elsewhere just now; sign in again")
	}
	next := slices.Clone(a.accounts)
	next[i].Hash = hash
	if err := a.store(next); err != nil {
		return err
	}
	s.byCode, s.weakPassword, s.reused = false, false, false
	for _, other := range a.sessions {
		if other.Officer.ID == s.Officer.ID && other != s {
			a.end(other)
		}
	}
	a.dropCodes(s.Officer.ID, 0)
	return nil
}

func (a *Auth) newHash(ctx context.Context, password string) (string, error) {
	a.mu.Lock()
	salt, err := a.draw(saltBytes)
	a.mu.Unlock()
	if err != nil {
		return "", err
	}
	if err := a.gate.enter(ctx); err != nil {
		return "", err
	}
	defer a.gate.leave()
	return a.gate.hash(password, salt), nil
}
