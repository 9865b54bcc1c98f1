package shutdown

import (
	"errors"
	"fmt"
	"runtime"
	"sync/atomic"
	"unsafe"

	"golang.org/x/sys/windows"
)

const (
	className = "VungXaShutdown"

	wmClose           = 0x10
	wmQueryEndSession = 0x11
	wmEndSession      = 0x16
	smShuttingDown    = 0x2000

	// justBeforeTheNode is the program's place in a shutdown. Windows ends higher levels first. Ordinary programs, which
	// may ask "save?" and cancel, have 0x280, and the node takes 0x100.
	justBeforeTheNode = 0x101
)

var (
	user32             = windows.NewLazySystemDLL("user32.dll")
	registerClass      = user32.NewProc("RegisterClassW")
	createWindow       = user32.NewProc("CreateWindowExW")
	defaultProcedure   = user32.NewProc("DefWindowProcW")
	getMessage         = user32.NewProc("GetMessageW")
	dispatchMessage    = user32.NewProc("DispatchMessageW")
	getSystemMetrics   = user32.NewProc("GetSystemMetrics")
	createBlockReason  = user32.NewProc("ShutdownBlockReasonCreate")
	destroyBlockReason = user32.NewProc("ShutdownBlockReasonDestroy")
)

// windowClass is WNDCLASSW.
type windowClass struct {
	_         uint32
	procedure uintptr
	_         [2]int32
	_         [5]uintptr
	name      *uint16
}

// Watch calls end when the session ends. Windows waits for it, and shows the reason if that takes long. announced
// reports whether the session is about to end, which the user can still cancel. A program calls Watch only once.
func Watch(reason string, end func()) (announced func() bool, err error) {
	var asked atomic.Bool
	text := windows.StringToUTF16Ptr(reason)
	handle := func(window, message, wParam, lParam uintptr) uintptr {
		switch uint32(message) {
		case wmQueryEndSession:
			asked.Store(true)
			_, _, _ = createBlockReason.Call(window, uintptr(unsafe.Pointer(text))) // Without it, we get five seconds.
			return 1
		case wmEndSession:
			if uint32(wParam) != 0 {
				end()
			}
			asked.Store(false)
			_, _, _ = destroyBlockReason.Call(window) // It fails only if there is none.
			return 0
		case wmClose: // The window has to last as long as the program.
			return 0
		}
		result, _, _ := defaultProcedure.Call(window, message, wParam, lParam)
		return result
	}
	opened := make(chan error)
	go runWindow(windows.NewCallback(handle), opened)
	announced = func() bool {
		shuttingDown, _, _ := getSystemMetrics.Call(smShuttingDown) // It has no errors.
		return asked.Load() || uint32(shuttingDown) != 0
	}
	return announced, errors.Join(<-opened, windows.SetProcessShutdownParameters(justBeforeTheNode, 0))
}

// runWindow creates the hidden window, and delivers its messages until the program ends.
func runWindow(procedure uintptr, opened chan<- error) {
	runtime.LockOSThread() // Messages go to the thread that has created the window.
	class := windowClass{procedure: procedure, name: windows.StringToUTF16Ptr(className)}
	made, _, err := registerClass.Call(uintptr(unsafe.Pointer(&class)))
	if uint16(made) != 0 {
		made, _, err = createWindow.Call(0, uintptr(unsafe.Pointer(class.name)), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)
	}
	if made == 0 {
		opened <- fmt.Errorf("create the window that is told of a shutdown: %w", err)
		return
	}
	opened <- nil
	var message [6]uintptr // MSG
	for {
		if got, _, _ := getMessage.Call(uintptr(unsafe.Pointer(&message)), 0, 0, 0); int32(got) <= 0 {
			return
		}
		_, _, _ = dispatchMessage.Call(uintptr(unsafe.Pointer(&message))) // It returns the procedure's own result.
	}
}
