package reports

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := enginetest.Pack(t)
	enginetest.Check(t, forms.Check(pack))
	enginetest.Check(t, requests.Check(pack))
	enginetest.Check(t, answers.Check(pack))
}
