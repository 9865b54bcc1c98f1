//go:build integration

package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The real Makefile and keeppage run on a page of one file. The machine's Node is too old, which only a build minds.
func TestRunNeedsNodeOnlyForAChangedPage(t *testing.T) {
	const ui = "desktop/frontend/"
	root := withMakefile(t, "")
	for to, from := range map[string]string{
		"tools/scripts/check-tools.sh": "check-tools.sh",
		ui + "cmd/keeppage/main.go":    "../../" + ui + "cmd/keeppage/main.go",
	} {
		text, err := os.ReadFile(from)
		if err != nil {
			t.Fatal(err)
		}
		place(t, root, to, string(text))
	}
	for _, name := range []string{ui + "src/main.tsx", ui + "package-lock.json", ui + "dist/index.html"} {
		place(t, root, name, "first")
	}
	place(t, root, "fakes/node", "#!/bin/sh\necho v1.0.0\n")
	place(t, root, "tools/scripts/version.sh", "#!/bin/sh\n")
	place(t, root, "tools/scripts/program.sh", "#!/bin/sh\nls "+ui+"dist\n")
	place(t, root, "tools/scripts/foreground.sh", "#!/bin/sh\necho started \"$@\"\n")
	run := func(args ...string) (string, error) {
		cmd := exec.Command("make", args...)
		cmd.Dir = root
		cmd.Env = append(os.Environ(), "MAKEFLAGS=", "PATH="+filepath.Join(root, "fakes")+":"+os.Getenv("PATH"))
		output, err := cmd.CombinedOutput()
		return string(output), err
	}
	if output, err := run("page", "--assume-old=build"); err != nil {
		t.Fatal(output)
	}

	output, err := run("run")
	if err != nil || !strings.Contains(output, "started ./bin/vungxa demo --tour") {
		t.Errorf("with a current page, make returned %v and printed %q", err, output)
	}
	if strings.Contains(output, "index.html") {
		t.Errorf("the program was compiled with an outdated page in dist/: %q", output)
	}

	place(t, root, ui+"src/main.tsx", "second")
	if output, err := run("run"); err == nil || !strings.Contains(output, "where node is 1.0.0") {
		t.Errorf("with a changed page, make returned %v and printed %q", err, output)
	}
}
