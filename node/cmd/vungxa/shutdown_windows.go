package main

import (
	"os"

	"golang.org/x/sys/windows"
)

// endLastAtShutdown takes the lowest level that an application may have. Windows then leaves the node running while
// other programs can still cancel a shutdown. The desktop program, which is one level higher, closes it after that.
func endLastAtShutdown() error {
	return os.NewSyscallError("SetProcessShutdownParameters", windows.SetProcessShutdownParameters(0x100, 0))
}
