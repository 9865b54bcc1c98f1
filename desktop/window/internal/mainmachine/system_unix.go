//go:build unix

package mainmachine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/godbus/dbus/v5"
)

// startAtSignIn adds or removes an XDG autostart entry. It leaves alone what the user has changed in it, and never
// removes the entry of another data directory. TryExec makes the desktop skip it once the program is uninstalled.
func startAtSignIn(program, home string, on bool) error {
	config, err := os.UserConfigDir()
	if err != nil {
		return err
	}
	name := filepath.Join(config, "autostart", "vungxa.desktop")
	entry, err := os.ReadFile(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	quote := strings.NewReplacer(`\`, `\\\\`, `"`, `\\"`, "`", "\\\\`", "$", `\\$`, "%", "%%", "\n", `\n`).Replace
	command := fmt.Sprintf("\nExec=\"%s\" --home \"%s\"\n", quote(program), quote(home))
	if strings.Contains(string(entry), command) == on {
		return nil
	}
	if !on {
		return os.Remove(name)
	}
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	const head = "[Desktop Entry]\nType=Application\nName=Vùng Xa\nIcon=vungxa\nTryExec="
	return os.WriteFile(name, []byte(head+program+command), 0o600)
}

// inhibitor keeps the PC from sleeping. It takes no lock on idleness, which would also keep the screen from locking.
type inhibitor struct {
	input   io.Closer
	process *exec.Cmd
	session *dbus.Conn
}

const inhibitorName, inhibitorReason = "Vùng Xa", "Máy chính của văn phòng"

func (i *inhibitor) set(on bool) error { return errors.Join(i.setAtSystemd(on), i.setAtDesktop(on)) }

// setAtDesktop asks the session manager of GNOME, Cinnamon or MATE, for as long as the connection lasts. Before systemd
// 257, logind ignores a user's own lock when her desktop asks it to suspend.
func (i *inhibitor) setAtDesktop(on bool) error {
	address := os.Getenv("DBUS_SESSION_BUS_ADDRESS")
	if address == "" || on == (i.session != nil) {
		return nil
	}
	if !on {
		defer func() { i.session = nil }()
		return i.session.Close()
	}
	ctx, cancel := context.WithTimeout(context.Background(), checkEvery)
	defer cancel()
	session, err := connectBus(ctx, address)
	if err != nil {
		return err
	}
	const manager, noWindow, suspending = "org.gnome.SessionManager", uint32(0), uint32(4)
	err = session.Object(manager, "/org/gnome/SessionManager").CallWithContext(ctx, manager+".Inhibit",
		dbus.FlagNoAutoStart, inhibitorName, noWindow, inhibitorReason, suspending).Err
	if err == nil {
		i.session = session
		return nil
	}
	absent := []string{"org.freedesktop.DBus.Error.ServiceUnknown", "org.freedesktop.DBus.Error.NameHasNoOwner"}
	if refusal := (dbus.Error{}); errors.As(err, &refusal) && slices.Contains(absent, refusal.Name) {
		err = nil // It is another desktop.
	}
	return errors.Join(err, session.Close())
}

// connectBus gives up on a silent bus when ctx ends. A connection that it returns outlasts ctx.
func connectBus(ctx context.Context, address string) (*dbus.Conn, error) {
	lifetime, hangUp := context.WithCancel(context.Background())
	keep := context.AfterFunc(ctx, hangUp)
	bus, err := dbus.Connect(address, dbus.WithContext(lifetime))
	if !keep() {
		return nil, fmt.Errorf("wait for the session's bus: %w", ctx.Err())
	}
	return bus, err
}

// setAtSystemd holds logind's lock on sleep through a process that ends with its input.
func (i *inhibitor) setAtSystemd(on bool) error {
	if on == (i.process != nil) {
		return nil
	}
	if !on {
		err := errors.Join(i.input.Close(), i.process.Wait())
		i.process = nil
		return err
	}
	process := exec.Command("systemd-inhibit", "--what=sleep", "--who="+inhibitorName, "--why="+inhibitorReason,
		"sh", "-c", "echo; exec cat")
	var refusal strings.Builder
	process.Stderr = &refusal
	input, err := process.StdinPipe()
	if err != nil {
		return err
	}
	output, err := process.StdoutPipe()
	if err != nil {
		return err
	}
	if err := process.Start(); err != nil {
		return err
	}
	if _, err := output.Read(make([]byte, 1)); err != nil { // The line comes only once the lock is held.
		ended := process.Wait()
		return errors.Join(ended, errors.New(strings.TrimSpace(refusal.String())))
	}
	i.input, i.process = input, process
	return nil
}

func onBattery() bool { return isDischarging(os.DirFS("/sys/class/power_supply")) }

// isDischarging ignores the batteries of devices, such as a mouse. A PC that lists no supplies is on the mains.
func isDischarging(supplies fs.FS) bool {
	says := func(file, word string) bool {
		text, err := fs.ReadFile(supplies, file)
		return err == nil && strings.TrimSpace(string(text)) == word
	}
	all, err := fs.ReadDir(supplies, ".")
	if err != nil {
		return false
	}
	for _, supply := range all {
		if says(supply.Name()+"/status", "Discharging") && !says(supply.Name()+"/scope", "Device") {
			return true
		}
	}
	return false
}
