//go:build integration

package workshop_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The real Makefile runs two steps of the test's own. They meet at a pipe, so neither ends unless both run at once.
func TestSlowStepsRunTogetherAndAFailureFailsTheWhole(t *testing.T) {
	for verdict, ending := range map[string]string{"true": "0 skipped\n", "false": "FAILED: reader\n"} {
		root := shop(t, "step.sh")
		makefile, err := os.ReadFile("../../Makefile")
		if err != nil {
			t.Fatal(err)
		}
		if err := os.CopyFS(filepath.Join(root, "deploy/make"), os.DirFS("../make")); err != nil {
			t.Fatal(err)
		}
		place(t, root, "Makefile", string(makefile)+
			"pipe:\n\t@mkfifo pipe\n"+
			"writer: pipe\n\t$(call step,writer,timeout 60 cp go.mod pipe)\n"+
			"reader: pipe\n\t$(call step,reader,timeout 60 cat pipe; "+verdict+")\n")

		cmd := exec.Command("make", "test-slow", "SLOW_STEPS=writer reader",
			"--assume-old=tools", "--assume-old=build", "--assume-old=bin/testsum")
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
