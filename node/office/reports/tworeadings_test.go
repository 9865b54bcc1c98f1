package reports

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/reports/form"
)

func TestOnlyAFractionThatLooksLikeThousandsIsQuestioned(t *testing.T) {
	for value, want := range map[string]bool{"1,125": true, "0,125": false, "4,25": false, "1125": false, "": false} {
		if got := mayBeThousands(&form.Input{Kind: form.Number}, value); (got != nil) != want {
			t.Errorf("%q: got the question %v", value, got)
		}
	}
}
