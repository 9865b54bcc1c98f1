package lint

import "testing"

func TestAListOfExceptionsMustHaveItsStoredCount(t *testing.T) {
	rule := func(t *Tree) []Finding { return exceptionCounts(t, []exceptionList{{"a/a_test.go", "limits", 2}}) }
	for name, c := range map[string]struct {
		declaration string
		want        []string
	}{
		"a slice of that length": {`var limits = []limit{{"a", "why"}, {"b", "why"}}`, nil},
		"a map of that length":   {`var limits = map[string]string{"a": why, "b": why}`, nil},
		"a longer list":          {`var limits = []string{"a", "b", "c"}`, []string{"a/a_test.go:2"}},
		"a shorter list":         {`var limits = []string{"a"}`, []string{"a/a_test.go:2"}},
		"a renamed list":         {`var known = []string{"a", "b"}`, []string{"a/a_test.go"}},
		"a computed list":        {`var limits = append([]string{"a", "b"}, more...)`, []string{"a/a_test.go"}},
	} {
		t.Run(name, func(t *testing.T) {
			planted(t, rule, map[string]string{"a/a_test.go": "package a\n" + c.declaration}, c.want...)
		})
	}
}
