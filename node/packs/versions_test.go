package packs

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"testing"

	"github.com/goccy/go-yaml"
)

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
			if err := os.WriteFile(golden, []byte(current), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
}
