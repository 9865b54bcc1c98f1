package outline

import (
	"flag"
	"maps"
	"os"
	"slices"
	"testing"
)

var renew = flag.Bool("renew", false, "store the current interfaces as the released ones, unless they break those")

// Check fails the test for each promise in the file that current does not keep. With the flag -renew and no such
// break, it stores current in the file.
func Check(t *testing.T, file string, current *Item) {
	t.Helper()
	CheckPart(t, file, current, slices.Collect(maps.Keys(current.Children)))
}

// CheckPart is like [Check], but stores only the top-level items that are named in promised or that the file has.
func CheckPart(t *testing.T, file string, current *Item, promised []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if len(text) == 0 && !*renew {
		t.Fatalf("%s is empty; run make compat-renew", file)
	}
	released, err := Parse(string(text))
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	breaks := Breaks(released, current)
	for _, line := range breaks {
		t.Error(line)
	}
	if len(breaks) > 0 {
		t.Logf("%s describes the latest release; keep what it had, and add the new form beside it", file)
	} else if *renew {
		kept := current.Part(slices.AppendSeq(slices.Clone(promised), maps.Keys(released.Children)))
		if err := os.WriteFile(file, []byte(kept.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
