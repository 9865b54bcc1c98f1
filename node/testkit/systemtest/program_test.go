//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"golang.org/x/crypto/argon2"

	"github.com/vungxa/vungxa/internal/passhash"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

const mainPackage = "../../cmd/vungxa"

// quickSource is all that the quick program has beyond the shipped one. It reaches package main through an overlay. A
// file behind a build tag could get into a release through GOFLAGS.
const quickSource = `package main

import (
	"runtime/debug"

	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/testkit"
)

func init() {
	testkit.QuickPasswords()
	maintenance.ShareProcess() // An office would otherwise set the collector's targets itself.
	debug.SetGCPercent(400)
	debug.SetMemoryLimit(1 << 30)
}
`

var programDir string // set before the tests run

// Each of these returns the path of a program, which is built when it is first wanted.
var (
	// shippedProgram is built from the unchanged source.
	shippedProgram = sync.OnceValues(func() (string, error) { return build("dev", nil) })
	// quickProgram hashes passwords cheaply, and collects garbage less often.
	quickProgram = sync.OnceValues(func() (string, error) { return buildQuick("dev", nil) })
	// program is the one that tests run unless they name another.
	program = quickProgram
)

// useShippedProgram makes the shipped program the default until the test ends, and has this process hash as it does.
// It is for tests that measure, or that meet a released program or its data. Only their subtests can be parallel.
func useShippedProgram(t *testing.T) {
	t.Setenv("GOGC", "") // The value changes nothing, but Setenv panics in a parallel test.
	previous, previousKey := program, passhash.Key
	t.Cleanup(func() { program, passhash.Key = previous, previousKey })
	program, passhash.Key = shippedProgram, argon2.IDKey
}

// newShippedCommune returns a commune whose nodes keep an office's memory limit, which holds up their bulk writes. It
// is for tests of crashes and full disks. They can be parallel, but can't share a password with the quick program.
func newShippedCommune(t *testing.T) *commune {
	c := newCommune(t)
	for _, p := range c.places() {
		p.program = testkit.Must(shippedProgram())
	}
	return c
}

// buildQuick is build with quickSource added.
func buildQuick(version string, sources map[string]string) (string, error) {
	all := map[string]string{filepath.Join(mainPackage, "quick_overlay.go"): quickSource}
	maps.Copy(all, sources)
	return build(version, all)
}

// build builds the program and returns its path. sources has the text of each file to add or replace, by its path.
func build(version string, sources map[string]string) (string, error) {
	dir, err := os.MkdirTemp(programDir, "")
	if err != nil {
		return "", err
	}
	overlay, path := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "vungxa")
	if err := writeOverlay(overlay, sources); err != nil {
		return "", err
	}
	cmd := exec.Command("go", "build", "-trimpath", "-overlay", overlay, "-ldflags", "-s -w -X main.version="+version,
		"-o", path, mainPackage)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOGC=400")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("go build: %w\n%s", err, out)
	}
	return path, nil
}

// writeOverlay writes an overlay for the go tool, with the sources beside it. The tool takes only one, so this includes
// the one that tools/scripts/on-day.sh names in GOFLAGS.
func writeOverlay(path string, sources map[string]string) error {
	overlay := struct{ Replace map[string]string }{map[string]string{}}
	for setting := range strings.FieldsSeq(os.Getenv("GOFLAGS")) {
		if inherited, found := strings.CutPrefix(setting, "-overlay="); found {
			text, err := os.ReadFile(inherited)
			if err == nil {
				err = json.Unmarshal(text, &overlay)
			}
			if err != nil {
				return fmt.Errorf("read the overlay in GOFLAGS: %w", err)
			}
		}
	}
	for name, text := range sources {
		file := fmt.Sprintf("%s.%d", path, len(overlay.Replace))
		overlay.Replace[name] = file
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			return err
		}
	}
	return os.WriteFile(path, testkit.Must(json.Marshal(overlay)), 0o600)
}

// Both programs lock a store with a password, given the same flags and variables. This process then tries to open it
// with the hash that argon2 itself computes.
func TestOnlyTheQuickProgramHashesCheaply(t *testing.T) {
	useShippedProgram(t)
	opensWithArgon2 := func(path string) bool {
		dir := newCommune(t).box.dir
		for _, args := range [][]string{{"keys", "add", "password"}, {"keys", "remove", "1"}} {
			cmd := exec.CommandContext(t.Context(), path, append(args, "--dir", dir, "--password-stdin")...)
			testkit.Must(start(cmd, hoasPassword+"\n")).says(t, 0, "")
		}
		_, err := keyring.ReadOnly(dir, keyring.TypedPassword(hoasPassword))
		return err == nil
	}
	testkit.Equal(t, "the shipped program's store opens", opensWithArgon2(testkit.Must(shippedProgram())), true)
	testkit.Equal(t, "the quick program's store opens", opensWithArgon2(testkit.Must(quickProgram())), false)
}
