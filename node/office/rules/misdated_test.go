package rules_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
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

func TestAnOfficesSettingFromNextYearGivesWayToItsNextOne(t *testing.T) {
	f := newFixture(t)
	const year = 365 * 24 * time.Hour
	for i, ahead := range []time.Duration{year, year, 0, 0} {
		f.Advance(time.Second)
		f.box.Clock.Shift(ahead)
		amount := int64(3000 + i)
		f.box.Create("copy_fees", map[string]any{
			"TuNgay": "2026-12-01", "TrangDau": amount, "TrangSau": int64(1000), "CanCu": "Nghị quyết 1",
		})
		testkit.Equal(t, "the fee", f.feeOn("2026-12-01"), amount)
	}
	f.Advance(2 * year)
	testkit.Equal(t, "the fee once that date has come", f.feeOn("2026-12-01"), int64(3003))
}
