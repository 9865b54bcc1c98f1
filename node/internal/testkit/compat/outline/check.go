package outline

import (
	"flag"
	"os"
	"testing"
)

var renew = flag.Bool("renew", false, "store the current interfaces as the released ones, unless they break those")

// Check fails the test for each promise in the file that current does not keep.
func Check(t *testing.T, file string, current *Item) {
	t.Helper()
	released, err := Parse(Stored(t, file))
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	Report(t, file, Breaks(released, current), current.String)
}

// Stored returns the text of a released description.
func Stored(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if len(text) == 0 && !*renew {
		t.Fatalf("%s is empty; run make compat-renew", file)
	}
	return string(text)
}

// Report fails the test for each break. With the flag -renew and no break, it stores the current description.
func Report(t *testing.T, file string, breaks []string, describe func() string) {
	t.Helper()
	for _, line := range breaks {
		t.Error(line)
	}
	if len(breaks) > 0 {
		t.Logf("%s describes the latest release; keep what it had, and add the new form beside it", file)
	} else if *renew {
		if err := os.WriteFile(file, []byte(describe()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
