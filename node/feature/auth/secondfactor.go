package auth

import (
	"context"
	"crypto/hmac"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/typable"
	"github.com/vungxa/vungxa/node"
)

// The second factor is TOTP (RFC 6238), with the parameters that every authenticator app supports: HMAC-SHA-1, steps
// of 30 seconds, and six digits. Printed codes stand in for a lost phone or a wrong clock.
const (
	totpStepSeconds = 30
	totpDigits      = 6
	totpKeyBytes    = 20
	printedCodes    = 10
)

// factor is an officer's second factor on this machine. Accounts share it, so it is replaced and never changed.
type factor struct {
	Key []byte `json:"key"`
	// LastStep is the latest time step of an accepted code.
	LastStep int64 `json:"last_step"`
	// Spent has the latest such steps in order, so that no code works twice even if the time is set back.
	Spent []int64 `json:"spent,omitempty"`
	// Printed has the SHA-256 of each printed code that is still unused.
	Printed []string `json:"printed"`
	// Stale says that the machine has gone back in time since they were printed, so some may have been used.
	Stale bool `json:"stale,omitempty"`
}

func totp(key []byte, step int64) string {
	mac := hmac.New(sha1.New, key)
	mac.Write(binary.BigEndian.AppendUint64(nil, uint64(step)))
	sum := mac.Sum(nil)
	number := binary.BigEndian.Uint32(sum[sum[len(sum)-1]&0x0f:]) & 0x7fffffff
	return fmt.Sprintf("%06d", number%1_000_000)
}

// afterPrintedCode returns the factor with a printed code used up, or nil if the code is wrong.
func (f factor) afterPrintedCode(symbols string) *factor {
	i := slices.Index(f.Printed, hashOfCode(symbols))
	if i < 0 {
		return nil
	}
	f.Printed = slices.Delete(slices.Clone(f.Printed), i, i+1)
	return &f
}

func hashOfCode(symbols string) string {
	sum := sha256.Sum256([]byte(symbols))
	return hex.EncodeToString(sum[:])
}

func symbolsOf(typed string) string { return asMeant.Replace(strings.ToUpper(typed)) }

func wrongSecondFactor() error {
	return fieldError("code",
		"Mã không đúng hoặc đã dùng. Hãy chờ mã tiếp theo, và xem giờ của điện thoại và của máy chủ có đúng không.",
		"The code is wrong or already used. Wait for the next one, and check the phone's and the server's clocks.")
}

// VerifySecondFactor checks a code from the officer's app, or one of her printed codes, and uses it up.
func (a *Auth) VerifySecondFactor(s *Session, typed string) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if err := a.useSecondFactor(s.Officer.ID, typed); err != nil {
		return err
	}
	s.verified = true
	return nil
}

// useSecondFactor checks a code from an officer's app or printed list, and uses it up. Its failures are counted apart
// from the password's, since a right password clears those. a.mu is held.
func (a *Auth) useSecondFactor(officer, typed string) error {
	tries := mark{byFactor, officer}
	if wait := a.pace.enter(a.steady(), tries); wait > 0 {
		return &Delayed{wait}
	}
	i, known := a.find(officer)
	if !known || a.accounts[i].Factor == nil {
		return wrongSecondFactor()
	}
	before, symbols := a.accounts[i].Factor, symbolsOf(typed)
	after := a.afterAppCode(officer, *before, symbols)
	fromApp := after != nil
	if !fromApp {
		after = before.afterPrintedCode(symbols)
	}
	if after == nil {
		return wrongSecondFactor()
	}
	delete(a.pace, tries)
	err := a.storeFactor(i, after)
	if fromApp && node.CodeOf(err) == node.ReadOnly {
		// A full disk must not lock out the person who would mend it. The code expires within a minute anyway.
		a.accounts[i].Factor, a.unstored = after, true
		return nil
	}
	return err
}

func (a *Auth) storeFactor(i int, f *factor) error {
	next := slices.Clone(a.accounts)
	next[i].Factor = f
	return a.store(next)
}

// MarkPrintedCodesStale notes that the machine may have forgotten which printed codes were used. They go on working,
// since an officer may have nothing else, and she is asked for new ones until she has enrolled again.
func (a *Auth) MarkPrintedCodesStale() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	next := slices.Clone(a.accounts)
	for i, c := range next {
		if c.Factor != nil && len(c.Factor.Printed) > 0 {
			stale := *c.Factor
			stale.Stale, next[i].Factor = true, &stale
		}
	}
	return a.store(next)
}

// BeginEnrolment returns a new key for the officer's app, in base 32. Her present second factor holds until
// [Auth.FinishEnrolment]. To replace one, she must give her password again.
func (a *Auth) BeginEnrolment(ctx context.Context, s *Session, password string) (string, error) {
	if _, enforced := a.Policy(); !enforced {
		return "", node.Errorf(node.Conflict, "Xác thực hai bước chỉ có trên máy đã được bảo vệ.",
			"only a protected machine has a second factor")
	}
	if a.NextStep(s) != StepEnrol {
		if err := a.Confirm(ctx, s, password); err != nil {
			return "", err
		}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	key, err := a.draw(totpKeyBytes)
	s.enrolling = key
	return base32.StdEncoding.EncodeToString(key), err
}

// FinishEnrolment checks a code from the app that was given the new key, and makes that key the officer's second
// factor. It returns her printed codes, which can't be shown again. Her other sessions end.
func (a *Auth) FinishEnrolment(s *Session, typed string) (printed []string, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	i, known := a.find(s.Officer.ID)
	if !known || s.enrolling == nil || a.sessions[s.Tag] != s {
		return nil, node.Errorf(node.Conflict, "Hãy bắt đầu lại việc thiết lập xác thực hai bước.",
			"start setting up the second factor again")
	}
	f := a.afterAppCode(s.Officer.ID, factor{Key: s.enrolling}, symbolsOf(typed))
	if f == nil {
		return nil, wrongSecondFactor()
	}
	for range printedCodes {
		symbols, err := typable.Draw(a.rand, alphabet, codeSymbols)
		if err != nil {
			return nil, err
		}
		printed, f.Printed = append(printed, grouped(symbols)), append(f.Printed, hashOfCode(symbols))
	}
	if err := a.storeFactor(i, f); err != nil {
		return nil, err
	}
	s.enrolling, s.verified = nil, true
	for _, other := range a.sessions {
		if other.Officer.ID == s.Officer.ID && other != s {
			a.end(other)
		}
	}
	return printed, nil
}
