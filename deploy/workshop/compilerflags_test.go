package workshop_test

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// compileCommand matches a call of the compiler in the output of go build -n, and captures the package.
var compileCommand = regexp.MustCompile(`(?m)^.*/compile .* -p (\S+) .*$`)

// inlinedPackages reports, for each package that the store needs, whether the script's flags leave inlining on.
func inlinedPackages(t *testing.T, args ...string) map[string]bool {
	t.Helper()
	flags, err := exec.Command("./compiler-flags.sh", args...).Output()
	if err != nil {
		t.Fatal(err)
	}
	// The go tool runs in this folder, and not at the top of the repository, as it does when a test calls it.
	build := exec.Command("go", "build", "-n", "-a", "../../node/store")
	build.Env = append(os.Environ(), "GOFLAGS="+string(flags))
	plan, err := build.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, plan)
	}
	inlined := map[string]bool{}
	for _, match := range compileCommand.FindAllStringSubmatch(string(plan), -1) {
		inlined[match[1]] = !strings.Contains(match[0], " -l ")
	}
	return inlined
}

// If the two forms differed, tests would not run the code that is shipped, and Go would compile everything twice.
func TestFlagsByFolderAreThoseByImportPath(t *testing.T) {
	byPath, byFolder := inlinedPackages(t), inlinedPackages(t, "--by-folder")
	if !byFolder["github.com/vungxa/vungxa/crdt"] || !byFolder["bytes"] || byFolder["net"] {
		t.Error("inlining must be on for crdt and bytes, and off for net")
	}
	for name, want := range byPath {
		if got, found := byFolder[name]; !found || got != want {
			t.Errorf("%s: inlining by folder is %t, and by import path %t", name, got, want)
		}
	}
}
