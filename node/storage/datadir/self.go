package datadir

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Self is a node's identity as read from its data directory: its configuration, keys and certificate, and the
// certificates of other devices.
type Self struct {
	Config      *Config
	Authority   ed25519.PublicKey
	Keys        Keys
	Claims      identity.Claims
	Certificate []byte
	Directory   *identity.Directory
	Bad         []BadFile // other devices' certificates that are unreadable or invalid
	Founded     bool      // the office was founded here, so its key is here
	Lacking     []BadFile // missing or damaged files that daily work doesn't need
}

// ReadSelf reads a node's configuration, certificates and private keys from its data directory.
func ReadSelf(dir string, store keyring.Keys) (*Self, error) {
	s, err := ReadPublic(dir)
	if err != nil {
		return nil, err
	}
	if s.Keys, err = readKeys(dir, &s.Claims, store); err != nil {
		return nil, err
	}
	if s.Keys.Office, err = s.ReadOffice(dir, store); err != nil {
		return nil, err
	}
	if !s.Keys.Fit(&s.Claims) {
		return nil, node.Errorf(node.Invalid, "Chứng thư của nút không khớp với khóa của nó.", "the node's certificate is not for its keys")
	}
	return s, nil
}

// ReadPublic is like [ReadSelf], but reads only the configuration and certificates, which need no key.
func ReadPublic(dir string) (*Self, error) {
	c, err := ReadConfig(dir)
	if err != nil {
		return nil, err
	}
	s := &Self{Config: c}
	s.Authority, err = hex.DecodeString(c.Authority)
	if err != nil {
		return nil, node.Errorf(node.Invalid, "node.json: khóa của cơ quan cấp (authority) không đọc được: %w", "node.json: the authority's key can't be read: %w", err)
	}
	if s.Directory, err = identity.New(s.Authority); err != nil {
		return nil, err
	}
	return s, s.readCertificates(dir)
}

// readCertificates reads other devices' certificates in name order, which puts an authority before those it signed, and
// then the node's own. A bad one of another device is added to s.Bad; a bad own one is an error.
func (s *Self) readCertificates(dir string) (err error) {
	names, err := osfile.Match(filepath.Join(dir, DirCertificates), AllCertificates)
	if err != nil {
		return err
	}
	add := func(name string) error {
		if s.Certificate, err = os.ReadFile(name); err != nil {
			return err
		}
		if identity.IsAuthority(s.Certificate) {
			a, err := s.Directory.AddAuthority(s.Certificate)
			s.Founded = s.Founded || err == nil && a.Key.Equal(s.Authority)
			return err
		}
		if identity.IsGroup(s.Certificate) {
			_, err := s.Directory.AddGroup(s.Certificate)
			return err
		}
		s.Claims, err = s.Directory.Add(s.Certificate)
		return err
	}
	for _, name := range names {
		if err := add(name); err != nil {
			s.Bad = append(s.Bad, badCertificate(dir, name, err))
		}
	}
	own := filepath.Join(dir, FileCertificate)
	if err := add(own); err != nil {
		return badCertificate(dir, own, err)
	}
	return nil
}

// badCertificate returns the error, with advice, for an unreadable or invalid certificate.
func badCertificate(dir, name string, err error) BadFile {
	if relative, relErr := filepath.Rel(dir, name); relErr == nil {
		name = filepath.ToSlash(relative)
	}
	return BadFile{name, node.Errorf(node.Damaged,
		"Chứng thư %s mất hoặc hỏng: %w. Hãy chạy `vungxa repair --from BẢN_SAO_LƯU`, chép lại tệp này từ nơi đã cấp, hoặc khôi phục nút vào thư mục mới (`vungxa restore`).",
		"the certificate %s is missing or damaged: %w; run `vungxa repair --from BACKUP`, copy the file again from whoever issued it, or rebuild the node in another directory (`vungxa restore`)", name, err)}
}

// BadFile is an error about an unreadable or invalid file in a node's data directory.
type BadFile struct {
	Name string // relative to the directory
	err  error  // with what to do
}

func (b BadFile) Error() string { return b.err.Error() }

func (b BadFile) Unwrap() error { return b.err }

// AddStored adds to an identity directory the certificates that the node has received from peers and stored. It skips
// those of an authority that the node no longer trusts.
func AddStored(s *store.Store, directory *identity.Directory) error {
	var devices [][]byte
	err := s.View(func(tx *store.Tx) error {
		return tx.Locals("certificate", func(_ string, cert []byte) error {
			devices = append(devices, bytes.Clone(cert))
			return nil
		})
	})
	for before := -1; err == nil && len(devices) != before; { // an authority's comes before what it has signed
		before = len(devices)
		devices = slices.DeleteFunc(devices, func(cert []byte) bool {
			learnt := directory.Learn(cert)
			if learnt != nil && !errors.Is(learnt, identity.ErrAuthority) {
				err = errors.Join(err, fmt.Errorf("a stored certificate: %w", learnt))
			}
			return learnt == nil
		})
	}
	if err != nil {
		return err
	}
	return s.View(func(tx *store.Tx) error {
		return tx.Locals(ledger.KindGroup, func(name string, cert []byte) error {
			if _, err := directory.AddGroup(cert); err != nil && !errors.Is(err, identity.ErrAuthority) {
				return fmt.Errorf("stored certificate of a hub's group %s: %w", name, err)
			}
			return nil
		})
	})
}

// Sign signs a message with the device's key for seals.
func (s *Self) Sign(message []byte) []byte { return ed25519.Sign(s.Keys.Seal, message) }
