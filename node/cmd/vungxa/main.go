// Command vungxa runs and administers a node of Vùng Xa. The same program serves as a commune's office, a province or
// the centre. The project's README.md shows how to use it.
package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"
	_ "time/tzdata" // mappings name time zones; a bare machine has no database of them

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/logging"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Exit codes besides 0 (done).
const (
	exitFailed   = 1
	exitUsage    = 2
	exitRowsLeft = 3  // an import whose report names rows that it left out
	exitDamage   = 4  // a verification that found damage, a repair that left some
	exitBroken   = 5  // only towards a launcher, or a box's first process
	exitNoToken  = 77 // only towards systemd, which calls it NOPERM
)

func main() { os.Exit(run()) }

func run() int {
	english, err := tongue(os.Args[1:], os.Getenv)
	var logLevel slog.LevelVar
	log := logging.NewThrottle(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: &logLevel}))
	c := &console{out: os.Stdout, english: english, log: slog.New(log), after: time.After}
	if len(os.Args) > 1 && os.Args[1] == completeArgument {
		printCompletions(c, os.Args[2:])
		return 0
	}
	if unfit := errors.Join(store.Machine(), keepMemory()); unfit != nil {
		fmt.Fprintln(os.Stderr, "vungxa:", explain(c, unfit))
		return exitFailed
	}
	if code, asked := store.Probe(); asked {
		return code
	}
	var parsed *kong.Context
	if err == nil {
		args := withVersionFlag(os.Args[1:])
		parsed, err = parserFor(c, args).Parse(args)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "vungxa:", misused(c, err))
		return exitUsage
	}
	logLevel.Set(logLevelOf(parsed))
	datadir.SetPatched(store.Patched())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	c.stopped = ctx.Done()
	parsed.BindTo(ctx, (*context.Context)(nil))
	if strings.HasPrefix(parsed.Command(), "centre ") {
		c.level = level.Centre
	}
	err = parsed.Run(c)
	log.Flush() // before the error, which the desktop window takes from the end of the log
	return c.end(ctx, parsed, err)
}

// logLevelOf returns the least level that is logged. Only a running node tells of routine events by default, because
// they would bury the output of other commands.
func logLevelOf(parsed *kong.Context) slog.Level {
	var chosen slog.Level
	if chosen.UnmarshalText([]byte(parsed.Model.Target.Interface().(cli).LogLevel)) == nil {
		return chosen
	}
	if parsed.Command() == "run" {
		return slog.LevelInfo
	}
	return slog.LevelWarn
}

// end tells how a command ended, and gives the exit code.
func (c *console) end(ctx context.Context, parsed *kong.Context, err error) int {
	switch {
	case err == nil:
		return 0
	case errors.Is(err, errRowsLeft):
		return exitRowsLeft
	case errors.Is(err, errDamage):
		return exitDamage
	case errors.Is(err, update.ErrAgain):
		return update.ExitAgain
	case errors.Is(err, errTold):
		return exitFailed
	}
	err = c.level.Select(err)
	if ctx.Err() == nil || !errors.Is(err, ctx.Err()) {
		fmt.Fprintln(os.Stderr, "vungxa:", explain(c, err))
	}
	if s, says := parsed.Selected().Target.Addr().Interface().(stoppable); says && errors.Is(err, context.Canceled) {
		fmt.Fprintln(os.Stderr, "vungxa:", c.text(s.stopped()))
	}
	if errors.As(err, &tokenError{}) {
		return exitNoToken
	}
	if errors.As(err, &broken{}) {
		return exitBroken
	}
	return exitFailed
}

// stoppable is a command that says what stands when someone has stopped it.
type stoppable interface{ stopped() node.Text }
