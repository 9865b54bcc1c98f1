package updates_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnInterruptedOfferAndItsWithdrawalAreCompletedByRetriesAfterRestarts(t *testing.T) {
	w, ctx, communes := newWorld(t), t.Context(), []string{"00001", "00002"}
	hub := testkit.NewWorld(t).Province(communes...)
	province := w.province
	province.Records, province.SaveIn = hub, hub.SaveIn
	testkit.Must(province.Add(w.older[0]))
	outcomes := func() []updates.Outcome { return testkit.Must(province.Outcomes("1.0.0")) }

	hub.FailAfter(1)
	testkit.Equal(t, "the first offer", province.Offer(ctx, "Lan", "1.0.0", communes, false),
		testkit.ErrInterrupted)
	round := outcomes()[0].OfferedMS
	hub.Restart()
	w.now = w.now.Add(time.Hour)
	testkit.Check(t, province.Offer(ctx, "Lan", "1.0.0", communes, false))
	testkit.Equal(t, "offers", len(outcomes()), 2)
	testkit.Equal(t, "the round of the commune that had the offer", outcomes()[0].OfferedMS, round)

	hub.FailAfter(1)
	testkit.Equal(t, "the first withdrawal", province.Withdraw(ctx, "Lan", "1.0.0", nil), testkit.ErrInterrupted)
	hub.Restart()
	testkit.Check(t, province.Withdraw(ctx, "Lan", "1.0.0", nil))
	testkit.Equal(t, "withdrawn", []bool{outcomes()[0].Withdrawn, outcomes()[1].Withdrawn}, "[true true]")
	testkit.Equal(t, "commits", testkit.Must(hub.Applied()), 4)
}
