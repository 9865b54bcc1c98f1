package main

import (
	"strings"
	"testing"
)

func TestMembersPortIsNotWrittenAsAQuantity(t *testing.T) {
	for _, english := range []bool{false, true} {
		var out strings.Builder
		memberJoin{}.explainReverseProxy(&console{out: &out, english: english}, 8740)
		if !strings.Contains(out.String(), "tcp/8740 ") {
			t.Errorf("the advice doesn't name tcp/8740: %s", out.String())
		}
	}
}

func TestMembersAdviceAllowsForABlockedPort(t *testing.T) {
	for _, state := range []string{"lost", "changing"} {
		advice := groupStates[state]
		if !strings.Contains(advice.VI, "vungxa doctor") || !strings.Contains(advice.EN, "vungxa doctor") {
			t.Errorf("%s: nothing leads to a check of the network: %s", state, advice.EN)
		}
	}
}
