package reports_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestNextDisasterReportIsNotDueInAYearAfterAClockRanAhead(t *testing.T) {
	const day, year = 24 * time.Hour, 365 * 24 * time.Hour
	for begunAhead, firstDueIn := range map[time.Duration]time.Duration{0: day, year: 0} {
		world, ctx := testkit.NewWorld(t), t.Context()
		box := world.Box("01279")
		desk := &reports.Desk{Engine: box, Pack: func() *schema.Pack { return testkit.Pack(t) }, Now: box.Clock.Now}
		dueIn := func() time.Duration { return time.UnixMilli(must(desk.List())[0].DueMS).Sub(world.Now()) }
		box.Clock.Shift(begunAhead)
		id := must(desk.BeginDisasterOf(ctx, "hoa", "", desk.Now(), nil))
		send := func(cells string) {
			check(desk.Type(ctx, id, must(form.Decode(cells))))
			check(desk.Send(ctx, "hoa", id, must(desk.Open(ctx, id, "", 0)).Version, false))
		}
		box.Clock.Shift(year)
		send("D10=2")
		box.Clock.Shift(0)
		testkit.Equal(t, "after an answer from next year", dueIn(), firstDueIn)

		world.Advance(time.Hour)
		send("D10=3")
		testkit.Equal(t, "after an answer with a stuck stamp", dueIn(), day)
		testkit.Equal(t, "missing today", must(desk.List())[0].Missing, 0)
	}
}
