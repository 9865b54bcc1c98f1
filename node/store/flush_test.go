package store

import (
	"runtime/debug"
	"testing"
)

func TestThisBuildFlushesCommits(t *testing.T) {
	if !Flushes() {
		t.Error("this build lacks the patch for Windows; run the tests with `deploy/workshop/go.sh test`")
	}
}

func TestOnlyAnUnpatchedWindowsBuildDoesNotFlush(t *testing.T) {
	const stock, patched = "dep\tgithub.com/dgraph-io/ristretto/v2\tv2.2.0\n", "=>\t./bin/patched\t(devel)\t\n"
	for recorded, want := range map[string]bool{
		stock + "build\tGOOS=windows\n":           false,
		stock + patched + "build\tGOOS=windows\n": true,
		stock + "build\tGOOS=linux\n":             true,
	} {
		build, err := debug.ParseBuildInfo(recorded)
		if err != nil {
			t.Fatal(err)
		}
		if got := BuildFlushes(build); got != want {
			t.Errorf("%q flushes: %v", recorded, got)
		}
	}
}
