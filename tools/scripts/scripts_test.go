// Package scripts_test tests the build scripts behind make, calling them as make does. Each test has its own directory
// tree. They cover a machine without tools, and steps that pass, fail or are skipped. These tests are the only Go code
// in the folder.
package scripts_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// shop is a root with copies of some of the scripts and what they read.
func shop(t *testing.T, scripts ...string) string {
	t.Helper()
	root := t.TempDir()
	place(t, root, "go.mod", "module x\n\ngo 1.26.0\n")
	place(t, root, "desktop/frontend/package.json", "{\n  \"engines\": {\n    \"node\": \">=20.19\"\n  }\n}\n")
	for _, name := range scripts {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		place(t, root, "tools/scripts/"+name, string(text))
	}
	return root
}

// place writes an executable file.
func place(t *testing.T, root, name, text string) {
	t.Helper()
	full := filepath.Join(root, name)
	if err := os.MkdirAll(filepath.Dir(full), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(full, []byte(text), 0o755); err != nil {
		t.Fatal(err)
	}
}

// call runs a script of the shop and returns all that it said.
func call(t *testing.T, root string, env []string, script string, args ...string) (said string, ok bool) {
	t.Helper()
	cmd := exec.Command(filepath.Join(root, "tools/scripts", script), args...)
	cmd.Env = append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	return string(out), err == nil
}

// bare is a PATH with what every Debian has, and the given fakes.
func bare(t *testing.T, fakes map[string]string) []string {
	t.Helper()
	dir := t.TempDir()
	for _, tool := range []string{"sh", "sed", "sort", "head", "dirname"} {
		full, err := exec.LookPath(tool)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink(full, filepath.Join(dir, tool)); err != nil {
			t.Fatal(err)
		}
	}
	for name, says := range fakes {
		place(t, dir, name, "#!/bin/sh\necho '"+says+"'\n")
	}
	return []string{"PATH=" + dir}
}

func TestToolsAreNamedInOneSentence(t *testing.T) {
	root := shop(t, "check-tools.sh")
	good := map[string]string{"git": "", "make": "", "gcc": "/", "npm": "10.8.2", "node": "v20.19.0", "go": "go1.26.0"}
	for name, c := range map[string]struct{ tool, says, want string }{
		"all there":  {"go", "go1.27.1", ""},
		"no git":     {"git", "-", "git (apt install git)"},
		"no gcc":     {"gcc", "-", "gcc (apt install gcc)"},
		"no headers": {"gcc", "crt1.o", "libc6-dev"},
		"no Go":      {"go", "-", "Go 1.26.0 or newer (unpack it"},
		"old Go":     {"go", "go1.19.8", "Go 1.26.0 or newer, where go is 1.19.8"},
		"no Node":    {"node", "-", "Node 20.19 or newer with npm"},
		"old Node":   {"node", "v18.20.4", "where node is 18.20.4"},
		"no npm":     {"npm", "-", "npm (apt install npm)"},
	} {
		t.Run(name, func(t *testing.T) {
			fakes := map[string]string{}
			for tool, says := range good {
				fakes[tool] = says
			}
			fakes[c.tool] = c.says
			if c.says == "-" {
				delete(fakes, c.tool)
			}
			said, ok := call(t, root, bare(t, fakes), "check-tools.sh")
			if ok != (c.want == "") || !strings.Contains(said, c.want) {
				t.Errorf("exit ok %v, said %q, want %q in it", ok, said, c.want)
			}
			if !ok && strings.Count(said, "\n") != 1 {
				t.Errorf("not one sentence: %q", said)
			}
		})
	}
}

// Git Bash has no make, and go.sh checks the tools before it applies the patches.
func TestCompilingNeedsOnlyGoAndGit(t *testing.T) {
	path := bare(t, map[string]string{"git": "", "go": "go1.26.0"})
	if said, ok := call(t, shop(t, "check-tools.sh"), path, "check-tools.sh", "--go-only"); !ok {
		t.Errorf("it said %q", said)
	}
}

func TestStepsAreSummedUp(t *testing.T) {
	root := shop(t, "step.sh")
	step := func(args ...string) (string, bool) { return call(t, root, []string{"WHOLE=1"}, "step.sh", args...) }
	if said, ok := step("first", "false"); ok || !strings.HasSuffix(said, "\n0 passed, 0 failed, 0 skipped\nFAILED: first\n") {
		t.Errorf("a failure before any test said %q", said)
	}
	if said, ok := step("unit", "bash", "-c", "echo 3 0 1 >bin/test/unit.count; echo 'p T: no disk' >bin/test/unit.skips"); !ok || !strings.Contains(said, "unit: ok") {
		t.Errorf("a good step said %q", said)
	}
	if said, ok := step("--skip", "story", "no Chromium"); !ok || !strings.Contains(said, "SKIPPED: story: no Chromium") {
		t.Errorf("a skip said %q", said)
	}
	said, ok := step("race", "bash", "-c", "echo boom; echo 4 2 0 >bin/test/race.count; exit 7")
	if ok || !strings.HasSuffix(said, "\n7 passed, 2 failed, 2 skipped\nFAILED: race\n") {
		t.Errorf("a failing step said %q", said)
	}
	if said, ok := call(t, root, []string{"WHOLE="}, "step.sh", "alone", "false"); ok || !strings.HasSuffix(said, "== alone\nFAILED: alone\n") {
		t.Errorf("a step that fails by itself said %q", said)
	}
	said, ok = step("--sum")
	for _, want := range []string{`unit +ok`, `race +FAILED`, `SKIPPED: p T: no disk`, `SKIPPED: story: no Chromium`, `(?m)^7 passed, 2 failed, 2 skipped\n\z`} {
		if !ok || !regexp.MustCompile(want).MatchString(said) {
			t.Errorf("the sum lacks %q: %q", want, said)
		}
	}
}

func TestStepsThatRanAtOnceShareTheirTimeAndEachFailureIsNamed(t *testing.T) {
	root := shop(t, "step.sh")
	place(t, root, "bin/test/steps",
		"10 vet ok 1000 20\n30 ui-test ok 1010 30\n40 story FAILED 1040 10\n90 unit FAILED 1010 80\n")
	said, ok := call(t, root, nil, "step.sh", "--failed")
	if ok || !strings.HasSuffix(said, " skipped\nFAILED: story\nFAILED: unit\n") {
		t.Errorf("it ended well (%v), or didn't name both failures last: %q", ok, said)
	}
	if !regexp.MustCompile(`90 % +80 s +unit +FAILED\n +100.0 s +140 s +all\n`).MatchString(said) {
		t.Errorf("the whole isn't the 100 seconds that passed: %q", said)
	}
}

// TestChromiumIsFoundOrAskedFor must not install anything: the PATH it runs
// with has no apt-get.
func TestChromiumIsFoundOrAskedFor(t *testing.T) {
	root := shop(t, "chromium.sh")
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Fatal(err)
	}
	with := func(fakes map[string]string) []string {
		path := bare(t, fakes)
		if err := os.Symlink(bash, filepath.Join(strings.TrimPrefix(path[0], "PATH="), "bash")); err != nil {
			t.Fatal(err)
		}
		return append(path, "CHROMIUM=")
	}
	said, ok := call(t, root, with(map[string]string{"id": "0"}), "chromium.sh")
	if ok || !strings.Contains(said, "apt install chromium") {
		t.Errorf("without one: ok %v, said %q", ok, said)
	}
	said, ok = call(t, root, with(map[string]string{"id": "0", "chromium": ""}), "chromium.sh")
	if !ok || !strings.HasSuffix(said, "/chromium\n") {
		t.Errorf("with one: ok %v, said %q", ok, said)
	}
}

func TestAMissingChromiumIsAFailureOnlyInCI(t *testing.T) {
	root := shop(t, "story.sh", "step.sh")
	place(t, root, "tools/scripts/chromium.sh", "#!/bin/sh\necho 'no Chromium' >&2\nexit 3\n")
	place(t, root, "bin/test/chromium.log", "")
	for setting, passes := range map[string]bool{"CI=": true, "CI=true": false} {
		said, ok := call(t, root, []string{setting}, "story.sh")
		if ok != passes || strings.Contains(said, "SKIPPED") != passes || !strings.Contains(said, "no Chromium") {
			t.Errorf("with %s it passes (%t), and says %q", setting, ok, said)
		}
	}
}

// Whoever starts goroutines is in race.txt, and what that names is there.
func TestWhatRunsWithTheRaceDetector(t *testing.T) {
	const top = "../.."
	text, err := os.ReadFile("race.txt")
	if err != nil {
		t.Fatal(err)
	}
	listed := map[string]bool{}
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		if len(words) == 0 || words[0] == "#" {
			continue
		}
		listed[words[0]] = true
		tests := sources(t, filepath.Join(top, words[0]), true)
		for _, name := range words[1:] {
			name, _, _ = strings.Cut(name, "/")
			if name != "-" && !strings.Contains(tests, "\nfunc "+name+"(") {
				t.Errorf("race.txt names %s in %s, where it isn't", name, words[0])
			}
		}
	}
	starts := regexp.MustCompile(`(?m)^\s*go (func\b|[\w.]+\()`)
	for _, under := range []string{"node", "sync"} {
		err := filepath.WalkDir(filepath.Join(top, under), func(dir string, d fs.DirEntry, err error) error {
			name, _ := filepath.Rel(top, dir) // both are relative
			if err == nil && d.IsDir() && !listed[filepath.ToSlash(name)] && starts.MatchString(sources(t, dir, false)) {
				t.Errorf("%s starts goroutines, and race.txt doesn't say which of its tests show it", name)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// sources is the text of a package's tests, or of its code.
func sources(t *testing.T, dir string, tests bool) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") != tests {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		all.Write(text)
	}
	return all.String()
}
