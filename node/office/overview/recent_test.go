package overview_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRecentPeriodIsTheLast30DaysEarlyInAMonth(t *testing.T) {
	o := newOffice(t)
	for _, c := range []struct{ now, period, from, to string }{
		{"2026-12-31T23:59:00+07:00", "recent", "2026-12-01", "2026-12-31"},
		{"2026-12-31T17:00:00Z", "recent", "2026-12-03", "2027-01-01"},
		{"2027-01-04T08:00:00+07:00", "", "2027-01-01", "2027-01-31"},
		{"2027-01-10T23:59:00+07:00", "recent", "2026-12-12", "2027-01-10"},
		{"2027-01-11T00:00:00+07:00", "recent", "2027-01-01", "2027-01-31"},
	} {
		o.now.Store(testkit.Must(time.Parse(time.RFC3339, c.now)).UnixMilli())
		q, err := o.desk().Query(overview.Question{Period: c.period})
		o.must(err)
		testkit.Equal(t, "the period at "+c.now, overview.PeriodOf(q.Range), overview.Period{From: c.from, To: c.to})
	}
}
