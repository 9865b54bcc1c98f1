package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

const releaseScript = "../../deploy/packages/release.sh"

// sourceArchive returns a source of version 3.4.5 without git. Its builders only write down the version and the time.
func sourceArchive(t *testing.T) string {
	t.Helper()
	root := shop(t, "version.sh", "../../deploy/packages/version.sh", releaseScript)
	place(t, root, "node/cmd/vungxa/version.go", "package main\n\nvar version = \"3.4.5\"\n")
	place(t, root, "firmware/disk/make.sh", "#!/bin/sh\necho $VERSION $SOURCE_DATE_EPOCH >$OUT/vungxa-box.img\n")
	place(t, root, "deploy/packages/make.sh", "#!/bin/sh\nrm -f $OUT/vungxa*\necho >$OUT/VungXa-$VERSION.zip\n")
	place(t, root, "tools/scripts/program.sh", "#!/bin/sh\necho $2 >$1\n")
	installGo(t, root, "go1.99.0", false)
	committed := time.Unix(1_750_000_000, 0)
	if err := os.Chtimes(filepath.Join(root, "go.mod"), committed, committed); err != nil {
		t.Fatal(err)
	}
	return root
}

// installGo gives a source a go tool of this version. It fetches the one that GOTOOLCHAIN names only if it is online.
func installGo(t *testing.T, root, version string, online bool) {
	t.Helper()
	fetch := "exit 1"
	if online {
		fetch = "echo $GOTOOLCHAIN"
	}
	place(t, root, "path/go", "#!/bin/sh\ncase $GOTOOLCHAIN in go*) "+fetch+" ;; *) echo "+version+" ;; esac\n")
	t.Setenv("PATH", filepath.Join(root, "path")+string(os.PathListSeparator)+os.Getenv("PATH"))
}

func checkRelease(t *testing.T, root, version string) {
	t.Helper()
	cmd := exec.Command("sh", "-c", "export LC_ALL=C; sha256sum -c SHA256SUMS && cat vungxa-box.img *.exe")
	cmd.Dir = filepath.Join(root, "bin/release")
	want := strings.ReplaceAll("VungXa-#.zip: OK\nvungxa-#-linux-amd64: OK\nvungxa-#-linux-arm64: OK\n"+
		"vungxa-#-windows-amd64.exe: OK\nvungxa-box.img: OK\n# 1750000000\n#\n", "#", version)
	if got, err := cmd.CombinedOutput(); err != nil || string(got) != want {
		t.Errorf("the release has (%v):\n%s\nwant:\n%s", err, got, want)
	}
}

func TestAReleaseHasTheNumberOfItsSourceUnlessOneIsGiven(t *testing.T) {
	root := sourceArchive(t)
	for given, want := range map[string]string{"": "3.4.5", "12.0.1": "12.0.1"} {
		if output, ok := call(t, root, []string{"VERSION=" + given, "SOURCE_DATE_EPOCH="}, releaseScript); !ok {
			t.Fatal(output)
		}
		checkRelease(t, root, want)
	}
}

func TestARefusedOrFailedReleaseLeavesTheLastOneWhole(t *testing.T) {
	root := sourceArchive(t)
	if output, ok := call(t, root, []string{"VERSION=", "SOURCE_DATE_EPOCH="}, releaseScript); !ok {
		t.Fatal(output)
	}
	for _, version := range []string{"2.0", "v2.0.0", "2.01.0", "2.0.0-rc.1", "2.0.0 final"} {
		output, ok := call(t, root, []string{"VERSION=" + version}, releaseScript)
		if ok || !strings.Contains(output, "three numbers") {
			t.Errorf("%q gives %q", version, output)
		}
	}
	place(t, root, "tools/scripts/program.sh", "#!/bin/sh\nexit 1\n")
	if output, ok := call(t, root, []string{"VERSION=4.0.0"}, releaseScript); ok {
		t.Errorf("a release without programs passed: %q", output)
	}
	checkRelease(t, root, "3.4.5")
}

func TestAReleaseIsNeverBuiltWithAnOlderGoThanItNames(t *testing.T) {
	for _, c := range []struct {
		installed string
		online    bool
		want      string // It is empty if the release is refused.
	}{
		{"go1.26.8", true, "go1.26.12"},
		{"go1.26.8", false, ""},
		{"go1.26.12", false, "go1.26.12"},
		{"go1.26.100", false, "go1.26.100"},
	} {
		root := sourceArchive(t)
		installGo(t, root, c.installed, c.online)
		place(t, root, "tools/scripts/program.sh", "#!/bin/sh\ngo env GOVERSION >$1\n")
		output, ok := call(t, root, []string{"VERSION=", "GOTOOLCHAIN=local"}, releaseScript)
		builtWith, err := os.ReadFile(filepath.Join(root, "bin/release/vungxa-3.4.5-linux-amd64"))
		if c.want == "" {
			if ok || !os.IsNotExist(err) || !strings.Contains(output, "Go 1.26.12 or newer") {
				t.Errorf("%+v wasn't refused (%v): %s", c, err, output)
			}
		} else if err != nil || strings.TrimSpace(string(builtWith)) != c.want {
			t.Errorf("%+v was built with %q (%v): %s", c, builtWith, err, output)
		}
	}
}
