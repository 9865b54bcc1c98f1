package osfile

import (
	"errors"
	"runtime"
	"slices"
	"strings"
	"syscall"
)

// This file recognises an operating system's error by its Unix name on every system.
//
// On Windows, Go invents values for syscall.ENOSPC and its kin that no system call returns, so
// errors.Is never matches them there. Code that runs on Windows calls IsError instead.

// windowsErrors lists the numbers by which Windows reports what Unix reports by the key.
var windowsErrors = map[syscall.Errno][]syscall.Errno{
	syscall.ENOSPC: {
		39,   // ERROR_HANDLE_DISK_FULL
		112,  // ERROR_DISK_FULL
		1295, // ERROR_DISK_QUOTA_EXCEEDED
	},
	syscall.EROFS: {19}, // ERROR_WRITE_PROTECT
	syscall.EIO: {
		21,   // ERROR_NOT_READY
		23,   // ERROR_CRC
		27,   // ERROR_SECTOR_NOT_FOUND
		29,   // ERROR_WRITE_FAULT
		30,   // ERROR_READ_FAULT
		31,   // ERROR_GEN_FAILURE
		55,   // ERROR_DEV_NOT_EXIST
		433,  // ERROR_NO_SUCH_DEVICE
		483,  // ERROR_DEVICE_HARDWARE_ERROR
		1006, // ERROR_FILE_INVALID: the drive was pulled out under an open file
		1117, // ERROR_IO_DEVICE
		1167, // ERROR_DEVICE_NOT_CONNECTED
		1392, // ERROR_FILE_CORRUPT
		1393, // ERROR_DISK_CORRUPT
	},
	syscall.EBUSY: {
		32, // ERROR_SHARING_VIOLATION
		33, // ERROR_LOCK_VIOLATION
	},
	syscall.ENOTDIR:    {267},   // ERROR_DIRECTORY
	syscall.EADDRINUSE: {10048}, // WSAEADDRINUSE
	syscall.ECONNREFUSED: {
		1225,  // ERROR_CONNECTION_REFUSED
		10061, // WSAECONNREFUSED
	},
	syscall.ENETUNREACH: {
		1231,  // ERROR_NETWORK_UNREACHABLE
		1232,  // ERROR_HOST_UNREACHABLE
		10051, // WSAENETUNREACH
	},
}

// IsError is errors.Is that also matches Windows' own numbers for a Unix error such as syscall.ENOSPC.
func IsError(err, target error) bool { return is(runtime.GOOS, err, target) }

func is(goos string, err, target error) bool {
	return slices.ContainsFunc(equivalents(goos, target), func(e error) bool { return errors.Is(err, e) })
}

// MentionsError reports whether the text of err contains that of target, or of its Windows equivalents.
// It is for libraries that pass a cause on as text only.
func MentionsError(err, target error) bool {
	return err != nil && slices.ContainsFunc(equivalents(runtime.GOOS, target), func(e error) bool {
		return strings.Contains(err.Error(), e.Error())
	})
}

// equivalents returns target and the errors that mean the same on the given system.
func equivalents(goos string, target error) []error {
	all := []error{target}
	if errno, ok := target.(syscall.Errno); ok && goos == "windows" {
		for _, number := range windowsErrors[errno] {
			all = append(all, number)
		}
	}
	return all
}
