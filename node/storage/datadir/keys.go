package datadir

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
	"github.com/vungxa/vungxa/sync/identity"
)

// SealKey encrypts a device's private key for storing in a file. The result is bound to that file's name.
func SealKey(store keyring.Keys, file string, key any) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	return sealed.Seal(store, "device key: "+file, der)
}

// KeyFiles returns a device's keys that are set, by the name of the file that stores each.
func KeyFiles(k Keys) map[string]any {
	files := map[string]any{FileSealKey: k.Seal, FilePeerKey: k.Peer}
	if k.Noise != nil {
		files[FileNoiseKey] = k.Noise
	}
	if k.HPKE != nil {
		files[FileHPKEKey] = k.HPKE
	}
	if k.NoiseBefore != nil {
		files[FileNoiseBefore] = k.NoiseBefore
	}
	if k.Office != nil {
		files[FileOfficeKey] = k.Office
	}
	return files
}

// readKeys reads and decrypts the device's private keys that its certificate calls for.
func readKeys(dir string, claims *identity.Claims, store keyring.Keys) (k Keys, err error) {
	if k.Seal, err = readKey[ed25519.PrivateKey](dir, FileSealKey, store); err != nil {
		return k, err
	}
	if k.Peer, err = readKey[ed25519.PrivateKey](dir, FilePeerKey, store); err != nil {
		return k, err
	}
	if claims.NoiseKey != nil {
		if err = readNoise(&k, dir, claims, store); err != nil {
			return k, err
		}
	}
	if claims.HPKEKey != nil {
		k.HPKE, err = readKey[*ecdh.PrivateKey](dir, FileHPKEKey, store)
	}
	return k, err
}

// ReadOffice reads the office's key, which only the machine that founded the office has. Daily work doesn't need it, so
// a missing or damaged one is only added to s.Lacking.
func (s *Self) ReadOffice(dir string, store keyring.Keys) (ed25519.PrivateKey, error) {
	key, err := readKey[ed25519.PrivateKey](dir, FileOfficeKey, store)
	switch {
	case errors.Is(err, fs.ErrNotExist) && !s.Founded:
		return nil, nil
	case errors.Is(err, fs.ErrNotExist), node.CodeOf(err) == node.Damaged:
		s.Lacking = append(s.Lacking, BadFile{FileOfficeKey, err})
		return nil, nil
	}
	return key, err
}

// readNoise reads the thin link's current and previous keys. The certificate decides which is current, because an
// interrupted renewal has written the keys but not the certificate.
func readNoise(k *Keys, dir string, claims *identity.Claims, store keyring.Keys) (err error) {
	if k.Noise, err = readKey[*ecdh.PrivateKey](dir, FileNoiseKey, store); err != nil {
		return err
	}
	k.NoiseBefore, err = readKey[*ecdh.PrivateKey](dir, FileNoiseBefore, store)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil && k.NoiseBefore.PublicKey().Equal(claims.NoiseKey) {
		k.Noise, k.NoiseBefore = k.NoiseBefore, k.Noise
	}
	return err
}

func readKey[K any](dir, file string, store keyring.Keys) (key K, err error) {
	b, err := os.ReadFile(filepath.Join(dir, file))
	if err != nil {
		return key, fmt.Errorf("read a key: %w", err)
	}
	der, err := sealed.Open(store, "device key: "+file, b)
	if err != nil {
		return key, node.Errorf(node.Damaged,
			"Khóa thiết bị %s không mở được: tệp bị hỏng hoặc thuộc về nút khác. Hãy khôi phục từ bản sao lưu: %w",
			"the device key %s can't be opened: the file is damaged, or another node's; restore it from a backup: %w", file, err)
	}
	if key, err = ParseKey[K](der); err != nil {
		return key, fmt.Errorf("%s: %w", file, err)
	}
	return key, nil
}

// ParseKey decodes a private key of type K from PKCS #8 DER.
func ParseKey[K any](der []byte) (key K, err error) {
	any, err := x509.ParsePKCS8PrivateKey(der)
	if err != nil {
		return key, err
	}
	key, ok := any.(K)
	if !ok {
		return key, fmt.Errorf("it is a %T; want a %T", any, key)
	}
	return key, nil
}

// RaftSealer encrypts what raft stores, with the member's own data key.
type RaftSealer struct{ Keys keyring.Keys }

// Seal encrypts an item that raft stores, bound to the label about. It implements hub.Sealer.
func (s RaftSealer) Seal(about string, plain []byte) ([]byte, error) {
	return sealed.Seal(s.Keys, "raft: "+about, plain)
}

// Open decrypts an item that Seal encrypted with the same label. It implements hub.Sealer.
func (s RaftSealer) Open(about string, item []byte) ([]byte, error) {
	return sealed.Open(s.Keys, "raft: "+about, item)
}

// KeysThere reads the device's keys that have files in a directory, for when no certificate lists them.
func KeysThere(dir string, store keyring.Keys) (k Keys, err error) {
	if k.Seal, err = readKey[ed25519.PrivateKey](dir, FileSealKey, store); err != nil {
		return k, err
	}
	if k.Peer, err = readKey[ed25519.PrivateKey](dir, FilePeerKey, store); err != nil {
		return k, err
	}
	for file, key := range map[string]**ecdh.PrivateKey{FileNoiseKey: &k.Noise, FileHPKEKey: &k.HPKE, FileNoiseBefore: &k.NoiseBefore} {
		if *key, err = readKey[*ecdh.PrivateKey](dir, file, store); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return k, err
		}
	}
	return k, nil
}
