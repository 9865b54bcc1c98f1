package facts_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/records/facts"
)

// gives returns the line of an assignment, with further members of its JSON object.
func gives(at int, from, to, more string) string {
	return fmt.Sprintf(`{"at":%d,"move":"assign","from":%q,"to":%q%s}`, day(at), from, to, more)
}

func TestTenuresAreReadFromTheSteps(t *testing.T) {
	type held struct {
		officer string
		untilMS int64
	}
	submit := fmt.Sprintf(`{"at":%d,"move":"submit"}`, day(35))
	for name, c := range map[string]struct {
		steps []string
		want  []held
	}{
		"no step": {nil, nil},
		"release 1.1.0": {
			[]string{gives(2, "", "Hoa", ""), gives(40, "", "Sơn", "")}, []held{{"", day(2)}, {"Hoa", day(40)}},
		},
		"the same, apart": {
			[]string{gives(25, "hoa", "Sơn", ""), gives(35, "hoa", "Sơn", "")}, []held{{"hoa", day(25)}},
		},
		"a clock in 2009":              {[]string{gives(-6500, "lan", "Sơn", "")}, []held{{"lan", math.MaxInt64 - 1}}},
		"a clock in 2009, then a step": {[]string{gives(-6500, "lan", "Sơn", ""), submit}, []held{{"lan", day(35)}}},
		"a clock next year":            {[]string{gives(400, "hoa", "Sơn", ""), submit}, []held{{"hoa", day(35)}}},
	} {
		all := facts.Tenures(register(t, "dossiers"), dossier(values{"GiaoCho": "son", "CacBuoc": c.steps}))
		var earlier []held
		for i, next := range all[1:] {
			earlier = append(earlier, held{all[i].Officer, next.SinceMS})
		}
		if present := all[len(all)-1].Officer; !slices.Equal(earlier, c.want) || present != "son" {
			t.Errorf("%s: got %v and %q, want %v and son", name, earlier, present, c.want)
		}
	}
}

func TestWhoHoldsWorkThatWasGivenAwayAfterItsEnding(t *testing.T) {
	const late, inTime = 8, 4
	own, away := gives(10, "lan", "Sơn", `,"by":"Lan","edit":true`), `,"handover":"away"`
	corrects := func(by, from string) string {
		return fmt.Sprintf(`{"at":%d,"move":"correct-holder","by":%q,"from":%q,"to":"Sơn","edit":true}`, day(11), by, from)
	}
	finish := fmt.Sprintf(`{"at":%d,"move":"finish","by":"Lan","taker":"lan"}`, day(late)+5)
	for name, c := range map[string]struct {
		ended  int
		steps  []string
		listed []string
		want   string
	}{
		"her own late work":      {late, []string{own}, nil, "lan"},
		"her own work in time":   {inTime, []string{own}, nil, "son"},
		"by her head":            {late, []string{corrects("Trưởng", "lan")}, nil, "son"},
		"by her head, after her": {late, []string{own, corrects("Trưởng", "hoa")}, nil, "son"},
		"by herself, twice":      {late, []string{own, corrects("Lan", "hoa")}, nil, "lan"},
		"that she only finished": {late, []string{finish, gives(10, "", "Sơn", `,"edit":true`)}, nil, "lan"},
		"that a list gives her": {
			late, []string{gives(10, "", "Sơn", `,"edit":true`)}, []string{"1 x lan"}, "lan",
		},
		"a handover that hadn't heard of the end": {inTime, []string{gives(10, "lan", "Sơn", away)}, nil, "lan"},
		"a handover under a clock that is ahead":  {late, []string{gives(400, "lan", "Sơn", away), finish}, nil, "son"},
	} {
		got := facts.Holder(register(t, "dossiers"), dossier(values{
			"NgayHenTra": day(5), "TrangThaiHoSo": "9", "NgayKetThucXuLy": day(c.ended), "GiaoCho": "son",
			"CacBuoc": c.steps, "CanBoTheoDanhSach": c.listed,
		}))
		if got != c.want {
			t.Errorf("%s: it is held by %q, want %q", name, got, c.want)
		}
	}
}
