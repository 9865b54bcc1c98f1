package demo

import (
	"strconv"
	"testing"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestANeighbourReportsAsManyDossiersAsItHasReceived(t *testing.T) {
	report := testkit.Must(monthly(testkit.Start, 0))
	work := sample.Workload{Since: report.period.From, Dossiers: 3}
	records := work.Records(1, report.period.Until.Add(-1), testkit.Pack(t))
	before := sample.Workload{Dossiers: 1}.Records(2, report.period.From.Add(-1), testkit.Pack(t))

	reported := 0
	for ref, value := range report.invent(append(before, records...)) {
		if column := ref.String()[0]; column == 'D' || column == 'E' { // The channels.
			reported += testkit.Must(strconv.Atoi(value))
		}
	}
	if reported != len(records) || reported == 0 {
		t.Errorf("it reports %d dossiers, and has received %d", reported, len(records))
	}
}
