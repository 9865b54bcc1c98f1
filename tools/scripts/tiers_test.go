package scripts_test

import (
	"strings"
	"testing"
)

func TestTierRunsOnlyTheTestsWithItsTag(t *testing.T) {
	root := shop(t, "tier.sh")
	place(t, root, "a/plain_test.go", "package a\nfunc TestPlain() {}\n")
	place(t, root, "a/long_test.go", "//go:build campaign\n\npackage a\nfunc TestLong() {}\n")
	place(t, root, "a/outer_test.go", "//go:build campaign\n\npackage a_test\nfunc FuzzOuter() {}\n")
	place(t, root, "b/nodes_test.go", "//go:build integration\n\npackage b\nfunc TestNodes() {}\n")
	output, ok := call(t, root, nil, "tier.sh", "campaign", "echo")
	if want := "-tags campaign -run ^(FuzzOuter|TestLong)$ " + root + "/a\n"; !ok || output != want {
		t.Errorf("the arguments are %q, want %q", output, want)
	}
	place(t, root, "b/real_test.go", "//go:build integration && outside\n\npackage b\nfunc TestReal() {}\n")
	output, ok = call(t, root, nil, "tier.sh", "integration,outside", "echo")
	if want := "-tags integration,outside -run ^(TestReal)$ " + root + "/b\n"; !ok || output != want {
		t.Errorf("with two tags the arguments are %q, want %q", output, want)
	}
	if output, ok := call(t, root, nil, "tier.sh", "misspelt", "echo"); ok {
		t.Errorf("a tag without tests passed: %q", output)
	}
}

func TestGoTestsCountInTheClosingLine(t *testing.T) {
	root := shop(t, "step.sh")
	counts := []string{"TESTS_TOTAL=10", "TESTS_FAILED=1", "TESTS_SKIPPED=2"}
	if output, ok := call(t, root, counts, "step.sh", "unit", "tools/scripts/step.sh", "--count", "unit"); !ok {
		t.Fatal(output)
	}
	output, _ := call(t, root, nil, "step.sh", "--sum")
	if !strings.HasSuffix(output, "\n7 passed, 1 failed, 2 skipped\n") {
		t.Errorf("the summary is %q", output)
	}
	counts = []string{"TESTS_TOTAL=0", "TESTS_FAILED=0", "TESTS_SKIPPED=0"}
	if _, ok := call(t, root, counts, "step.sh", "--count", "unit"); ok {
		t.Error("a run without tests passed")
	}
}

func TestFormatIsCheckedInASourceArchive(t *testing.T) {
	root := shop(t, "format.sh")
	place(t, root, "a/good.go", "package a\n")
	place(t, root, "desktop/frontend/node_modules/x/foreign.go", "package   x")
	if output, ok := call(t, root, nil, "format.sh"); !ok {
		t.Errorf("well-formatted source failed: %q", output)
	}
	for _, text := range []string{"package   a", "not Go"} {
		place(t, root, "a/bad.go", text)
		if output, ok := call(t, root, nil, "format.sh"); ok || !strings.Contains(output, "a/bad.go") {
			t.Errorf("%q wasn't reported: %q", text, output)
		}
	}
}
