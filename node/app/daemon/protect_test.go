//go:build integration

package daemon_test

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// A power cut is played by a copy of the directory. Each copy must then start as `vungxa run` starts it: either without
// a secret and as it was, or with the sheet and protected.
func TestAPowerCutAtEachStepOfProtectLosesNothing(t *testing.T) {
	// It isn't parallel, because OnRotationStep sets a global hook.
	t.Run("with its own sheet", func(t *testing.T) { cutPowerWhileProtecting(t, false) })
	t.Run("with the office's sheet", func(t *testing.T) { cutPowerWhileProtecting(t, true) })
}

func cutPowerWhileProtecting(t *testing.T, shared bool) {
	dir, request := filepath.Join(t.TempDir(), "office"), officeRequest()
	_, err := daemon.Found(t.Context(), dir, request, options())
	testkit.Check(t, err)
	d := office(t, dir)
	save(t, d, 0, 3)
	want, oldKey := shown(t, d), testkit.Ring(dir).Keys()
	closed(t, d)
	attached := attachTo(t, dir)
	code, err := keyring.NewSheet(rand.Reader)
	testkit.Check(t, err)
	sheet, err := keyring.SheetSecret(code)
	testkit.Check(t, err)

	cuts := map[string]string{"finished": dir}
	daemon.OnRotationStep(func(step string) {
		cuts[step] = filepath.Join(t.TempDir(), "cut")
		testkit.Check(t, os.CopyFS(cuts[step], os.DirFS(dir)))
	})
	protect := daemon.ProtectRequest{Sheet: sheet, Password: request.Password, Shared: shared}
	err = daemon.Protect(t.Context(), dir, options(), protect, func() {})
	daemon.OnRotationStep(func(string) {})
	testkit.Check(t, err)

	outcomes := map[bool]int{}
	for step, cut := range cuts {
		opts := options()
		d, err := daemon.OpenOffice(cut, opts)
		locked := node.CodeOf(err) == node.Unauthenticated && protection.MayBeLocked(cut)
		if locked {
			gate := protection.NewGate(cut, opts.Now)
			testkit.Check(t, gate.Unlock(protection.UnlockRequest{Code: code}))
			opts.Secrets = <-gate.Opened()
			d, err = daemon.OpenOffice(cut, opts)
		}
		if err != nil {
			t.Fatalf("%s: %v", step, err)
		}
		if got := shown(t, d); !slices.Equal(got, want) {
			t.Errorf("%s: it has %v", step, got)
		}
		wantSound(t, d)
		closed(t, d)
		config, err := datadir.ReadConfig(cut)
		testkit.Check(t, err)
		ring, err := keyring.ReadOnly(cut, sheet)
		testkit.Check(t, err)
		slots := ring.Protection()
		if config.Protected != locked || slots.Has(keyring.Sheet) != locked || slots.Has(keyring.Beside) == locked ||
			(ring.Keys() == oldKey) == locked || slots.Rotating || protection.MayBeLocked(cut) != locked {
			t.Errorf("%s: locked %v, protected %v, with %+v", step, locked, config.Protected, slots)
		}
		if _, hasKey := ring.OfficeKey(); hasKey != (locked && shared) {
			t.Errorf("%s: locked %v, with the key of an office sheet: %v", step, locked, hasKey)
		}
		if locked { // The helper opens the key file without a secret.
			ring, err = keyring.Open(cut, rand.Reader, sheet)
			testkit.Check(t, err)
			_, err = ring.Add(keyring.BesideSecret(), "")
			testkit.Check(t, err)
		}
		wantAttached(t, cut, attached)
		outcomes[locked]++
	}
	if outcomes[false] < 5 || outcomes[true] < 5 {
		t.Errorf("%d cuts were undone and %d finished", outcomes[false], outcomes[true])
	}
}

func TestAProvinceFoundedWithASheetOpensOnlyWithItsAdministratorsPassword(t *testing.T) {
	t.Parallel()
	const password = "mùa lúa chín vàng"
	code, err := keyring.NewSheet(rand.Reader)
	testkit.Check(t, err)
	sheet, err := keyring.SheetSecret(code)
	testkit.Check(t, err)
	dir, opts := filepath.Join(t.TempDir(), "province"), options()
	_, err = daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: password, Passphrase: "một câu dài của tỉnh", Sheet: sheet,
		HTTP: "127.0.0.1:0", Listen: ownAddress(),
	}, opts)
	testkit.Check(t, err)
	if _, err := daemon.New(dir, opts); node.CodeOf(err) != node.Unauthenticated {
		t.Fatalf("without a password: %v", err)
	}
	opts.Secrets = []keyring.Secret{keyring.TypedPassword(password)}
	d, err := daemon.New(dir, opts)
	testkit.Check(t, err)
	defer closed(t, d)
	if !d.Protected() {
		t.Error("the stricter rules don't apply")
	}
}

func TestAProtectedMachineReturnsOnlyToAProgramThatCanOpenIt(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "office")
	_, err := daemon.Found(t.Context(), dir, officeRequest(), options())
	testkit.Check(t, err)
	code, err := keyring.NewSheet(rand.Reader)
	testkit.Check(t, err)
	sheet, err := keyring.SheetSecret(code)
	testkit.Check(t, err)
	protect := func() error {
		return daemon.Protect(t.Context(), dir, options(), daemon.ProtectRequest{Sheet: sheet}, func() {})
	}
	const format = 1
	program := func(version string) *update.Program {
		return &update.Program{Version: version, Reads: []uint32{format}}
	}
	state, err := json.Marshal(update.State{
		Installed: *program("0.0.0-1"), Running: program("1.3.0"), Next: program("1.4.0"), Trial: true,
	})
	testkit.Check(t, errors.Join(err, os.MkdirAll(filepath.Join(dir, updates.Dir), 0o700),
		os.WriteFile(filepath.Join(dir, updates.Dir, "state.json"), state, 0o600)))
	if err := protect(); err == nil || node.CodeOf(err) != node.Conflict {
		t.Fatalf("converting during a trial: %v", err)
	}

	shelf := updates.OpenShelf(dir, options().Now)
	testkit.Check(t, shelf.Prove())
	testkit.Check(t, protect())
	if err := shelf.Back(format, "", ""); err != nil {
		t.Errorf("withdrawing 1.4.0: %v", err)
	}
	if err := shelf.Back(format, "", ""); !errors.Is(err, update.ErrNoWayBack) {
		t.Errorf("going back to a dated release: %v", err)
	}
}

func TestAnEarlierReleasesOfficeIsProtectedOnlyOnceEveryOfficerHasAWayIn(t *testing.T) {
	t.Parallel()
	const clerk = "Vừ Thị Lan"
	dir, request := filepath.Join(t.TempDir(), "office"), officeRequest()
	request.Password = "con suối chảy qua bản" // A guessable one would be another reason to refuse.
	testkit.Must(daemon.Found(t.Context(), dir, request, foundingOptions()))
	testkit.MakeUnprotected(t, dir)
	check := func() error { return daemon.CheckConditions(t.Context(), dir, foundingOptions(), "", false) }
	testkit.Check(t, check())
	var d *daemon.Daemon
	start := func() (admin *tab, stop func()) {
		d = testkit.Must(daemon.New(dir, foundingOptions()))
		stop = runUntilStopped(t, d)
		return signInAs(t, d, ""), stop
	}
	code := testkit.Must(keyring.NewSheet(rand.Reader))
	change := object{"password": request.Password, "sheet": object{"code": code, "typed": code}, "shared": true}

	admin, stop := start()
	admin.want(201, "POST", "office/officers", object{"name": clerk, "roles": []string{"mot-cua"}})
	admin.wantText("protection/conditions", clerk, `"by_slip":false`) // No slip unlocks an office's only machine.
	if status, text := admin.send("POST", "protection", change); status != 409 || !strings.Contains(text, clerk) {
		t.Fatalf("the page gets %d: %s", status, text)
	}
	stop()
	if err := check(); node.CodeOf(err) != node.Conflict || !strings.Contains(err.Error(), clerk) {
		t.Fatalf("the command gets %v", err)
	}

	admin, stop = start()
	her := signInAs(t, d, "vu-thi-lan")
	her.want(204, "PUT", "session/password", object{"password": otherPassword})
	admin.wantText("protection/conditions", `"officers":[]`)
	stop()
	testkit.Check(t, check())
	protect := daemon.ProtectRequest{
		Sheet: testkit.Must(keyring.SheetSecret(code)), Password: request.Password, Shared: true,
	}
	testkit.Check(t, daemon.Protect(t.Context(), dir, foundingOptions(), protect, func() {}))

	opts := foundingOptions()
	opts.Secrets = []keyring.Secret{protect.Sheet}
	d = testkit.Must(daemon.New(dir, opts))
	runUntilStopped(t, d)
	if step := newTab(t, d.URL()).signIn(object{"officer": "vu-thi-lan", "password": otherPassword}); step != nil {
		t.Errorf("her password leads to the step %v", step)
	}
}
