package officejoin

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestMain(m *testing.M) {
	testkit.QuickPasswords()
	m.Run()
}
