package scripts_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestPageTestsAreRepeatedUnlessTheyPassedWithTheSameFiles(t *testing.T) {
	root := shop(t, "ui-test.sh")
	inputs := []string{
		"desktop/frontend/src/a.ts", "desktop/frontend/package-lock.json", "desktop/window/a.go", "docs/a.md",
		"deploy/guides/a.md", "node/packs/procedures/data/a.json", "node/base/text/numbers/testdata/a.json",
		"node/server/citizens/phone/page/a.js",
	}
	for _, file := range append(inputs, "bin/test/steps") {
		place(t, root, file, "")
	}
	place(t, root, "bin/node", "#!/bin/sh\necho v20\n")
	place(t, root, "bin/npm", "#!/bin/sh\necho started; echo counted >../../bin/test/vitest.json; exit $VERDICT\n")
	place(t, root, "bin/testsum", "#!/bin/sh\ncat\n")
	usual := []string{"PATH=" + filepath.Join(root, "bin") + ":" + os.Getenv("PATH"), "CI=", "GOFLAGS=", "VERDICT=0"}
	expect := func(when string, wantRun bool, env ...string) (passed bool) {
		t.Helper()
		output, passed := call(t, root, append(usual, env...), "ui-test.sh")
		if strings.Contains(output, "started") != wantRun || !strings.Contains(output, "counted") {
			t.Errorf("%s: want a run: %v, and a count; got %q", when, wantRun, output)
		}
		return passed
	}

	expect("at first", true)
	place(t, root, "node/storage/store/a.go", "")
	if !expect("after a change elsewhere", false) {
		t.Error("the stored result is a failure")
	}
	for _, file := range inputs {
		place(t, root, file, "changed")
		expect("after a change of "+file, true)
	}
	expect("with -count", true, "GOFLAGS=-count=1")
	if expect("in continuous integration", true, "CI=true", "VERDICT=1") {
		t.Error("a failed run passed")
	}
	expect("after a failure", true)
	expect("on another day", true, "CLOCK_OFFSET_S=86400")
}
