package invitations

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

const purposeKey = "province key"

// HasKey reports whether a directory holds a province's key.
func HasKey(dir string) bool {
	_, err := drivefs.Place(dir).Stat(filepath.Join(dir, datadir.ProvinceKeyFolder, datadir.FileProvinceKey))
	return err == nil
}

// PutKey stores a province's key, encrypted with a passphrase, in a directory that has none.
func PutKey(dir string, key ed25519.PrivateKey, passphrase string, rand io.Reader) error {
	if HasKey(dir) {
		return level.Errorf(node.Conflict, "Trong %s đã có khóa của {tỉnh}. Không có gì bị ghi đè.",
			"%s has {a province}'s key already; nothing is overwritten", dir)
	}
	secret, err := PassphraseSecret(passphrase)
	if err != nil {
		return err
	}
	folder := filepath.Join(dir, datadir.ProvinceKeyFolder)
	if err := os.RemoveAll(folder); err != nil { // left by an interrupted attempt, and useless without the key
		return fmt.Errorf("make room for the province's key: %w", err)
	}
	ring, err := keyring.Create(folder, secret, "", rand)
	if err != nil {
		return err
	}
	b, err := sealed.Seal(ring.Keys(), purposeKey, key.Seed())
	if err != nil {
		return err
	}
	return atomicfile.WriteFile(filepath.Join(folder, datadir.FileProvinceKey), b)
}

// ReplaceKey seals a province's key by a new passphrase, in place of the one that a directory may have. The old one
// is removed only when the new one is whole. After a crash between the two, the caller runs it again.
func ReplaceKey(dir string, key ed25519.PrivateKey, passphrase string, rand io.Reader) (err error) {
	scratch, folder := filepath.Join(dir, datadir.ProvinceKeyFolder+".next"), filepath.Join(dir, datadir.ProvinceKeyFolder)
	if err := os.RemoveAll(scratch); err != nil {
		return fmt.Errorf("make room for the province's key: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	if err := PutKey(scratch, key, passphrase, rand); err != nil {
		return err
	}
	if err := os.RemoveAll(folder); err != nil {
		return fmt.Errorf("remove the province's key under its old passphrase: %w", err)
	}
	if err := osfile.Rename(filepath.Join(scratch, datadir.ProvinceKeyFolder), folder); err != nil {
		return fmt.Errorf("put the province's key in place: %w; enter it again", err)
	}
	return atomicfile.SyncDir(dir)
}

// OpenKey decrypts the province's key that matches public, from the first of dirs that has it.
func OpenKey(dirs []string, public ed25519.PublicKey, passphrase string, rand io.Reader) (ed25519.PrivateKey, error) {
	for _, dir := range dirs {
		if !HasKey(dir) {
			continue
		}
		key, err := openKey(filepath.Join(dir, datadir.ProvinceKeyFolder), passphrase, rand)
		if err != nil {
			return nil, err
		}
		if public.Equal(key.Public()) {
			return key, nil
		}
	}
	return nil, level.Errorf(node.NotFound,
		"Khóa của {tỉnh} không ở máy này. Hãy cắm USB giữ khóa, hoặc gõ lại khóa từ tờ giấy trong két: vungxa "+
			"{province} key enter.",
		"the {province}'s key isn't on this machine; plug in the USB drive that holds it, or type it from "+
			"the paper in the safe: vungxa {province} key enter")
}

func openKey(folder, passphrase string, rand io.Reader) (ed25519.PrivateKey, error) {
	// Hashing the passphrase must have no deadline, so the drive is first asked for the files that this will read.
	for _, name := range []string{keyring.FileName, keyring.CopyName} {
		if _, err := drivefs.Place(folder).ReadFile(filepath.Join(folder, name)); errors.Is(err, drivefs.ErrStalled) {
			return nil, node.Errorf(node.Unavailable, "Không đọc được khóa: %w", "the key can't be read: %w", err)
		}
	}
	ring, err := keyring.Open(folder, rand, keyring.TypedPassword(passphrase))
	if node.CodeOf(err) == node.Unauthenticated {
		return nil, level.Errorf(node.Forbidden,
			"Câu mật khẩu của khóa {tỉnh} không đúng. Hãy gõ lại. Nếu đã quên, hãy đặt câu mới bằng tờ giấy trong "+
				"két: vungxa {province} key enter.",
			"the passphrase of the {province}'s key is wrong; type it again. If it is forgotten, set a new one with "+
				"the paper from the safe: vungxa {province} key enter")
	}
	if err != nil {
		return nil, err
	}
	b, err := drivefs.Place(folder).ReadFile(filepath.Join(folder, datadir.FileProvinceKey))
	if err != nil {
		return nil, fmt.Errorf("read the province's key: %w", err)
	}
	seed, err := sealed.Open(ring.Keys(), purposeKey, b)
	if err == nil && len(seed) != ed25519.SeedSize {
		err = fmt.Errorf("it has %d bytes; want %d", len(seed), ed25519.SeedSize)
	}
	if err != nil {
		return nil, level.Errorf(node.Damaged,
			"Khóa của {tỉnh} bị hỏng: %w. Hãy gõ lại từ tờ giấy trong két: vungxa {province} key enter.",
			"the {province}'s key is damaged: %w; type it again from the paper in the safe: vungxa {province} key "+
				"enter", err)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}

// MoveKey moves the encrypted key to another directory, such as a USB drive. It removes the original only after it has
// read the copy back.
func MoveKey(from, to string) error {
	if !HasKey(from) {
		return level.Errorf(node.NotFound, "Trong %s không có khóa của {tỉnh}.",
			"there is no {province}'s key in %s", from)
	}
	if _, err := drivefs.Place(to).Stat(filepath.Join(to, datadir.ProvinceKeyFolder, datadir.FileProvinceKey)); errors.Is(err, drivefs.ErrStalled) {
		return err
	} else if err == nil {
		return level.Errorf(node.Conflict, "Trong %s đã có khóa của {tỉnh}. Không có gì bị ghi đè.",
			"%s has {a province}'s key already; nothing is overwritten", to)
	}
	err := copyKey(from, to)
	if err == nil {
		err = sameKey(from, to)
	}
	if err != nil { // so that it can be tried again
		return errors.Join(fmt.Errorf("move the province's key: %w; it is still in %s", err, from),
			drivefs.Place(to).RemoveAll(filepath.Join(to, datadir.ProvinceKeyFolder)))
	}
	if err := drivefs.Place(from).RemoveAll(filepath.Join(from, datadir.ProvinceKeyFolder)); err != nil {
		return fmt.Errorf("the province's key was copied, but is still here too: %w", err)
	}
	return drivefs.Place(from).SyncDir(from)
}

func copyKey(from, to string) error {
	for _, name := range datadir.ProvinceKeyFiles(from) {
		b, err := drivefs.Place(from).ReadFile(filepath.Join(from, name))
		if err == nil {
			err = drivefs.Place(to).WriteFile(filepath.Join(to, name), b)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// sameKey returns an error if the two copies of the key differ.
func sameKey(from, to string) error {
	for _, name := range datadir.ProvinceKeyFiles(from) {
		want, err := drivefs.Place(from).ReadFile(filepath.Join(from, name))
		if err != nil {
			return err
		}
		got, err := drivefs.Place(to).ReadFile(filepath.Join(to, name))
		if err == nil && !bytes.Equal(want, got) {
			err = fmt.Errorf("%s was written, but reads otherwise", filepath.Join(to, name))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// PassphraseSecret returns the secret of a new passphrase for the province's key, or an error if it can't be one.
func PassphraseSecret(passphrase string) (keyring.Secret, error) {
	secret, err := keyring.PasswordSecret(passphrase)
	if err != nil {
		return secret, level.Errorf(node.Invalid, "Câu mật khẩu của khóa {tỉnh} cần ít nhất %d ký tự và tối đa %d byte.",
			"the passphrase of the {province}'s key has at least %d characters and at most %d bytes",
			keyring.MinPassword, keyring.MaxPassword)
	}
	return secret, nil
}
