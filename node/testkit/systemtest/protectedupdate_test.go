//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/testkit"
)

// A machine that was unlocked on its page goes through a trial that fails, a good one, and another that fails. Nobody
// unlocks it in between.
func TestSignedUpdatesAndTheirRollbacksLeaveAProtectedMachineUnlocked(t *testing.T) {
	// It isn't parallel, because linking and compressing a program keep the processor busy.
	g, work := foundProtected(t), t.TempDir()
	dossier := g.place().dossier(t, "Nông Văn Mẫu")
	g.startLocked()
	g.unlock(hoasPassword)

	key := filepath.Join(work, "key")
	public := strings.TrimSpace(given(t, passphrase, "update", "key", "--key", key, "--password-stdin").out.String())
	control, err := daemon.ReadControl(g.dir)
	testkit.Check(t, err)
	door := client.Door{Page: control.URL, Secret: control.Secret, English: true}
	err = door.Do(t.Context(), "update", updates.Request{Do: "trust"}, nil, new(any))
	if err == nil || !strings.Contains(err.Error(), "needs an administrator's password") {
		t.Fatalf("choosing release keys without credentials: %v", err)
	}
	given(t, hoasPassword+"\n", "update", "trust", public, "--dir", g.dir).says(t, 0, "trusted")

	install := func(version, file string, fails bool) {
		t.Helper()
		release := filepath.Join(work, version)
		given(t, passphrase, "update", "sign", "--key", key, "--password-stdin", "--version", version, "--out", release,
			runtime.GOOS+"/"+runtime.GOARCH+"="+file).says(t, 0, "")
		given(t, "", "update", "add", release, "--dir", g.dir).says(t, 0, version)
		given(t, "", "update", "now", "--dir", g.dir) // Outside office hours, the machine has begun by itself.
		eventually(t, "the end of the trial of "+version, func() error {
			state, err := updates.OpenShelf(g.dir, restOptions().Now).State()
			failed := state.Failure != nil && state.Failure.Version == version
			if fails && failed || !fails && state.Running != nil && state.Running.Version == version {
				return err
			}
			return errors.Join(err, fmt.Errorf("the state is %+v, and the failure %+v", state, state.Failure))
		})
		eventually(t, "a sign-in without unlocking", func() error {
			control, err := daemon.ReadControl(g.dir)
			if err != nil || control == nil {
				return errors.Join(err, errors.New("the node isn't running"))
			}
			g.page = pageAt(control.URL)
			return g.page.enter(values{"officer": hoa, "password": hoasPassword})
		})
		g.place().has(t, dossier)
	}
	installBroken := func(version string) {
		t.Helper()
		file := filepath.Join(work, "broken")
		script := "#!/bin/sh\n[ $1 = version ] && echo vungxa " + version + " || exit 9\n"
		testkit.Check(t, os.WriteFile(file, []byte(script), 0o700))
		install(version, file, true)
	}

	installBroken("90.0.0")
	install("90.1.0", testkit.Must(buildQuick("90.1.0", nil)), false)
	installBroken("90.2.0")
}
