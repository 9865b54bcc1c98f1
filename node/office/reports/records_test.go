package reports

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, forms.Check(pack))
	testkit.Check(t, requests.Check(pack))
	testkit.Check(t, answers.Check(pack))
	testkit.Check(t, approvals.Check(pack))
	testkit.Check(t, acknowledgements.Check(pack))
}
