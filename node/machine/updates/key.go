package updates

import (
	"crypto/ed25519"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

// A release key is stored in its own folder, encrypted in the same way as a province's key.
const (
	keyFile    = "release-key.sealed"
	keyPurpose = "release key"
)

// HasKey reports whether a folder has a release key.
func HasKey(folder string) bool {
	_, err := os.Stat(filepath.Join(folder, keyFile))
	return err == nil
}

// NewKey generates a release key, and stores it encrypted with a passphrase in a folder that has none.
func NewKey(folder, passphrase string, rand io.Reader) (ed25519.PrivateKey, error) {
	secret, err := keyring.PasswordSecret(passphrase)
	if err != nil {
		return nil, node.Errorf(node.Invalid, "Câu mật khẩu cần ít nhất %d ký tự và tối đa %d byte.", "the passphrase has at least %d characters and at most %d bytes", keyring.MinPassword, keyring.MaxPassword)
	}
	_, key, err := ed25519.GenerateKey(rand)
	if err != nil {
		return nil, fmt.Errorf("draw a key: %w", err)
	}
	ring, err := keyring.Create(folder, secret, "", rand)
	if err != nil {
		return nil, err
	}
	b, err := sealed.Seal(ring.Keys(), keyPurpose, key.Seed())
	if err != nil {
		return nil, err
	}
	return key, atomicfile.WriteFile(filepath.Join(folder, keyFile), b)
}

// OpenKey decrypts the release key that NewKey has stored.
func OpenKey(folder, passphrase string, rand io.Reader) (ed25519.PrivateKey, error) {
	b, err := os.ReadFile(filepath.Join(folder, keyFile))
	if err != nil {
		return nil, node.Errorf(node.NotFound, "Trong %s không có khóa phát hành. Lệnh vungxa update key tạo một khóa.", "there is no release key in %s; vungxa update key makes one", folder)
	}
	ring, err := keyring.Open(folder, rand, keyring.TypedPassword(passphrase))
	if node.CodeOf(err) == node.Unauthenticated {
		return nil, node.Errorf(node.Forbidden, "Câu mật khẩu của khóa phát hành không đúng. Hãy gõ lại.", "the passphrase of the release key is wrong; type it again")
	}
	if err != nil {
		return nil, err
	}
	seed, err := sealed.Open(ring.Keys(), keyPurpose, b)
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, node.Errorf(node.Damaged, "Khóa phát hành trong %s bị hỏng. Hãy dùng bản sao của nó.", "the release key in %s is damaged; use its copy", folder)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}
