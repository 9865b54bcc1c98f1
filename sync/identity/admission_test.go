package identity

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

// admitting returns a directory that holds an admission key, and an office's certificate by that key.
func admitting(t *testing.T) (d *Directory, office []byte) {
	d = directory(t)
	admission := testAuthority("admission", AuthorityProvince, ScopeAdmission, "c/03646")
	if err := d.Learn(issueAuthority(t, "root", admission)); err != nil {
		t.Fatal(err)
	}
	return d, issueAuthority(t, "admission", testAuthority("office", AuthorityOffice, "c/03646"))
}

func TestAdmissionKeyCertifiesOnlyOfficeKeys(t *testing.T) {
	d, office := admitting(t)
	for name, cert := range map[string][]byte{
		"a server":   issueBy(t, "admission", RoleHub, "c/03646"),
		"a laptop":   issueBy(t, "admission", RoleLaptop, "c/03646"),
		"a province": issueAuthority(t, "admission", testAuthority("other", AuthorityProvince, "c/03646")),
		"an office of another province": issueAuthority(t, "admission",
			testAuthority("other", AuthorityOffice, "c/00004")),
	} {
		if err := d.Learn(cert); !errors.Is(err, ErrCertificate) {
			t.Errorf("%s: %v; want ErrCertificate", name, err)
		}
	}
	if err := errors.Join(d.Learn(office), d.Learn(issueBy(t, "office", RoleLaptop, "c/03646"))); err != nil {
		t.Error(err)
	}
	if above := d.Above(AuthorityProvince); len(above) != 0 {
		t.Errorf("the admission key counts as a province's: %v", above)
	}
}

func TestAdmittedOfficeIsNotAcceptedFromPeer(t *testing.T) {
	d, office := admitting(t)
	if err := d.CheckFrom(crdt.Device{}, office); !errors.Is(err, errAdmittedByPeer) {
		t.Errorf("CheckFrom = %v; want a refusal", err)
	}
}

func TestWayNeverLeadsThroughAdmissionKey(t *testing.T) {
	laptop := issueBy(t, "office", RoleLaptop, "c/03646")
	byRoot := issueAuthority(t, "root", testAuthority("office", AuthorityOffice, "c/03646"))
	_, admitted := admitting(t)
	for name, c := range map[string]struct{ added, way [][]byte }{
		"only admitted":      {[][]byte{admitted}, nil},
		"signed again":       {[][]byte{admitted, byRoot}, [][]byte{byRoot}},
		"in the other order": {[][]byte{byRoot, admitted}, [][]byte{byRoot}},
	} {
		d, _ := admitting(t)
		for _, cert := range c.added {
			if err := d.Learn(cert); err != nil {
				t.Fatal(err)
			}
		}
		if way, err := d.Way(laptop); err != nil || !slices.EqualFunc(way, c.way, bytes.Equal) {
			t.Errorf("%s: a way of %d certificates (%v); want %d", name, len(way), err, len(c.way))
		}
	}
}
