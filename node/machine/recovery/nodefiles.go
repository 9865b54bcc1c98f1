package recovery

import (
	"bytes"
	"crypto/ecdh"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// nodeFiles are the small files of a node, by name.
type nodeFiles map[string][]byte

// maxFiles bounds what is kept in memory, in bytes.
const maxFiles = 16 << 20

func (n nodeFiles) piece(name string, offset uint64, piece []byte) error {
	if offset != uint64(len(n[name])) || offset+uint64(len(piece)) > maxFiles || len(n) > 4096 {
		return fmt.Errorf("the file %s of the backup is not valid", name)
	}
	n[name] = append(n[name], piece...)
	if n[name] == nil {
		n[name] = []byte{}
	}
	return nil
}

// enrol writes the files that make the directory a node again, node.json last.
func (n nodeFiles) enrol(dir string, config *datadir.Config, own datadir.Keys, keys keyring.Keys) error {
	var peers [][]byte
	for _, name := range slices.Sorted(maps.Keys(n)) {
		switch path.Dir(name) {
		case datadir.DirCertificates:
			peers = append(peers, n[name])
		case datadir.ProvinceKeyFolder: // sealed by its passphrase
			if err := atomicfile.WriteFile(filepath.Join(dir, filepath.FromSlash(name)), n[name]); err != nil {
				return err
			}
		}
	}
	return datadir.Enrol(dir, config, own, keys, n[datadir.FileCertificate], peers...)
}

// vouchedFor reads the node's identity from the files, and verifies that this device signed the backup and that the
// authority certified it. If authority is empty, the key that the backup itself names is used, and the holder of the
// recovery key should compare it.
func (n nodeFiles) vouchedFor(m *backup.Manifest, authority string) (claims identity.Claims, config *datadir.Config, own datadir.Keys, err error) {
	config = &datadir.Config{}
	d := json.NewDecoder(bytes.NewReader(n[datadir.FileConfig]))
	d.DisallowUnknownFields()
	if err := d.Decode(config); err != nil {
		return claims, nil, own, node.Errorf(node.Invalid, "node.json trong bản sao lưu không đọc được: %w", "node.json in the backup can't be read: %w", err)
	}
	if own, err = n.keys(); err != nil {
		return claims, nil, own, err
	}
	if authority != "" && !strings.EqualFold(authority, config.Authority) {
		return claims, nil, own, node.Errorf(node.Forbidden, "Bản sao lưu thuộc về một hệ thống khác: khóa cơ quan cấp của nó là %s.",
			"the backup belongs to another system: its authority's key is %s", config.Authority)
	}
	directory, err := n.directory(config.Authority)
	if err != nil {
		return claims, nil, own, err
	}
	if claims, err = directory.Add(n[datadir.FileCertificate]); err != nil {
		return claims, nil, own, err
	}
	if !own.Fit(&claims) || !m.SignedBy(claims.SealKey) {
		return claims, nil, own, node.Errorf(node.Forbidden,
			"Bản sao lưu không do thiết bị ghi trong nó ký: có thể ai đó đã làm giả. Không có gì được khôi phục.",
			"the backup is not signed by the device that it claims to come from: someone may have forged it. Nothing was restored")
	}
	return claims, config, own, nil
}

// directory returns the files' certificates as an identity.Directory that trusts the hexadecimal key authority.
func (n nodeFiles) directory(authority string) (*identity.Directory, error) {
	root, err := hex.DecodeString(authority)
	if err != nil {
		return nil, fmt.Errorf("the authority's key: %w", err)
	}
	directory, err := identity.New(root)
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(n)) {
		if path.Dir(name) == datadir.DirCertificates {
			_ = directory.Learn(n[name]) // a damaged certificate is reported by the code that needs it
		}
	}
	return directory, nil
}

// keys returns the device's private keys, including the transport keys if the backup has them.
func (n nodeFiles) keys() (k datadir.Keys, err error) {
	if k.Seal, err = datadir.ParseKey[ed25519.PrivateKey](n[backupSealKey]); err != nil {
		return k, fmt.Errorf("the device's key for seals: %w", err)
	}
	if k.Peer, err = datadir.ParseKey[ed25519.PrivateKey](n[backupPeerKey]); err != nil {
		return k, fmt.Errorf("the device's key for connections: %w", err)
	}
	if der, ok := n[backupNoiseKey]; ok {
		if k.Noise, err = datadir.ParseKey[*ecdh.PrivateKey](der); err != nil {
			return k, fmt.Errorf("the device's key for the thin link: %w", err)
		}
	}
	if der, ok := n[backupNoiseBefore]; ok {
		if k.NoiseBefore, err = datadir.ParseKey[*ecdh.PrivateKey](der); err != nil {
			return k, fmt.Errorf("the device's former key for the thin link: %w", err)
		}
	}
	if der, ok := n[backupOfficeKey]; ok {
		if k.Office, err = datadir.ParseKey[ed25519.PrivateKey](der); err != nil {
			return k, fmt.Errorf("the office's key: %w", err)
		}
	}
	if der, ok := n[backupHPKEKey]; ok {
		if k.HPKE, err = datadir.ParseKey[*ecdh.PrivateKey](der); err != nil {
			return k, fmt.Errorf("the device's key for bundles: %w", err)
		}
	}
	return k, nil
}
