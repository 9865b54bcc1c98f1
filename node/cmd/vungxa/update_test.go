package main

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/updates"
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
