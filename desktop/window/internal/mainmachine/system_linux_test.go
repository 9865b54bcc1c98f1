package mainmachine

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantIn(t *testing.T, file, text string) {
	t.Helper()
	if got, err := os.ReadFile(file); !strings.Contains(string(got), text) {
		t.Errorf("got %q and %v, want %q in it", got, err, text)
	}
}

func TestTheAutostartEntryComesAndGoes(t *testing.T) {
	config := t.TempDir()
	t.Setenv("XDG_CONFIG_HOME", config)
	const program, home = "/opt/Vùng Xa/window", `/data/100% "$x"`
	const command = `Exec="/opt/Vùng Xa/window" --home "/data/100%% \\"\\$x\\""`
	entry := filepath.Join(config, "autostart", "vungxa.desktop")
	check(t, startAtSignIn(program, home, false))
	check(t, startAtSignIn(program, home, true))
	wantIn(t, entry, "\nTryExec=/opt/Vùng Xa/window\n"+command+"\n")

	check(t, os.WriteFile(entry, []byte("[Desktop Entry]\n"+command+"\nHidden=true\n"), 0o600))
	check(t, startAtSignIn(program, home, true))
	check(t, startAtSignIn(program, "/data/another", false))
	wantIn(t, entry, "Hidden=true")

	check(t, startAtSignIn(program, home, false))
	if _, err := os.Stat(entry); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the entry is still there: %v", err)
	}
}

func TestTheLockOnSleepIsTakenOnceAndReleased(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	program := filepath.Join(dir, "systemd-inhibit")
	check(t, os.WriteFile(program, []byte("#!/bin/sh\necho Access denied >&2; exit 1"), 0o700))
	var i inhibitor
	if err := i.set(true); err == nil || !strings.Contains(err.Error(), "Access denied") {
		t.Fatalf("a refusal gave %v", err)
	}
	const grants = `echo "$1" >>"$0.log"; shift 3; "$@"; echo released >>"$0.log"`
	check(t, os.WriteFile(program, []byte("#!/bin/sh\n"+grants), 0o700))
	for _, on := range []bool{false, true, true, false, false} {
		check(t, i.set(on))
	}
	if got, err := os.ReadFile(program + ".log"); string(got) != "--what=sleep\nreleased\n" {
		t.Errorf("got %q and %v", got, err)
	}
}

func TestOnlyThePCsOwnBatteryCounts(t *testing.T) {
	for status, want := range map[string]bool{"Discharging": true, "Charging": false, "Not charging": false} {
		supplies := fstest.MapFS{
			"AC/type":                {Data: []byte("Mains\n")},
			"BAT0/status":            {Data: []byte(status + "\n")},
			"hidpp_battery_0/status": {Data: []byte("Discharging\n")},
			"hidpp_battery_0/scope":  {Data: []byte("Device\n")},
		}
		if got := isDischarging(supplies); got != want {
			t.Errorf("%s: got %v", status, got)
		}
	}
}
