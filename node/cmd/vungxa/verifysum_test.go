package main

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestVerifySaysWhatARunningNodeHasNotRead(t *testing.T) {
	for _, running := range []bool{true, false} {
		var out strings.Builder
		testkit.Check(t, verifyCmd{}.sum(&console{out: &out, english: true}, daemon.Verified{}, running))
		testkit.Equal(t, "it vouches for all", strings.Contains(out.String(), "as it was written."), !running)
		testkit.Equal(t, "it names the limit", strings.Contains(out.String(), "as far as the running node"), running)
	}
}
