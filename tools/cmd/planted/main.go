// Command planted injects known faults into the product, one at a time, and reports which tests detect each.
//
//	planted [-seeds 4] [-only WORD] [-quick] [-tests] [LIST]
//
// The file LIST, by default [lint.FaultList], describes each fault in four lines, with an empty line between faults:
//
//	a description
//	the file to change
//	the text to replace, which must occur exactly once in that file
//	the replacement
//
// The working tree isn't modified: each fault is a changed copy of one file, passed to go test -overlay. With -tests,
// the tests of the file's own package run first, since they are the quickest. Then come the simulations of
// sync/simtest, and finally the same simulations on real engines. Each suite must first pass without a fault, or its
// failure would prove nothing. The rapid library's fail files are turned off, because they would be replayed against
// the next fault.
//
// The command fails if a fault no longer applies or compiles, or if with -tests no test detects it.
package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/vungxa/vungxa/tools/lint"
)

var (
	seeds = flag.Int("seeds", 4, "how many histories are played for each fault")
	only  = flag.String("only", "", "plant only faults that have this in their name")
	quick = flag.Bool("quick", false, "play a fault's own histories only: on engines those of node, else on memlog")
	tests = flag.Bool("tests", false, "ask the package's tests before the histories")
)

func main() {
	flag.Parse()
	if err := run(cmp.Or(flag.Arg(0), lint.FaultList)); err != nil {
		fmt.Fprintln(os.Stderr, "planted:", err)
		os.Exit(1)
	}
}

// finder is somebody who may notice a fault.
type finder struct {
	name string
	dir  string
	args []string
}

// testedBy names the package whose tests cover another's planted faults.
var testedBy = map[string]string{"node/storage/ledger": "node/records/engine"}

// rapidTests is how a test file names the library that writes fail files.
const rapidTests = `"pgregory.net/rapid"`

// test runs the finder's tests over an overlay (empty: none). failed is the first test
// that did, and empty if it is no test's fault.
func (f finder) test(overlay string) (out []byte, failed string, err error) {
	args := []string{"test", "-tags=integration,campaign", "-vet=off", "-count=1", "-timeout", "10m"}
	if overlay != "" {
		args = append(args, "-overlay", overlay)
	}
	args = append(append(args, "./"+f.dir), f.args...)
	files, err := fs.Glob(os.DirFS(f.dir), "*_test.go")
	if err != nil {
		return nil, "", err
	}
	for _, file := range files {
		b, err := os.ReadFile(filepath.Join(f.dir, file))
		if err != nil {
			return nil, "", err
		}
		if bytes.Contains(b, []byte(rapidTests)) {
			args = append(args, "-rapid.nofailfile")
			break
		}
	}
	out, err = exec.Command("go", args...).CombinedOutput()
	if _, after, found := strings.Cut(string(out), "--- FAIL: "); found {
		failed, _, _ = strings.Cut(after, " ")
	}
	return out, failed, err
}

func run(list string) error {
	text, err := os.ReadFile(list)
	if err != nil {
		return err
	}
	faults, err := lint.ParseFaults(text)
	if err != nil {
		return fmt.Errorf("%s: %w", list, err)
	}
	dir, err := os.MkdirTemp("", "vungxa-planted-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }() // what is left there harms nobody
	count, sound := map[string]int{}, map[string]bool{}
	for _, f := range faults {
		if !strings.Contains(f.Name, *only) {
			continue
		}
		overlay, err := plant(f, dir)
		if err != nil {
			return err
		}
		by, test, err := noticed(f, overlay, sound)
		if err != nil {
			return err
		}
		count[by]++
		fmt.Printf("%-10s %s (%s)\n", by, f.Name, test)
	}
	if len(count) == 0 {
		return fmt.Errorf("no fault has %q in its name", *only)
	}
	fmt.Println(count)
	if count["nobody"] > 0 && *tests {
		return fmt.Errorf("%d faults that nobody notices", count["nobody"])
	}
	return nil
}

// plant writes the file with the fault in it, and gives the overlay that names it.
func plant(f lint.Fault, dir string) (overlay string, err error) {
	b, err := os.ReadFile(f.File)
	if err != nil {
		return "", err
	}
	if b, err = f.Apply(b); err != nil {
		return "", err
	}
	file, err := filepath.Abs(f.File)
	if err != nil {
		return "", err
	}
	wrong := filepath.Join(dir, "wrong.go")
	if err := os.WriteFile(wrong, b, 0o600); err != nil {
		return "", err
	}
	if b, err = json.Marshal(map[string]map[string]string{"Replace": {file: wrong}}); err != nil {
		return "", err
	}
	overlay = filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, b, 0o600)
}

// noticed says who notices the fault first, and with which test. sound are those who are
// known to pass without one.
func noticed(f lint.Fault, overlay string, sound map[string]bool) (by, test string, err error) {
	finders := []finder{
		{"histories", "sync/simtest", []string{"-run", "^TestHistories$", "-seeds", fmt.Sprint(*seeds)}},
		{"engines", "node/testkit/systemtest", []string{"-run", "^TestHistories$", "-sim", fmt.Sprint(*seeds)}},
	}
	switch {
	case strings.HasPrefix(f.File, "sync/replica/"): // it isn't in the histories
		finders = nil
	case strings.HasPrefix(f.File, "node/"):
		finders = finders[1:]
	case *quick:
		finders = finders[:1]
	}
	if *tests {
		dir := filepath.Dir(f.File)
		finders = append([]finder{{"tests", cmp.Or(testedBy[dir], dir), []string{"-failfast"}}}, finders...)
	}
	for _, who := range finders {
		if of := who.name + " " + who.dir; !sound[of] {
			if out, _, err := who.test(""); err != nil {
				return "", "", fmt.Errorf("%s fail without a fault:\n%s", of, out)
			}
			sound[of] = true
		}
		out, test, err := who.test(overlay)
		switch {
		case strings.Contains(string(out), "[build failed]") || strings.Contains(string(out), "[setup failed]"):
			return "", "", fmt.Errorf("the fault %q doesn't compile:\n%s", f.Name, out)
		case err != nil:
			return who.name, test, nil
		}
	}
	return "nobody", "", nil
}
