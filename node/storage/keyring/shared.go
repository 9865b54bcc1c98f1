package keyring

import (
	"bytes"
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/passhash"
	"github.com/vungxa/vungxa/internal/typable"
	"github.com/vungxa/vungxa/node"
)

// An office has more officers than a key file has slots. So one slot is made for a random X25519 key, and a file beside
// the key file has that key's private half encrypted to each of their passwords. Only public keys are needed to write
// it, so a password opens a machine on which it was never typed.

const (
	sharedFile, sharedCopy = "keys.shared", "keys.shared.copy"
	sharedMagic            = "VXS1"
	sharedHead             = len(sharedMagic) + 2*pointSize
	holderHead             = 1 + 2 + 16 + pointSize // the kind, the hints, the salt and the public key
	holderSize             = holderHead + pointSize

	// sharedLabel begins like that of an officer's own slot, which a node restored with such a password gets.
	sharedLabel = "officer passwords"

	slipAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
	slipSymbols  = 17
)

var errReplacesShared = node.Errorf(node.Conflict,
	"Đây là cách mở của mọi mật khẩu chung. Hãy đổi mật khẩu chung trên trang, ở mục Đổi mật khẩu.",
	"this slot serves all shared passwords; change yours on the page, with Change password")

// PasswordKeys are the private keys that a shared password or a slip's code stands for.
type PasswordKeys struct {
	Unlock *ecdh.PrivateKey
	Sign   ed25519.PrivateKey
}

// KeysOfPassword derives the keys of a shared password. It costs one argon2id.
func KeysOfPassword(password string, salt [16]byte) PasswordKeys {
	defer debug.FreeOSMemory()
	return passwordKeys(passhash.Key([]byte(norm.NFC.String(password)), salt[:], passes, memoryKiB, 1, KeySize), salt)
}

// NewSlipCode generates the code of a slip: 17 typable symbols in four groups, which hold 80 bits.
func NewSlipCode(rand io.Reader) (string, error) {
	b, err := typable.Draw(rand, slipAlphabet, slipSymbols)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%s-%s-%s-%s", b[:4], b[4:8], b[8:12], b[12:]), nil
}

// slipAsMeant corrects the usual mistakes in a code that is copied by hand.
var slipAsMeant = strings.NewReplacer("-", "", " ", "", "O", "0", "I", "1", "L", "1")

// KeysOfSlip derives the keys of a slip's code as it was typed. The code is random, so it needs no slow hash.
func KeysOfSlip(typed string, salt [16]byte) PasswordKeys {
	return passwordKeys([]byte(slipAsMeant.Replace(strings.ToUpper(typed))), salt)
}

func passwordKeys(secret []byte, salt [16]byte) PasswordKeys {
	b := mustExpand(secret, salt[:], "vungxa shared password 1", 2*KeySize)
	return PasswordKeys{Unlock: x25519(b), Sign: ed25519.NewKeyFromSeed(b[KeySize:])}
}

func mustExpand(secret, salt []byte, info string, size int) []byte {
	b, err := hkdf.Key(sha256.New, secret, salt, info, size)
	if err != nil {
		panic("keyring: " + err.Error()) // only for lengths that can't occur here
	}
	return b
}

// Public returns the public half of the key that unlocks.
func (k PasswordKeys) Public() [pointSize]byte { return [pointSize]byte(k.Unlock.PublicKey().Bytes()) }

// Holder is a shared password or a slip that opens a store.
type Holder struct {
	Names  [2]string // what its officer may type as her name; see [Secret.Of]
	IsSlip bool
	Salt   [16]byte
	Key    [pointSize]byte // see [PasswordKeys.Public]
}

// Of returns the password with the name of whoever has typed it. Of the shared passwords, only those are then tried
// that may be hers.
func (s Secret) Of(name string) Secret {
	s.name = name
	return s
}

// hint is one byte, so that it saves most tries and yet confirms no name.
func hint(salt []byte, name string) byte {
	return sha256.Sum256(append(slices.Clone(salt), name...))[0]
}

func (h Holder) head() []byte {
	head := []byte{0, hint(h.Salt[:], h.Names[0]), hint(h.Salt[:], h.Names[1])}
	if h.IsSlip {
		head[0] = 1
	}
	return slices.Concat(head, h.Salt[:], h.Key[:])
}

// holderFile is the content of the file beside the key file. It is nil where there is none.
type holderFile []byte

func (h holderFile) entries() [][]byte {
	if h == nil {
		return nil
	}
	return slices.Collect(slices.Chunk([]byte(h[sharedHead:len(h)-checkSize]), holderSize))
}

func (h holderFile) has(holders []Holder) bool {
	entries := h.entries()
	for i, holder := range holders {
		if i >= len(entries) || !bytes.HasPrefix(entries[i], holder.head()) {
			return false
		}
	}
	return len(entries) == len(holders)
}

// mask encrypts or decrypts the slot's private key for one holder.
func (h holderFile) mask(key []byte, private *ecdh.PrivateKey, public []byte) ([]byte, error) {
	other, err := ecdh.X25519().NewPublicKey(public)
	if err != nil {
		return nil, err
	}
	agreed, err := private.ECDH(other)
	if err != nil {
		return nil, err
	}
	pad := mustExpand(agreed, h[:sharedHead], "vungxa shared slot 1", pointSize)
	subtle.XORBytes(pad, pad, key)
	return pad, nil
}

// newHolderFile draws a slot's key, and encrypts it to each holder.
func newHolderFile(holders []Holder, rand io.Reader) (Secret, holderFile, error) {
	drawn := make([]byte, 2*pointSize)
	if _, err := io.ReadFull(rand, drawn); err != nil {
		return Secret{}, nil, fmt.Errorf("draw a key: %w", err)
	}
	key, ephemeral := drawn[:pointSize], x25519(drawn[pointSize:])
	secret := Secret{Kind: Shared, recipient: [pointSize]byte(x25519(key).PublicKey().Bytes())}
	h := holderFile(slices.Concat([]byte(sharedMagic), secret.recipient[:], ephemeral.PublicKey().Bytes()))
	for _, holder := range holders {
		box, err := h.mask(key, ephemeral, holder.Key[:])
		if err != nil {
			return Secret{}, nil, fmt.Errorf("encrypt a key to a shared password: %w", err)
		}
		h = append(append(h, holder.head()...), box...)
	}
	return secret, append(h, check(h)...), nil
}

// readHolders returns the copy that is whole and belongs to the key file's slot. A copy that can't be read counts as
// damaged, because the other slots must go on working.
func (f *file) readHolders(dir string) holderFile {
	for _, name := range []string{sharedFile, sharedCopy} {
		b, err := os.ReadFile(filepath.Join(dir, name))
		end := len(b) - checkSize
		if err != nil || end < sharedHead || (end-sharedHead)%holderSize != 0 || !bytes.Equal(check(b[:end]), b[end:]) {
			continue
		}
		for _, slot := range f.slots {
			if slot.Kind == Shared && bytes.HasPrefix(b, append([]byte(sharedMagic), slot.Params.Key[:pointSize]...)) {
				return b
			}
		}
	}
	return nil
}

// secretOf returns the slot's secret if a typed password is a holder's.
func (h holderFile) secretOf(typed Secret) (Secret, bool) {
	hashed := map[[16]byte]PasswordKeys{}
	for _, entry := range h.entries() {
		isSlip, hints, salt := entry[0] == 1, entry[1:3], [16]byte(entry[3:])
		if typed.name != "" && bytes.IndexByte(hints, hint(salt[:], typed.name)) < 0 {
			continue
		}
		keys, known := hashed[salt]
		if isSlip {
			keys = KeysOfSlip(typed.password, salt)
		} else if !known {
			step("hash a shared password")
			keys = KeysOfPassword(typed.password, salt)
			hashed[salt] = keys
		}
		if keys.Public() != [pointSize]byte(entry[holderHead-pointSize:]) {
			continue
		}
		if key, err := h.mask(entry[holderHead:], keys.Unlock, h[sharedHead-pointSize:sharedHead]); err == nil {
			return Secret{Kind: Shared, key: [KeySize]byte(key)}, true
		}
	}
	return Secret{}, false
}

// openIn is like open, and also tries the passwords as shared ones. It does so last, since there may be hundreds.
func (f *file) openIn(dir string, secrets []Secret) (map[uint64]Keys, error) {
	keys, err := f.open(secrets)
	if err == nil && (len(keys) == 2 || !f.rotating()) {
		return keys, nil
	}
	for _, s := range secrets {
		if s.Kind != Password {
			continue
		}
		if secret, ok := f.readHolders(dir).secretOf(s); ok {
			return f.open([]Secret{secret})
		}
	}
	return keys, err
}

// SharedKeys returns the public keys of the shared passwords and slips that open the store.
func (r *Ring) SharedKeys() (keys [][pointSize]byte) {
	for _, entry := range r.file.readHolders(r.dir).entries() {
		keys = append(keys, [pointSize]byte(entry[holderHead-pointSize:]))
	}
	return keys
}

// Share lets exactly these shared passwords and slips open the store, in one slot. A password without a name is tried
// against them in their order. If the key file is full, it takes the place of a slot for which spare returns true.
func (r *Ring) Share(holders []Holder, spare func(Slot) bool) error {
	present := r.file.readHolders(r.dir)
	at := slices.IndexFunc(r.file.slots, func(b *block) bool { return b.Kind == Shared })
	switch {
	case len(holders) == 0 && at >= 0:
		if err := r.Remove(int(r.file.slots[at].Slot)); err != nil {
			return err
		}
		fallthrough
	case len(holders) == 0:
		return errors.Join(holderFile(nil).write(drivefs.Local, r.dir, sharedFile),
			holderFile(nil).write(drivefs.Local, r.dir, sharedCopy))
	case at < 0 && r.free() == 0:
		at = slices.IndexFunc(r.file.slots, func(b *block) bool { return spare(b.describe()) })
	}
	// Each copy is replaced only while the other one fits the key file.
	if err := present.write(drivefs.Local, r.dir, sharedCopy); err != nil {
		return err
	}
	if present.has(holders) {
		if _, isOurs := r.recipient(r.file.slots[at]); isOurs {
			return present.write(drivefs.Local, r.dir, sharedFile)
		}
	}
	secret, next, err := newHolderFile(holders, r.rand)
	if err != nil {
		return err
	}
	replaced := 0
	if at >= 0 {
		replaced = int(r.file.slots[at].Slot)
	}
	return next.around(drivefs.Local, r.dir, func() error {
		return r.Swap(secret, sharedLabel, func(s Slot) bool { return s.Number == replaced })
	})
}

// around writes one copy before the key file is changed to fit it, and the other one afterwards.
func (h holderFile) around(place drivefs.Place, dir string, change func() error) error {
	if err := h.write(place, dir, sharedFile); err != nil {
		return err
	}
	if err := change(); err != nil {
		return err
	}
	return h.write(place, dir, sharedCopy)
}

// write makes one copy equal to h, unless it is already.
func (h holderFile) write(place drivefs.Place, dir, name string) error {
	path := filepath.Join(dir, name)
	there, err := place.ReadFile(path)
	switch {
	case err == nil && h != nil && bytes.Equal(there, h), h == nil && errors.Is(err, fs.ErrNotExist):
		return nil
	case h == nil:
		err = place.Remove(path)
	default:
		step("before " + name)
		sweep := func(drivefs.Step) error { return atomicfile.Sweep(path) }
		err = errors.Join(place.Do(sweep), place.WriteFile(path, h))
	}
	if err != nil {
		return fmt.Errorf("write the keys of the shared passwords: %w", err)
	}
	return nil
}
