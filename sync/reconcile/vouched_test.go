package reconcile_test

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

// certifiedBy has a node certified by an office's key, which the root vouches for.
func certifiedBy(t check, office string, authority []byte, n *memlog.Node) *memlog.Node {
	t.Helper()
	var err error
	if n.Certificate, err = identity.Issue(memlog.Key(office), n.Claims); err == nil {
		n.Directory, err = identity.New(identity.Public(root))
	}
	if err = errors.Join(err, n.Directory.Learn(authority), n.Directory.Learn(n.Certificate)); err != nil {
		t.Fatalf("%v", err)
	}
	return n
}

// officeCertified is the certificate of the office's key, by the root.
func officeCertified(t check) []byte {
	t.Helper()
	authority, err := identity.IssueAuthority(root, identity.Authority{
		Issuer: "p/04", Name: "office", ID: [16]byte{1}, Key: identity.Public(memlog.Key("office")), Scopes: []crdt.Scope{scope}, Role: identity.AuthorityOffice,
	})
	if err != nil {
		t.Fatalf("%v", err)
	}
	return authority
}

// The province has certified the office's key, and that the office's machines. The hub hears
// so in the box's first word, and takes in what the box and its laptop wrote.
func TestAHelloNamesTheAuthoritiesAbove(t *testing.T) {
	authority := officeCertified(t)
	box := certifiedBy(t, "office", authority, newNode(t, "box", identity.RoleBox))
	laptop := certifiedBy(t, "office", authority, newNode(t, "laptop", identity.RoleLaptop))
	save(t, box, crdt.ClassRecords, 1)
	save(t, laptop, crdt.ClassRecords, 1)
	hand(t, laptop, box)
	hub := newNode(t, "hub", identity.RoleHub)
	x, y := resume(t, disk{}, box, hub)
	settle(t, x, y)
	if got := len(heads(t, hub)); got != 2 || len(hub.Directory.Authorities()) != 1 {
		t.Errorf("the hub has %d of 2 logs and %d authorities; refusals: %v, %v", got, len(hub.Directory.Authorities()), x.refusal, y.refusal)
	}
}

// What a third device wrote comes with its certificate, and before that with those above it:
// who gets it has never heard of the office.
func TestACertificateComesWithThoseAboveIt(t *testing.T) {
	authority := officeCertified(t)
	box := certifiedBy(t, "office", authority, newNode(t, "box", identity.RoleBox))
	save(t, box, crdt.ClassRecords, 1)
	hub, other := newNode(t, "hub", identity.RoleHub), newNode(t, "other", identity.RoleBox)
	if err := hub.Directory.Learn(authority); err != nil {
		t.Fatal(err)
	}
	hand(t, box, hub)
	x, y := resume(t, disk{}, hub, other)
	settle(t, x, y)
	if got := len(heads(t, other)); got != 1 || len(other.Directory.Authorities()) != 1 {
		t.Errorf("it has %d of 1 logs and %d authorities; refusals: %v, %v", got, len(other.Directory.Authorities()), x.refusal, y.refusal)
	}
}

// The office's machine pins the admission key, so that its hello brings what that key has signed.
func TestHelloWithAdmissionKeysCertificateIsRefused(t *testing.T) {
	key := memlog.Key("admission")
	admission, admissionErr := identity.IssueAuthority(root, identity.Authority{
		Issuer: "p/04", Name: "p/04", ID: [16]byte{1}, Key: identity.Public(key), Role: identity.AuthorityProvince,
		Scopes: []crdt.Scope{identity.ScopeAdmission, scope},
	})
	office, officeErr := identity.IssueAuthority(key, identity.Authority{
		Issuer: "p/04", Name: "office", ID: [16]byte{2}, Key: identity.Public(memlog.Key("office")),
		Role: identity.AuthorityOffice, Scopes: []crdt.Scope{scope},
	})
	hub := newNode(t, "hub", identity.RoleHub)
	if err := errors.Join(admissionErr, officeErr, hub.Directory.Learn(admission)); err != nil {
		t.Fatal(err)
	}
	box := certifiedBy(t, "office", officeCertified(t), newNode(t, "box", identity.RoleBox))
	x, y := resume(t, disk{}, box, hub, func(c *reconcile.Config) {
		if c.Peer == hub.Claims.Device {
			c.Root, c.Authorities = identity.Public(key), [][]byte{office}
		}
	})
	settle(t, x, y)
	if _, known := hub.Directory.ByDevice(box.Claims.Device); known || len(hub.Directory.Authorities()) != 1 {
		t.Errorf("the hub has taken the office from a peer; refusals: %v, %v", x.refusal, y.refusal)
	}
}
