package hamletforms

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheDeclarationsAgreeWithThePack(t *testing.T) {
	testkit.Check(t, slips.Check(testkit.Pack(t)))
	testkit.Check(t, forms.Check(testkit.Pack(t)))
}

func TestAnswersReachTheOfficeAsTheyWereWritten(t *testing.T) {
	n := newNetwork(t)
	answers := []answer{{"ChuHo", "Chủ hộ", "Lý Văn Páo"}, {"MoTaNha", "Nhà bị thế nào?", "<b>Tốc mái</b>\n\"sập\" bếp"}}
	form := n.box.form(n.arrived("damage", answers))
	if got := answersOf(form); !slices.Equal(got, answers) || stateOf(form) != stateWaiting || isErased(form) {
		t.Errorf("the form is %s with the answers %q", stateOf(form), got)
	}
}
