package keyring

import (
	"fmt"
	"sync/atomic"
	"testing"
)

// hashIsQuick is set while a test that called quickPasswords runs.
var hashIsQuick atomic.Bool

// quickPasswords makes argon2id use its least memory and one pass until the test ends. It is for tests of rules that
// don't depend on the cost; all others pay the real one. No test that hashes a password may be parallel.
func quickPasswords(t *testing.T) {
	hashIsQuick.Store(true)
	t.Cleanup(func() { hashIsQuick.Store(false) })
}

type hashFunc = func(password, salt []byte, passes, memoryKiB uint32, lanes uint8, size uint32) []byte

// hashForTest returns a hash that is argon2id itself, unless the running test called quickPasswords.
func hashForTest(argon2id hashFunc) hashFunc {
	return func(password, salt []byte, passes, memoryKiB uint32, lanes uint8, size uint32) []byte {
		if hashIsQuick.Load() {
			// Another cost must still give another key.
			salt, passes, memoryKiB = fmt.Appendf(nil, "%d %d %s", passes, memoryKiB, salt), 1, 8
		}
		return argon2id(password, salt, passes, memoryKiB, lanes, size)
	}
}
