package identity

import (
	"crypto/ed25519"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
)

var markingStatement = statement{name: "marking", typ: "application/vnd.vungxa.marking+cbor", aad: "vungxa marking 1"}

// IssueMarking signs, with an office's key, the list with which the office begins to mark machines for restricted
// records. This package doesn't interpret the list.
func IssueMarking(key ed25519.PrivateKey, list []byte) ([]byte, error) {
	return markingStatement.sign(key, list)
}

// VerifyMarking checks that a list of machines marked for restricted records was signed by an authority for the scope,
// and returns the list. The signing key may have been revoked since, because a new machine must still learn which
// machines were marked before.
func (d *Directory) VerifyMarking(signed []byte, scope crdt.Scope) ([]byte, error) {
	list, key, err := markingStatement.open(d.signer, signed)
	if err == nil {
		_, err = d.vouches(key, func(by *Authority) error { return by.mayCertify([]crdt.Scope{scope}) })
	}
	if err != nil {
		return nil, fmt.Errorf("marking: %w", err)
	}
	return list, nil
}
