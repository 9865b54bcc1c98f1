package province

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
)

// provinceKey is an office key that the centre's key has certified.
type provinceKey struct {
	*server
	office founding.OfficeKey
	cert   []byte
}

func (s *server) newProvinceKey(name string) provinceKey {
	office := founding.OfficeKey{Key: testkit.Key(name), Commune: datadir.Commune{Code: downlink.CommuneOf(commune), Name: name}}
	return provinceKey{s, office, testkit.Must(identity.IssueAuthority(s.root.Key, identity.Authority{
		Issuer: "Trung ương", Name: name, ID: [16]byte(office.Key), Key: identity.Public(office.Key),
		Role: identity.AuthorityOffice, Scopes: []crdt.Scope{commune},
	}))}
}

// join leaves what a used letter leaves.
func (k provinceKey) join() provinceKey {
	used := &invitations.Used{JoinedMS: 1, Key: identity.Public(k.office.Key)}
	encoded := testkit.Must(json.Marshal(invitations.Invitation{Commune: k.office.Commune.Code, Used: used}))
	testkit.Check(k.t, errors.Join(k.Desk.Items.Put(k.office.Commune.Name, encoded), k.Desk.Believe(k.cert)))
	return k
}

// present presents the proof of a new uplink, and reports whether the server trusts that uplink afterwards.
func (k provinceKey) present() (crdt.Device, bool) { return k.presentAs(nil) }

// presentAs is like present. The proof has cert in place of the uplink's own, unless that is nil.
func (k provinceKey) presentAs(cert []byte) (crdt.Device, bool) {
	t, dir, drivePath := k.t, k.t.TempDir(), k.t.TempDir()
	testkit.Check(t, founding.Uplink(dir, k.office, "Máy chủ", keyring.BesideSecret(), rand.Reader))
	self := testkit.Must(datadir.ReadSelf(dir, testkit.Must(keyring.Open(dir, rand.Reader)).Keys()))
	if cert != nil {
		self.Certificate = cert
	}
	joiner := provincejoin.New(provincejoin.Config{Dir: dir, Self: self, Items: k.Unfiltered})
	credentials := &provincejoin.Credentials{OfficeKey: k.office.Key}
	credentials.Membership.Root, credentials.Membership.Authorities = k.Desk.Root, [][]byte{k.cert}
	testkit.Check(t, joiner.Adopt(credentials))

	drive := testkit.Must(bundle.OpenStick(drivePath))
	testkit.Check(t, joiner.LeaveProof(drive))
	k.Desk.cfg.Meet = func(context.Context, []byte) error { return nil }
	meet := func(proof []byte) error { return k.Desk.meet(t.Context(), proof) }
	testkit.Check(t, errors.Join(provincejoin.TakeProofs(drivePath, drive, meet), drive.Close()))
	_, trusted := k.Self.Directory.ByDevice(self.Claims.Device)
	return self.Claims.Device, trusted
}

func TestOnlyTheCentreAdmitsAFurtherUplinkAndOnlyOfAKeyThatHasJoined(t *testing.T) {
	key := newServerOf(t, places.Country.Code).newProvinceKey("North")
	if _, trusted := key.present(); trusted {
		t.Error("the centre admits an uplink of a key that it has forgotten")
	}
	device, trusted := key.join().present()
	events := testkit.Must(key.AuditLog.List())
	if !trusted || len(events) != 1 || events[0].Device != device.String() {
		t.Errorf("the uplink is trusted: %v; the audit log has %+v", trusted, events)
	}
	if _, trusted := newServer(t).newProvinceKey("North").join().present(); trusted {
		t.Error("a province admits a second main machine without a letter")
	}
}

func TestRevokingOneUplinkRevokesItsKeyAndAllThatShareIt(t *testing.T) {
	s := newServerOf(t, places.Country.Code)
	stolen, replacement := s.newProvinceKey("Stolen").join(), s.newProvinceKey("Replacement").join()
	first, _ := stolen.present()
	second, _ := stolen.present()
	other, _ := replacement.present()
	if _, err := s.Revoke(t.Context(), "admin", RevokeOrder{Machine: "Máy chủ", Reason: "mất"}); err == nil {
		t.Fatal("a name that uplinks of two keys have is accepted")
	}
	result := testkit.Must(s.Revoke(t.Context(), "admin", RevokeOrder{Machine: second.String(), Reason: "mất"}))
	revoked := s.Checkpoints.IsRevoked
	testkit.Equal(t, "what is revoked", []bool{result.OfficeKey, revoked(first), revoked(second), revoked(other)},
		[]bool{true, true, true, false})
	if _, trusted := stolen.present(); trusted {
		t.Error("the revoked key has added an uplink")
	}
}

func TestOfficeKeyCannotReplaceTheCertificateOfAnotherMachine(t *testing.T) {
	s := newServerOf(t, places.Country.Code)
	key := s.newProvinceKey("North").join()
	neighbour := s.root.Certify("Neighbour", identity.RoleBox, "c/96")
	for _, machine := range []*datadir.Self{s.Self, neighbour, s.box} {
		claims := machine.Claims
		claims.Role, claims.Epoch = identity.RoleBox, claims.Epoch+1
		cert := testkit.Must(key.office.Issue(claims, rand.Reader))
		key.presentAs(cert)
		if current, _ := s.Self.Directory.Certificate(claims.Device); !bytes.Equal(current, machine.Certificate) {
			t.Errorf("a proof has replaced the certificate of %s", claims.Name)
		}
		// An office that is founded again does certify the machines of its own scope again.
		if err := s.Cluster.Trust(cert); (err == nil) != (machine == s.box) {
			t.Errorf("trusting a new certificate for %s: %v", claims.Name, err)
		}
	}
}
