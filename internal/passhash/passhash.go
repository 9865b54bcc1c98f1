// Package passhash is the one place where a password or a short code is hashed.
//
// The hash is argon2id (RFC 9106). Each caller chooses its own cost, because that is part of the format that it stores
// or sends. Tests of rules that don't depend on the cost lower it here, for all callers at once.
package passhash

import "golang.org/x/crypto/argon2"

// Key derives a key with argon2id, and has the parameters of [argon2.IDKey]. Only tests may replace it.
var Key = argon2.IDKey
