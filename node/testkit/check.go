package testkit

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node"
)

// Check ends the test if err isn't nil.
func Check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Must returns v, and panics if err isn't nil.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Equal fails the test unless got and want print alike.
func Equal(t testing.TB, what string, got, want any) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// Refused fails the test unless err is an error with the given code.
func Refused(t testing.TB, what string, err error, code node.Code) {
	t.Helper()
	if err == nil || node.CodeOf(err) != code {
		t.Errorf("%s: got the error %v, want one with the code %s", what, err, code)
	}
}
