//go:build integration

package daemon_test

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// withoutPatches changes the whole process, so a test that calls it can't be parallel.
func withoutPatches(t *testing.T) {
	datadir.SetPatched(false)
	t.Cleanup(func() { datadir.SetPatched(true) })
}

// filesOf returns the contents of a node's files by name, except that of the lock.
func filesOf(t *testing.T, dir string) map[string]string {
	files := map[string]string{}
	testkit.Check(t, filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || entry.Name() == "lock" {
			return err
		}
		content, err := os.ReadFile(name)
		files[name] = string(content)
		return err
	}))
	return files
}

func TestAProgramWithoutThePatchesOnlyReadsRealData(t *testing.T) {
	dir, empty := filepath.Join(t.TempDir(), "office"), filepath.Join(t.TempDir(), "new")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), options()))
	withoutPatches(t)
	d := office(t, dir) // It is a practice node so far.
	save(t, d, 0, 3)
	want := shown(t, d)
	closed(t, d)
	datadir.SetPatched(true)
	testkit.MakeUnprotected(t, dir)
	datadir.SetPatched(false)

	before, request := filesOf(t, dir), officeRequest()
	request.Practice = false
	sheet := testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	second := func(_ any, err error) error { return err }
	for what, err := range map[string]error{
		"running":    second(daemon.New(dir, options())),
		"importing":  second(daemon.OpenOffice(dir, options())),
		"rotating":   second(daemon.Rotate(t.Context(), dir, options(), false, func() {})),
		"protecting": daemon.Protect(t.Context(), dir, options(), daemon.ProtectRequest{Sheet: sheet}, func() {}),
		"node.json":  testkit.Must(datadir.ReadConfig(dir)).Write(dir),
		"founding":   second(daemon.Found(t.Context(), empty, request, options())),
		"the wizard": second(daemon.NewSetup(empty, options())),
		"joining":    second(daemon.NewNewcomer(empty, "", options())),
	} {
		if err == nil || !strings.Contains(node.Reason(err).EN, "make install") {
			t.Errorf("%s gives %v, want the way to a whole program", what, err)
		}
	}
	if _, err := os.Stat(filepath.Join(empty, datadir.DirStore)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a store was made: %v", err)
	}

	reading := options()
	reading.OnlyReads = true
	d = testkit.Must(daemon.OpenStored(dir, reading))
	if got := shown(t, d); !slices.Equal(got, want) {
		t.Errorf("it reads %q, want %q", got, want)
	}
	closed(t, d)
	if !maps.Equal(filesOf(t, dir), before) {
		t.Error("the directory has changed")
	}
}
