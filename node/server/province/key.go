package province

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"io"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// keyFolders returns where the province's sealed key may be: in the data directory, in a folder that a person has
// named, or on a USB drive that is plugged in.
func keyFolders(dir, named string, drives []usbdrive.StickPlace) []string {
	folders := []string{dir}
	if named != "" {
		folders = append(folders, named)
	}
	for _, drive := range drives {
		folders = append(folders, drive.Path)
	}
	return folders
}

// KeyPage returns a page with the key of the province in dir, to be printed for the safe. The sealed key may also
// be in the named folder, or on one of the drives.
func KeyPage(dir, named string, drives []usbdrive.StickPlace, passphrase string, rand io.Reader) ([]byte, error) {
	name, public, err := readProvince(dir)
	if err != nil {
		return nil, err
	}
	key, err := invitations.OpenKey(keyFolders(dir, named, drives), public, passphrase, rand)
	if err != nil {
		return nil, err
	}
	return invitations.PaperPage(name, key)
}

// RestoreKey seals the key that was typed from that page under a new passphrase. It replaces the copy in the data
// directory, whose passphrase may be forgotten.
func RestoreKey(dir, typed, passphrase string, rand io.Reader) error {
	_, public, err := readProvince(dir)
	if err != nil {
		return err
	}
	key, err := invitations.ReadPaper(typed)
	if err != nil {
		return err
	}
	if !bytes.Equal(identity.Public(key), public) {
		return level.Errorf(node.Invalid, "Đó là khóa của một {tỉnh} khác.",
			"that is another {province}'s key")
	}
	return invitations.ReplaceKey(dir, key, passphrase, rand)
}

// readProvince returns the name and the public key of the province whose server has a data directory.
func readProvince(dir string) (name string, public ed25519.PublicKey, err error) {
	config, err := datadir.ReadConfig(dir)
	if err != nil {
		return "", nil, err
	}
	if config.Province == nil {
		return "", nil, level.Errorf(node.NotFound, "Thư mục này không phải của máy chủ {tỉnh}.",
			"this directory isn't that of {a province}'s server")
	}
	public, err = hex.DecodeString(config.Authority)
	return config.Province.Name, public, err
}
