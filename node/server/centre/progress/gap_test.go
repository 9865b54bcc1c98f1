package progress

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestGapIsNamedOnlyBeyondChance(t *testing.T) {
	rest := share{90, 5000}
	for _, c := range []struct {
		before, now share
		want        string
	}{
		{share{70, 1000}, share{100, 19}, "few"},
		{share{70, 1000}, share{100, 20}, "unclear"},
		{share{70, 1000}, share{85, 100}, "unclear"},
		{share{70, 1000}, share{92, 1000}, "none"},
		{share{70, 1000}, share{72, 1000}, "behind"},
		{share{10, 19}, share{80, 1000}, "behind"},
		{share{70, 1000}, share{80, 1000}, "closing"},
		{share{95, 1000}, share{80, 1000}, "widening"},
	} {
		got := gapVerdict([groups]share{regionIII: c.before, others: rest},
			[groups]share{regionIII: c.now, others: rest})
		testkit.Equal(t, fmt.Sprint(c.before, c.now), got, c.want)
	}
}

func TestGapCountsOverdueWorkAndNeedsMostCommunes(t *testing.T) {
	c := newCountry(t)
	p := c.province("04")
	p.join(hard, "well", 1)
	p.join(easy, "well", 1)
	p.resolve(hard, 5, slices.Repeat([]bool{true}, 15)...)
	p.resolve(easy, 5, slices.Repeat([]bool{true}, 20)...)
	p.send()
	testkit.Equal(t, "with 15 cases", c.read().Total.Gap.Verdict, "few")

	box, at := c.world.Box(hard), c.world.Now().Add(-9*day).UnixMilli()
	for range 65 {
		box.Create("petitions", map[string]any{"NoiDung": "Đèn hỏng", "NgayTiepNhan": at, "HanGiaiQuyet": at + 1})
	}
	c.world.Sync(box, p.server)
	p.send()
	total := c.read().Total
	testkit.Equal(t, "finished work alone", onTime(total), "- 100 - 100")
	testkit.Equal(t, "15 of 80", *total.Gap.Figure.RegionIII.Now.Value, 18.75)
	testkit.Equal(t, "with 65 overdue", total.Gap.Verdict, "behind")

	p.join(hardToo, "silent", 1)
	p.send()
	testkit.Equal(t, "with half of region III silent", c.read().Provinces[0].Split.Gap.Verdict, "incomplete")
}
