package main

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/machine/updates"
)

func TestUpdateStatusNamesUnansweredMachines(t *testing.T) {
	for english, want := range map[bool]string{true: "    PC 2: hasn't answered\n", false: "    PC 2: chưa trả lời\n"} {
		var out strings.Builder
		c := &console{out: &out, english: english}
		c.outcomes([]updates.Outcome{{Commune: "01290", State: updates.Waiting, Unanswered: []string{"PC 2"}}})
		if !strings.HasSuffix(out.String(), want) {
			t.Errorf("got %q; want it to end in %q", &out, want)
		}
	}
}

func TestWithdrawingAMistypedVersionSaysThatNothingHasChanged(t *testing.T) {
	var out strings.Builder
	(&console{out: &out, english: true}).offersOf("1.2.1", nil, nil)
	if said := out.String(); !strings.HasPrefix(said, "Nothing has changed") || !strings.Contains(said, "1.2.1") {
		t.Errorf("it says %q", said)
	}
}

func TestWithdrawingFromACommuneWithoutTheOfferSaysSo(t *testing.T) {
	var out strings.Builder
	offers := []updates.Outcome{{Version: "1.3.0", Commune: "00769", State: updates.Waiting}}
	(&console{out: &out, english: true}).offersOf("1.3.0", []string{"00769", "00721"}, offers)
	said := out.String()
	if strings.Count(said, "Nothing has changed") != 1 || !strings.Contains(said, "for the commune 00721") {
		t.Errorf("it says %q", said)
	}
}
