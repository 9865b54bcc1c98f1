package mainmachine

import (
	"errors"
	"unsafe"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/registry"
)

// The uninstaller removes this value too (deploy/packages/windows/setup.nsi).
const (
	runKey   = `Software\Microsoft\Windows\CurrentVersion\Run`
	runValue = "VungXa"
)

// startAtSignIn adds or removes the user's entry. It never removes the entry of another data directory.
func startAtSignIn(program, home string, on bool) error {
	key, _, err := registry.CreateKey(registry.CURRENT_USER, runKey, registry.QUERY_VALUE|registry.SET_VALUE)
	if err != nil {
		return err
	}
	defer key.Close()
	command := windows.ComposeCommandLine([]string{program, "--home", home})
	entry, _, err := key.GetStringValue(runValue)
	switch {
	case err != nil && !errors.Is(err, registry.ErrNotExist):
		return err
	case (entry == command) == on:
		return nil
	case on:
		return key.SetStringValue(runValue, command)
	}
	return key.DeleteValue(runValue)
}

var (
	kernel                  = windows.NewLazySystemDLL("kernel32.dll")
	setThreadExecutionState = kernel.NewProc("SetThreadExecutionState")
	getSystemPowerStatus    = kernel.NewProc("GetSystemPowerStatus")
)

// inhibitor asks only for the system, so the display still switches off and locks.
type inhibitor struct{}

func (*inhibitor) set(on bool) error {
	const continuous, systemRequired = 0x80000000, 0x1
	state := uintptr(continuous)
	if on {
		state |= systemRequired
	}
	if before, _, err := setThreadExecutionState.Call(state); before == 0 {
		return err
	}
	return nil
}

func onBattery() bool {
	var status struct { // SYSTEM_POWER_STATUS
		acLine byte
		_      [2]uint32
	}
	ok, _, _ := getSystemPowerStatus.Call(uintptr(unsafe.Pointer(&status)))
	return ok != 0 && status.acLine == 0
}
