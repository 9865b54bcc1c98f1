package main

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

// settle waits until a process has finished its background work, so that the next measurement doesn't include it.
// It gives up waiting after ten minutes, since a measurement with some noise is better than none.
func settle(ctx context.Context, pid int) error {
	const window, idle = time.Second, 15 * time.Millisecond
	for range 10 * time.Minute / window {
		before := loadgen.ProcessorTime(pid)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(window):
		}
		if loadgen.ProcessorTime(pid)-before < idle {
			break
		}
	}
	return nil
}

// ownMemory returns the bytes that a process holds, without the files that it has mapped.
func ownMemory(pid int) (bytes int64) {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid)) // A process that has ended holds none.
	_, kib, _ := strings.Cut(string(status), "RssAnon:")
	if _, err := fmt.Sscan(kib, &bytes); err != nil {
		return 0
	}
	return bytes << 10
}

// diskUsage adds up the lengths of a directory's files, and leaves out those that disappear meanwhile.
func diskUsage(dir string) (bytes int64) {
	_ = filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			if info, err := entry.Info(); err == nil {
				bytes += info.Size()
			}
		}
		return nil
	})
	return bytes
}
