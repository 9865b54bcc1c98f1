package hamletquestions

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheDeclarationsAgreeWithThePack(t *testing.T) {
	testkit.Check(t, requests.Check(testkit.Pack(t)))
	testkit.Check(t, openings.Check(testkit.Pack(t)))
	testkit.Check(t, answers.Check(testkit.Pack(t)))
	testkit.Check(t, typed.Check(testkit.Pack(t)))
}
