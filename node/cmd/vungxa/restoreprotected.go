package main

import (
	"context"
	"crypto/rand"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// newSlot is a slot that a restored node gets besides its first one.
type newSlot struct {
	secret keyring.Secret
	label  string
}

// planProtected completes the request to restore a protected node. The new node opens with the secret that has opened
// the key file beside the backups, and with the same recovery sheet. If --identity, --keys or the province has opened
// the backup, the sheet counts as lost, and a new one is made.
func (r restoreCmd) planProtected(
	ctx context.Context, ask *asker, order *recovery.RestoreOrder,
) (more []newSlot, err error) {
	order.Secret = keyring.Secret{}
	if order.Who != nil {
		// Any officer's password opens --keys, and a new sheet would let her run every command on the restored node.
		if r.Identity == "" && !daemon.IsRecoveryCode(r.Keys, ask.console.typedPassword) {
			err = node.Errorf(node.Forbidden,
				"Với máy đã được bảo vệ, --keys cần mã trên tờ khôi phục. Để dùng mật khẩu, hãy bỏ --keys: "+
					"khi đó thư mục sao lưu phải có tệp keys.",
				"for a protected machine, --keys needs the recovery sheet's code; to use a password, leave --keys "+
					"out, which needs the file keys in the directory of backups")
		}
	} else {
		more, err = r.openKeyFile(ask, order)
	}
	if err == nil && order.Secret.Kind == 0 {
		order.Label = protection.SheetLabel(time.Now())
		order.Secret, err = ask.console.typeSheetBack(r.JSON)
	}
	if err != nil || !r.NewPassword {
		return more, err
	}
	password, err := newRestoredPassword(ctx, ask, *order)
	return append(more, newSlot{secret: password}), err
}

// openKeysBeside asks for what opens the copy of a protected machine's key file that lies beside its backups.
func (u unlock) openKeysBeside(ask *asker, backups string, asJSON bool) (*keyring.Ring, []keyring.Secret, error) {
	if request, _ := keyring.EscrowRequest(backups); request != "" && !asJSON { // A damaged file is reported below.
		ask.console.warn("Nếu mất cả mật khẩu lẫn tờ khôi phục, hãy gửi tỉnh mã yêu cầu này:\n%s",
			"If both the passwords and the recovery sheet are lost, send the province this request:\n%s", request)
	}
	if !asJSON {
		ask.console.showOfficeRequest(backups)
	}
	secrets, err := u.secrets(ask, backups)
	if err != nil {
		return nil, nil, err
	}
	ring, err := keyring.ReadOnly(backups, secrets...)
	return ring, secrets, err
}

func (r restoreCmd) openKeyFile(ask *asker, order *recovery.RestoreOrder) (more []newSlot, err error) {
	ring, secrets, err := r.openKeysBeside(ask, r.From, r.JSON)
	if err != nil {
		return nil, err
	}
	order.Who = []age.Identity{backup.Own(ring.Keys())}
	if code, ok := ring.ByOfficeCode(secrets...); ok {
		secrets = []keyring.Secret{code}
	}
	return carrySlots(ring, secrets, order)
}

// carrySlots makes the first secret that opens a ring the order's, and returns the other slots that the new node can
// have: those of the other secrets that were given, and those that need only a public key.
func carrySlots(
	ring *keyring.Ring, secrets []keyring.Secret, order *recovery.RestoreOrder,
) (more []newSlot, err error) {
	first, given := 0, map[int]keyring.Secret{}
	for _, secret := range secrets {
		opened, err := ring.SlotOf(secret)
		switch {
		case err != nil:
			return nil, err
		case opened == 0:
		case first != 0:
			given[opened] = secret
		case secret.Kind == keyring.Escrow:
			return nil, nil
		default:
			first, order.Secret = opened, secret
		}
	}
	for _, slot := range ring.Protection().Slots {
		if recipient, ok := ring.Recipient(slot.Number); slot.Number == first {
			order.Label = slot.Label
		} else if ok {
			more = append(more, newSlot{recipient, slot.Label})
		} else if secret, ok := given[slot.Number]; ok {
			more = append(more, newSlot{secret, slot.Label})
		}
	}
	return more, nil
}

func addSlots(dir string, first keyring.Secret, more []newSlot) error {
	if len(more) == 0 {
		return nil
	}
	ring, err := keyring.Open(dir, rand.Reader, first)
	for _, slot := range more {
		if err == nil {
			_, err = ring.Add(slot.secret, slot.label)
		}
	}
	return err
}
