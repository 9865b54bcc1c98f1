package asks

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := enginetest.Pack(t)
	enginetest.Check(t, requests.Check(pack))
	enginetest.Check(t, replies.Check(pack))
	enginetest.Check(t, helpRequests.Check(pack))
}
