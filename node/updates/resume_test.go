package updates_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
	"github.com/vungxa/vungxa/node/updates"
)

func TestAnInterruptedOfferAndItsWithdrawalAreCompletedByRetriesAfterRestarts(t *testing.T) {
	w, ctx, communes := newWorld(t), t.Context(), []string{"00001", "00002"}
	hub := enginetest.New(t).Province(communes...)
	province := w.province
	province.Records, province.SaveIn = hub, hub.SaveIn
	enginetest.Must(province.Add(w.older[0]))
	outcomes := func() []updates.Outcome { return enginetest.Must(province.Outcomes("1.0.0")) }

	hub.FailAfter(1)
	enginetest.Equal(t, "the first offer", province.Offer(ctx, "Lan", "1.0.0", communes, false),
		enginetest.ErrInterrupted)
	round := outcomes()[0].OfferedMS
	hub.Restart()
	w.now = w.now.Add(time.Hour)
	enginetest.Check(t, province.Offer(ctx, "Lan", "1.0.0", communes, false))
	enginetest.Equal(t, "offers", len(outcomes()), 2)
	enginetest.Equal(t, "the round of the commune that had the offer", outcomes()[0].OfferedMS, round)

	hub.FailAfter(1)
	enginetest.Equal(t, "the first withdrawal", province.Withdraw(ctx, "Lan", "1.0.0", nil), enginetest.ErrInterrupted)
	hub.Restart()
	enginetest.Check(t, province.Withdraw(ctx, "Lan", "1.0.0", nil))
	enginetest.Equal(t, "withdrawn", []bool{outcomes()[0].Withdrawn, outcomes()[1].Withdrawn}, "[true true]")
	enginetest.Equal(t, "commits", enginetest.Must(hub.Applied()), 4)
}
