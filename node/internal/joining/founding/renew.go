package founding

import (
	"crypto/ecdh"
	"path/filepath"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/store/durable"
	"github.com/vungxa/vungxa/node/store/keyring"
)

// Renewal replaces a node's key for the thin link. The caller holds the directory's lock.
type Renewal struct {
	Dir       string
	Self      *home.Self
	StoreKeys keyring.Keys
	// Wrote is called after each key file is written, so that a test can see what a crash would leave. It may be nil.
	Wrote func(file string)
}

var errWrongCertificate = node.Errorf(node.Invalid,
	"Chứng thư mới không dùng được cho nút này: phải là của thiết bị này, có kỳ cao hơn và đúng khóa mới. "+
		"Hãy xin cấp lại.",
	"the new certificate doesn't fit this node: it must be this device's, of a higher epoch, and for the new key; "+
		"have it issued again")

// Install writes a new key, and the certificate of a higher epoch that names it. Peers connect with the key that they
// know and learn the new one in that session, so the previous key is kept until the next renewal.
//
// The certificate is written last. After a crash before that the node is unchanged, and Install can be called again.
func (r Renewal) Install(key *ecdh.PrivateKey, certificate []byte) error {
	claims, err := r.Self.Directory.Verify(certificate)
	if err != nil {
		return err
	}
	renewed := r.Self.Keys
	renewed.Noise = key
	if claims.Device != r.Self.Claims.Device || claims.Epoch <= r.Self.Claims.Epoch || !renewed.Fit(&claims) {
		return errWrongCertificate
	}
	// If the key stays the same, its file is left alone: after an interrupted renewal it is in the previous key's file.
	if current := r.Self.Keys.Noise; current == nil || !key.Equal(current) {
		if err := r.writeKey(home.FileNoiseBefore, current); err != nil {
			return err
		}
		if err := r.writeKey(home.FileNoiseKey, key); err != nil {
			return err
		}
	}
	return durable.WriteFile(filepath.Join(r.Dir, home.FileCertificate), certificate)
}

// writeKey seals a key into a file. It does nothing for nil.
func (r Renewal) writeKey(file string, key *ecdh.PrivateKey) error {
	if key == nil {
		return nil
	}
	sealed, err := home.SealKey(r.StoreKeys, file, key)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(filepath.Join(r.Dir, file), sealed); err != nil {
		return err
	}
	if r.Wrote != nil {
		r.Wrote(file)
	}
	return nil
}
