package daemon

import (
	"crypto/ecdh"
	"errors"
	"path/filepath"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/store/durable"
)

// Renew gives a node that isn't running a new key for the thin link, with the certificate
// of a higher epoch that names it. Other nodes call by the key that they know and learn
// the new one in the session, so the old key is kept until the next renewal. The
// certificate is written last: after a crash before that the node is as it was, and Renew
// may be called again.
func Renew(dir string, opts Options, key *ecdh.PrivateKey, certificate []byte) (err error) {
	d := &Daemon{dir: dir, opts: opts, closing: make(chan struct{})}
	if _, err := d.open(d.lock, d.openKeys, d.readSelf); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	claims, err := d.self.Directory.Verify(certificate)
	if err != nil {
		return err
	}
	next, old := d.self.Keys, d.self.Claims
	next.Noise = key
	if claims.Device != old.Device || claims.Epoch <= old.Epoch || !next.Fit(&claims) {
		return node.Errorf(node.Invalid,
			"Chứng thư mới không dùng được cho nút này: phải là của thiết bị này, có kỳ cao hơn và đúng khóa mới. Hãy xin cấp lại.",
			"the new certificate doesn't fit this node: it must be this device's, of a higher epoch, and for the new key; have it issued again")
	}
	if d.self.Keys.Noise != nil && key.Equal(d.self.Keys.Noise) {
		// The keys stay where they lie: after a renewal that stopped, this one lies as the one before.
		return durable.WriteFile(filepath.Join(dir, home.FileCertificate), certificate)
	}
	next.NoiseBefore = d.self.Keys.Noise
	for _, k := range []struct {
		file string
		key  *ecdh.PrivateKey
	}{{home.FileNoiseBefore, next.NoiseBefore}, {home.FileNoiseKey, next.Noise}} {
		if k.key == nil {
			continue // there was none before
		}
		b, err := home.SealKey(d.ring.Keys(), k.file, k.key)
		if err == nil {
			err = durable.WriteFile(filepath.Join(dir, k.file), b)
		}
		if err != nil {
			return err
		}
		renewalStep(k.file)
	}
	return durable.WriteFile(filepath.Join(dir, home.FileCertificate), certificate)
}

// renewalStep is told of every step; tests look at the node in it.
var renewalStep = func(string) {}
