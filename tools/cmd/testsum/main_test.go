package main

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// check reads a report and compares counts, skips and what was printed.
func check(t *testing.T, from, report string, want Sum, printed ...string) {
	t.Helper()
	var out strings.Builder
	got, err := readers[from](strings.NewReader(report), &out)
	if err != nil {
		t.Fatal(err)
	}
	if got.Passed != want.Passed || got.Failed != want.Failed || !slices.Equal(got.Skips, want.Skips) {
		t.Errorf("counted %+v, want %+v", got, want)
	}
	for _, s := range printed {
		if !strings.Contains(out.String(), s) {
			t.Errorf("output lacks %q:\n%s", s, out.String())
		}
	}
}

func TestVitest(t *testing.T) {
	check(t, "vitest", `{"testResults":[
{"name":"a.test.ts","status":"failed","assertionResults":[
 {"fullName":"adds","status":"passed"},
 {"fullName":"subtracts","status":"failed","failureMessages":["expected 1\n at x"]},
 {"fullName":"divides","status":"pending"}]},
{"name":"b.test.ts","status":"failed","message":"cannot import x","assertionResults":[]}]}`,
		Sum{1, 2, []string{"divides"}},
		"--- FAIL: a.test.ts: subtracts: expected 1\n--- FAIL: b.test.ts: cannot import x\n")
}

func TestTAP(t *testing.T) {
	check(t, "tap", `TAP version 13
1..4
ok 1 - signs in
not ok 2 - saves offline
ok 3 - prints # SKIP no printer
ok 4
okay, this is only talk
Bail out!`, Sum{2, 1, []string{"prints: no printer"}}, "signs in\n", "Bail out!\n")
}

func TestRunKeepsCountsOfFailures(t *testing.T) {
	out := filepath.Join(t.TempDir(), "unit")
	var said strings.Builder
	err := run("tap", out, strings.NewReader("ok 1 - a\nnot ok 2 - b\nok 3 - c # SKIP why\n"), &said)
	if err == nil || !strings.Contains(err.Error(), "1 tests failed") {
		t.Errorf("run said %v", err)
	}
	for suffix, want := range map[string]string{".count": "1 1 1\n", ".skips": "c: why\n"} {
		if got, err := os.ReadFile(out + suffix); err != nil || string(got) != want {
			t.Errorf("%s holds %q (%v), want %q", suffix, got, err, want)
		}
	}
	if !strings.HasSuffix(said.String(), "counted 1 passed, 1 failed, 1 skipped\n") {
		t.Errorf("said %q", said.String())
	}
}

func TestRunRefusesSilence(t *testing.T) {
	for from, report := range map[string]string{"tap": "hello\n", "vitest": `{"testResults":[]}`} {
		if err := run(from, "", strings.NewReader(report), &strings.Builder{}); !errors.Is(err, errNothing) {
			t.Errorf("%s: an empty run gave %v", from, err)
		}
	}
	if err := run("junit", "", strings.NewReader(""), &strings.Builder{}); err == nil {
		t.Error("an unknown format was accepted")
	}
	if err := run("tap", "", strings.NewReader("1..2\nok 1 - a\n"), &strings.Builder{}); err == nil || !strings.Contains(err.Error(), "2 steps were planned and 1 told of") {
		t.Errorf("a story cut short gave %v", err)
	}
	if err := run("vitest", "", strings.NewReader("{"), &strings.Builder{}); err == nil {
		t.Error("a cut report was accepted")
	}
}
