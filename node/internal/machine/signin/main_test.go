package signin

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestMain(m *testing.M) {
	testkit.QuickPasswords()
	m.Run()
}
