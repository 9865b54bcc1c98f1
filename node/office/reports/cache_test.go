package reports

import (
	"slices"
	"strings"
	"testing"
)

func TestCacheKeepsTheResultsThatWereLastUsed(t *testing.T) {
	var c cache
	var computed []string
	for key := range strings.FieldsSeq("a b a a c a b") {
		got, err := cachedAmong(&c, 2, "form", key, func() (string, error) {
			computed = append(computed, key)
			return key, nil
		})
		if got != key || err != nil {
			t.Fatalf("got %q, %v for %q", got, err, key)
		}
	}
	if want := []string{"a", "b", "c", "b"}; !slices.Equal(computed, want) {
		t.Errorf("computed %v, want %v", computed, want)
	}
}
