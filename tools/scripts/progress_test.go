package scripts_test

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestStepShowsItsOutputOnlyAloneOrAfterAFailure(t *testing.T) {
	const printing = "echo 'PASS a.TestGood'; echo 'the cause' >&2; "
	for _, c := range []struct {
		together, ending string
		cause, passed    bool
	}{{"1", "true", false, false}, {"1", "false", true, false}, {"", "true", true, true}} {
		root := shop(t, "step.sh")
		env := []string{"WHOLE=", "TOGETHER=" + c.together, "PROGRESS_S=3600"}
		output, ok := call(t, root, env, "step.sh", "unit", "sh", "-c", printing+c.ending)
		if ok != (c.ending == "true") || strings.Contains(output, "the cause") != c.cause ||
			strings.Contains(output, "TestGood") != c.passed {
			t.Errorf("%+v: success is %v, and the output %q", c, ok, output)
		}
		log, err := os.ReadFile(filepath.Join(root, "bin/test/unit.log"))
		if c.together != "" && string(log) != "PASS a.TestGood\nthe cause\n" {
			t.Errorf("%+v: the log is %q (%v)", c, log, err)
		}
	}
}

// The step's command waits for its input to end, which happens only after its progress has been shown.
func TestRunningStepShowsItsLastLine(t *testing.T) {
	script := filepath.Join(shop(t, "step.sh"), "tools/scripts/step.sh")
	cmd := exec.Command(script, "unit", "sh", "-c", "echo first; echo second; echo; timeout 60 cat")
	cmd.Env = append(os.Environ(), "TOGETHER=1", "PROGRESS_S=0.05")
	input, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	shown := false
	for lines := bufio.NewScanner(output); !shown && lines.Scan(); {
		shown = strings.HasSuffix(lines.Text(), " s, at: second")
	}
	if err := input.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := io.Copy(io.Discard, output); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); err != nil || !shown {
		t.Errorf("the step ended with %v, and its progress was shown: %v", err, shown)
	}
}

func TestSummaryNamesSkippedGoTests(t *testing.T) {
	const gotestsum = `=== Skipped
=== SKIP: node/storage/store TestFull (0.00s)
    a_test.go:3: seed 1
    a_test.go:9: it needs root

=== SKIP: kpi TestSQL/year (0.00s)
    b_test.go:5: it needs sqlite3

=== SKIP: node/testkit/systemtest TestYear (0.00s)
    c_test.go:7: it needs its full size: make test-nightly

=== SKIP: node/testkit/systemtest TestKill9 (0.00s)
    d_test.go:7: it needs its full size: make test-nightly

DONE 9 tests, 4 skipped in 1.0s`
	root := shop(t, "step.sh")
	if output, ok := call(t, root, []string{"TOGETHER=1"}, "step.sh", "unit", "echo", gotestsum); !ok {
		t.Fatal(output)
	}
	const want = `
SKIPPED: node/storage/store TestFull: a_test.go:9: it needs root
SKIPPED: kpi TestSQL/year: b_test.go:5: it needs sqlite3
SKIPPED: 2 tests that need their full size: make test-nightly
`
	if output, _ := call(t, root, nil, "step.sh", "--sum"); !strings.Contains(output, want) {
		t.Errorf("the summary is %q", output)
	}
}
