package passwords

import (
	"crypto/ed25519"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

const scope = crdt.Scope("c/01290")

var (
	check, equal, refused = testkit.Check, testkit.Equal, testkit.Refused
	mainDevice, mainSeal  = crdt.Device{1}, testkit.Key("main")
)

func keyOfMain(device crdt.Device) ed25519.PublicKey {
	if device != mainDevice {
		return nil
	}
	return mainSeal.Public().(ed25519.PublicKey)
}

func signedBy(key ed25519.PrivateKey, b body) *credential {
	c, _ := parse(testkit.Must(b.signed(func(message []byte) []byte { return ed25519.Sign(key, message) })))
	return c
}

// derivedKeys holds what keysOf has returned, by salt and password.
var derivedKeys sync.Map

// keysOf derives a password's keys only once, because each derivation ends with a full garbage collection.
func keysOf(password string, salt [16]byte) keyring.PasswordKeys {
	name := string(salt[:]) + password
	keys, known := derivedKeys.Load(name)
	if !known {
		keys = keyring.KeysOfPassword(password, salt)
		derivedKeys.Store(name, keys)
	}
	return keys.(keyring.PasswordKeys)
}

func slipBody(generation uint64) body {
	b := body{Scope: string(scope), Officer: "lan", Generation: generation, Salt: [16]byte{byte(generation)}}
	b.Machine = mainDevice
	return b.withKeys(keysOf("slip", b.Salt))
}

// change returns the password that a machine makes which knows h.
func (h history) change(signer *credential, old, next string) *credential {
	key, keys := keysOf(old, signer.Salt).Sign, keysOf(next, signer.Salt)
	c, _ := parse(testkit.Must(h["lan"].successor(signer, key, keys)))
	return c
}

func (h history) learn(credentials ...*credential) history {
	var candidates [][]byte
	for _, c := range credentials {
		candidates = append(candidates, c.raw)
	}
	next, _ := h.with(scope, keyOfMain, candidates)
	return next
}

// working returns those of some passwords that count.
func (h history) working(passwords ...string) []string {
	return slices.DeleteFunc(passwords, func(password string) bool {
		c, _ := newHasher(password).match(h["lan"].passwords)
		return c == nil
	})
}

func TestChangesMadeApartBothCountUntilTheNextOne(t *testing.T) {
	slip := signedBy(mainSeal, slipBody(1))
	first := history{}.change(slip, "slip", "a")
	h := history{}.learn(slip, first)
	here, there := h.change(first, "a", "b"), h.change(first, "a", "c")
	h = h.learn(here, there)
	equal(t, "after two changes", h.working("a", "b", "c"), []string{"b", "c"})
	h = h.learn(h.change(there, "c", "a"))
	equal(t, "after the next one", h.working("a", "b", "c"), []string{"a"})
}

func TestSlipEndsOlderPasswordsOnlyWhenItIsUsed(t *testing.T) {
	slip, unused, newest := signedBy(mainSeal, slipBody(1)), signedBy(mainSeal, slipBody(2)), signedBy(mainSeal, slipBody(3))
	first := history{}.change(slip, "slip", "a")
	h := history{}.learn(slip, first, unused, newest)
	equal(t, "before it is used", h.working("a"), []string{"a"})
	equal(t, "the slip that counts", h["lan"].slip.id, newest.id)

	second := h.change(newest, "slip", "b")
	sabotage := first.body.withKeys(keysOf("c", first.Salt))
	sabotage.Replaces = []id{first.id, second.id}
	h = h.learn(second, signedBy(keysOf("a", first.Salt).Sign, sabotage))
	equal(t, "afterwards", h.working("a", "b", "c"), []string{"b"})
	equal(t, "no slip is left", h["lan"].slip == nil, true)
}

func TestNewGenerationIsAboveAllKnownOnesAndTheClock(t *testing.T) {
	a := history{}.learn(signedBy(mainSeal, slipBody(5000)))["lan"]
	equal(t, "with a clock that is behind", a.nextGeneration(time.UnixMilli(7)), uint64(5001))
	equal(t, "after a restore", a.nextGeneration(time.UnixMilli(9000)), uint64(9000))
}

func TestForgedCredentialsAreIgnored(t *testing.T) {
	slip := signedBy(mainSeal, slipBody(1))
	first := history{}.change(slip, "slip", "a")
	h := history{}.learn(slip, first)
	next, thief := h.change(first, "a", "b").body, testkit.Key("a PC")
	key := keysOf("a", first.Salt).Sign
	altered := func(b body, alter func(*body)) body { alter(&b); return b }
	forgeries := map[string][]byte{
		"a slip signed by a PC": signedBy(thief, slipBody(2)).raw,
		"a PC's own slip":       signedBy(thief, altered(slipBody(2), func(b *body) { b.Machine = crdt.Device{2} })).raw,
		"another office's slip": signedBy(mainSeal, altered(slipBody(2), func(b *body) { b.Scope = "c/2" })).raw,
		"the last generation":   signedBy(mainSeal, slipBody(maxGeneration)).raw,
		"a change by a PC":      signedBy(thief, next).raw,
		"a colleague's handle":  signedBy(key, altered(next, func(b *body) { b.Officer = "thang" })).raw,
		"a later generation":    signedBy(key, altered(next, func(b *body) { b.Generation++ })).raw,
		"another salt":          signedBy(key, altered(next, func(b *body) { b.Salt[1]++ })).raw,
		"a key of low order":    signedBy(key, altered(next, func(b *body) { b.Unlock = [32]byte{} })).raw,
		"an unknown signer":     signedBy(key, altered(next, func(b *body) { b.Replaces = []id{{9}} })).raw,
		"nothing":               nil,
	}
	genuine := signedBy(key, next).raw
	for i := range genuine {
		damaged := slices.Clone(genuine)
		damaged[i] ^= 1
		forgeries[fmt.Sprint("byte ", i)], forgeries[fmt.Sprint("length ", i)] = damaged, genuine[:i]
	}
	var all [][]byte
	for name, raw := range forgeries {
		if _, added := h.with(scope, keyOfMain, [][]byte{raw}); len(added) > 0 {
			t.Errorf("%s is taken", name)
		}
		all = append(all, raw)
	}
	h, _ = h.with(scope, keyOfMain, append(all, genuine))
	equal(t, "forged copies don't hide the genuine one", h.working("a", "b"), []string{"b"})
}

// Machines that are apart make slips and changes. Another one gets the records in any order, and some of those that it
// has taken are deleted.
func TestOrderOfArrivalDoesNotMatterAndNeverLocksAnOfficerOut(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var made []*credential
		passwordOf := map[id]string{}
		for i := range rapid.IntRange(1, 12).Draw(t, "steps") {
			seen := history{}.learn(slices.DeleteFunc(slices.Clone(made), func(*credential) bool {
				return rapid.IntRange(0, 4).Draw(t, "unheard") == 0
			})...)
			signers := slices.Clone(seen["lan"].passwords)
			if seen["lan"].slip != nil {
				signers = append(signers, seen["lan"].slip)
			}
			c, password := signedBy(mainSeal, slipBody(uint64(i+1))), "slip"
			if pick := rapid.IntRange(-1, len(signers)-1).Draw(t, "signer"); pick >= 0 {
				password = fmt.Sprint("password ", i)
				c = seen.change(signers[pick], passwordOf[signers[pick].id], password)
			}
			made, passwordOf[c.id] = append(made, c), password
		}
		var got history
		var records []*credential
		for _, c := range rapid.Permutation(made).Draw(t, "order") {
			hadPassword := len(got["lan"].passwords) > 0
			records = append(records, c)
			got = got.learn(records...)
			records = slices.DeleteFunc(records, func(c *credential) bool {
				return got.byID()[c.id] != nil && rapid.Bool().Draw(t, "deleted")
			})
			if hadPassword && len(got["lan"].passwords) == 0 {
				t.Fatal("she has no password any more")
			}
		}
		want := history{}.learn(made...)["lan"]
		if len(want.all) != len(made) || describe(got["lan"]) != describe(want) {
			t.Fatalf("got %s, want %s", describe(got["lan"]), describe(want))
		}
	})
}

func describe(a account) (text string) {
	for _, c := range append(slices.Clone(a.passwords), a.slip) {
		if c != nil {
			text += fmt.Sprintf("%x ", c.id[:4])
		}
	}
	return text
}
