package main

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// Many of the commands' tests need a data directory with a password, but none depends on what a hash costs.
func TestMain(m *testing.M) {
	testkit.QuickPasswords()
	m.Run()
}
