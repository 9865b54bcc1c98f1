package join

import (
	"crypto/ecdh"
	"crypto/hpke"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/typable"
	"github.com/vungxa/vungxa/sync/identity"
)

// SharedFormat is the format of a [MachineRequest] whose sender can use an [Access]. It is then also that of the
// [Office] message of an office that shares its access, whose answer has one.
const SharedFormat = 3

// NewSharedRequest is like [NewMachineRequest], in SharedFormat. An older office takes it like any other request.
func NewSharedRequest(k identity.Keys, name string) (MachineRequest, error) {
	return newRequest(k, name, SharedFormat)
}

// NewPracticeRequest is like [NewSharedRequest], for a machine that joins only a practice office.
func NewPracticeRequest(k identity.Keys, name string) (MachineRequest, error) {
	return newRequest(k, name, SharedFormat|PracticeFlag)
}

// Access is what protects a new machine in an office that has one recovery sheet and shared passwords.
type Access struct {
	_           struct{} `cbor:",toarray"`
	SheetKey    [32]byte // the public key of the office's sheet
	SheetDay    string   // when it was printed
	Credentials []byte   // the officers'; this package doesn't interpret them
}

const accessInfo = "vungxa join access 1"

// AddAccess appends an Access to the answer's Others. It is encrypted to the machine's HPKE key, because an answer on a
// USB drive can be read by anyone.
func (a *MachineAnswer) AddAccess(access Access, to *ecdh.PublicKey) error {
	plain, err := wire.Marshal(access)
	if err != nil {
		return err
	}
	public, err := hpke.NewDHKEMPublicKey(to)
	if err != nil {
		return err
	}
	sealed, err := hpke.Seal(public, hpke.HKDFSHA256(), hpke.ChaCha20Poly1305(), []byte(accessInfo), plain)
	a.Others = append(a.Others, sealed)
	return err
}

// TakeAccess removes the Access from an answer in SharedFormat, and decrypts it with the machine's HPKE key.
func (a *MachineAnswer) TakeAccess(key *ecdh.PrivateKey) (access Access, err error) {
	last := len(a.Others) - 1
	if last < 0 {
		return access, errors.New("the office's answer lacks its access")
	}
	private, err := hpke.NewDHKEMPrivateKey(key)
	if err != nil {
		return access, err
	}
	plain, err := hpke.Open(private, hpke.HKDFSHA256(), hpke.ChaCha20Poly1305(), []byte(accessInfo), a.Others[last])
	if err != nil {
		return access, fmt.Errorf("decrypt the office's access: %w", err)
	}
	a.Others = a.Others[:last]
	err = wire.Unmarshal(plain, MaxItem, &access)
	return access, err
}

// NewCheckedCode generates a Long code whose last letter checks the others, for a machine to show. It has 87 bits.
func NewCheckedCode(rand io.Reader) (string, error) {
	for {
		drawn, err := typable.Draw(rand, letters, Long-1)
		if err != nil {
			return "", err
		}
		if code := drawn + string(checkLetter(drawn)); typable.Is(code) {
			return spaced(code), nil
		}
	}
}

// ParseCheckedCode is like [ParseCode], for a code from NewCheckedCode. It always notices one wrong letter, and two
// letters that have changed places.
func ParseCheckedCode(text string) (Code, error) {
	typed, err := plain(text, Long)
	if err != nil {
		return Code{}, err
	}
	if checkLetter(typed[:Long-1]) != typed[Long-1] {
		return Code{}, fmt.Errorf("%w: a letter is wrong", ErrMistyped)
	}
	return ParseCode(typed)
}

// checkLetter weighs each letter by its place. The alphabet's length is a prime, so no single mistake cancels out.
func checkLetter(code string) byte {
	sum := 0
	for i := range len(code) {
		sum += (i + 1) * strings.IndexByte(letters, code[i])
	}
	return letters[sum%len(letters)]
}
