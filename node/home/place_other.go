//go:build !linux && !windows

package home

// placeOf knows nothing here.
func placeOf(string) place { return place{} }
