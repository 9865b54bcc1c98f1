package facts_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/facts"
)

func TestHoldersAreReadFromTheSteps(t *testing.T) {
	gives := func(at int, from, to string) string {
		return fmt.Sprintf(`{"at":%d,"move":"assign","from":%q,"to":%q}`, day(at), from, to)
	}
	held := func(officer string, until int) tally.Holding {
		return tally.Holding{Officer: officer, UntilMS: day(until)}
	}
	for name, c := range map[string]struct {
		steps []string
		want  []tally.Holding
	}{
		"no step": {nil, nil},
		"release 1.1.0": {
			[]string{gives(2, "", "Hoa"), gives(40, "", "Sơn")}, []tally.Holding{held("", 2), held("Hoa", 40)},
		},
		"the same, apart": {[]string{gives(25, "hoa", "Sơn"), gives(35, "hoa", "Sơn")}, []tally.Holding{held("hoa", 25)}},
		"a clock in 2009": {
			[]string{gives(35, "hoa", "Lan"), gives(-6500, "lan", "Sơn")},
			[]tally.Holding{held("hoa", 35), held("lan", 35)},
		},
		"a clock next year": {
			[]string{gives(400, "hoa", "Sơn"), fmt.Sprintf(`{"at":%d,"move":"submit"}`, day(35))},
			[]tally.Holding{held("hoa", 35)},
		},
	} {
		earlier, present := facts.Holders(register(t, "dossiers"), dossier(values{"GiaoCho": "son", "CacBuoc": c.steps}))
		if !slices.Equal(earlier, c.want) || present != "son" {
			t.Errorf("%s: got %v and %q, want %v and son", name, earlier, present, c.want)
		}
	}
}
