package main

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheScriptsAndTheChangelogHaveTheProgramsVersion(t *testing.T) {
	script := exec.Command("sh", "../../../tools/scripts/version.sh")
	script.Env = append(os.Environ(), "VERSION=")
	testkit.Equal(t, "what the scripts read", string(testkit.Must(script.Output())), version+"\n")

	changelog := testkit.Must(os.ReadFile("../../../CHANGELOG.md"))
	newest := regexp.MustCompile(`(?m)^## \d\S*`).Find(changelog)
	testkit.Equal(t, "the changelog's newest release", string(newest), "## "+version)
}

func TestTheVersionCanUpdateABuildWithoutANumber(t *testing.T) {
	if !update.IsVersion(version) {
		t.Errorf("%s can't be signed as an update", version)
	}
	for _, earlier := range []string{"0.0.0-20261231235959-f83b1fc00000", "0.0.0-2026123123", "f83b1fc", "dev"} {
		if update.Compare(version, earlier) <= 0 {
			t.Errorf("%s doesn't sort after %s", version, earlier)
		}
	}
}
