package auth

import (
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Policy has the stricter rules of a machine that holds real data. Under a policy:
//
//   - A session is of no use until its officer has taken every [Step] that she owes.
//   - Common passwords are refused.
//   - Only [Auth.Touch] keeps a session alive, so a page that merely polls is signed out.
//   - A one-time code removes the officer's password and second factor, and ends her sessions.
type Policy struct {
	// Idle is how long a session lasts without a person's action.
	Idle time.Duration
	// SecondFactorRoles are the roles whose holders need a second factor.
	SecondFactorRoles []string
}

// Step is what an officer must do before her session can be used.
type Step string

// The steps, in the order in which they are asked for. The empty Step means that none is left.
const (
	StepSecondFactor Step = "second_factor" // see [Auth.VerifySecondFactor]
	StepPassword     Step = "password"      // see [Auth.SetPassword]
	StepEnrol        Step = "enrol"         // see [Auth.BeginEnrolment]
)

// Enforce applies a policy from now on, also to the sessions that are open.
func (a *Auth) Enforce(p Policy) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.policy = &p
}

// Policy returns the policy, and reports whether one is enforced.
func (a *Auth) Policy() (Policy, bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.policy == nil {
		return Policy{}, false
	}
	return *a.policy, true
}

// NextStep returns what the session's officer must do before she may work.
func (a *Auth) NextStep(s *Session) Step {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.nextStep(s)
}

func (a *Auth) nextStep(s *Session) Step {
	i, known := a.find(s.Officer.ID)
	if a.policy == nil || !known {
		return ""
	}
	switch c := a.accounts[i]; {
	case c.Factor != nil && !s.verified:
		return StepSecondFactor
	case s.byCode || s.weakPassword || s.reused:
		return StepPassword
	case c.Factor == nil && a.needsSecondFactor(c):
		return StepEnrol
	}
	return ""
}

// needsSecondFactor reports whether the policy demands one of an officer. a.mu is held.
func (a *Auth) needsSecondFactor(c account) bool {
	return a.policy != nil &&
		slices.ContainsFunc(c.Roles, func(role string) bool { return slices.Contains(a.policy.SecondFactorRoles, role) })
}

// Touch records that a person has just acted in a session.
func (a *Auth) Touch(s *Session) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.lives(s) {
		s.used = a.steady()
	}
}

// HandleOf returns the handle of whoever is meant by typed. Under a policy there is no list to choose from, so an
// officer may type her full name instead, unless a colleague has the same one.
func (a *Auth) HandleOf(typed string) string {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.policy == nil {
		return typed
	}
	folded := fold.Text(typed)
	if _, known := a.find(folded); known {
		return folded
	}
	var namesakes, exact []string
	for _, c := range a.accounts {
		if fold.Text(c.Name) == folded {
			namesakes = append(namesakes, c.ID)
		}
		if len(c.Roles) > 0 && strings.EqualFold(c.Name, norm.NFC.String(strings.TrimSpace(typed))) {
			exact = append(exact, c.ID)
		}
	}
	if len(exact) == 1 { // Only the accents tell Thủy from Thúy.
		return exact[0]
	}
	if len(namesakes) == 1 {
		return namesakes[0]
	}
	return folded
}

// resetAccount removes an officer's password and second factor, and ends her sessions and unused codes. a.mu is held.
func (a *Auth) resetAccount(i int) error {
	next := slices.Clone(a.accounts)
	next[i].Hash, next[i].Factor = "", nil
	if err := a.store(next); err != nil {
		return err
	}
	for _, s := range a.sessions {
		if s.Officer.ID == next[i].ID {
			a.end(s)
		}
	}
	a.dropCodes(next[i].ID, 0)
	return nil
}

// ErrSecondFactorNeeded says that a password is right, and that its officer must also give a second factor.
var ErrSecondFactorNeeded = node.Errorf(node.Forbidden,
	"Cần thêm mã trong ứng dụng xác thực, hoặc một mã dự phòng.",
	"a code from the authenticator app, or a printed code, is needed too")

// Identify returns the officer, among the given handles, whose password this is, and checks her second factor if she
// has one. It opens no session. It serves the command line, which asks for a password but not for a name.
func (a *Auth) Identify(ctx context.Context, among []string, password, secondFactor string) (Officer, error) {
	console := mark{byConsole, ""}
	if _, err := a.tryPassword([]mark{console}, ""); err != nil {
		return Officer{}, err
	}
	a.mu.Lock()
	accounts := slices.Clone(a.accounts)
	a.mu.Unlock()
	for _, c := range accounts {
		if !slices.Contains(among, c.ID) {
			continue
		}
		ok, err := a.isShared(ctx, c.officer(), password)
		if !ok && err == nil && c.Hash != "" {
			ok, err = a.verify(ctx, c.Hash, password)
		}
		if err != nil {
			a.undo(console)
			return Officer{}, err
		}
		if ok {
			return c.officer(), a.completeIdentification(c, secondFactor)
		}
	}
	return Officer{}, node.Errorf(node.Forbidden,
		"Đó không phải mật khẩu của người quản trị nào trên máy này.",
		"that is not the password of any administrator on this machine")
}

// ErrNoSecondFactor says that an administrator's password is right, but that she has yet to set her second factor up.
var ErrNoSecondFactor = node.Errorf(node.Forbidden,
	"Hãy đăng nhập trang của máy này và thiết lập xác thực hai bước trước.",
	"sign in on this machine's page and set up the second factor first")

func (a *Auth) completeIdentification(c account, secondFactor string) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.pace, mark{byConsole, ""})
	switch {
	case c.Factor == nil && a.needsSecondFactor(c):
		return ErrNoSecondFactor
	case c.Factor == nil:
		return nil
	case secondFactor == "":
		return ErrSecondFactorNeeded
	}
	return a.useSecondFactor(c.ID, secondFactor)
}
