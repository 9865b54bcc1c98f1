//go:build integration

package systemtest

import (
	"os"
	"testing"
)

// TestMain makes the Windows build of these tests the program whose power is cut under Wine.
func TestMain(m *testing.M) {
	if code, asked := playRole(); asked {
		os.Exit(code)
	}
	os.Exit(m.Run())
}
