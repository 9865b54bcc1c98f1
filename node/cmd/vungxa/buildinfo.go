package main

import (
	"bytes"
	"runtime/debug"
)

// The go command puts these bytes around the build information in a program.
const (
	buildInfoStart = "0w\xaf\f\x92t\b\x02A\xe1\xc1\a\xe6\xd6\x18\xe6"
	buildInfoEnd   = "\xf92C1\x86\x18 r\x00\x82B\x10A\x16\xd8\xf2"
)

// buildInfoOf returns how a Go program was built, or false for any other file. Package debug/buildinfo does the same,
// but links readers for six formats of executables, which take 0.4 MB.
func buildInfoOf(program []byte) (*debug.BuildInfo, bool) {
	for {
		var found bool
		if _, program, found = bytes.Cut(program, []byte(buildInfoStart)); !found {
			return nil, false
		}
		if !bytes.HasPrefix(program, []byte("path\t")) { // This program has the constant above, too.
			continue
		}
		text, _, found := bytes.Cut(program, []byte(buildInfoEnd))
		if !found {
			return nil, false
		}
		info, err := debug.ParseBuildInfo(string(text))
		return info, err == nil
	}
}
