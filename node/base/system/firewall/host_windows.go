package firewall

import (
	"bytes"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"unsafe"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/registry"
)

// The machine's own settings, and those of a domain's group policy.
const (
	localKey  = `SYSTEM\CurrentControlSet\Services\SharedAccess\Parameters\FirewallPolicy\`
	policyKey = `SOFTWARE\Policies\Microsoft\WindowsFirewall\`
)

// host is Windows. Its rules are read from the registry, because netsh prints them in the user's
// language.
type host struct{}

func (host) rules() ([]rule, bool) {
	on := slices.ContainsFunc([]string{"DomainProfile", "StandardProfile", "PublicProfile"}, enabled)
	return append(readRules(localKey), readRules(policyKey)...), on
}

// enabled reports whether the firewall is on for a kind of network, as it is by default.
func enabled(profile string) bool {
	key, err := registry.OpenKey(registry.LOCAL_MACHINE, localKey+profile, registry.QUERY_VALUE)
	if err != nil {
		return true
	}
	defer key.Close() // nothing was written
	value, _, err := key.GetIntegerValue("EnableFirewall")
	return err != nil || value != 0
}

// readRules returns the rules below a key that can be read.
func readRules(parent string) (all []rule) {
	key, err := registry.OpenKey(registry.LOCAL_MACHINE, parent+"FirewallRules", registry.QUERY_VALUE)
	if err != nil {
		return nil
	}
	defer key.Close() // nothing was written
	names, _ := key.ReadValueNames(0)
	for _, name := range names {
		if text, _, err := key.GetStringValue(name); err == nil {
			all = append(all, parseRule(text))
		}
	}
	return all
}

func (host) netsh(args []string) error {
	dir, err := windows.GetSystemDirectory() // not PATH, which the user can change
	if err != nil {
		return err
	}
	if out, err := exec.Command(filepath.Join(dir, "netsh.exe"), args...).CombinedOutput(); err != nil {
		return fmt.Errorf("netsh: %s: %w", bytes.TrimSpace(out), err)
	}
	return nil
}

// shellExecuteInfo is SHELLEXECUTEINFOW.
type shellExecuteInfo struct {
	size, mask                        uint32
	window                            windows.HWND
	verb, file, parameters, directory *uint16
	show                              int32
	instance, idList, class, classKey uintptr
	hotKey                            uint32
	icon, process                     windows.Handle
}

var shellExecuteEx = windows.NewLazySystemDLL("shell32.dll").NewProc("ShellExecuteExW")

func (host) elevate(program string, args ...string) error {
	runtime.LockOSThread() // the shell wants COM, which belongs to a thread
	defer runtime.UnlockOSThread()
	if windows.CoInitializeEx(0, windows.COINIT_APARTMENTTHREADED|windows.COINIT_DISABLE_OLE1DDE) == nil {
		defer windows.CoUninitialize()
	}
	const keepProcess, noAsync, noErrorDialog = 0x40, 0x100, 0x400
	info := shellExecuteInfo{
		mask:       keepProcess | noAsync | noErrorDialog,
		window:     windows.GetForegroundWindow(), // so that the question comes to the front
		verb:       windows.StringToUTF16Ptr("runas"),
		file:       windows.StringToUTF16Ptr(program),
		parameters: windows.StringToUTF16Ptr(windows.ComposeCommandLine(args)),
		show:       windows.SW_HIDE,
	}
	info.size = uint32(unsafe.Sizeof(info))
	if ok, _, err := shellExecuteEx.Call(uintptr(unsafe.Pointer(&info))); ok == 0 {
		if errors.Is(err, windows.ERROR_CANCELLED) {
			return errDeclined
		}
		return fmt.Errorf("run as an administrator: %w", err)
	}
	_, err := windows.WaitForSingleObject(info.process, windows.INFINITE)
	return errors.Join(err, windows.CloseHandle(info.process))
}
