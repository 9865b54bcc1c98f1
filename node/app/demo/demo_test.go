package demo

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestAnInterruptedDemoIsClearedButNeverARealNodeAmongIt(t *testing.T) {
	dir := t.TempDir()
	testkit.Check(t, Provision(dir, rand.Reader))
	testkit.Check(t, vacant(dir, Centre))
	if datadir.IsNode(filepath.Join(dir, "box")) {
		t.Error("the interrupted demo's box is still there")
	}

	actual := filepath.Join(dir, Centre.Name)
	founding := founding.OfficeRequest{
		Commune: commune.Code, Officer: Centre.Officer.Name, HTTP: "127.0.0.1:0", Practice: true,
	}
	testkit.Check(t, Provision(dir, rand.Reader))
	testkit.Must(daemon.Found(t.Context(), actual, founding, daemon.Options{Rand: rand.Reader, NoReserves: true}))
	wantRefusal := func(what string) {
		t.Helper()
		err := vacant(dir, Centre)
		if node.CodeOf(err) != node.Conflict || !datadir.IsThere(actual, datadir.DirStore) {
			t.Errorf("%s: got %v, and its store is left: %t", what, err, datadir.IsThere(actual, datadir.DirStore))
		}
		if !datadir.IsNode(filepath.Join(dir, "box")) {
			t.Errorf("%s: the demo's box was cleared before the refusal", what)
		}
	}
	testkit.Check(t, os.MkdirAll(filepath.Join(actual, datadir.DirStore), 0o700))
	config := filepath.Join(actual, datadir.FileConfig)
	testkit.Check(t, os.Rename(config, config+".away"))
	wantRefusal("a real node without its configuration")
	testkit.Check(t, os.Rename(config+".away", config))
	wantRefusal("a real node whose officer has the name of the demo's")
}

func TestADemoThatWasInterruptedWhileItEnrolledANodeIsCleared(t *testing.T) {
	dir := t.TempDir()
	testkit.Check(t, vacant(dir))
	laptop, keys := filepath.Join(dir, "laptop"), testkit.Must(identity.NewKeys(rand.Reader))
	obstruct := readerFunc(func(b []byte) (int, error) {
		testkit.Check(t, os.MkdirAll(filepath.Join(laptop, datadir.FileCertificate, "obstacle"), 0o700))
		return rand.Read(b)
	})
	if err := enrol(laptop, &datadir.Config{}, keys, obstruct, nil, nil); err == nil || datadir.IsNode(laptop) {
		t.Fatalf("the enrolment wasn't interrupted: %v", err)
	}
	testkit.Check(t, Provision(dir, rand.Reader))
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(b []byte) (int, error) { return f(b) }
