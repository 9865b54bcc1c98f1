package mainmachine

import (
	"bufio"
	"context"
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"

	"github.com/godbus/dbus/v5"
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
	t.Setenv("DBUS_SESSION_BUS_ADDRESS", "")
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

// ownSessionBus starts a bus for this test alone, and makes it the session's.
func ownSessionBus(t *testing.T) *dbus.Conn {
	if _, err := exec.LookPath("dbus-daemon"); err != nil {
		t.Skip("this test needs dbus-daemon")
	}
	config := filepath.Join(t.TempDir(), "bus.conf")
	check(t, os.WriteFile(config, []byte(`<busconfig><listen>unix:tmpdir=/tmp</listen><policy context="default">
		<allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/></policy></busconfig>`), 0o600))
	daemon := exec.Command("dbus-daemon", "--nofork", "--print-address", "--config-file", config)
	output, err := daemon.StdoutPipe()
	check(t, errors.Join(err, daemon.Start()))
	t.Cleanup(func() { check(t, errors.Join(daemon.Process.Signal(syscall.SIGTERM), daemon.Wait())) })
	address, err := bufio.NewReader(output).ReadString('\n')
	check(t, err)
	t.Setenv("DBUS_SESSION_BUS_ADDRESS", strings.TrimSpace(address))
	bus, err := dbus.Connect(strings.TrimSpace(address))
	check(t, err)
	t.Cleanup(func() { check(t, bus.Close()) })
	return bus
}

func TestADesktopsSessionManagerIsAskedNotToSuspend(t *testing.T) {
	bus, dir := ownSessionBus(t), t.TempDir()
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	check(t, os.WriteFile(filepath.Join(dir, "systemd-inhibit"), []byte("#!/bin/sh\nshift 3; exec \"$@\""), 0o700))
	var i inhibitor
	check(t, i.set(true)) // The desktop has no such manager yet.

	type request struct {
		from  dbus.Sender
		flags uint32
	}
	requests := make(chan request, 3)
	inhibit := func(from dbus.Sender, _ string, _ uint32, _ string, flags uint32) (uint32, *dbus.Error) {
		requests <- request{from, flags}
		return 1, nil
	}
	const manager = "org.gnome.SessionManager"
	check(t, bus.ExportMethodTable(map[string]any{"Inhibit": inhibit}, "/org/gnome/SessionManager", manager))
	_, err := bus.RequestName(manager, 0)
	check(t, errors.Join(err, i.set(true), i.set(true)))
	if len(requests) != 1 {
		t.Fatalf("the manager was asked %d times, want once", len(requests))
	}
	asked := <-requests
	if asked.flags != 4 {
		t.Errorf("the flags are %d, want only that for suspending, so that the screen still locks", asked.flags)
	}

	left := make(chan *dbus.Signal, 8)
	bus.Signal(left)
	check(t, bus.AddMatchSignal(dbus.WithMatchMember("NameOwnerChanged"), dbus.WithMatchArg(1, string(asked.from))))
	check(t, i.set(false))
	for signal := range left { // The manager drops the request of a client that has left the bus.
		if strings.HasSuffix(signal.Name, ".NameOwnerChanged") {
			break
		}
	}
}

func TestASilentBusIsGivenUp(t *testing.T) {
	socket := filepath.Join(t.TempDir(), "bus")
	listener, err := net.Listen("unix", socket)
	check(t, err)
	defer func() { check(t, listener.Close()) }()
	ctx, timeIsUp := context.WithCancel(t.Context())
	defer timeIsUp()
	ended := make(chan error)
	go func() {
		_, err := connectBus(ctx, "unix:path="+socket)
		ended <- err
	}()
	silent, err := listener.Accept()
	check(t, err)
	defer func() { check(t, silent.Close()) }()
	_, err = bufio.NewReader(silent).ReadString('\n') // The client now waits for the answer to its first line.
	check(t, err)
	timeIsUp()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the end of the wait", err)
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
