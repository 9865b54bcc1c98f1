package requests

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, requests.Check(pack))
	testkit.Check(t, replies.Check(pack))
	testkit.Check(t, helpRequests.Check(pack))
}
