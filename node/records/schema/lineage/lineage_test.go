package lineage

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestCurrentOnFollowsTheLinksOfTheDay(t *testing.T) {
	for name, c := range map[string]struct {
		links []Link
		want  string // what stands for A on the days 1 to 4
	}{
		"no link":                 {nil, "AAAA"},
		"a chain":                 {[]Link{{"A", "B", "2", ""}, {"B", "C", "3", ""}}, "ABCC"},
		"a chain in reverse":      {[]Link{{"B", "C", "2", ""}, {"A", "B", "2", ""}}, "ACCC"},
		"a chain whose link ends": {[]Link{{"A", "B", "2", "2"}, {"B", "C", "3", ""}}, "ABCC"},
		"a circle":                {[]Link{{"A", "B", "2", ""}, {"B", "C", "3", ""}, {"C", "A", "4", ""}}, "ABCA"},
		"two successors":          {[]Link{{"A", "B", "2", ""}, {"A", "C", "3", ""}}, "ABCC"},
		"another predecessor":     {[]Link{{"A", "B", "2", ""}, {"C", "B", "3", ""}}, "ABAA"},
		"an ended link":           {[]Link{{"A", "B", "2", "3"}}, "ABBA"},
		"a withdrawn link":        {[]Link{{"A", "B", "2", "1"}}, "AAAA"},
	} {
		got := ""
		for day := range strings.SplitSeq("1234", "") {
			got += New(c.links).CurrentOn(day, "A")
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestAnyLinksLeadToACodeThatIsNotReplaced(t *testing.T) {
	code, day := rapid.SampledFrom(strings.Split("ABCDE", "")), rapid.SampledFrom([]string{"", "1", "2", "3"})
	link := rapid.Custom(func(t *rapid.T) Link {
		return Link{code.Draw(t, "old"), code.Draw(t, "new"), day.Draw(t, "from"), day.Draw(t, "until")}
	})
	rapid.Check(t, func(t *rapid.T) {
		m := New(rapid.SliceOf(link).Draw(t, "links"))
		for old, last := range m.ReplacedOn("2") {
			if !last.holdsOn("2") || m.CurrentOn("2", last.New) != last.New {
				t.Fatalf("%s leads to %+v", old, last)
			}
		}
	})
}
