package keyring

import (
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// An office sheet is the recovery sheet of an office's main machine, from which a second key is derived. Each other
// machine has a slot for that key, which opens with an answer like a province's slot, and never with the sheet itself.
// The main machine has such a slot too, without a subject. It is never answered, and only records the public key.

// OfficeKey is the public key of an office sheet.
type OfficeKey [pointSize]byte

func officePrivate(sheet Secret) (*ecdh.PrivateKey, error) {
	if sheet.Kind != Sheet || sheet.key == [KeySize]byte{} {
		return nil, errors.New("an office's key is derived from a recovery sheet that was typed")
	}
	scalar, err := hkdf.Key(sha256.New, sheet.key[:], nil, "vungxa office sheet 1", pointSize)
	if err != nil {
		return nil, err
	}
	return x25519(scalar), nil
}

// OfficeKeyOf returns the key that a typed sheet has as an office sheet.
func OfficeKeyOf(sheet Secret) (OfficeKey, error) {
	private, err := officePrivate(sheet)
	if err != nil {
		return OfficeKey{}, err
	}
	return OfficeKey(private.PublicKey().Bytes()), nil
}

// For returns the secret from which a machine's slot for the office sheet is made. It opens nothing.
func (k OfficeKey) For(machine Subject) Secret {
	return Secret{Kind: OfficeSheet, recipient: k, subject: machine}
}

// OfficeKey returns the key of the slot for an office sheet, if there is one that was made with the ring's data key.
func (r *Ring) OfficeKey() (OfficeKey, bool) {
	for _, b := range r.file.slots {
		if secret, ok := r.recipient(b); ok && b.Kind == OfficeSheet {
			return secret.recipient, true
		}
	}
	return OfficeKey{}, false
}

// SetOfficeSheet makes a sheet the main machine's own and its office's, in place of the former ones and in one step.
func (r *Ring) SetOfficeSheet(sheet Secret, label string) error {
	key, err := OfficeKeyOf(sheet)
	if err != nil {
		return err
	}
	return r.change(func(slots []*block) ([]*block, error) {
		used := r.file.mask
		slots = slices.DeleteFunc(slots, func(b *block) bool {
			former := b.Kind == Sheet || b.Kind == OfficeSheet
			if former {
				used &^= 1 << (b.Slot - 1)
			}
			return former
		})
		for _, secret := range []Secret{sheet, key.For(Subject{})} {
			number := lowestFree(used)
			if number == 0 {
				return nil, errFull
			}
			added, err := r.newSlot(number, secret, label)
			if err != nil {
				return nil, err
			}
			slots, used = append(slots, added), used|1<<(number-1)
		}
		slices.SortFunc(slots, func(a, b *block) int { return int(a.Slot) - int(b.Slot) })
		return slots, nil
	})
}

// OfficeRequest returns the digits that the main machine needs to open the key file in a directory. They are no secret.
// It returns "" if the file has no slot for an office sheet, or is the main machine's own.
func OfficeRequest(dir string) (string, error) { return request(dir, OfficeSheet) }

// AnswerOffice answers a request with an office sheet, and returns the machine that the answer opens.
func AnswerOffice(sheet Secret, request string) (answer string, machine Subject, err error) {
	private, err := officePrivate(sheet)
	if err != nil {
		return "", machine, err
	}
	if answer, machine, err = answerRequest(private, request); err == nil && machine == (Subject{}) {
		return "", machine, errNoRequest
	}
	return answer, machine, err
}

// ByOfficeCode returns the secret that opens the slot for the office sheet, if it is among the secrets. A slot that is
// made from the result, in any key file, opens with the same code.
func (r *Ring) ByOfficeCode(secrets ...Secret) (Secret, bool) {
	for _, b := range r.file.slots {
		if b.Kind != OfficeSheet {
			continue
		}
		if code, _ := b.opensWith(secrets); code != nil { // An error means that it doesn't open the slot.
			slot := recipientOf(b.Params)
			code.recipient, code.subject, code.ephemeral = slot.recipient, slot.subject, slot.ephemeral
			return *code, true
		}
	}
	return Secret{}, false
}

var errNotOfficeCode = node.Errorf(node.Unauthenticated,
	"Mã này không mở được máy này. Hãy xin mã cho đúng máy này ở máy chính; mỗi mã chỉ dùng được một lần. "+
		"Nếu bạn vừa gõ tờ khôi phục của văn phòng ở đây, hãy in tờ mới trên máy chính.",
	"this code doesn't open this machine. Get one for it on the main machine; each works once. If you have just "+
		"typed the office's recovery sheet here, print a new one on the main machine")
