package auth

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
)

// Observer follows the officers' passwords, so that they can also unlock the store. It knows a password by its stamp:
// a short digest of the salted hash, which changes with the password and reveals neither it nor the officer.
type Observer interface {
	// PasswordEntered is called when an officer has set a password, or has typed it correctly.
	PasswordEntered(stamp, password string)
	// PasswordRemoved is called when an officer has lost her password, or has one and her roles have changed. It must
	// not block, or call the Auth.
	PasswordRemoved()
}

// PasswordStamps returns the stamps of the officers who have a password here, by handle.
func (a *Auth) PasswordStamps() map[string]string {
	a.mu.Lock()
	defer a.mu.Unlock()
	stamps := map[string]string{}
	for _, c := range a.accounts {
		if c.Hash != "" {
			stamps[c.ID] = stampOf(c.Hash)
		}
	}
	return stamps
}

func stampOf(hash string) string {
	sum := sha256.Sum256([]byte(hash))
	return hex.EncodeToString(sum[:6])
}

// observeEntered tells the Observer, if any, that a correct password was entered. a.mu must not be held.
func (a *Auth) observeEntered(hash, password string) {
	if a.Observer != nil {
		a.Observer.PasswordEntered(stampOf(hash), password)
	}
}

// observeRemovals notifies the Observer for each officer whose password is gone, or whose roles differ, in the new list
// of accounts next. a.mu is held.
func (a *Auth) observeRemovals(next []account) {
	for _, before := range a.accounts {
		keepsOne := func(c account) bool {
			return c.ID == before.ID && c.Hash != "" && slices.Equal(c.Roles, before.Roles)
		}
		if a.Observer != nil && before.Hash != "" && !slices.ContainsFunc(next, keepsOne) {
			a.Observer.PasswordRemoved()
		}
	}
}
