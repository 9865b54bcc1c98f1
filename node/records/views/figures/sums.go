package figures

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
)

// The centre has no records to count. It has the provinces' sums, a record for each day, and puts
// them into the same table. So it answers for any period, and the country's share is one of sums,
// not a mean of shares.

// Sums is the collection in which the centre holds the provinces' daily sums.
const Sums = "province_sums"

const (
	undated      = "-"     // the day of records without a date
	stepsPerItem = 64      // so that an item of the list stays within its field
	maxStep      = 1 << 44 // more on one day is no count, and would only take memory
)

// Summed reports whether these figures are made of sums that others have sent, as at the centre.
func (f *Figures) Summed() bool { return len(f.of.Scopes) > 0 && f.of.Scopes[0] == "n" }

// DailySums returns, by day, the steps of every count over all scopes together, written as
// "dossiers.received=12". They name no commune, hamlet or officer.
func (f *Figures) DailySums() (days map[string][]string, err error) {
	steps := map[tally.Day][]string{}
	err = f.withTable(Query{}, func(t *tally.Table, scopes []string) {
		for _, count := range counts(f.of.Pack) {
			for day, n := range t.Steps(count.Measure, scopes) {
				if n != 0 {
					steps[day] = append(steps[day], count.ID+"="+strconv.FormatInt(n, 10))
				}
			}
		}
	})
	days = map[string][]string{}
	for day, all := range steps {
		name := undated
		if day != tally.Undated {
			name = day.String()
		}
		for some := range slices.Chunk(all, stepsPerItem) {
			days[name] = append(days[name], strings.Join(some, " "))
		}
	}
	return days, err
}

// counts returns the record-counting figures that are sent to the centre: all but those that a province has defined.
func counts(p *schema.Pack) []*schema.Figure {
	return slices.DeleteFunc(slices.Clone(p.Figures), func(f *schema.Figure) bool {
		return f.Counted == nil || strings.Contains(f.ID, "."+schema.ProvincePrefix)
	})
}

// CountIDs returns the IDs of the counts that [Figures.DailySums] has, unless they are 0.
func CountIDs(p *schema.Pack) (ids []string) {
	for _, count := range counts(p) {
		ids = append(ids, count.ID)
	}
	return ids
}

// countingRules must be raised when the program counts otherwise although no formula has changed.
const countingRules = 6

// Definitions returns a short digest of what is counted, and how. Sums with different digests may not be comparable.
func Definitions(p *schema.Pack) string {
	h := sha256.New()
	fmt.Fprintln(h, countingRules)
	for _, count := range counts(p) {
		fmt.Fprintf(h, "%q %q\n", count.ID, count.Clauses())
	}
	return fmt.Sprintf("%.8x", h.Sum(nil))
}

// addSums adds a record of Sums to the table, or with a sign of -1 takes it out. What can't be
// read, and counts that the pack doesn't know, are left out. The caller holds f.mu.
func (f *Figures) addSums(r *views.Record, sign int64) {
	if !f.Summed() || !r.Shown() || r.Collection.ID != Sums {
		return
	}
	name, _ := r.Values["Ngay"].(string)
	day, err := tally.ParseRange(name)
	if name != undated && (err != nil || day.Days() != 1) {
		return
	}
	if f.measures == nil {
		f.measures = map[string]*tally.Measure{}
		for _, count := range counts(f.of.Pack) {
			f.measures[count.ID] = count.Measure
		}
	}
	items, _ := r.Values["So"].([]string)
	for step := range strings.FieldsSeq(strings.Join(items, " ")) {
		id, digits, _ := strings.Cut(step, "=")
		if n, err := strconv.ParseInt(digits, 10, 64); err == nil && -maxStep <= n && n <= maxStep && f.measures[id] != nil {
			f.table.AddStep(f.measures[id], string(r.Scope), day.From, sign*n)
		}
	}
}
