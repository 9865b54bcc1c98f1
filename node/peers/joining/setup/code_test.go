package setup

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/join"
)

func TestShownCodeStaysTheSameAndDoesNotHinderFounding(t *testing.T) {
	w := newWizard(t, t.TempDir())
	first := testkit.Must(w.ShowCode(nil))
	testkit.Must(join.ParseCheckedCode(first.Code))
	testkit.Equal(t, "the code after an address is typed", testkit.Must(w.ShowCode(new(" "))).Code, first.Code)
	if _, err := w.FoundOffice(t.Context(), office); err != nil || !isDone(w) {
		t.Errorf("got %v; done: %v", err, isDone(w))
	}
}
