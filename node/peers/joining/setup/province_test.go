package setup

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestSafeDocumentOutlastsReloadButNotRestart(t *testing.T) {
	before := newWizard(t, t.TempDir())
	document := testkit.Must(before.SafeDocument("04"))
	if again := testkit.Must(before.SafeDocument("04")); again != document || !strings.Contains(again.HTML, again.Code) {
		t.Error("a second request gives another document, or one without its code")
	}
	after := newWizard(t, t.TempDir())
	testkit.Must(after.SafeDocument("04"))
	_, err := after.FoundProvince(t.Context(), ProvinceFounding{
		Province: "04", Officer: office.Officer, Sheet: &protection.RecoverySheet{Code: document.Code, Typed: document.Code},
	})
	if !errors.Is(err, errOtherDocument) || isDone(after) {
		t.Errorf("founding with another start's document: %v", err)
	}
}

func TestSafeDocumentHasTheDayInVietnam(t *testing.T) {
	w := newWizard(t, t.TempDir())
	w.cfg.Founding.Now = func() time.Time { return time.Date(2027, 3, 4, 18, 0, 0, 0, time.UTC) }
	if html := testkit.Must(w.SafeDocument("04")).HTML; !strings.Contains(html, "In ngày 05/03/2027") {
		t.Errorf("the document lacks its day:\n%s", html)
	}
}
