package home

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
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/node/store/sealed"
	"github.com/vungxa/vungxa/sync/identity"
)

// SealKey seals a device's key for its file: what is put into another file's place
// doesn't open.
func SealKey(store keyring.Keys, file string, key any) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	return sealed.Seal(store, "device key: "+file, der)
}

// KeyFiles are the keys that there are, by the file that each lies in.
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

// readKeys reads the keys that the certificate names.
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

// ReadOffice reads the office's key, where the office was founded. The day's work doesn't
// need it, so one that is gone or damaged is only noted.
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

// readNoise reads the thin link's key and the one before it. The certificate says which
// is which: a renewal that stopped half way has written the keys and not yet that.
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

// ParseKey reads a key in PKCS #8.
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

// RaftSealer seals what raft writes, by the member's own data key.
type RaftSealer struct{ Keys keyring.Keys }

// Seal implements hub.Sealer.
func (s RaftSealer) Seal(about string, plain []byte) ([]byte, error) {
	return sealed.Seal(s.Keys, "raft: "+about, plain)
}

// Open implements hub.Sealer.
func (s RaftSealer) Open(about string, item []byte) ([]byte, error) {
	return sealed.Open(s.Keys, "raft: "+about, item)
}

// KeysThere reads a device's keys by their files, where no certificate says which it has.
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
