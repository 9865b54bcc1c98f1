package supervisor

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"

	"golang.org/x/sys/windows"
)

var allowForeground = windows.NewLazySystemDLL("user32.dll").NewProc("AllowSetForegroundWindow")

// claim creates a named event for each kind of start, in this user's session. The first creator has the instance.
func claim(home string, start Start, started func(Start)) (release func(), err error) {
	var events []windows.Handle
	closeEvents := func() {
		for _, event := range events {
			_ = windows.CloseHandle(event) // It fails only for an invalid handle.
		}
	}
	taken := false
	for _, kind := range []Start{ToShow, ToQuit} {
		name := fmt.Sprintf(`Local\VungXa-%x-%d`, sha256.Sum256([]byte(strings.ToLower(home))), kind)
		event, err := windows.CreateEvent(nil, 0, 0, windows.StringToUTF16Ptr(name))
		if event == 0 {
			closeEvents()
			return nil, err
		}
		events = append(events, event)
		taken = taken || kind == ToShow && errors.Is(err, windows.ERROR_ALREADY_EXISTS)
	}
	if taken {
		defer closeEvents()
		const anyProcess = 0xFFFFFFFF
		_, _, _ = allowForeground.Call(anyProcess) // If Windows refuses, the window only flashes in the taskbar.
		return nil, windows.SetEvent(events[start])
	}
	var released atomic.Bool
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer closeEvents()
		for {
			kind, err := windows.WaitForMultipleObjects(events, false, windows.INFINITE)
			if err != nil || released.Load() {
				return
			}
			started(Start(kind))
		}
	}()
	return func() {
		released.Store(true)
		if windows.SetEvent(events[ToShow]) == nil { // Otherwise the events are closed already.
			<-done
		}
	}, nil
}
