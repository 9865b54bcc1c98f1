package engine

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
)

func TestAClosingCoversAnEntryThatWasSavedAgainAfterAFork(t *testing.T) {
	loser, _, _ := afterLostFork(t)
	cases, _ := loser.cfg.Pack.Collection("cases")
	covered := map[any]bool{}
	err := loser.EachBookEntry(cases, func(entry closedbooks.Entry) {
		covered[entry.At(entry.Known())["subject"]] = true
		if values := entry.At(nil); values != nil {
			t.Errorf("a closing that saw nothing covers %v", values)
		}
	})
	if err != nil || !covered["First meeting"] || !covered["Second meeting"] {
		t.Errorf("a closing that saw everything covers %v (%v); want both meetings", covered, err)
	}
}
