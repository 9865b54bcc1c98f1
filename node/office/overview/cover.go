package overview

import (
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Cover describes which provinces and communes the totals sent to the centre include.
type Cover struct {
	AsOfMS    int64  `json:"as_of_ms" doc:"When the province added them up; of several, the earliest. 0: none has."`
	Provinces int    `json:"provinces" doc:"Those that have sent sums."`
	Heard     int    `json:"heard" doc:"Communes that their province has heard from. The others are in no figure."`
	Communes  int    `json:"communes" doc:"Of how many in the national list, less the merged ones."`
	Merged    int    `json:"merged,omitempty" doc:"Communes that were merged into others."`
	Behind    int    `json:"behind" doc:"Of those heard from, communes whose figures their province calls incomplete."`
	SinceMS   int64  `json:"since_ms" doc:"When the longest silent of those was last heard from; 0: not known."`
	Unread    uint64 `json:"unread" doc:"Damaged records, which are in no figure."`
	Differs   bool   `json:"differs" doc:"The province's release or pack counts otherwise than the centre's."`

	Joined   int `json:"joined,omitempty" doc:"Communes that have joined, in the provinces that aren't outdated."`
	Complete int `json:"complete,omitempty" doc:"Those of them that their province's own overview calls complete."`
	Outdated int `json:"outdated,omitempty" doc:"Provinces whose earlier release calls every offline commune behind."`
}

// Cover returns what a province's own figures cover, with the saves that are known to be
// missing, and whether each of those changes at most one record. With [Desk.Contacts], a commune is complete
// exactly if the province's own [Coverage] says so. Without them, every commune that is offline is behind.
func (d *Desk) Cover() (c Cover, unsent int, single bool) {
	q := d.Within(figures.Query{}, nil)
	c = Cover{AsOfMS: d.Clock.NowMS, Provinces: 1, Unread: d.unread, Merged: d.Pack.Successors.Communes.MergedCount()}
	for _, code := range d.successors() {
		reach := d.Reach(d.Within(figures.Query{}, d.Pack.Successors.Communes.Members(code)))
		if reach.Coverage != nil {
			c.addCommune(reach)
			continue
		}
		if reach.Unheard() {
			continue
		}
		c.Heard++
		c.Behind += min(len(reach.Missing), 1)
		for _, m := range reach.Missing {
			c.SinceMS = earlier(c.SinceMS, orZero(m.HeardMS))
		}
	}
	return c, q.Unsent, !q.Unbounded
}

// addCommune counts one commune by its coverage. Heard less Behind stays equal to Complete, because that is how a
// centre with an earlier release reads it.
func (c *Cover) addCommune(reach Reach) {
	c.Joined++
	switch gaps := reach.Coverage.Gaps; {
	case len(gaps) == 0:
		c.Heard++
		c.Complete++
	case !reach.Unheard():
		c.Heard++
		c.Behind++
		c.SinceMS = earlier(c.SinceMS, orZero(gaps[0].LastMS))
	}
}

// earlier returns the earlier of two timestamps, where 0 means none.
func earlier(a, b int64) int64 {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}

// coverOf adds up what the provinces in a query cover; nil but at the centre.
func (d *Desk) coverOf(q figures.Query, provinces []Machine) *Cover {
	if !d.Figures.Summed() {
		return nil
	}
	all := &Cover{}
	for _, m := range provinces {
		c := orZero(m.Cover)
		all.AsOfMS, all.SinceMS = earlier(all.AsOfMS, c.AsOfMS), earlier(all.SinceMS, c.SinceMS)
		all.Provinces, all.Heard, all.Behind = all.Provinces+c.Provinces, all.Heard+c.Heard, all.Behind+c.Behind
		all.Unread, all.Differs = all.Unread+c.Unread, all.Differs || c.Differs
		all.Joined, all.Complete, all.Outdated = all.Joined+c.Joined, all.Complete+c.Complete, all.Outdated+c.Outdated
		all.Communes += places.Count(m.Commune)
		all.Merged += min(max(c.Merged, 0), places.Count(m.Commune))
	}
	if q.Scopes == nil {
		all.Communes = places.Count(places.Country.Code)
	}
	all.Communes -= all.Merged
	return all
}

// unknown reports whether nothing is known of a query's range: its machines were never heard
// from, or at the centre, no province has sent sums since the range began.
func (d *Desk) unknown(q figures.Query) bool {
	if !d.Figures.Summed() {
		return d.Reach(q).Unheard()
	}
	for _, m := range d.machinesOf(q) {
		c := orZero(m.Cover)
		if then := (tally.Clock{NowMS: c.AsOfMS, OffsetMinutes: d.Clock.OffsetMinutes}); c.Heard > 0 && q.Range.From <= then.Today() {
			return false
		}
	}
	return true
}
