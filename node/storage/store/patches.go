package store

import (
	"errors"
	"io/fs"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/ristretto/v2/z"
)

// This file detects a program that lacks the patches in tools/patches, as one from `go install` does.

// Flushes reports whether this program writes a commit to the disk before it acknowledges it. Only a
// Windows program that was built without the patch in tools/patches does not.
func Flushes() bool {
	// The stub accepts anything. A real msync refuses memory that no file is mapped to.
	return runtime.GOOS != "windows" || z.Msync(make([]byte, 1)) != nil
}

// BuildFlushes is Flushes for another program, judged by what the go tool recorded in it.
func BuildFlushes(build *debug.BuildInfo) bool {
	forWindows := slices.Contains(build.Settings, debug.BuildSetting{Key: "GOOS", Value: "windows"})
	return !forWindows || !hasUnpatched(build, "github.com/dgraph-io/ristretto/v2")
}

// RepeatsFailedWrites reports whether this program has the patch of Badger. Without it, one table that the disk refuses
// during a compaction can destroy saved records.
func RepeatsFailedWrites() bool {
	_, patched := any((*badger.DB)(nil)).(interface{ RepeatsFailedWrites() })
	return patched
}

// BuildRepeatsFailedWrites is RepeatsFailedWrites for another program, judged by what the go tool recorded in it.
func BuildRepeatsFailedWrites(build *debug.BuildInfo) bool {
	return !hasUnpatched(build, "github.com/dgraph-io/badger/v4")
}

func hasUnpatched(build *debug.BuildInfo, module string) bool {
	return slices.ContainsFunc(build.Deps, func(m *debug.Module) bool { return m.Path == module && m.Replace == nil })
}

// guardCompactions returns Badger's log, with a compactionGuard if this program needs one.
func (s *Store) guardCompactions(log badger.Logger) badger.Logger {
	if RepeatsFailedWrites() && !s.opts.guarded {
		return log
	}
	return compactionGuard{log, s}
}

// compactionGuard holds a compaction up while the disk refuses writes. If an unpatched Badger can't write a merged
// table, it drops the error and deletes the old tables all the same. Its log is the only hook before it writes one.
// An error that begins after the trial, or hits only that table, still loses data.
type compactionGuard struct {
	badger.Logger
	store *Store
}

// pausesPerTrial makes a waiting compaction try the disk once a second.
const pausesPerTrial = 50

func (g compactionGuard) Debugf(format string, _ ...any) {
	if !strings.Contains(format, "LOG Compact. Added") {
		return
	}
	for err := g.store.tryDisk(); err != nil && !errors.Is(err, fs.ErrNotExist); err = g.store.tryDisk() {
		g.store.warn("a compaction waits for the disk", err)
		for range pausesPerTrial {
			g.store.pause()
		}
	}
}
