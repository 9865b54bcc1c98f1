package testkit

import (
	"fmt"

	"golang.org/x/crypto/argon2"

	"github.com/vungxa/vungxa/internal/passhash"
)

// QuickPasswords makes argon2id use its least memory and one pass, for a package that tries hundreds of passwords to
// test rules that don't depend on the cost. Call it in TestMain. The packages that choose the cost, and the shipped
// program, never call it. The system tests add a call to the program that they build.
func QuickPasswords() {
	passhash.Key = func(password, salt []byte, passes, memoryKiB uint32, lanes uint8, size uint32) []byte {
		// Another cost must still give another key.
		salt = fmt.Appendf(nil, "%d %d %s", passes, memoryKiB, salt)
		return argon2.IDKey(password, salt, 1, 8, lanes, size)
	}
}
