//go:build integration

package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// withMakefile returns a directory with the real Makefile, to which it adds some rules.
func withMakefile(t *testing.T, rules string) string {
	t.Helper()
	root := shop(t, "step.sh", "go.sh", "program.sh")
	place(t, root, "tools/scripts/patch.sh", "#!/bin/sh\n") // This module has no dependencies.
	makefile, err := os.ReadFile("../../Makefile")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(filepath.Join(root, "tools/make"), os.DirFS("../make")); err != nil {
		t.Fatal(err)
	}
	place(t, root, "Makefile", string(makefile)+rules)
	return root
}

// With -n the go tool prints the commands that it would run, so it shows what its cache lacks.
func TestChecksAndTestsCompileNothingThatTheProgramHas(t *testing.T) {
	root := withMakefile(t, "plan:\n\t@$(SCRIPTS)/program.sh program dev\n"+
		"\t@go vet -n $(ALL_TAGS) ./...\n\t@go test -n ./...\n")
	// The directory's name keeps earlier runs' packages from being found in the cache.
	place(t, root, "library/a.go", "// "+root+"\npackage library\n")
	place(t, root, "library/a_test.go", "package library_test\nimport _ \"x/library\"\n")
	place(t, root, "node/cmd/vungxa/main.go", "package main\nimport _ \"x/library\"\nfunc main() {}\n")
	cmd := exec.Command("make", "plan")
	cmd.Dir = root
	cmd.Env = append(os.Environ(), "MAKEFLAGS=", "GOFLAGS=", "CGO_ENABLED=")
	out, err := cmd.CombinedOutput()
	if plan := string(out); err != nil || strings.Contains(plan, " -p x/library ") ||
		!strings.Contains(plan, " -p x/library_test ") {
		t.Errorf("the library would be compiled again, or its test not at all (%v):\n%.3000s", err, plan)
	}
}

// The real Makefile runs two steps of the test's own. They meet at a pipe, so neither ends unless both run at once.
func TestSlowStepsRunTogetherAndAFailureFailsTheWhole(t *testing.T) {
	for verdict, ending := range map[string]string{"true": "0 skipped\n", "false": "FAILED: reader\n"} {
		root := withMakefile(t, ""+
			"pipe:\n\t@mkfifo pipe\n"+
			"writer: pipe\n\t$(call step,writer,timeout 60 cp go.mod pipe)\n"+
			"reader: pipe\n\t$(call step,reader,timeout 60 cat pipe; "+verdict+")\n")

		cmd := exec.Command("make", "test-slow", "SLOW_STEPS=writer reader",
			"--assume-old=tools", "--assume-old=ui-build", "--assume-old=test-tools")
		cmd.Dir = root
		cmd.Env = []string{"PATH=" + os.Getenv("PATH")} // It must not inherit from the make that runs this test.
		out, err := cmd.Output()
		output := string(out)
		if (err == nil) != (verdict == "true") || !strings.Contains(output, "writer: ok") ||
			!strings.HasSuffix(output, ending) {
			t.Errorf("with a step that ends in %s, make returned %v and printed %q", verdict, err, output)
		}
	}
}

func TestAFailingStepDoesNotKeepTheLaterOnesFromRunning(t *testing.T) {
	// The two failures take both places, so the last step can start only after one of them.
	root := withMakefile(t, "one two:\n\t$(call step,$@,false)\nlast:\n\t$(call step,last,true)\n")
	cmd := exec.Command("make", "test-slow", "SLOW_STEPS=one two last",
		"--assume-old=tools", "--assume-old=ui-build", "--assume-old=test-tools")
	cmd.Dir = root
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")}
	if out, err := cmd.Output(); err == nil || !strings.Contains(string(out), "last: ok") {
		t.Errorf("make returned %v and printed %q", err, out)
	}
}

func TestTheFirstGateIsShortAndTheSecondRunsTheSameStepsWhole(t *testing.T) {
	// This replaces the recipe that starts the steps, so that only these two start, and print their commands.
	root := withMakefile(t, "together = +@$(MAKE) --dry-run -o test-tools tools $(filter unit system,$(1))\n")
	goTest := regexp.MustCompile(`step\.sh (unit|system) bash (?:.*( -short) )?`)
	for goals, want := range map[string][]string{
		"test":                {"unit -short"},
		"lint test test-slow": {"unit -short", "system -short"},
		"test-nightly":        {"system", "unit"},
		"unit system":         {"unit", "system"},
	} {
		cmd := exec.Command("make", strings.Fields("--dry-run -o ui-build -o test-tools "+goals)...)
		cmd.Dir = root
		cmd.Env = []string{"PATH=" + os.Getenv("PATH")}
		out, err := cmd.CombinedOutput()
		var got []string
		for _, step := range goTest.FindAllStringSubmatch(string(out), -1) {
			got = append(got, step[1]+step[2])
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("make %s runs %q, want %q (%v):\n%s", goals, got, want, err, out)
		}
	}
}
