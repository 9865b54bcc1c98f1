package protection

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// A conversion takes these steps, and may be interrupted between any two of them:
//
//  1. The marker is written. It holds a fingerprint of the old data key.
//  2. The new slots are added. The old ones still open the store.
//  3. Package recovery changes the data key, and drops the slots that need no secret. That is all or nothing.
//  4. Settle writes node.json, and removes the marker.
//
// Every start calls Settle. If the data key is still the old one, it removes the new slots instead.
const (
	fileMarker    = "protection.begun"
	purposeMarker = "protection: the data key before"

	credentialLabel = "systemd"

	// firstToOpen is the first version that is known to open every protected directory. A machine that returned to an
	// earlier one might not start.
	firstToOpen = "1.0.0"
)

// Conversion holds the secrets that will open a machine. Those that it was opened with stay too.
type Conversion struct {
	// Sheet is the machine's own, or what its slot for the office's sheet is made from.
	Sheet keyring.Secret
	// Shared makes a main machine's sheet the office's.
	Shared bool
	// Password is an administrator's, and Stamp is its stamp in package auth. Both may be empty.
	Password, Stamp string
	// Credential is the key that systemd hands to a server, or nil.
	Credential *keyring.Secret
}

// Holds reports whether a machine is protected, and nobody has since added a key that lies beside its data.
func Holds(config *datadir.Config, slots keyring.Protection) bool {
	return config.Protected && !slots.Has(keyring.Beside)
}

// MayBeLocked reports whether the node in a directory is protected, or was being converted when it stopped.
func MayBeLocked(dir string) bool {
	config, err := datadir.ReadConfig(dir)
	slots, _ := keyring.Read(dir) // Opening the node reports a key file that can't be read.
	return err == nil && (config.Protected || slots.HasSheet() || datadir.IsThere(dir, fileMarker))
}

// CheckConvertible returns the reason why the node in a directory can't be converted, if there is one.
func CheckConvertible(dir string) error {
	config, err := datadir.ReadConfig(dir)
	if err != nil {
		return err
	}
	slots, err := keyring.Read(dir)
	switch {
	case err != nil:
		return err
	case config.Demo:
		return node.Errorf(node.Conflict,
			"Bản dùng thử chỉ có dữ liệu do máy sinh. Để làm việc thật, hãy lập văn phòng trong thư mục mới.",
			"the demo has only generated data; for real work, found an office in a new directory")
	case Holds(config, slots):
		return node.Errorf(node.Conflict, "Máy này đã được bảo vệ.", "this machine is already protected")
	case updates.OnTrial(updates.OpenShelf(dir, nil)): // Reading needs no clock. A failed trial would go back.
		return node.Errorf(node.Conflict, "Máy đang chạy thử bản cập nhật. Hãy để máy chạy thêm mười phút rồi thử lại.",
			"an update is on trial; let the node run for ten minutes, and try again")
	}
	return nil
}

// Convert protects a node whose directory is locked and whose store is closed. The disk needs room for a second copy of
// the node. After an error the node is either as it was or protected, and its next start finds out which.
func Convert(ctx context.Context, n *recovery.Node, c Conversion) error {
	if err := CheckConvertible(n.Dir); err != nil {
		return err
	}
	if err := updates.OpenShelf(n.Dir, n.Now).CloseWayBack(firstToOpen); err != nil {
		return fmt.Errorf("begin to protect the node: %w", err)
	}
	if err := atomicfile.WriteFile(filepath.Join(n.Dir, fileMarker), fingerprint(n.Ring)); err != nil {
		return fmt.Errorf("begin to protect the node: %w", err)
	}
	former, onStep := keyFiles{dir: n.Dir}, n.OnRotation
	n.OnRotation = func(step string) {
		former.hold()
		onStep(step)
	}
	n.OnRotation("marked")
	err := addSlots(n, c)
	if err == nil {
		err = n.RotateProtected(ctx)
	}
	n.OnRotation("before node.json")
	return errors.Join(err, Settle(n.Dir, n.Ring), former.overwrite())
}

func fingerprint(ring *keyring.Ring) []byte {
	derived := ring.Keys().Derive(purposeMarker)
	return derived[:]
}

// addSlots adds the conversion's slots to the key file, and their secrets to the node's. Each change of the file must
// be followed by OnRotation, so that this version is overwritten too.
func addSlots(n *recovery.Node, c Conversion) error {
	add := func(secret keyring.Secret, label string, replaces func(keyring.Slot) bool) error {
		defer n.OnRotation("slot " + secret.Kind.String())
		n.Secrets = append(slices.Clone(n.Secrets), secret)
		return n.Ring.Swap(secret, label, replaces)
	}
	if err := add(c.Sheet, SheetLabel(n.Now()), isSheet); err != nil {
		return err
	}
	if c.Shared {
		err := n.Ring.SetOfficeSheet(c.Sheet, SheetLabel(n.Now()))
		n.OnRotation("slot " + keyring.OfficeSheet.String())
		if err != nil {
			return err
		}
	}
	if c.Password != "" {
		if err := add(keyring.TypedPassword(c.Password), officerPrefix+c.Stamp, isOfficer); err != nil {
			return err
		}
	}
	if c.Credential != nil {
		return add(*c.Credential, credentialLabel, isCredential)
	}
	return nil
}

// AddCredential lets the key that systemd hands to a new server unlock it.
func AddCredential(ring *keyring.Ring, key keyring.Secret) error {
	return ring.Swap(key, credentialLabel, isCredential)
}

func isCredential(slot keyring.Slot) bool {
	return slot.Is(keyring.Environment) && slot.Label == credentialLabel
}

// Settle finishes or undoes a conversion, once the change of the data key has been settled. Usually there is none.
func Settle(dir string, ring *keyring.Ring) error {
	marker := filepath.Join(dir, fileMarker)
	before, err := os.ReadFile(marker)
	switch {
	case ring.Protection().Rotating:
		return nil
	case errors.Is(err, fs.ErrNotExist) && ring.Protection().HasSheet():
		return markProtected(dir) // Any officer can edit node.json, which must not keep her slot from being removed.
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
	case bytes.Equal(before, fingerprint(ring)):
		err = undoSlots(dir, ring)
	default:
		err = markProtected(dir)
	}
	if err == nil {
		err = os.Remove(marker)
	}
	if err != nil {
		return fmt.Errorf("finish protecting the node: %w", err)
	}
	return atomicfile.SyncDir(dir)
}

// undoSlots removes what addSlots has added. Each removal replaces a key file that has the key in the clear.
func undoSlots(dir string, ring *keyring.Ring) error {
	former := keyFiles{dir: dir}
	err := removeSlots(ring, func(s keyring.Slot) bool {
		former.hold()
		return isSheet(s) || isOfficer(s) || isCredential(s)
	})
	return errors.Join(err, former.overwrite())
}

func markProtected(dir string) error {
	config, err := datadir.ReadConfig(dir)
	if err != nil || config.Protected {
		return err
	}
	config.Protected, config.AwaitsProtection = true, false
	return config.Write(dir)
}

func removeSlots(ring *keyring.Ring, selects func(keyring.Slot) bool) error {
	for _, slot := range ring.Protection().Slots {
		if !selects(slot) {
			continue
		}
		if err := ring.Remove(slot.Number); err != nil {
			return err
		}
	}
	return nil
}
