package packs

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/goccy/go-yaml"
)

// newVersions holds what -update is going to record, by the name of its file.
var newVersions = map[string]string{}

func TestMain(m *testing.M) {
	code := m.Run()
	if err := recordVersions(newVersions, code == 0); err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

// recordVersions records nothing unless all tests have passed, so that correcting a pack costs no further version.
func recordVersions(versions map[string]string, passed bool) (err error) {
	if !passed {
		return nil
	}
	for file, version := range versions {
		err = errors.Join(err, os.WriteFile(file, []byte(version), 0o644))
	}
	return err
}

func TestAVersionIsRecordedOnlyIfAllTestsPass(t *testing.T) {
	for _, passed := range []bool{false, true} {
		file := filepath.Join(t.TempDir(), "commune.version")
		if err := recordVersions(map[string]string{file: "31"}, passed); err != nil {
			t.Fatal(err)
		}
		if recorded, err := os.ReadFile(file); (string(recorded) == "31") != passed {
			t.Errorf("passed is %v, and the file holds %q: %v", passed, recorded, err)
		}
	}
}

// contentDigest returns a digest of what some YAML files say. Comments and layout don't change it.
func contentDigest(t *testing.T, sources []fs.FS) string {
	sum := sha256.New()
	for _, source := range sources {
		err := fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			content, err := fs.ReadFile(source, name)
			if err != nil {
				return err
			}
			var parsed any
			if err := yaml.Unmarshal(content, &parsed); err != nil {
				return err
			}
			return json.NewEncoder(sum).Encode(parsed)
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return fmt.Sprintf("%x", sum.Sum(nil)[:8])
}

// Each save names its pack's version, so one version must never stand for two contents. The flag -update records a new
// content only under a higher version.
func TestAChangedPackHasAHigherVersion(t *testing.T) {
	const record = "run `go test ./node/packs -update` and `make write-packs`"
	sources := map[string][]fs.FS{"commune": {files}, "front": organisations["front"], "party": organisations["party"]}
	for _, pack := range shippedPacks(t) {
		golden := "testdata/" + pack.ID + ".version"
		stored, err := os.ReadFile(golden)
		if err != nil {
			t.Fatal(err)
		}
		var version uint32
		if _, err := fmt.Sscan(string(stored), &version); err != nil {
			t.Fatalf("%s: %v", golden, err)
		}
		switch current := fmt.Sprintln(pack.Version, contentDigest(t, sources[pack.ID])); {
		case current == string(stored):
		case pack.Version <= version:
			head, err := fs.Glob(sources[pack.ID][0], pack.ID+"/00-*.yaml")
			if err != nil || len(head) != 1 {
				t.Fatalf("the first file of the pack %s is %v: %v", pack.ID, head, err)
			}
			t.Errorf("the pack %s has changed since version %d. Write `version: %d` in node/packs/%s, and then %s",
				pack.ID, version, version+1, head[0], record)
		case !*update:
			t.Errorf("version %d of the pack %s isn't recorded yet; %s", pack.Version, pack.ID, record)
		default:
			newVersions[golden] = current
		}
	}
}
