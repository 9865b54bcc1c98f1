// Package boxkey lets a protected box start without a person, by keeping a key in its TPM or on a USB drive.
//
// The key is 32 random bytes with an ordinary slot in the key file (package keyring). A box has at most one such slot.
//
//   - A TPM seals the key, and the sealed bytes lie in the data directory. Only that TPM can unseal them, so a removed
//     disk stays locked. The seal isn't bound to boot measurements, which every update would change. So whoever takes
//     the whole box can have it unseal the key.
//   - A USB drive holds the key as a file. The box needs it at each start, and it can be kept elsewhere in between.
//
// If the TPM or the drive is gone, the box is locked like any protected machine. An officer's password or the recovery
// sheet opens it, and then it can be given a new key.
package boxkey

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

const (
	// TPMVariable names the environment variable with the TPM's device or socket, if that isn't the kernel's first.
	TPMVariable = "VUNGXA_TPM"
	defaultTPM  = "/dev/tpmrm0"

	sealedFile = "keys.tpm"
	labelTPM   = "TPM"
	labelDrive = "USB"
	maxFile    = 4 << 10

	// lookEvery is how often a locked box looks for its key.
	lookEvery = 3 * time.Second
)

// Box is a node's directory, with the places where its key may be.
type Box struct {
	Dir    string
	TPM    string          // the path of a TPM's device or Unix socket
	Drives func() []string // returns the mount points of the USB drives
	Rand   io.Reader
}

// At returns the box of a directory on this machine.
func At(dir string) Box {
	drives := func() (paths []string) {
		for _, drive := range usbdrive.Mounted() {
			paths = append(paths, drive.Path)
		}
		return paths
	}
	return Box{Dir: dir, TPM: cmp.Or(os.Getenv(TPMVariable), defaultTPM), Drives: drives, Rand: rand.Reader}
}

func isTPM(slot keyring.Slot) bool   { return slot.Is(keyring.Environment) && slot.Label == labelTPM }
func isDrive(slot keyring.Slot) bool { return slot.Is(keyring.KeyFile) && slot.Label == labelDrive }

// driveFile returns the name of a store's key on a drive. The box's image looks for the same name.
func driveFile(slots keyring.Protection) string { return fmt.Sprintf("VX%X.KEY", slots.StoreID[:3]) }

var errNoDrive = node.Errorf(node.NotFound, "Chưa cắm USB giữ khóa của máy này.",
	"the USB drive with this machine's key isn't plugged in")

// Secrets returns the box's key if it is at hand and opens the store. It returns nothing for a node that has no such
// key, and the reason if the key is out of reach.
func (b Box) Secrets() ([]keyring.Secret, error) {
	slots, _ := keyring.Read(b.Dir) // Whoever opens the node explains a missing or damaged key file.
	switch {
	case slices.ContainsFunc(slots.Slots, isTPM):
		secret, err := b.unsealed()
		if err == nil && !b.opens(secret) {
			err = node.Errorf(node.Unauthenticated, "Khóa trong TPM không mở được kho này.",
				"the key in the TPM doesn't open this store")
		}
		if err != nil {
			return nil, err
		}
		return []keyring.Secret{secret}, nil
	case slices.ContainsFunc(slots.Slots, isDrive):
		for _, drive := range b.Drives() {
			if secret, err := b.keyIn(drivefs.Place(drive), drive, slots); err == nil {
				return []keyring.Secret{secret}, nil
			}
		}
		return nil, errNoDrive
	}
	return nil, nil
}

// keyIn returns the box's key if a directory holds it. It tries other stores' files too, because a restored box has a
// new store ID, and its key still has the name of the old one.
func (b Box) keyIn(place drivefs.Place, dir string, slots keyring.Protection) (keyring.Secret, error) {
	names := []string{driveFile(slots)}
	entries, err := place.ReadDir(dir) // A directory that can't be listed may still have the usual name.
	if errors.Is(err, drivefs.ErrStalled) {
		return keyring.Secret{}, err
	}
	for _, entry := range entries {
		// FAT can be mounted so that it shows short names in lower case.
		isKey, _ := filepath.Match("VX??????.KEY", strings.ToUpper(entry.Name()))
		if isKey && entry.Type().IsRegular() {
			names = append(names, entry.Name())
		}
	}
	for _, name := range names {
		if secret, err := readKey(place, filepath.Join(dir, name)); err == nil && b.opens(secret) {
			return secret, nil
		} else if errors.Is(err, drivefs.ErrStalled) {
			return keyring.Secret{}, err
		}
	}
	return keyring.Secret{}, errNoDrive
}

func (b Box) opens(secret keyring.Secret) bool {
	ring, err := keyring.ReadOnly(b.Dir, secret)
	if err != nil {
		return false
	}
	slot, err := ring.SlotOf(secret)
	return err == nil && slot != 0
}

// CheckBackupPlace refuses a directory on the drive that holds the box's key. Backups come with a copy of the key file,
// so whoever found that drive could read them.
func (b Box) CheckBackupPlace(place string) error {
	slots, _ := keyring.Read(b.Dir) // The backup itself reports a missing or damaged key file.
	if !slices.ContainsFunc(slots.Slots, isDrive) {
		return nil
	}
	for dir := filepath.Clean(place); ; dir = filepath.Dir(dir) {
		if _, err := b.keyIn(drivefs.Place(place), dir, slots); errors.Is(err, drivefs.ErrStalled) {
			return node.Errorf(node.Unavailable, "Không sao lưu được: %w", "no backup can be made: %w", err)
		} else if err == nil {
			return node.Errorf(node.Invalid,
				"%s giữ khóa của máy này, nên ai nhặt được sẽ đọc được bản sao lưu trên đó. Hãy chọn một USB khác.",
				"%s holds this machine's key, so whoever finds it could read a backup on it; choose another drive", dir)
		}
		if dir == filepath.Dir(dir) {
			return nil
		}
	}
}

// ErrBackupDrive refuses to put a box's key on a drive that takes backups.
var ErrBackupDrive = node.Errorf(node.Invalid,
	"USB đó dùng để sao lưu, nên nếu giữ cả khóa thì ai nhặt được sẽ đọc được bản sao lưu. Hãy chọn một USB khác.",
	"that drive takes backups, so whoever found it could read them if it held the key too; choose another drive")

// hasDailyBackups reports whether a drive's root, or a folder in it, is a destination of daily backups.
func hasDailyBackups(drive string) bool {
	place := drivefs.Place(drive)
	entries, _ := place.ReadDir(drive) // Writing the key reports a drive that can't be used.
	return slices.ContainsFunc(entries, func(e fs.DirEntry) bool {
		_, err := place.Stat(filepath.Join(drive, e.Name(), backup.DailyFolder))
		return err == nil || e.Name() == backup.DailyFolder
	})
}

// Await waits until the box's key is at hand, as when its drive is plugged in. It returns nil if ctx ends first, or if
// the node has no such key.
func (b Box) Await(ctx context.Context) []keyring.Secret {
	for {
		if secrets, err := b.Secrets(); err == nil {
			return secrets
		}
		select {
		case <-time.After(lookEvery):
		case <-ctx.Done():
			return nil
		}
	}
}

func readSmall(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(f, maxFile))
	return content, errors.Join(err, f.Close())
}

func readKey(place drivefs.Place, name string) (keyring.Secret, error) {
	text, err := drivefs.Get(place, func(drivefs.Step) ([]byte, error) { return readSmall(name) })
	if err != nil {
		return keyring.Secret{}, err
	}
	return keyring.KeySecret(keyring.KeyFile, string(text))
}

func (b Box) unsealed() (keyring.Secret, error) {
	sealed, err := readSmall(filepath.Join(b.Dir, sealedFile))
	var text []byte
	if err == nil {
		text, err = unseal(b.TPM, sealed)
	}
	if err != nil {
		return keyring.Secret{}, node.Errorf(node.Unavailable,
			"TPM không trao khóa của máy này; có thể đĩa đã sang máy khác, hoặc TPM đã bị xóa hay tắt: %w",
			"the TPM doesn't release this machine's key; the disk may be in another machine, or the TPM was cleared "+
				"or turned off: %w", err)
	}
	return keyring.KeySecret(keyring.Environment, string(text))
}

// Key is a key that has been stored in a TPM or on a drive, and read back. It opens nothing until [Key.AddTo].
type Key struct {
	dir    string
	secret keyring.Secret
	label  string
}

// SealToTPM stores a key in the TPM. One that is there already is kept, so an interruption can't lock the box.
func (b Box) SealToTPM() (Key, error) {
	if secret, err := b.unsealed(); err == nil {
		return Key{b.Dir, secret, labelTPM}, nil
	}
	text, err := keyring.NewKeyText(b.Rand)
	if err != nil {
		return Key{}, err
	}
	sealed, err := seal(b.TPM, []byte(text))
	if err != nil {
		return Key{}, node.Errorf(node.Unavailable,
			"Không dùng được TPM: %w. Hãy bật TPM 2.0 trong BIOS và cho người dùng này vào nhóm tss, hoặc dùng USB.",
			"the TPM can't be used: %w. Turn TPM 2.0 on in the firmware and add this user to the group tss, "+
				"or use a USB drive", err)
	}
	if err := atomicfile.WriteFile(filepath.Join(b.Dir, sealedFile), sealed); err != nil {
		return Key{}, err
	}
	secret, err := b.unsealed()
	return Key{b.Dir, secret, labelTPM}, err
}

// WriteToDrive stores a key on a USB drive. If the drive has this store's key already, that is kept.
func (b Box) WriteToDrive(drive string) (Key, error) {
	if !slices.Contains(b.Drives(), filepath.Clean(drive)) {
		return Key{}, node.Errorf(node.Invalid,
			"%s không phải một USB đang gắn. Hãy gắn USB dưới /media hoặc /mnt, nơi máy tìm khóa khi khởi động.",
			"%s isn't a mounted USB drive; mount it under /media or /mnt, where the machine looks for it at each start",
			drive)
	}
	slots, err := keyring.Read(b.Dir)
	if err != nil {
		return Key{}, err
	}
	name := filepath.Join(drive, driveFile(slots))
	if secret, err := readKey(drivefs.Place(drive), name); err == nil && b.opens(secret) {
		return Key{b.Dir, secret, labelDrive}, nil
	} else if errors.Is(err, drivefs.ErrStalled) { // It may have the key, which must not be replaced.
		return Key{}, usbdrive.Explain(err)
	}
	if hasDailyBackups(drive) {
		return Key{}, ErrBackupDrive
	}
	text, err := keyring.NewKeyText(b.Rand)
	if err == nil {
		err = drivefs.Place(drive).WriteFile(name, []byte(text+"\n"))
	}
	if err != nil {
		return Key{}, node.Errorf(node.Unavailable, "Không ghi được khóa vào USB: %w",
			"the key can't be written to the USB drive: %w", err)
	}
	secret, err := readKey(drivefs.Place(drive), name)
	return Key{b.Dir, secret, labelDrive}, err
}

// AddTo gives the key a slot, in place of the box's former key.
func (k Key) AddTo(ring *keyring.Ring) error {
	same, err := ring.SlotOf(k.secret) // An older box's drive has a slot without a label.
	if err != nil {
		return err
	}
	err = ring.Swap(k.secret, k.label, func(s keyring.Slot) bool { return isTPM(s) || isDrive(s) || s.Number == same })
	if err != nil || k.label == labelTPM {
		return err
	}
	// With the sealed key, the TPM would still open an old copy of the key file.
	if err := os.Remove(filepath.Join(k.dir, sealedFile)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Limit says what the key protects against, and what it doesn't.
func (k Key) Limit() node.Text { return limits[k.label] }

var limits = map[string]node.Text{
	labelTPM: {
		VI: "TPM bảo vệ ổ đĩa bị tháo ra, không bảo vệ hộp bị lấy cả chiếc; hãy để hộp ở nơi có khóa",
		EN: "a TPM protects a removed disk, not a stolen box; keep the box in a locked place",
	},
	labelDrive: {
		VI: "USB chỉ bảo vệ khi không bị lấy cùng hộp; bật hộp xong hãy cất nó đi, và đừng sao lưu vào nó",
		EN: "the drive protects only if it isn't stolen with the box; put it away after each start, and keep no " +
			"backups on it",
	},
}
