//go:build unix

package update_test

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
)

// TestMain lets the test binary be a launched program, which does what its script says.
func TestMain(m *testing.M) {
	deeds := strings.Fields(os.Getenv("DEEDS"))
	if len(deeds) == 0 {
		os.Exit(m.Run())
	}
	in := bufio.NewReader(os.Stdin)
	line, _ := in.ReadString('\n')
	fmt.Print("new:", strings.TrimSpace(line), " ")
	for _, deed := range deeds {
		switch deed {
		case "prove":
			_ = update.OpenShelf(os.Args[1], time.Now).Prove() // only the first time is a trial
		case "crash":
			os.Exit(2)
		case "refuse":
			os.Exit(1)
		case "hang":
			_, _ = io.Copy(io.Discard, in)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// staged is a shelf whose next program is on trial.
func staged(t *testing.T, dir, deeds string) (*update.Shelf, update.Program) {
	t.Helper()
	self, err := os.Executable()
	must(t, err)
	shelf, release := update.OpenShelf(dir, time.Now), t.TempDir()
	f, err := update.Pack(release, "linux/amd64", fmt.Appendf(nil, "#!/bin/sh\nDEEDS='%s' exec '%s' \"$@\"\n", deeds, self), nil)
	must(t, err)
	_, err = shelf.Take(release, f.Parts)
	must(t, err)
	next := update.Program{Version: "1.1.0", Hash: f.Hash, Reads: []uint32{1}}
	must(t, shelf.Stage(next, f, f.Parts[0], bytes.NewReader(nil)))
	must(t, shelf.Begin(update.Program{Version: "1.0.0", Reads: []uint32{1}}, false, false))
	return shelf, next
}

func TestLauncher(t *testing.T) {
	const ran = "new:secret "
	for _, c := range []struct {
		name, deeds string
		format      uint32
		said, again string // by the programs, in the first run and in the next
		why         update.Reason
		fails       bool
	}{
		{name: "a good program stays", deeds: "prove", said: "old " + ran, again: ran},
		{name: "one that crashes on trial", deeds: "crash", said: "old " + ran + "old ", again: "old ", why: update.Start},
		{name: "one that hangs on trial", deeds: "hang", said: "old " + ran + "old ", again: "old ", why: update.Silent},
		{name: "one that is stopped on trial isn't tried at the next start", deeds: "nothing", said: "old " + ran, again: "old "},
		{name: "one that crashes after its proof", deeds: "prove crash", said: "old " + ran + ran + ran + "old ", again: "old ", why: update.Crashes},
		{name: "... and has converted the store", deeds: "prove crash", format: 2, said: "old " + ran + ran + ran, again: ran, fails: true},
		{name: "a wrong password is no crash", deeds: "prove refuse", said: "old " + ran, again: ran, fails: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir, out, begun := filepath.Join(t.TempDir(), "programs"), &strings.Builder{}, false
			l := update.Launcher{
				Shelf: update.OpenShelf(dir, time.Now), Version: "1.0.0", Format: func() uint32 { return max(1, c.format) },
				Args: []string{dir}, Line: []byte("secret"), Out: out, Patience: time.Minute,
			}
			if c.deeds == "hang" {
				l.Patience = 200 * time.Millisecond
			}
			l.Installed = func(context.Context) error {
				if out.WriteString("old "); begun {
					return nil
				}
				begun = true
				staged(t, dir, c.deeds)
				return update.ErrAgain
			}
			for _, want := range []string{c.said, c.again} {
				out.Reset()
				run := l
				err := run.Run(t.Context())
				if got := out.String(); (err != nil) != c.fails || got != want && (c.deeds != "hang" || got != "old old ") { // killed before it spoke
					t.Errorf("%q ran, and %v; want %q", got, err, want)
				}
			}
			if state, _ := l.Shelf.State(); (state.Failure == nil) != (c.why == "") || state.Failure != nil && state.Failure.Reason != c.why {
				t.Errorf("the failure is %+v; want %q", state.Failure, c.why)
			}
		})
	}
}

func TestTheInstalledProgramTakesOver(t *testing.T) {
	errInstalled := errors.New("the installed program runs")
	for installed, damage := range map[string]bool{"1.0.0": true, "1.2.0": false} {
		shelf, p := staged(t, filepath.Join(t.TempDir(), "programs"), "prove")
		must(t, shelf.Prove())
		if damage {
			must(t, os.WriteFile(shelf.Path(&p), []byte("#!/bin/sh\n"), 0o700))
		}
		l := update.Launcher{Shelf: shelf, Version: installed, Format: func() uint32 { return 1 }, Installed: func(context.Context) error { return errInstalled }}
		err := l.Run(t.Context())
		if state, _ := shelf.State(); !errors.Is(err, errInstalled) || state.Running != nil || damage != (state.Failure != nil) {
			t.Errorf("installed %s, the other damaged %v: %v, and %+v", installed, damage, err, state)
		}
	}
}
