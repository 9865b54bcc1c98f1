//go:build integration

package daemon_test

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link/thin"
)

// hubOfMine is a province certified by a key that the test holds, with the certificate
// of a laptop.
type hubOfMine struct {
	t       *testing.T
	dir     string
	root    ed25519.PrivateKey
	claims  identity.Claims
	laptop  identity.Keys
	visitor []byte // the laptop's certificate
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newHubOfMine(t *testing.T) *hubOfMine {
	t.Helper()
	h := &hubOfMine{t: t, dir: filepath.Join(provision(t), "province")}
	var err error
	h.root, err = identity.NewKey(rand.Reader)
	must(t, err)
	d := open(t, h.dir)
	h.claims = d.ClaimsOf()
	must(t, d.Close())
	h.laptop, err = identity.NewKeys(rand.Reader)
	must(t, err)
	c := identity.Claims{Issuer: "thử", Name: "máy xách tay", Scopes: h.claims.Scopes, Role: identity.RoleLaptop, ID: h.claims.ID}
	h.laptop.Certify(&c)
	h.visitor, err = identity.Issue(h.root, c)
	must(t, err)
	config, err := datadir.ReadConfig(h.dir)
	must(t, err)
	config.Authority, config.Thin = hex.EncodeToString(identity.Public(h.root)), "127.0.0.1:0"
	config.Peers = []datadir.Peer{{Device: c.Device.String()}}
	must(t, config.Write(h.dir))
	certificates := filepath.Join(h.dir, "certificates")
	must(t, os.RemoveAll(certificates))
	must(t, os.Mkdir(certificates, 0o700))
	must(t, os.WriteFile(filepath.Join(certificates, "00.cose"), h.visitor, 0o600))
	must(t, os.WriteFile(filepath.Join(h.dir, "certificate.cose"), h.certify(nil), 0o600))
	return h
}

// certify issues a certificate of the next epoch, for another key of the thin link.
func (h *hubOfMine) certify(key *ecdh.PrivateKey) []byte {
	h.t.Helper()
	h.claims.Epoch++
	if key != nil {
		h.claims.NoiseKey = key.PublicKey()
	}
	cert, err := identity.Issue(h.root, h.claims)
	must(h.t, err)
	return cert
}

// replaceKey stores a new key for the thin link, and keeps the present one as the previous key.
func (h *hubOfMine) replaceKey() *ecdh.PrivateKey {
	h.t.Helper()
	key, err := identity.NewAgreementKey(rand.Reader)
	must(h.t, err)
	d := open(h.t, h.dir)
	must(h.t, d.WriteKey(datadir.FileNoiseBefore, d.DeviceKeys().Noise))
	must(h.t, d.WriteKey(datadir.FileNoiseKey, key))
	must(h.t, d.Close())
	return key
}

// renew gives the hub another key, and its certificate.
func (h *hubOfMine) renew() (cert []byte) {
	h.t.Helper()
	cert = h.certify(h.replaceKey())
	must(h.t, os.WriteFile(filepath.Join(h.dir, datadir.FileCertificate), cert, 0o600))
	return cert
}

// reaches says whether a laptop that holds a certificate of the hub is answered by it:
// an answer proves the key, before any session.
func (h *hubOfMine) reaches(at string, cert []byte) error {
	h.t.Helper()
	directory, err := identity.New(identity.Public(h.root))
	must(h.t, err)
	for _, c := range [][]byte{h.visitor, cert} {
		_, err := directory.Add(c)
		must(h.t, err)
	}
	host, err := thin.NewHost(thin.HostConfig{
		Keys: []*ecdh.PrivateKey{h.laptop.Noise}, Directory: directory, Now: time.Now, Rand: rand.Reader, Stall: time.Second,
	})
	must(h.t, err)
	conn, err := host.Dial(h.t.Context(), at, h.claims.PeerKey)
	must(h.t, err)
	must(h.t, conn.WriteFrames([][]byte{{1}}))
	ended := make(chan error, 1)
	go func() {
		_, err := conn.ReadFrame()
		ended <- err
	}()
	look := time.NewTicker(10 * time.Millisecond)
	defer look.Stop()
	for in := uint64(0); in == 0 && err == nil; {
		select {
		case err = <-ended:
		case <-look.C:
			in, _ = conn.Bytes()
		}
	}
	return errors.Join(err, conn.Close(), host.Close())
}

// A hub's key of the thin link changes with its certificate: who holds the one before
// still reaches it, and who holds the one before that doesn't any more.
func TestRenewedKey(t *testing.T) {
	// It isn't parallel, because a hub that is silent for a second counts as unreachable.
	h := newHubOfMine(t)
	certs := [][]byte{h.certify(nil)} // as of before
	certs = append(certs, h.renew(), h.renew())
	d := open(t, h.dir)
	for i, want := range []error{thin.ErrNoAnswer, nil, nil} {
		if err := h.reaches(d.ThinAddr(), certs[i]); !errors.Is(err, want) {
			t.Errorf("by the key of certificate %d: %v; want %v", i, err, want)
		}
	}
	must(t, d.Close())
}

// A directory may hold a new key without the certificate that names it. The node then uses the previous key.
func TestANewKeyWithoutItsCertificateIsNotUsed(t *testing.T) {
	t.Parallel()
	h := newHubOfMine(t)
	key := h.replaceKey()
	d := open(t, h.dir)
	if used := d.DeviceKeys().Noise; used.Equal(key) || !used.PublicKey().Equal(d.ClaimsOf().NoiseKey) {
		t.Error("the key in use isn't the certificate's")
	}
	must(t, d.Close())
}
