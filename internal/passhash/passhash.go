// Package passhash is the one place where a password or a short code is hashed.
package passhash

import "golang.org/x/crypto/argon2"

// Key derives a key with argon2id, and has the parameters of [argon2.IDKey]. Only tests may replace it, in TestMain.
var Key = argon2.IDKey
