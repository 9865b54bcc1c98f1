package join

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// MachineFormat is the version of the messages with which a machine joins an office.
const MachineFormat = 1

// ProtectedFormat replaces MachineFormat in the [Office] message of an office whose new machines must be protected. A
// program that can't protect a machine then refuses to join over the network.
const ProtectedFormat = 2

// PracticeFlag is added to the format in the [Office] message of a practice office, and in the [MachineRequest] of a
// machine that joins no other. A program from before 1.4.0 refuses both.
const PracticeFlag = 16

// MachineRequest asks an office to certify a machine: its name and its public keys, signed with
// the two that can sign.
type MachineRequest struct {
	_         struct{} `cbor:",toarray"`
	Format    uint64
	Name      string // what people call the machine
	Seal      []byte
	Peer      []byte
	Noise     []byte
	HPKE      []byte
	SealProof []byte
	PeerProof []byte
}

// NewMachineRequest returns the signed request for the device that has these keys.
func NewMachineRequest(k identity.Keys, name string) (r MachineRequest, err error) {
	return newRequest(k, name, MachineFormat)
}

func newRequest(k identity.Keys, name string, format uint64) (MachineRequest, error) {
	r := MachineRequest{
		Format: format, Name: name, Seal: identity.Public(k.Seal), Peer: identity.Public(k.Peer),
		Noise: k.Noise.PublicKey().Bytes(), HPKE: k.HPKE.PublicKey().Bytes(),
	}
	signed, err := r.signed()
	r.SealProof, r.PeerProof = ed25519.Sign(k.Seal, signed), ed25519.Sign(k.Peer, signed)
	return r, err
}

// signed returns the encoding of the request without its proofs, which the machine signs with its seal and peer keys.
func (r *MachineRequest) signed() ([]byte, error) {
	purpose := "vungxa machine request"
	if r.IsPractice() { // An older office ignores the format, but then finds the proofs wrong.
		purpose = "vungxa practice machine request"
	}
	return wire.Marshal([]any{purpose, r.Format, r.Name, r.Seal, r.Peer, r.Noise, r.HPKE})
}

// IsPractice reports whether the machine joins only a practice office.
func (r *MachineRequest) IsPractice() bool { return r.Format&PracticeFlag != 0 }

// Claims verifies the request's signatures, and returns certificate claims with the machine's name and keys.
func (r *MachineRequest) Claims() (c identity.Claims, err error) {
	signed, err := r.signed()
	if err != nil {
		return c, err
	}
	if len(r.Seal) != ed25519.PublicKeySize || len(r.Peer) != ed25519.PublicKeySize ||
		!ed25519.Verify(r.Seal, signed, r.SealProof) || !ed25519.Verify(r.Peer, signed, r.PeerProof) {
		return c, errors.New("the machine doesn't prove its keys")
	}
	c = identity.Claims{Name: r.Name, SealKey: r.Seal, PeerKey: r.Peer, Device: identity.DeviceOf(r.Seal)}
	if c.NoiseKey, err = ecdh.X25519().NewPublicKey(r.Noise); err != nil {
		return c, fmt.Errorf("the machine's key for the thin link: %w", err)
	}
	if c.HPKEKey, err = ecdh.X25519().NewPublicKey(r.HPKE); err != nil {
		return c, fmt.Errorf("the machine's key for bundles: %w", err)
	}
	return c, nil
}

// Office describes the office to a joining machine, before anyone has confirmed.
type Office struct {
	_         struct{} `cbor:",toarray"`
	Format    uint64
	NowMS     int64  // by the sender's clock
	Authority []byte // the office's public key
	Commune   string // its code in the national list
	Name      string // of the commune
}

// IsPractice reports whether the office is for practice.
func (o Office) IsPractice() bool { return o.Format&PracticeFlag != 0 }

// BaseFormat returns the format without [PracticeFlag], which says how a new machine is protected.
func (o Office) BaseFormat() uint64 { return o.Format &^ PracticeFlag }

// MachineAnswer is the office's final reply to a MachineRequest: the machine's certificate, or a refusal.
type MachineAnswer struct {
	_           struct{} `cbor:",toarray"`
	Refused     uint64   // a Refused constant; 0 if the other fields are set
	Office      Office
	Certificate []byte   // the machine's
	Others      [][]byte // certificates of the office's machines, the sender's first; see also AddAccess
	Port        uint64   // the port on which the sender listens
	Entries     uint64   // how many entries the machine will receive
}

// Welcome is the office's first reply to a MachineRequest over the network.
type Welcome struct {
	_        struct{} `cbor:",toarray"`
	Refused  uint64   // a Refused constant; 0 to continue
	Admitted bool     // already confirmed before the connection broke, so the MachineAnswer follows at once
	Office   Office
}

// Agreed tells the office whether the person at the new machine confirmed the words. The office's machine waits for it
// before answering.
type Agreed struct {
	_    struct{} `cbor:",toarray"`
	Same bool
}

// Reasons to refuse a machine.
const (
	RefusedUsed      = 1 // another machine has joined by this code
	RefusedBusy      = 2 // another one is just being compared
	RefusedDifferent = 3 // the person at the office's machine says that the words differ
	RefusedFailed    = 4 // the office's machine failed, and shows the reason itself
)
