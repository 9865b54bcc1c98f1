package discovery

import (
	"crypto/ed25519"
	"crypto/rand"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func certifyKey(t *testing.T, by, key ed25519.PrivateKey, role identity.AuthorityRole) []byte {
	cert, err := identity.IssueAuthority(by, identity.Authority{
		Issuer: "A", Name: "B", ID: [16]byte{1}, Key: identity.Public(key), Role: role,
		Scopes: []crdt.Scope{testkit.CommuneScope},
	})
	testkit.Check(t, err)
	return cert
}

func TestPCTrustsOnlyASuccessorThatTheProvinceHasCertified(t *testing.T) {
	province, former, next := testkit.NewAuthority(t), testkit.NewAuthority(t), testkit.NewAuthority(t)
	machine := func(office *testkit.Authority, role identity.Role) *datadir.Self {
		self := office.Certify("Máy", role, testkit.CommuneScope)
		testkit.Check(t, self.Directory.Learn(certifyKey(t, office.Key, province.Key, identity.AuthorityProvince)))
		return self
	}
	pc, box := machine(former, identity.RoleLaptop), machine(next, identity.RoleBox)
	box.Keys.Office = next.Key
	introduce := func(office []byte) []byte {
		note, err := Succession{
			Self: box, Rand: rand.Reader, OfficeCertificate: func() ([]byte, error) { return office, nil },
		}.Introduction()
		testkit.Check(t, err)
		return note
	}
	accept := Succession{Self: pc, Trust: pc.Directory.Learn}.Accept
	certified := certifyKey(t, province.Key, next.Key, identity.AuthorityOffice)
	if introduce(certified) != nil {
		t.Error("a main machine without earlier PCs introduces itself")
	}
	testkit.Check(t, box.Directory.Learn(certifyKey(t, province.Key, former.Key, identity.AuthorityOffice)))
	testkit.Check(t, box.Directory.Learn(pc.Certificate))

	for name, note := range map[string][]byte{
		"certified by the former key": introduce(certifyKey(t, former.Key, next.Key, identity.AuthorityOffice)),
		"cut short":                   introduce(certified)[:40],
		"too short for a nonce":       {1},
	} {
		if isNew, _ := accept(note); isNew || pc.Directory.Allows(box.Claims.PeerKey) {
			t.Fatalf("an introduction that is %s was accepted", name)
		}
	}
	for _, want := range []bool{true, false} {
		if isNew, err := accept(introduce(certified)); err != nil || isNew != want {
			t.Errorf("new: %v, %v; want %v", isNew, err, want)
		}
	}
	if !pc.Directory.Allows(box.Claims.PeerKey) {
		t.Error("the PC refuses the successor")
	}
}
