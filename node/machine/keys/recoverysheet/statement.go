package recoverysheet

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Where the members of a statement begin, after its key.
const (
	atSerial      = len(keyring.OfficeKey{})
	atMade        = atSerial + 8
	atSigner      = atMade + 8
	atSignature   = atSigner + len(crdt.Device{})
	statementSize = atSignature + ed25519.SignatureSize
)

// statement is a main machine's signed claim that a key is that of the office's sheet.
type statement [statementSize]byte

func newStatement(self *datadir.Self, key keyring.OfficeKey, serial uint64, made time.Time) (s statement) {
	copy(s[:], key[:])
	binary.BigEndian.PutUint64(s[atSerial:], serial)
	binary.BigEndian.PutUint64(s[atMade:], uint64(made.UnixMilli()))
	copy(s[atSigner:], self.Claims.Device[:])
	copy(s[atSignature:], self.Sign(s.message(self.Config.Scopes[0])))
	return s
}

func (s statement) key() keyring.OfficeKey { return keyring.OfficeKey(s[:atSerial]) }
func (s statement) serial() uint64         { return binary.BigEndian.Uint64(s[atSerial:]) }
func (s statement) signer() crdt.Device    { return crdt.Device(s[atSigner:atSignature]) }

// day returns when the sheet was printed.
func (s statement) day() string {
	return time.UnixMilli(int64(binary.BigEndian.Uint64(s[atMade:]))).In(deadline.Vietnam).Format(time.DateOnly)
}

func (s statement) message(scope crdt.Scope) []byte {
	return slices.Concat([]byte("vungxa office sheet 1\x00"+scope+"\x00"), s[:atSignature])
}

// isValid reports whether a main machine of this office has signed the statement. That machine may be lost by now.
func (s statement) isValid(self *datadir.Self) bool {
	scope := self.Config.Scopes[0]
	signer, known := self.Directory.ByDevice(s.signer())
	return known && signer.Role == identity.RoleBox && signer.Covers(scope) &&
		ed25519.Verify(signer.SealKey, s.message(scope), s[atSignature:])
}
