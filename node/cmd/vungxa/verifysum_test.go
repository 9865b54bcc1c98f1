package main

import (
	"errors"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestVerifySaysWhatARunningNodeHasNotRead(t *testing.T) {
	for _, running := range []bool{true, false} {
		var out strings.Builder
		testkit.Check(t, verifyCmd{}.sum(&console{out: &out, english: true}, recovery.Verified{}, running))
		testkit.Equal(t, "it vouches for all", strings.Contains(out.String(), "as it was written."), !running)
		testkit.Equal(t, "it names the limit", strings.Contains(out.String(), "as far as the running node"), running)
	}
}

func TestVerifyCountsOneFaultInGoodEnglish(t *testing.T) {
	p := newTypist(t)
	err := verifyCmd{}.sum(p.console, recovery.Verified{Findings: 1}, false)
	if said := p.output(nil); !errors.Is(err, errDamage) || said != "Faults found: 1, as listed above.\n" {
		t.Errorf("it says %q and returns %v", said, err)
	}
}

func TestBackupOfADamagedStoreDoesNotSayThatTheStoreIsLeftOut(t *testing.T) {
	p := newTypist(t)
	tellLeftOut(p.console, []recovery.Finding{
		{Part: "store", Place: "store", What: node.Text{EN: "It is incomplete."}},
		{Part: "attachments", Place: "scan", What: node.Text{EN: "It is damaged."}},
	})
	if said := p.output(nil); said != "It is incomplete.\nNot in the backup: scan. It is damaged.\n" {
		t.Errorf("it says %q", said)
	}
}
