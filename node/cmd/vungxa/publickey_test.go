package main

import (
	"crypto/ed25519"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestUpdateTrustRefusesMostMistypedKeysAndNoRealOne(t *testing.T) {
	dir, random := t.TempDir(), rand.NewChaCha8([32]byte{})
	isRefused := func(key string) bool { // One that passes fails later, since the directory has no node.
		command := updateTrust{Keys: []string{key}, atRunning: atRunning{Dir: dir}}
		return strings.Contains(command.Run(t.Context(), &console{out: io.Discard}).Error(), "is mistyped")
	}
	const digits = "0123456789abcdef"
	refused := 0
	for place := range 2 * ed25519.PublicKeySize {
		public, _, err := ed25519.GenerateKey(random)
		testkit.Check(t, err)
		key := fmt.Appendf(nil, "%x", public)
		if isRefused(string(key)) {
			t.Errorf("the real key %s is refused", key)
		}
		key[place] = digits[(strings.IndexByte(digits, key[place])+1)%len(digits)]
		if isRefused(string(key)) {
			refused++
		}
	}
	if refused < 56 {
		t.Errorf("%d of 64 mistyped keys are refused, want about 60", refused)
	}
}
