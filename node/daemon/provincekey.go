package daemon

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"io"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/sync/identity"
)

// provinceOf is whose key belongs to a hub's directory.
func provinceOf(dir string) (name string, public ed25519.PublicKey, err error) {
	c, err := ReadConfig(dir)
	if err != nil {
		return "", nil, err
	}
	if c.Province == nil {
		return "", nil, node.Errorf(node.NotFound, "Thư mục này không phải của máy chủ tỉnh.", "this directory isn't that of a province's server")
	}
	public, err = hex.DecodeString(c.Authority)
	return c.Province.Name, public, err
}

// ProvinceKeyPage is a page with the province's key, to be printed for the safe. The key lies in
// the directory or on a stick.
func ProvinceKeyPage(dir, stick, passphrase string, rand io.Reader) ([]byte, error) {
	name, public, err := provinceOf(dir)
	if err != nil {
		return nil, err
	}
	key, err := province.OpenKey((&Daemon{dir: dir}).keyPlaces(stick), public, passphrase, rand)
	if err != nil {
		return nil, err
	}
	return province.PaperPage(name, key)
}

// EnterProvinceKey puts a province's key back from what was printed, under a new passphrase.
// It replaces the copy in the directory, whose passphrase may be forgotten.
func EnterProvinceKey(dir, typed, passphrase string, rand io.Reader) error {
	_, public, err := provinceOf(dir)
	if err != nil {
		return err
	}
	key, err := province.ReadPaper(typed)
	if err != nil {
		return err
	}
	if !bytes.Equal(identity.Public(key), public) {
		return node.Errorf(node.Invalid, "Đó là khóa của một tỉnh khác.", "that is another province's key")
	}
	return province.ReplaceKey(dir, key, passphrase, rand)
}
