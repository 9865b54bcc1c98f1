package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

// measure returns the processor time that the servers use for some work, including what they put off until after it.
func (b *bench) measure(
	ctx context.Context, p *loadgen.Province, row string, work func() error,
) (time.Duration, error) {
	awaitQuiet(p)
	if b.profiles != "" {
		perf := exec.CommandContext(ctx, "perf", "record", "-q", "-g", "-e", "cpu-clock", "-F", "1000",
			"-o", filepath.Join(b.profiles, row+".perf"), "-p", processIDs(p))
		if err := perf.Start(); err != nil {
			return 0, err
		}
		defer interrupt(perf)
		time.Sleep(time.Second) // perf doesn't say when it has attached.
	}
	before := p.ProcessorTime()
	err := work()
	awaitQuiet(p)
	return p.ProcessorTime() - before, err
}

// awaitQuiet waits until each server has used less than a twentieth of a processor for a moment, or for a minute.
func awaitQuiet(p *loadgen.Province) {
	const moment = 500 * time.Millisecond
	for range time.Minute / moment {
		before := p.ProcessorTime()
		time.Sleep(moment)
		if p.ProcessorTime()-before < moment/20*time.Duration(len(p.Members)) {
			return
		}
	}
}

var syncCall = lazyregexp.New(`\b(fsync|fdatasync|msync)\(`)

// countSyncs returns how often the servers wait for the disk during some work.
func countSyncs(ctx context.Context, dir string, p *loadgen.Province, work func() error) (int, error) {
	trace := filepath.Join(dir, "syncs")
	strace := exec.CommandContext(ctx, "strace",
		"-f", "-e", "trace=fsync,fdatasync,msync", "-o", trace, "-p", processIDs(p))
	messages, err := strace.StderrPipe()
	if err != nil {
		return 0, err
	}
	if err := strace.Start(); err != nil {
		return 0, err
	}
	lines := bufio.NewScanner(messages)
	for range p.Members {
		if !lines.Scan() || !strings.Contains(lines.Text(), "attached") {
			interrupt(strace)
			return 0, fmt.Errorf("strace can't trace a server: %s", lines.Text())
		}
	}
	err = work()
	interrupt(strace)
	calls, readErr := os.ReadFile(trace)
	return len(syncCall.FindAll(calls, -1)), errors.Join(err, readErr)
}

func processIDs(p *loadgen.Province) string {
	var ids []string
	for _, s := range p.Members {
		ids = append(ids, strconv.Itoa(s.PID()))
	}
	return strings.Join(ids, ",")
}

// interrupt ends a tool, and waits until it has written its file.
func interrupt(tool *exec.Cmd) {
	_ = tool.Process.Signal(os.Interrupt) // It may have ended already.
	_ = tool.Wait()                       // It reports the interruption.
}
