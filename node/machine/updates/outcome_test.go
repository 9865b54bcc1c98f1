package updates

import (
	"slices"
	"testing"
)

func TestAnOfficeIsJudgedByItsMachinesInUse(t *testing.T) {
	for name, c := range map[string]struct {
		withdrawn  bool
		main       State
		pcRuns     string
		want       State
		unanswered []string
	}{
		"a PC is behind":         {false, Running, "v1.1.0", Waiting, []string{"PC"}},
		"a PC was never heard":   {false, Running, "", Waiting, []string{"PC"}},
		"a PC has it already":    {false, Running, "v1.2.0", Running, nil},
		"a PC has a later one":   {false, Running, "1.3.0", Running, nil},
		"a failure isn't hidden": {false, Failed, "1.1.0", Failed, []string{"PC"}},
		"a PC needn't go back":   {true, Back, "1.1.0", Back, nil},
		"a PC hasn't gone back":  {true, Back, "1.2.0", Running, []string{"PC"}},
	} {
		fleet := []FleetMachine{{"main", "Main", "1.1.0", 0}, {"pc", "PC", c.pcRuns, 0}}
		reports := []Report{{Device: "main", State: c.main}, {Device: "revoked", State: Fetching}}
		got := outcomeAmong(fleet, offer{version: "1.2.0", withdrawn: c.withdrawn}, reports)
		if got.State != c.want || !slices.Equal(got.Unanswered, c.unanswered) || len(got.Machines) != 1 {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}
