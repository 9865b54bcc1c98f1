package store

import (
	"runtime"
	"runtime/debug"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/ristretto/v2/z"
)

// This file detects a program that lacks the patches in tools/patches, as one from `go install` does.

// Patched reports whether this program has the patches without which saved records can be lost: when the disk refuses
// one table of a compaction, or when the power fails on Windows.
func Patched() bool {
	_, repeats := any((*badger.DB)(nil)).(interface{ RepeatsFailedWrites() })
	return repeats && flushes()
}

// flushes reports whether this program writes a commit to the disk before it acknowledges it.
func flushes() bool {
	// The stub accepts anything. A real msync refuses memory that no file is mapped to.
	return runtime.GOOS != "windows" || z.Msync(make([]byte, 1)) != nil
}

// BuildIsPatched is [Patched] for another program, judged by what the go tool recorded in it.
func BuildIsPatched(build *debug.BuildInfo) bool {
	forWindows := slices.Contains(build.Settings, debug.BuildSetting{Key: "GOOS", Value: "windows"})
	return !slices.ContainsFunc(build.Deps, func(m *debug.Module) bool {
		needsPatch := m.Path == "github.com/dgraph-io/badger/v4" ||
			forWindows && m.Path == "github.com/dgraph-io/ristretto/v2"
		return needsPatch && m.Replace == nil
	})
}
