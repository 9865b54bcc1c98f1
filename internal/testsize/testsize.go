// Package testsize makes heavy tests smaller under `go test -short`, which `make test` and `make test-slow` use.
// `make test-nightly` runs them at their full size. Only tests import it.
package testsize

import "testing"

// Of returns how many of n seeds or rounds a test runs: all of them, or with -short a fifth, rounded up.
func Of[N int | uint64](n N) N {
	if testing.Short() {
		return (n + 4) / 5
	}
	return n
}

// FullOnly skips a test under -short. It is for one that shows nothing at a smaller size, such as a rate, a limit
// or a long search for faults.
func FullOnly(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("it needs its full size: make test-nightly")
	}
}
