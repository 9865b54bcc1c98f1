// Package admission has the key with which a province's servers admit invited offices while the province's own key is
// locked. The centre admits provinces in the same way. The design note of the group gives the reasons and limits.
package admission

import (
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// The kind and name of the item that holds the key. Members share it, and backups leave it out. It is empty once the
// key is revoked.
const ItemKind, ItemName = "admission", "key"

type item struct {
	Seed        []byte `json:"seed"`
	Certificate []byte `json:"certificate"`
}

// NewItem returns the item of a new admission key. scopes are those of the server, whose own comes first.
func NewItem(root ed25519.PrivateKey, province string, scopes []crdt.Scope, rand io.Reader) ([]byte, error) {
	key, err := identity.NewKey(rand)
	if err != nil {
		return nil, err
	}
	claims := identity.Authority{
		Issuer: province, Name: province, Key: identity.Public(key), Role: identity.AuthorityProvince,
		Scopes: append(slices.Clone(scopes[1:]), identity.ScopeAdmission),
	}
	slices.Sort(claims.Scopes)
	if _, err := io.ReadFull(rand, claims.ID[:]); err != nil {
		return nil, fmt.Errorf("name a certificate: %w", err)
	}
	certificate, err := identity.IssueAuthority(root, claims)
	if err != nil {
		return nil, err
	}
	return json.Marshal(item{Seed: key.Seed(), Certificate: certificate})
}

// ReadItem returns the key in an item, and its certificate. Both are nil for an empty item.
func ReadItem(value []byte) (key ed25519.PrivateKey, certificate []byte, err error) {
	if len(value) == 0 {
		return nil, nil, nil
	}
	var stored item
	if err := json.Unmarshal(value, &stored); err != nil {
		return nil, nil, fmt.Errorf("read the admission key: %w", err)
	}
	if len(stored.Seed) != ed25519.SeedSize {
		return nil, nil, fmt.Errorf("the admission key has %d bytes; want %d", len(stored.Seed), ed25519.SeedSize)
	}
	return ed25519.NewKeyFromSeed(stored.Seed), stored.Certificate, nil
}
