package discovery

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// An office that has lost its main machine is founded again, with a new key. Its other PCs know neither that key nor
// the new machine, and they may not reach the province. So the new machine, the successor, adds an introduction to its
// announcements: its own certificate, and the province's certificate for the new key. A PC verifies both against the
// province that it already trusts, and the two then find each other like any others.
//
// The introduction is encrypted with a key that follows from the province's public key. That only keeps the names in
// it from strangers on the network. The trust rests on the signatures alone.

// maxIntroduction keeps an announcement within one packet.
const maxIntroduction = 1200

type introduction struct {
	_       struct{} `cbor:",toarray"`
	Office  []byte   // the province's certificate for the office's key
	Machine []byte   // that key's certificate for the successor
}

// Succession introduces a new main machine to the PCs of the one before it.
type Succession struct {
	Self *datadir.Self
	// OfficeCertificate returns the province's certificate for the office key on this machine, or nil.
	OfficeCertificate func() ([]byte, error)
	// Trust adds a certificate to Self.Directory, and stores it.
	Trust func(cert []byte) error
	Rand  io.Reader
}

// IsSuccessor reports whether this is a main machine whose office has PCs that an earlier key admitted.
func (s Succession) IsSuccessor() bool {
	self := s.Self
	if self.Keys.Office == nil {
		return false
	}
	return slices.ContainsFunc(self.Directory.All(), func(c identity.Claims) bool {
		if c.Role != identity.RoleLaptop || !c.Covers(self.Config.Scopes[0]) || self.Directory.IsCut(c.Device) {
			return false
		}
		cert, _ := self.Directory.Certificate(c.Device)
		way, err := self.Directory.Way(cert) // It is empty for what this machine's own key has signed.
		return err == nil && len(way) > 0
	})
}

// Introduction returns what a successor announces, or nil on any other machine.
func (s Succession) Introduction() ([]byte, error) {
	province, joined := s.province()
	if !joined || !s.IsSuccessor() {
		return nil, nil
	}
	office, err := s.OfficeCertificate()
	if err != nil || len(office) == 0 {
		return nil, err
	}
	plain, err := wire.Marshal(introduction{Office: office, Machine: s.Self.Certificate})
	if err != nil {
		return nil, err
	}
	aead := s.cipher(province)
	nonce := make([]byte, aead.NonceSize())
	if _, err := io.ReadFull(s.Rand, nonce); err != nil {
		return nil, err
	}
	sealed := aead.Seal(nonce, nonce, plain, nil)
	if len(sealed) > maxIntroduction {
		return nil, fmt.Errorf("the introduction has %d bytes, which don't fit into an announcement", len(sealed))
	}
	return sealed, nil
}

var errNotSuccessor = errors.New("the machine that introduces itself isn't a successor in this office")

// Accept trusts a successor if the province has certified it for this office. It reports whether the machine is new.
func (s Succession) Accept(sealed []byte) (isNew bool, err error) {
	province, joined := s.province()
	aead := s.cipher(province)
	if !joined || s.Self.Keys.Office != nil || len(sealed) < aead.NonceSize() {
		return false, nil
	}
	plain, err := aead.Open(nil, sealed[:aead.NonceSize()], sealed[aead.NonceSize():], nil)
	if err != nil {
		return false, nil // It is meant for another office on the same network.
	}
	var in introduction
	if err := wire.Unmarshal(plain, maxIntroduction, &in); err != nil {
		return false, err
	}
	machine, err := s.verify(province, in)
	if _, known := s.Self.Directory.ByDevice(machine.Device); err != nil || known {
		return false, err
	}
	if err := s.Trust(in.Office); err != nil {
		return false, err
	}
	return true, s.Trust(in.Machine)
}

// verify checks an introduction against the province's key alone, since the office's former key may be stolen.
func (s Succession) verify(province ed25519.PublicKey, in introduction) (none identity.Claims, err error) {
	directory, err := identity.New(province)
	if err != nil {
		return none, err
	}
	office, err := directory.AddAuthority(in.Office)
	if err != nil {
		return none, err
	}
	machine, err := directory.Verify(in.Machine)
	if err != nil {
		return none, err
	}
	former := office.Key.Equal(s.Self.Authority) || s.Self.Directory.IsCut(identity.DeviceOf(office.Key))
	if former || office.Role != identity.AuthorityOffice || !machine.Covers(s.Self.Config.Scopes[0]) {
		return none, errNotSuccessor
	}
	return machine, nil
}

func (s Succession) province() (key ed25519.PublicKey, joined bool) {
	above := s.Self.Directory.Above(identity.AuthorityProvince)
	if len(above) == 0 {
		return nil, false
	}
	return above[0].Key, true
}

func (s Succession) cipher(province ed25519.PublicKey) cipher.AEAD {
	key := sha256.Sum256(slices.Concat([]byte("vungxa introduction 1\x00"), province, []byte(s.Self.Config.Scopes[0])))
	block, _ := aes.NewCipher(key[:]) // Neither call fails with a key of this size.
	aead, _ := cipher.NewGCM(block)
	return aead
}
