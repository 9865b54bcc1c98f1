package auth

import (
	"crypto/subtle"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
)

// This file checks the codes of an authenticator app, on a machine whose time may be wrong.

const (
	// maxSpent is how many accepted codes a factor remembers.
	maxSpent = 32
	// setBackSteps is how far a code must lie before the latest one to show that the time was set back in between.
	setBackSteps = 10
	// pairSteps is how far apart two codes may be that together show the phone's time.
	pairSteps = 4
)

func stepOf(t time.Time) int64 { return t.Unix() / totpStepSeconds }

func (f factor) shows(symbols string, step int64) bool {
	return subtle.ConstantTimeCompare([]byte(totp(f.Key, step)), []byte(symbols)) == 1
}

// isUnused reports whether a step's code may still be accepted. One from long before LastStep may, or else a single
// sign-in under next year's date would lock the officer out for a year.
func (f factor) isUnused(step int64) bool {
	isForgotten := len(f.Spent) >= maxSpent && step < f.Spent[0]
	return step > f.LastStep || step < f.LastStep-setBackSteps && !isForgotten && !slices.Contains(f.Spent, step)
}

func latestSteps(a, b []int64) []int64 {
	all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
	return all[max(0, len(all)-maxSpent):]
}

func (f factor) spend(steps ...int64) *factor {
	f.Spent = latestSteps(f.Spent, append(steps, f.LastStep))
	f.LastStep = slices.Max(f.Spent)
	return &f
}

// afterAppCode returns an officer's factor with an app's code used up, or nil if the code is wrong. The phone's clock
// may be one step ahead or behind. a.mu is held.
func (a *Auth) afterAppCode(officer string, f factor, symbols string) *factor {
	status, previous := a.Clock.Or(a.now).Status(), a.refusedAppCodes[officer]
	delete(a.refusedAppCodes, officer)
	// She has to sign in before she can say which of these is right.
	for _, now := range []time.Time{status.Now, status.System} {
		for step := stepOf(now) - 1; step <= stepOf(now)+1; step++ {
			if f.isUnused(step) && f.shows(symbols, step) {
				return f.spend(step)
			}
		}
	}
	if len(symbols) != totpDigits || status.Doubt == "" && status.Now.Equal(status.System) {
		return nil
	}
	// A held time lags by as long as the machine was off, and a typed one is inexact. Two codes in a row find the
	// phone's time, and are harder to guess within three weeks than one code is within three steps.
	first, last := stepOf(status.Now.Add(-clock.Tolerance)), stepOf(status.Now.Add(clock.MaxDowntime))
	for step := first; previous != "" && step <= last; step++ {
		if !f.isUnused(step) || !f.shows(previous, step) {
			continue
		}
		for next := step + 1; next <= step+pairSteps; next++ {
			if f.isUnused(next) && f.shows(symbols, next) {
				return f.spend(step, next)
			}
		}
	}
	a.refusedAppCodes[officer] = symbols
	return nil
}
