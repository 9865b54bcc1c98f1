package directives

import (
	"testing"

	"github.com/vungxa/vungxa/kpi/tally"
)

func TestLineBeginsBeforeTheIssueAndHasFewEvenSteps(t *testing.T) {
	const issued = tally.Day(20000)
	for last := issued - 3; last < issued+2000; last++ {
		days := lineDays(issued, last)
		if len(days) < 2 || len(days) > mostSteps+1 || days[0] > issued-window || days[len(days)-1] != last {
			t.Fatalf("%d days after the issue: %v", last-issued, days)
		}
		for i := 1; i < len(days); i++ {
			if step := days[i] - days[i-1]; step%7 != 0 || step != days[1]-days[0] {
				t.Fatalf("%d days after the issue, the steps are uneven: %v", last-issued, days)
			}
		}
	}
}
