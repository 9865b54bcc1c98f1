package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"slices"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// errTold is the failure of a command or a launched program that has already said why.
var errTold = errors.New("the program has ended with an error")

// betweenPrograms is how long a program waits for a command that took the directory while one
// program gave way to another. Nobody is there to start it again.
const betweenPrograms = 5 * time.Minute

// atStart is how long any other start waits. Each command takes the directory for a moment, to see whether a node runs.
const atStart = 2 * time.Second

// launch runs the node with the program that its shelf names, which at first is this one.
func (r runCmd) launch(ctx context.Context, c *console, opts daemon.Options) error {
	opts.AwaitLock = atStart
	shelf := updates.OpenShelf(r.Dir, opts.Now)
	if image := os.Getenv(update.SlotVariable); image != "" {
		opts.Slots = update.Ordering{Shelf: shelf, Running: image, Version: version, Failed: os.Getenv(update.FailedVariable)}
		if how := os.Getenv(update.CrashedVariable); how != "" {
			if back, _ := shelf.Crashed(updates.StoreFormat(r.Dir), how); back { // else this one has to go on
				return errors.Join(update.ErrAgain, opts.Slots.Back())
			}
		}
		return watched(r.serve(ctx, c, opts))
	}
	keys, err := newKeyRelay(opts.Secrets, os.Stdout)
	if err != nil {
		return err
	}
	opts.HandOver = keys.keep
	if state, _ := shelf.State(); state.Running != nil {
		opts.AwaitLock = betweenPrograms
	}
	l := update.Launcher{
		Shelf: shelf, Version: version, Format: func() uint32 { return updates.StoreFormat(r.Dir) },
		Args: os.Args[1:], NextLine: keys.line, Out: keys, Err: os.Stderr, Patience: update.TrialTime,
		Installed: func(ctx context.Context) error {
			opts.Secrets = keys.secrets()
			err := r.serve(ctx, c, opts)
			if errors.Is(err, update.ErrAgain) {
				opts.AwaitLock = betweenPrograms
				runtime.GC() // the first round only empties the pools
				debug.FreeOSMemory()
			}
			return err
		},
	}
	var exit *exec.ExitError
	switch err = l.Run(ctx); {
	case errors.Is(err, update.ErrTaken):
		return node.Errorf(node.Unavailable, "Một chương trình khác đang dùng thư mục %s. Hãy đóng nó trước, hoặc chọn thư mục khác.",
			"another program is using the directory %s; close it first, or choose another directory", r.Dir)
	case errors.Is(err, update.ErrForeign):
		return node.Errorf(node.Forbidden, "Thư mục %s là của người dùng khác. Hãy chạy lệnh bằng người dùng đó.", "the directory %s belongs to another user; run the command as that user", r.Dir)
	case errors.As(err, &exit) && (exit.ExitCode() == exitFailed || exit.ExitCode() == exitBroken):
		return errTold
	}
	return err
}

// launched runs the node for a launcher, which has asked for the secrets already.
func (r runCmd) launched(ctx context.Context, c *console) error {
	in := bufio.NewReader(os.Stdin)
	line, err := in.ReadBytes('\n')
	if err = errors.Join(err, os.Unsetenv(update.Launched)); err != nil {
		return fmt.Errorf("hear from the launcher: %w", err)
	}
	opts := options(c, r.Packs)
	opts.AwaitLock = betweenPrograms
	if opts.Secrets, err = keyring.Handed(line); err != nil {
		return err
	}
	opts.HandOver = handOverToLauncher(os.Stdout)
	return watched(r.serve(untilEOF(ctx, in), c, opts))
}

// broken is a failure that whoever has started this program is to count as a crash.
type broken struct{ error }

func (b broken) Unwrap() error { return b.error }

// watched marks what no password, flag or closed program mends, such as a store that this version
// fails to convert: the former version may well run.
func watched(err error) error {
	if err == nil || slices.Contains([]node.Code{node.Unauthenticated, node.Unavailable, node.Invalid}, node.CodeOf(err)) {
		return err
	}
	return broken{err}
}
