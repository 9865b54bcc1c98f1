package passwords

import (
	"bytes"
	"crypto/ed25519"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// This file decides which credentials count. The result depends only on the set of them, and not on their order.

const (
	slipLifetime = 30 * 24 * time.Hour
	// maxPasswords bounds how many changes that were made apart count at once.
	maxPasswords = 8
)

// mainKey returns the key of a main machine of the office, even of a revoked one, and nil for any other device.
type mainKey func(crdt.Device) ed25519.PublicKey

// history has the verified credentials of an office, by handle. It is never changed, so any goroutine may read it.
type history map[string]account

// account has one officer's credentials, sorted by their IDs.
type account struct {
	all       []*credential
	passwords []*credential // those that count now
	slip      *credential   // the newest, unless a password has replaced it; it may have expired
}

// with returns the history with those of the candidates that verify, and these. The others may do so later, when the
// credential that has signed them has arrived.
func (h history) with(scope crdt.Scope, keyOf mainKey, candidates [][]byte) (history, []*credential) {
	known := h.byID()
	var ready, added []*credential
	waiting := map[id][]*credential{} // by signer
	for _, raw := range candidates {
		switch c, ok := parse(raw); {
		case !ok || c.Scope != string(scope) || known[c.id] != nil:
		case c.isSlip() || known[c.Replaces[0]] != nil:
			ready = append(ready, c)
		default:
			waiting[c.Replaces[0]] = append(waiting[c.Replaces[0]], c)
		}
	}
	for i := 0; i < len(ready); i++ {
		if c := ready[i]; known[c.id] == nil && c.verifies(keyOf, known) {
			known[c.id], added = c, append(added, c)
			ready = append(ready, waiting[c.id]...)
		}
	}
	return h.plus(added), added
}

func (c *credential) verifies(keyOf mainKey, known map[id]*credential) bool {
	if c.isSlip() {
		key := keyOf(c.Machine)
		return key != nil && c.isSignedBy(key) && c.hasUsableKey()
	}
	signer := known[c.Replaces[0]]
	return c.Officer == signer.Officer && c.Generation == signer.Generation && c.Salt == signer.Salt &&
		c.isSignedBy(signer.Sign[:]) && c.hasUsableKey()
}

func (h history) byID() map[id]*credential {
	all := map[id]*credential{}
	for _, a := range h {
		for _, c := range a.all {
			all[c.id] = c
		}
	}
	return all
}

// plus returns the history with further verified credentials.
func (h history) plus(added []*credential) history {
	next, grown := history{}, map[string][]*credential{}
	maps.Copy(next, h)
	for _, c := range added {
		grown[c.Officer] = append(grown[c.Officer], c)
	}
	for officer, more := range grown {
		next[officer] = newAccount(append(more, h[officer].all...))
	}
	return next
}

func newAccount(all []*credential) account {
	slices.SortFunc(all, func(a, b *credential) int { return bytes.Compare(a.id[:], b.id[:]) })
	a, begun, replaced := account{all: all}, uint64(0), map[id]bool{}
	for _, c := range all {
		if !c.isSlip() {
			begun = max(begun, c.Generation)
		} else if a.slip == nil || c.Generation > a.slip.Generation {
			a.slip = c
		}
	}
	if a.slip != nil && a.slip.Generation <= begun {
		a.slip = nil
	}
	// Whoever knows a password of an ended generation can still sign with it, so what that replaces is ignored.
	current := slices.DeleteFunc(slices.Clone(all), func(c *credential) bool { return c.isSlip() || c.Generation != begun })
	for _, c := range current {
		for _, old := range c.Replaces {
			replaced[old] = true
		}
	}
	a.passwords = slices.DeleteFunc(current, func(c *credential) bool { return replaced[c.id] })
	a.passwords = a.passwords[:min(len(a.passwords), maxPasswords)]
	return a
}

// find returns the password or the slip with an ID, if it still counts.
func (a account) find(wanted id) *credential {
	if a.slip != nil && a.slip.id == wanted {
		return a.slip
	}
	if i := slices.IndexFunc(a.passwords, func(c *credential) bool { return c.id == wanted }); i >= 0 {
		return a.passwords[i]
	}
	return nil
}

// hasChanged reports whether the officer has ever had more than one password.
func (a account) hasChanged() bool {
	return len(slices.DeleteFunc(slices.Clone(a.all), (*credential).isSlip)) > 1
}

// nextGeneration returns the generation of a new slip. The clock keeps a restored machine from using a number again.
func (a account) nextGeneration(now time.Time) uint64 {
	next := uint64(max(now.UnixMilli(), 1))
	for _, c := range a.all {
		next = max(next, c.Generation+1)
	}
	return next
}

// successor returns the signed password that replaces signer and all others that count.
func (a account) successor(signer *credential, key ed25519.PrivateKey, keys keyring.PasswordKeys) ([]byte, error) {
	b := body{
		Scope: signer.Scope, Officer: signer.Officer, Generation: signer.Generation, Salt: signer.Salt,
		Replaces: []id{signer.id},
	}
	for _, c := range a.passwords {
		if c != signer && c.Generation == signer.Generation {
			b.Replaces = append(b.Replaces, c.id)
		}
	}
	return b.withKeys(keys).signed(func(message []byte) []byte { return ed25519.Sign(key, message) })
}

// hasher derives the keys of one password under each salt once.
type hasher struct {
	password string
	bySalt   map[[16]byte]keyring.PasswordKeys
}

func newHasher(password string) hasher {
	return hasher{password, map[[16]byte]keyring.PasswordKeys{}}
}

// match returns the credential among some that the password is, and its keys. It returns nil if there is none.
func (h hasher) match(among []*credential) (*credential, keyring.PasswordKeys) {
	for _, c := range among {
		keys, known := h.bySalt[c.Salt]
		if c.isSlip() {
			keys = keyring.KeysOfSlip(h.password, c.Salt)
		} else if !known {
			keys = keyring.KeysOfPassword(h.password, c.Salt)
			h.bySalt[c.Salt] = keys
		}
		if keys.Public() == c.Unlock {
			return c, keys
		}
	}
	return nil, keyring.PasswordKeys{}
}
