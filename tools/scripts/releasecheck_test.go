//go:build integration

package scripts_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestReleaseCheckContinuesAfterAFailure(t *testing.T) {
	root := shop(t, "release-check.sh")
	place(t, root, "Makefile", "bad:\n\t@echo the reason; false\n"+
		"good:\n\t@echo fine\n"+
		"partly:\n\t@echo '--- SKIP: TestNeedsRoot'\n")

	output, ok := call(t, root, nil, "release-check.sh", "bad", "good", "partly")
	summary := regexp.MustCompile(`\nbad +\d+ s  FAILED.*\ngood +\d+ s  ok\npartly +\d+ s  ok, but 1 skipped.*\n$`)
	if ok || !summary.MatchString(output) {
		t.Errorf("with a failing target: succeeded %v, printed %q", ok, output)
	}
	log, err := os.ReadFile(filepath.Join(root, "bin/release-check/bad.log"))
	if err != nil || !strings.Contains(string(log), "the reason") {
		t.Errorf("the failing target's log is %q, %v", log, err)
	}
	if output, ok := call(t, root, nil, "release-check.sh", "good"); !ok {
		t.Errorf("with only a passing target it failed: %q", output)
	}
}
