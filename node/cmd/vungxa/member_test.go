package main

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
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

func TestUDPPortIsNamedAsOptional(t *testing.T) {
	config := &datadir.Config{Sync: "0.0.0.0:8740", Thin: "0.0.0.0:8740", Join: "0.0.0.0:8741"}
	for english, want := range map[bool]string{
		true: "tcp/8740, udp/8740 (optional), tcp/8741", false: "tcp/8740, udp/8740 (không bắt buộc), tcp/8741",
	} {
		if got := portsToOpen(&console{english: english}, config); got != want {
			t.Errorf("got %q; want %q", got, want)
		}
	}
}
