package keyring

import (
	"bytes"
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/sha512"
	"errors"
	"fmt"
	"io"
	"math/big"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// The slots of a recovery sheet and of a province wrap the data key for an X25519 public key, the recipient. The
// private key lies in a safe or at the province, so it isn't needed to make such a slot, or to give it a new data key.
//
// Such a slot opens with a short answer, which is derived from the recipient's private key and the slot's ephemeral
// public key. A sheet is the private key, so the answer is worked out on the spot. A province is sent the ephemeral key
// as a request, and sends back the answer for that one slot.

const (
	pointSize   = 32
	subjectSize = 8
	tagSize     = 16
	answerSize  = 16
)

// Subject names the machine that a slot belongs to. An answer is valid only for the subject in its request.
type Subject [subjectSize]byte

// recipientSlot holds the public-key parameters (params.Key) of a slot that a recovery sheet or the province opens.
type recipientSlot struct {
	recipient, ephemeral [pointSize]byte
	subject              Subject
	tags                 []byte // one for each data key, to show that the slot was made by someone who had that key
}

const recipientHead = 2*pointSize + subjectSize

func (k Kind) hasRecipient() bool {
	return k == Sheet || k == Escrow || k == OfficeSheet || k == Shared
}

func (s recipientSlot) head() []byte {
	return slices.Concat(s.recipient[:], s.ephemeral[:], s.subject[:])
}

// recipientOf decodes the public-key parameters of a recovery slot. p must have passed its check.
func recipientOf(p params) recipientSlot {
	return recipientSlot{
		recipient: [pointSize]byte(p.Key), ephemeral: [pointSize]byte(p.Key[pointSize:]),
		subject: Subject(p.Key[2*pointSize:]), tags: p.Key[recipientHead:],
	}
}

func (s recipientSlot) tag(keys Keys) []byte {
	key := keys.Derive("key slot recipient")
	mac := hmac.New(sha256.New, key[:])
	mac.Write(s.head())
	return mac.Sum(nil)[:tagSize]
}

// answer derives the secret that opens a recovery slot, by X25519 from one side's private and the other's public key.
func (s recipientSlot) answer(private *ecdh.PrivateKey, other [pointSize]byte) ([]byte, error) {
	public, err := ecdh.X25519().NewPublicKey(other[:])
	if err != nil {
		return nil, err
	}
	shared, err := private.ECDH(public)
	if err != nil {
		return nil, errSecret // The point has a low order, which no key of ours has.
	}
	return hkdf.Key(sha256.New, shared, s.head(), "vungxa recovery answer 1", answerSize)
}

func x25519(scalar []byte) *ecdh.PrivateKey {
	key, err := ecdh.X25519().NewPrivateKey(scalar[:pointSize])
	if err != nil {
		panic("keyring: " + err.Error()) // Any 32 bytes are a key.
	}
	return key
}

// addRecipient fills in p for a new slot that the secret's recovery sheet or province can open, with a tag for each of
// keys, and returns the slot's wrapping key.
func addRecipient(p *params, s Secret, keys []Keys, rand io.Reader) ([]byte, error) {
	scalar := make([]byte, pointSize)
	if _, err := io.ReadFull(rand, scalar); err != nil {
		return nil, fmt.Errorf("draw an ephemeral key: %w", err)
	}
	ephemeral := x25519(scalar)
	slot := recipientSlot{
		recipient: s.recipient, ephemeral: [pointSize]byte(ephemeral.PublicKey().Bytes()), subject: s.subject,
	}
	answer, err := slot.answer(ephemeral, s.recipient)
	if err != nil {
		return nil, fmt.Errorf("wrap the data key for a recipient: %w", err)
	}
	if s.ephemeral != [pointSize]byte{} {
		slot.ephemeral, answer = s.ephemeral, s.key[:answerSize]
	}
	p.Key = slot.head()
	for _, k := range keys {
		p.Key = append(p.Key, slot.tag(k)...)
	}
	return expand(answer, *p)
}

// recipient returns the secret from which a slot can be made again, if it is for a recipient and was made with the
// ring's data key. Without that check, someone who added a slot to the file would be given the next data key.
func (r *Ring) recipient(b *block) (Secret, bool) {
	if !b.Kind.hasRecipient() {
		return Secret{}, false
	}
	slot := recipientOf(b.Params)
	for tag := range slices.Chunk(slot.tags, tagSize) {
		if hmac.Equal(tag, slot.tag(r.Keys())) {
			return Secret{Kind: b.Kind, recipient: slot.recipient, subject: slot.subject}, true
		}
	}
	return Secret{}, false
}

// Recipient returns the public half of the secret of a sheet's or a province's slot. It can be given to [Ring.Add],
// and compared with [Secret.SameRecipient], but it opens nothing.
func (r *Ring) Recipient(slot int) (Secret, bool) {
	for _, b := range r.file.slots {
		if int(b.Slot) == slot {
			return r.recipient(b)
		}
	}
	return Secret{}, false
}

// SameRecipient reports whether two secrets are of the same sheet, or of the same province and subject.
func (s Secret) SameRecipient(other Secret) bool {
	return s.Kind.hasRecipient() && s.Kind == other.Kind && s.recipient == other.recipient && s.subject == other.subject
}

// NewSheet generates the code of a recovery sheet: eight groups of six digits, which hold 128 bits.
func NewSheet(rand io.Reader) (string, error) {
	code := make([]byte, answerSize)
	if _, err := io.ReadFull(rand, code); err != nil {
		return "", fmt.Errorf("draw a recovery code: %w", err)
	}
	return formatDigits(code), nil
}

// SheetSecret reads the code of a recovery sheet as a person has typed it.
func SheetSecret(typed string) (Secret, error) {
	code, err := parseDigits(typed, answerSize)
	if err != nil {
		return Secret{}, err
	}
	scalar, err := hkdf.Key(sha256.New, code, nil, "vungxa recovery sheet 1", pointSize)
	if err != nil {
		return Secret{}, err
	}
	public := x25519(scalar).PublicKey().Bytes()
	return Secret{Kind: Sheet, key: [KeySize]byte(scalar), recipient: [pointSize]byte(public)}, nil
}

// RecoverySecrets reads a code that is a sheet's, or the answer of a province or a main machine. They look alike.
func RecoverySecrets(typed string) ([]Secret, error) {
	sheet, err := SheetSecret(typed)
	if err != nil {
		return nil, err
	}
	code, err := parseDigits(typed, answerSize)
	answer := Secret{Kind: Escrow}
	copy(answer.key[:], code)
	return []Secret{sheet, answer, {Kind: OfficeSheet, key: answer.key}}, err
}

// EscrowTo returns the secret from which a machine's slot for its province is made. It opens nothing.
func EscrowTo(province ed25519.PublicKey, machine Subject) (Secret, error) {
	// RFC 7748, section 4.1, maps an Edwards point to a Montgomery one by u = (1 + y) / (1 - y).
	// Keys are little-endian.
	if len(province) != pointSize {
		return Secret{}, errors.New("the province's key isn't an Ed25519 key")
	}
	one := big.NewInt(1)
	prime := new(big.Int).Sub(new(big.Int).Lsh(one, 255), big.NewInt(19))
	encoded := bytes.Clone(province)
	slices.Reverse(encoded)
	encoded[0] &= 0x7f // This bit is the sign of x.
	y := new(big.Int).SetBytes(encoded)
	u := new(big.Int).Sub(one, y)
	if u.ModInverse(u.Mod(u, prime), prime) == nil {
		return Secret{}, errors.New("the province's key is the neutral point")
	}
	u.Mul(u, y.Add(y, one)).Mod(u, prime).FillBytes(encoded)
	slices.Reverse(encoded)
	return Secret{Kind: Escrow, recipient: [pointSize]byte(encoded), subject: machine}, nil
}

// EscrowRequest returns the digits that a province needs to open the key file in a directory, or "" if the file has no
// slot for a province. They are no secret.
func EscrowRequest(dir string) (string, error) { return request(dir, Escrow) }

func request(dir string, kind Kind) (string, error) {
	f, err := readFile(dir)
	if err != nil {
		return "", err
	}
	for _, b := range f.slots {
		if b.Kind != kind {
			continue
		}
		if slot := recipientOf(b.Params); kind == Escrow || slot.subject != (Subject{}) {
			return formatDigits(slices.Concat(slot.subject[:], slot.ephemeral[:])), nil
		}
	}
	return "", nil
}

// AnswerEscrow answers a request with the province's key, and returns the machine that the answer opens.
func AnswerEscrow(province ed25519.PrivateKey, request string) (answer string, machine Subject, err error) {
	scalar := sha512.Sum512(province.Seed()) // RFC 8032, section 5.1.5
	return answerRequest(x25519(scalar[:]), request)
}

var errNoRequest = node.Errorf(node.Invalid, "Đây không phải mã yêu cầu của một máy.",
	"these digits aren't a machine's request")

func answerRequest(private *ecdh.PrivateKey, request string) (answer string, machine Subject, err error) {
	b, err := parseDigits(request, subjectSize+pointSize)
	if err != nil {
		return "", machine, err
	}
	slot := recipientSlot{
		recipient: [pointSize]byte(private.PublicKey().Bytes()), ephemeral: [pointSize]byte(b[subjectSize:]),
		subject: Subject(b),
	}
	code, err := slot.answer(private, slot.ephemeral)
	if err != nil {
		return "", machine, errNoRequest
	}
	return formatDigits(code), slot.subject, nil
}
