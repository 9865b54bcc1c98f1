// Package progress lets the centre guide the roadmap.
//
// A [Province] counts its communes by phase, by contact and by what they lack, with those of region III apart from the
// others, and saves the counts in its uplink. The [Centre] adds them up, and sends target dates for phases back. Both
// levels show the same records with the same code, so a province sees exactly what the centre sees of it.
// node/server/centre/DESIGN.md gives the reasons.
package progress

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	keeper    = "progress"
	reportKey = "progress"

	// periodDays is the length of the two periods whose figures are compared.
	periodDays = 30
	// ownCheck stands for every check that a province has defined itself, whose ID is the province's own text.
	ownCheck = "own"
	// maxSum is more than any real sum, and so small that all provinces together can't overflow.
	maxSum = 1 << 50
)

var reportRecords = fields.Declare[struct {
	fields.Collection
	Day    fields.Text `field:"Ngay"`
	Counts fields.Text `field:"SoXa"`
	Sums   fields.Text `field:"SoLieu"`
}]("province_progress", keeper)

var targetRecords = fields.Declare[struct {
	fields.Collection
	Phase     fields.Text `field:"Buoc"`
	RegionIII fields.Text `field:"HanKhuVucIII"`
	Others    fields.Text `field:"HanXaKhac"`
}]("roadmap_targets", keeper)

// The two groups of communes, as indexes.
const (
	regionIII = iota
	others
	groups
)

// CommuneCounts says how far a group of communes has come.
type CommuneCounts struct {
	Communes int            `json:"communes" doc:"All of today's communes, whether or not they have joined."`
	Joined   int            `json:"joined"`
	Well     int            `json:"well" doc:"Those that keep to their schedule of contact."`
	Silent   int            `json:"silent" doc:"Those that are silent, with or without a reason, or revoked."`
	Phases   []int          `json:"phases" nullable:"false" doc:"How many are in each phase."`
	Lacks    map[string]int `json:"lacks" doc:"How many fail each check. own: any of the province's own checks."`
}

func newCounts(phases int) CommuneCounts {
	return CommuneCounts{Phases: make([]int, phases), Lacks: map[string]int{}}
}

// add adds other counts. Phases beyond the last count as the last.
func (c *CommuneCounts) add(other CommuneCounts) {
	c.Communes += other.Communes
	c.Joined += other.Joined
	c.Well += other.Well
	c.Silent += other.Silent
	for i, n := range other.Phases {
		c.Phases[min(i, len(c.Phases)-1)] += n
	}
	for check, n := range other.Lacks {
		c.Lacks[check] += n
	}
}

// possible reports whether the counts can be those of a province with so many communes.
func (c CommuneCounts) possible(communes int) bool {
	parts := slices.Concat([]int{c.Well, c.Silent}, c.Phases, slices.Collect(maps.Values(c.Lacks)))
	return len(c.Phases) > 0 && slices.Min(parts) >= 0 && slices.Max(parts) <= c.Joined &&
		c.Joined <= c.Communes && c.Communes <= communes
}

// report is all that a province tells the centre about its roadmap.
type report struct {
	day    string
	counts struct {
		Groups      [groups]CommuneCounts `json:"groups"`
		OwnRoadmap  bool                  `json:"own_roadmap"`
		Definitions string                `json:"definitions"` // a digest of how its sums were counted
	}
	sums [groups]periodSums
}

// periodSums has the counts that the main figures are made of, by ID. Now is the period that ends on the eve of the
// report's day, so that a day's saves don't each send a new report.
type periodSums struct {
	Now    map[string]int64 `json:"now"`
	Before map[string]int64 `json:"before"`
}

func (r *report) encode() ([]fields.Value, error) {
	counts, errCounts := json.Marshal(r.counts)
	sums, errSums := json.Marshal(r.sums)
	f := reportRecords
	values := []fields.Value{f.Day.Set(r.day), f.Counts.Set(string(counts)), f.Sums.Set(string(sums))}
	return values, errors.Join(errCounts, errSums)
}

// decode reads the report of a province with so many communes. It returns nil if that is unreadable or impossible.
func decode(values map[string]any, communes int) *report {
	r := &report{day: reportRecords.Day.Get(values)}
	_, errDay := time.Parse(time.DateOnly, r.day)
	errCounts := json.Unmarshal([]byte(reportRecords.Counts.Get(values)), &r.counts)
	errSums := json.Unmarshal([]byte(reportRecords.Sums.Get(values)), &r.sums)
	if errors.Join(errDay, errCounts, errSums) != nil {
		return nil
	}
	for group, counts := range r.counts.Groups {
		sums := slices.AppendSeq(slices.Collect(maps.Values(r.sums[group].Now)), maps.Values(r.sums[group].Before))
		if !counts.possible(communes) || slices.ContainsFunc(sums, func(n int64) bool { return n < 0 || n > maxSum }) {
			return nil
		}
		communes -= counts.Communes
	}
	return r
}

// summed returns the counts of which a report has a sum.
func (r *report) summed(pack *schema.Pack) (counts []*schema.Figure) {
	for _, figure := range pack.Figures {
		has := func(sums periodSums) bool { return sums.Now[figure.ID] != 0 || sums.Before[figure.ID] != 0 }
		if slices.ContainsFunc(r.sums[:], has) {
			counts = append(counts, figure)
		}
	}
	return counts
}

// mainFigures returns the figures with which the centre's overview opens.
func mainFigures(pack *schema.Pack) (main []*schema.Figure) {
	for _, set := range pack.FigureSets {
		for _, id := range set.Figures {
			if figure, ok := pack.Figure(id); ok && set.ID == "operations" {
				main = append(main, figure)
			}
		}
	}
	return main
}
