package identity

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

// An office's key was on a laptop that is stolen: whom it has certified before stays, and
// nobody comes in under a new name. The laptop itself is nobody's peer.
func TestWhoWasCutOff(t *testing.T) {
	d := directory(t)
	province := issueAuthority(t, "root", testAuthority("province", AuthorityProvince, "c/03646", "p/04"))
	office := issueAuthority(t, "province", testAuthority("office", AuthorityOffice, "c/03646"))
	laptop := issueBy(t, "office", RoleLaptop, "c/03646")
	for _, cert := range [][]byte{province, office, laptop} {
		if err := d.Learn(cert); err != nil {
			t.Fatal(err)
		}
	}
	stolen := testClaims("laptop", RoleLaptop)
	if !d.Allows(stolen.PeerKey) {
		t.Fatal("it was let in nowhere before")
	}
	cut := map[crdt.Device]bool{stolen.Device: true, DeviceOf(Public(testKey("office"))): true}
	d.ObeyCuts(func(device crdt.Device) bool { return cut[device] })
	if d.Allows(stolen.PeerKey) {
		t.Error("it is let in")
	}
	if _, known := d.ByDevice(stolen.Device); !known || d.Learn(laptop) != nil {
		t.Error("what it wrote before can't be checked any more")
	}
	successor := directory(t) // hears of the cut first
	successor.ObeyCuts(d.IsCut)
	if err := errors.Join(successor.Learn(province), successor.Learn(office), successor.Learn(laptop)); err != nil || successor.Allows(stolen.PeerKey) {
		t.Errorf("who takes its place can't check what it wrote before, or lets it in: %v", err)
	}
	other := testClaims("another", RoleLaptop)
	other.Scopes = []crdt.Scope{"c/03646"}
	cert, err := Issue(testKey("office"), other)
	if err != nil {
		t.Fatal(err)
	}
	if err := d.Learn(cert); !errors.Is(err, ErrCut) || !errors.Is(err, ErrCertificate) || !errors.Is(d.Check(cert), ErrCut) {
		t.Errorf("a machine under a new name: %v; want ErrCut", err)
	}
	d.ObeyNames(func(device crdt.Device) bool { return device == other.Device })
	hub := testClaims("hub", RoleHub)
	hubCert, err := Issue(testKey("root"), hub)
	if err = errors.Join(err, d.Learn(hubCert)); err != nil {
		t.Fatal(err)
	}
	for peer, want := range map[crdt.Device]error{hub.Device: nil, stolen.Device: ErrCut, {}: ErrCut} {
		if err := d.CheckFrom(peer, cert); !errors.Is(err, want) {
			t.Errorf("handed over by %v: %v; want %v", peer, err, want)
		}
	}
	if err := d.Learn(cert); err != nil {
		t.Errorf("a machine whose logs the province has signed for: %v", err)
	}
	other.Epoch++
	if cert, err = Issue(testKey("office"), other); err != nil || !errors.Is(d.Learn(cert), ErrCut) {
		t.Errorf("the cut key replaces its certificate: %v", err)
	}
}
