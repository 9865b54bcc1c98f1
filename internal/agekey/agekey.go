// Package agekey is the one place that chooses the kind of our age keys.
//
// They are X25519 keys, which age has deprecated because they wouldn't withstand a quantum computer. Released programs
// accept no other kind as a backup's recipient, so a change needs a new format.
package agekey

import "filippo.io/age"

// Generate returns a new secret key.
func Generate() (*age.X25519Identity, error) {
	//lint:ignore SA1019 The released format of backups has X25519 keys.
	return age.GenerateX25519Identity()
}

// ParseRecipient reads a public key, which begins with "age1".
func ParseRecipient(text string) (*age.X25519Recipient, error) {
	//lint:ignore SA1019 The released format of backups has X25519 keys.
	return age.ParseX25519Recipient(text)
}
