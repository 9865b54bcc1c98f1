package store

import (
	"runtime"
	"runtime/debug"
	"slices"

	"github.com/dgraph-io/ristretto/v2/z"
)

// Flushes reports whether this program writes a commit to the disk before it acknowledges it. Only a
// Windows program that was built without the patch in deploy/patches does not.
func Flushes() bool {
	// The stub accepts anything. A real msync refuses memory that no file is mapped to.
	return runtime.GOOS != "windows" || z.Msync(make([]byte, 1)) != nil
}

// BuildFlushes is Flushes for another program, judged by what the go tool recorded in it.
func BuildFlushes(build *debug.BuildInfo) bool {
	forWindows := slices.Contains(build.Settings, debug.BuildSetting{Key: "GOOS", Value: "windows"})
	return !forWindows || !slices.ContainsFunc(build.Deps, func(m *debug.Module) bool {
		return m.Path == "github.com/dgraph-io/ristretto/v2" && m.Replace == nil
	})
}
