package main

import (
	"math/big"
	"slices"
)

// isPublicKey reports whether 32 bytes are a point of Ed25519's group of prime order (RFC 8032, 5.1), as every real key
// is. Only one in sixteen other values is, so this finds most typing mistakes in a key, which has no check digits.
func isPublicKey(key []byte) bool {
	one, zero := big.NewInt(1), new(big.Int)
	p := new(big.Int).Sub(new(big.Int).Lsh(one, 255), big.NewInt(19))
	order, _ := new(big.Int).SetString("1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed", 16)
	plus := func(a, b *big.Int) *big.Int { return new(big.Int).Add(a, b) }
	minus := func(a, b *big.Int) *big.Int { return new(big.Int).Sub(a, b) }
	times := func(a, b *big.Int) *big.Int { return new(big.Int).Mod(new(big.Int).Mul(a, b), p) }
	over := func(a, b *big.Int) *big.Int { return times(a, new(big.Int).ModInverse(b, p)) } // No divisor below is 0.
	d := over(big.NewInt(-121665), big.NewInt(121666))

	type point struct{ x, y *big.Int }
	add := func(a, b point) point {
		xx, yy := times(a.x, b.x), times(a.y, b.y)
		t := times(d, times(xx, yy))
		return point{over(plus(times(a.x, b.y), times(a.y, b.x)), plus(one, t)), over(plus(yy, xx), minus(one, t))}
	}

	bigEndian := slices.Clone(key)
	slices.Reverse(bigEndian)
	bigEndian[0] &= 0x7f // The sign of x doesn't change the point's order.
	y := new(big.Int).SetBytes(bigEndian)
	x := new(big.Int).ModSqrt(over(minus(times(y, y), one), plus(times(d, times(y, y)), one)), p)
	if x == nil || x.Sign() == 0 {
		return false
	}
	sum := point{zero, one}
	for bit := order.BitLen() - 1; bit >= 0; bit-- {
		if sum = add(sum, sum); order.Bit(bit) == 1 {
			sum = add(sum, point{x, y})
		}
	}
	return sum.x.Sign() == 0 && sum.y.Cmp(one) == 0
}
