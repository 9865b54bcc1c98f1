package rules_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestARuleFromNextYearCanBeReplacedAndOutranksNoneUnseen(t *testing.T) {
	f := newFixture(t)
	f.hub.Clock.Shift(365 * 24 * time.Hour)
	misdated := f.send(fee(3000, "2026-12-01"))
	f.hub.Clock.Shift(0)
	f.province.Now = f.Now

	draft := fee(4000, "2026-12-01")
	_, err := f.province.Send(t.Context(), "Lan", draft)
	testkit.Refused(t, "a rule that wouldn't count", err, node.Conflict)
	f.send(fee(5000, "2026-12-02"))
	draft.Replaces = misdated
	f.send(draft)
	testkit.Equal(t, "the replaced fee", f.feeOn("2026-12-01"), int64(4000))
	testkit.Equal(t, "the next day's fee", f.feeOn("2026-12-02"), int64(5000))
}
