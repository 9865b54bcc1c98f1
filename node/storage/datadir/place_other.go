//go:build !linux && !windows

package datadir

// placeOf returns an empty fingerprint: on this platform a copied store can't be recognized by its location.
func placeOf(string) place { return place{} }
