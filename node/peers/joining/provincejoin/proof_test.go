package provincejoin

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func certifyKey(by, key ed25519.PrivateKey, role identity.AuthorityRole, scopes ...crdt.Scope) []byte {
	return testkit.Must(identity.IssueAuthority(by, identity.Authority{
		Issuer: "Tỉnh", Name: "Xã Bảo Lâm", ID: [16]byte{1}, Key: identity.Public(key), Role: role, Scopes: scopes,
	}))
}

func certifyMachine(by ed25519.PrivateKey, role identity.Role, scope crdt.Scope) [][]byte {
	seal := identity.Public(testkit.Key("seal"))
	return [][]byte{testkit.Must(identity.Issue(by, identity.Claims{
		Issuer: "Xã Bảo Lâm", Name: "Máy chính", ID: [16]byte{2}, Device: identity.DeviceOf(seal), SealKey: seal,
		PeerKey: identity.Public(testkit.Key("peer")), Role: role, Scopes: []crdt.Scope{scope},
	}))}
}

func TestProofNeedsTheProvincesCertificateAndTheOfficesKey(t *testing.T) {
	const scope = "c/01290"
	root, admission, office := testkit.Key("root"), testkit.Key("admission"), testkit.Key("office")
	stranger, box := testkit.Key("stranger"), certifyMachine(office, identity.RoleBox, scope)
	direct := certifyKey(root, office, identity.AuthorityOffice, scope)
	admits := certifyKey(root, admission, identity.AuthorityProvince, identity.ScopeAdmission, scope)
	prove := func(signer ed25519.PrivateKey, machines [][]byte, authorities ...[]byte) []byte {
		m := membership{Root: identity.Public(root), Authorities: authorities, JoinedMS: 7}
		return testkit.Must(m.prove(signer, machines))
	}

	for name, sealed := range map[string][]byte{
		"by the province's key": prove(office, box, direct),
		"by an admission key":   prove(office, box, admits, certifyKey(admission, office, identity.AuthorityOffice, scope)),
	} {
		key, _, used, err := ReadProof(identity.Public(root), sealed)
		testkit.Check(t, err)
		testkit.Equal(t, name, []any{key.Scopes[0], used.Machine, used.JoinedMS}, []any{crdt.Scope(scope), "Máy chính", int64(7)})
		testkit.Equal(t, "a finder can read a name", bytes.Contains(sealed, []byte("machines")), false)
	}

	for name, sealed := range map[string][]byte{
		"signed by another key":     prove(stranger, box, direct),
		"certified by a stranger":   prove(office, box, certifyKey(stranger, office, identity.AuthorityOffice, scope)),
		"only an admission key":     prove(admission, box, admits),
		"without a certificate":     prove(office, box),
		"without a machine":         prove(office, nil, direct),
		"another commune's machine": prove(office, certifyMachine(root, identity.RoleBox, "c/01294"), direct),
		"a server":                  prove(office, certifyMachine(root, identity.RoleHub, scope), direct),
		"cut short":                 prove(office, box, direct)[:100],
		"empty":                     nil,
	} {
		if _, _, _, err := ReadProof(identity.Public(root), sealed); !errors.Is(err, ErrForeignProof) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
