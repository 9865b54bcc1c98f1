package osfile

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"runtime"
	"syscall"
	"testing"
)

func TestWindowsNumbersMatchOnlyOnWindows(t *testing.T) {
	for number, want := range map[syscall.Errno]syscall.Errno{
		112: syscall.ENOSPC, 39: syscall.ENOSPC, 19: syscall.EROFS, 1117: syscall.EIO, 32: syscall.EBUSY,
		10048: syscall.EADDRINUSE, 10061: syscall.ECONNREFUSED,
	} {
		err := errors.Join(syscall.Errno(6), &fs.PathError{Op: "write", Path: `E:\backup`, Err: number})
		for unix := range windowsErrors {
			if got := is("windows", err, unix); got != (unix == want) {
				t.Errorf("on Windows, error %d is %q: %v", number, unix, got)
			}
		}
		if is("linux", err, want) {
			t.Errorf("on Linux, error %d is taken for %q", number, want)
		}
	}
}

func TestIsRecognisesWhatTheNetworkReturns(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := net.Listen("tcp", l.Addr().String()); !IsError(err, syscall.EADDRINUSE) {
		t.Errorf("a taken port: %v", err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := net.Dial("tcp", l.Addr().String()); !IsError(err, syscall.ECONNREFUSED) {
		t.Errorf("a closed port: %v", err)
	}
}

func TestMentionsFindsACauseInText(t *testing.T) {
	for _, cause := range equivalents(runtime.GOOS, syscall.ENOSPC) {
		if err := errors.New(fmt.Sprint("truncate: ", cause)); !MentionsError(err, syscall.ENOSPC) {
			t.Errorf("%q does not mention a full disk", err)
		}
	}
	if MentionsError(nil, syscall.ENOSPC) || MentionsError(fs.ErrNotExist, syscall.ENOSPC) {
		t.Error("another error mentions a full disk")
	}
}
