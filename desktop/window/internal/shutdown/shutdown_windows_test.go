package shutdown

import (
	"sync/atomic"
	"testing"
	"unsafe"

	"golang.org/x/sys/windows"
)

func TestOnlyAShutdownThatIsNotCancelledEndsTheProgram(t *testing.T) {
	var ended atomic.Bool
	announced, err := Watch("closing", func() { ended.Store(true) })
	if err != nil {
		t.Fatal(err)
	}
	const nodeLevel, ordinaryLevel = 0x100, 0x280
	var level, flags uint32
	if err := windows.GetProcessShutdownParameters(&level, &flags); level <= nodeLevel || level >= ordinaryLevel {
		t.Errorf("level %#x isn't ended after ordinary programs and before the node (%v)", level, err)
	}
	window, _, err := user32.NewProc("FindWindowW").Call(uintptr(unsafe.Pointer(windows.StringToUTF16Ptr(className))), 0)
	if window == 0 {
		t.Fatal(err)
	}
	for _, step := range []struct {
		message, wParam, answer uintptr
		announced, ended        bool
	}{
		{wmQueryEndSession, 0, 1, true, false},
		{wmEndSession, 0, 0, false, false},
		{wmClose, 0, 0, false, false},
		{wmQueryEndSession, 0, 1, true, false},
		{wmEndSession, 1, 0, false, true},
	} {
		answer, _, _ := user32.NewProc("SendMessageW").Call(window, step.message, step.wParam, 0)
		if answer != step.answer || announced() != step.announced || ended.Load() != step.ended {
			t.Fatalf("want %+v, got %d, %t, %t", step, answer, announced(), ended.Load())
		}
	}
}
