package main

import "filippo.io/edwards25519"

// isPublicKey reports whether 32 bytes are a point of Ed25519's group of prime order (RFC 8032, 5.1), as every real key
// is. Only one in sixteen other values is, so this finds most typing mistakes in a key, which has no check digits.
func isPublicKey(key []byte) bool {
	point, err := new(edwards25519.Point).SetBytes(key)
	if err != nil || point.Equal(edwards25519.NewIdentityPoint()) == 1 {
		return false
	}
	// Scalars count modulo the group's order, so multiplying by -1 negates a point only if it is in that group.
	one, err := edwards25519.NewScalar().SetCanonicalBytes(append([]byte{1}, make([]byte, 31)...))
	if err != nil {
		return false
	}
	negated := new(edwards25519.Point).ScalarMult(edwards25519.NewScalar().Negate(one), point)
	return negated.Equal(new(edwards25519.Point).Negate(point)) == 1
}
