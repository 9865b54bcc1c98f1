package auth

import (
	"context"
	"crypto/ecdh"
	"crypto/sha256"
	"slices"

	"golang.org/x/text/unicode/norm"
)

// PersonalKeys returns the X25519 keys that follow from the passwords which were typed in a session, the newest first.
// They are never stored, so what is encrypted to them opens neither with the machine's keys nor with a sign-in code.
// A session that a code has opened has none until its officer sets a password.
func (a *Auth) PersonalKeys(s *Session) []*ecdh.PrivateKey {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Clone(s.personalKeys)
}

// addPersonalKey gives a session the key of a password that was just accepted. A machine that is too busy to derive it
// leaves the session without, rather than refuse a right password.
func (a *Auth) addPersonalKey(ctx context.Context, s *Session, password string) {
	if a.KeySalt == "" || a.gate.enter(ctx) != nil {
		return
	}
	salt := sha256.Sum256([]byte("vungxa personal key 1 " + a.KeySalt + " " + s.Officer.ID))
	seed := a.gate.derive([]byte(norm.NFC.String(password)), salt[:saltBytes], personalKeyCost)
	a.gate.leave()
	key, _ := ecdh.X25519().NewPrivateKey(seed) // Any 32 bytes are a key.
	a.mu.Lock()
	defer a.mu.Unlock()
	s.personalKeys = slices.Insert(s.personalKeys, 0, key)
}

// personalKeyCost must not follow a change of newCost, or the same password would give another key.
var personalKeyCost = cost{memoryKiB: 64 << 10, passes: 3, lanes: 1}
