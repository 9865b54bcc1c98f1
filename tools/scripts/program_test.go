package scripts_test

import (
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"
)

func TestOnlyANumberedVersionGetsADateAndNeverALateOne(t *testing.T) {
	const committed, day, variable = 1_750_000_000, 86400, "node/base/clock.builtUnix="
	// The linker ignores a name that doesn't exist.
	source, err := os.ReadFile("../../node/base/clock/clock.go")
	if !strings.Contains(string(source), "var builtUnix string\n") {
		t.Fatalf("program.sh sets a variable that is gone (%v)", err)
	}
	root := shop(t, "program.sh")
	place(t, root, "tools/scripts/go.sh", "#!/bin/sh\necho \"$@\"\n")
	date := func(version, epoch string) (seconds int64) {
		said, ok := call(t, root, []string{"SOURCE_DATE_EPOCH=" + epoch}, "program.sh", "out", version)
		if _, rest, found := strings.Cut(said, variable); found {
			seconds, err = strconv.ParseInt(strings.Fields(rest)[0], 10, 64)
		}
		if !ok || err != nil {
			t.Fatal(said, err)
		}
		return seconds
	}
	if got := date("1.2.0", ""); got != 0 {
		t.Errorf("outside a repository the date is %d", got)
	}

	git := exec.Command("sh", "-c", "git init && git -c user.name=a -c user.email=a commit --allow-empty -m a")
	git.Dir = root
	git.Env = []string{"PATH=" + os.Getenv("PATH"), "GIT_COMMITTER_DATE=" + strconv.Itoa(committed) + " +0700"}
	if said, err := git.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	for version, want := range map[string]int64{"dev": 0, "3afa4fcb": 0, "1.2.0-rc.1": committed - day} {
		if got := date(version, ""); got != want {
			t.Errorf("version %s has the date %d, want %d", version, got, want)
		}
	}
	if got := date("v1.2.0", "1740000000"); got != 1740000000-day {
		t.Errorf("with SOURCE_DATE_EPOCH the date is %d", got)
	}
	if got := date("1.2.0", "9000000000"); got < committed || got > time.Now().Unix()-day {
		t.Errorf("a source from the future has the date %d", got)
	}
	if said, ok := call(t, root, []string{"SOURCE_DATE_EPOCH=today"}, "program.sh", "out", "1.2.0"); ok {
		t.Errorf("a date that isn't a number is accepted: %s", said)
	}
}
