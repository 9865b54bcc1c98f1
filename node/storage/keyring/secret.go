package keyring

import (
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"runtime/debug"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/passhash"
	"github.com/vungxa/vungxa/node"
)

// Kind is the type of secret that opens a key slot. The numbers are those of FORMAT.md.
type Kind uint8

// The kinds of key slot. A slot of an unknown kind is from a later release: it is kept and shown, but opens nothing.
const (
	Password    Kind = 1 // what an officer types, through argon2id
	KeyFile     Kind = 2 // a file kept elsewhere, such as on a token or USB drive
	Environment Kind = 3 // a variable, or a credential that systemd hands over
	Beside      Kind = 4 // a key in the slot itself: opens for everyone who has the disk
	Sheet       Kind = 5 // the code on a printed recovery sheet
	Escrow      Kind = 6 // an answer from the province's key
	OfficeSheet Kind = 7 // an answer that the main machine works out from the office's recovery sheet
	Shared      Kind = 8 // an office's shared passwords and slips, through a file beside the key file

	// Opened is no kind of slot. It is the data key itself, which a process hands on in memory; see [Ring.Secret].
	Opened Kind = 255
)

var kindNames = map[Kind]string{
	Password: "password", KeyFile: "key-file", Environment: "environment", Beside: "none",
	Sheet: "recovery-sheet", Escrow: "province", OfficeSheet: "office-sheet", Shared: "shared-passwords",
}

// String is the kind as commands and the HTTP interface call it.
func (k Kind) String() string {
	if name, ok := kindNames[k]; ok {
		return name
	}
	return fmt.Sprintf("unknown-%d", uint8(k))
}

// Secret is a password or key that opens key slots of its kind. One of kind Beside is empty.
type Secret struct {
	Kind     Kind
	password string
	name     string // of whoever has typed the password, if that is known
	key      [KeySize]byte

	recipient [pointSize]byte // of a Sheet, Escrow or OfficeSheet slot
	subject   Subject         // of an Escrow or OfficeSheet slot
	ephemeral [pointSize]byte // of the OfficeSheet slot that key answers; see [Ring.ByOfficeCode]

	store  [16]byte // that an Opened key belongs to
	number uint64   // of an Opened key
}

// The minimum length of a password in characters, and its maximum length in bytes.
const (
	MinPassword = 8
	MaxPassword = 256
)

// PasswordSecret validates a new password and returns its secret. It normalizes to NFC, because input methods differ in
// how they compose Vietnamese letters.
func PasswordSecret(password string) (Secret, error) {
	password = norm.NFC.String(password)
	if n := utf8.RuneCountInString(password); !utf8.ValidString(password) || n < MinPassword || len(password) > MaxPassword {
		return Secret{}, node.Errorf(node.Invalid,
			"Mật khẩu của kho cần ít nhất %d ký tự và tối đa %d byte.",
			"a password of the store has at least %d characters and at most %d bytes", MinPassword, MaxPassword)
	}
	return Secret{Kind: Password, password: password}, nil
}

// TypedPassword returns the secret for a password entered to open a slot. It doesn't validate it: one that is too short
// is simply wrong.
func TypedPassword(password string) Secret {
	return Secret{Kind: Password, password: norm.NFC.String(password)}
}

// BesideSecret returns the empty secret, which opens slots whose key is stored beside the data.
func BesideSecret() Secret { return Secret{Kind: Beside} }

const keyPrefix = "vungxa-key-1 "

// NewKeyText generates a random key for a key file or an environment variable, as a prefix and 64 hexadecimal digits.
func NewKeyText(rand io.Reader) (string, error) {
	var key [KeySize]byte
	if _, err := io.ReadFull(rand, key[:]); err != nil {
		return "", fmt.Errorf("draw a key: %w", err)
	}
	return keyPrefix + hex.EncodeToString(key[:]), nil
}

// KeySecret reads what NewKeyText wrote, for KeyFile and Environment slots. White
// space around it doesn't count.
func KeySecret(kind Kind, text string) (Secret, error) {
	s := Secret{Kind: kind}
	digits, ok := strings.CutPrefix(strings.TrimSpace(text), keyPrefix)
	b, err := hex.DecodeString(digits)
	if !ok || err != nil || len(b) != KeySize {
		return s, node.Errorf(node.Invalid,
			"Khóa không đúng dạng: cần %q rồi 64 chữ số thập lục phân, như lệnh `vungxa keys add` ghi ra.",
			"this isn't a key: a key is %q and 64 hexadecimal digits, as `vungxa keys add` writes it", keyPrefix)
	}
	s.key = [KeySize]byte(b)
	return s, nil
}

// String returns only the secret's kind, so that secrets never appear in logs.
func (s Secret) String() string { return "keyring.Secret{" + s.Kind.String() + "}" }

// GoString returns only the secret's kind, so that %#v never prints secrets.
func (s Secret) GoString() string { return s.String() }

// params are a slot's parameters for deriving its wrapping key from the secret.
type params struct {
	_         struct{} `cbor:",toarray"`
	Salt      [16]byte
	MemoryKiB uint32 // argon2id; 0 for other kinds
	Passes    uint32
	Lanes     uint8
	Key       []byte // of a Beside slot the secret itself, of a slot for a recipient a recipientSlot; else empty
}

// The password-hashing cost of a new slot, and the highest cost that a key file may ask for. More is refused before any
// memory is allocated, since anyone may have written the file.
const (
	memoryKiB    = 64 << 10
	passes       = 3
	memoryKiBMax = 256 << 10
	passesMax    = 16
	lanesMax     = 8
)

// check reports whether the parameters are within the limits for a kind of slot.
func (p params) check(kind Kind) bool {
	switch kind {
	case Password:
		return p.Lanes >= 1 && p.Lanes <= lanesMax && p.MemoryKiB >= 8*uint32(p.Lanes) && p.MemoryKiB <= memoryKiBMax &&
			p.Passes >= 1 && p.Passes <= passesMax && len(p.Key) == 0
	case Beside:
		return len(p.Key) == KeySize && p.MemoryKiB == 0 && p.Passes == 0 && p.Lanes == 0
	case Sheet, Escrow, OfficeSheet, Shared:
		tags := len(p.Key) - recipientHead
		return (tags == tagSize || tags == 2*tagSize) && p.MemoryKiB == 0 && p.Passes == 0 && p.Lanes == 0
	}
	if kindNames[kind] == "" {
		return len(p.Key) <= blobMax // a later program's
	}
	return len(p.Key) == 0 && p.MemoryKiB == 0 && p.Passes == 0 && p.Lanes == 0
}

func newParams(s Secret, rand io.Reader) (p params, err error) {
	if _, err := io.ReadFull(rand, p.Salt[:]); err != nil {
		return p, fmt.Errorf("draw a salt: %w", err)
	}
	p.Key = []byte{}
	switch s.Kind {
	case Password:
		p.MemoryKiB, p.Passes, p.Lanes = memoryKiB, passes, 1
	case Beside:
		p.Key = make([]byte, KeySize)
		if _, err := io.ReadFull(rand, p.Key); err != nil {
			return p, fmt.Errorf("draw a key: %w", err)
		}
	}
	return p, nil
}

// wrappingKey derives from the secret the key that encrypts the data key in a slot. p must have passed its check.
func (s Secret) wrappingKey(p params) ([]byte, error) {
	secret := s.key[:]
	switch s.Kind {
	case Password:
		// Return the 64 MiB to the system at once: the long-running node needs less.
		defer debug.FreeOSMemory()
		secret = passhash.Key([]byte(s.password), p.Salt[:], p.Passes, p.MemoryKiB, p.Lanes, KeySize)
	case Beside:
		secret = p.Key
	case Sheet, Shared:
		slot := recipientOf(p)
		answer, err := slot.answer(x25519(s.key[:]), slot.ephemeral)
		if err != nil {
			return nil, err
		}
		secret = answer
	case Escrow, OfficeSheet:
		secret = s.key[:answerSize]
	}
	return expand(secret, p)
}

func expand(secret []byte, p params) ([]byte, error) {
	return hkdf.Key(sha256.New, secret, p.Salt[:], "vungxa key slot 1", KeySize)
}
