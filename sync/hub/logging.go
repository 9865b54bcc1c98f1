package hub

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"slices"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// newLogger gives raft a logger that writes to slog.
func newLogger(to *slog.Logger) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Level: hclog.Off, Output: io.Discard})
	l.RegisterSink(slogSink{to})
	return l
}

// unreachable lists the messages that Raft logs several times a second while a member is down.
var unreachable = []string{
	"failed to heartbeat", "failed to appendEntries", "failed to make requestVote", "failed to decode incoming command", "failed to flush response", "failed to contact",
}

// notable lists those of Raft's routine log messages that are passed on, because an administrator wants to see them.
var notable = []string{"entering leader state", "updating configuration", "Installed remote snapshot"}

type slogSink struct{ to *slog.Logger }

// Accept logs a message from Raft or raft-wal. None has personal data, because commands are never logged.
func (s slogSink) Accept(name string, level hclog.Level, msg string, args ...any) {
	begins := func(prefix string) bool { return strings.HasPrefix(msg, prefix) }
	// A leader that lacks an old entry sends a snapshot instead, as it does to every new member.
	compacted := msg == "failed to get log" && slices.ContainsFunc(args, func(arg any) bool {
		err, _ := arg.(error)
		return errors.Is(err, raft.ErrLogNotFound)
	})
	routine := level == hclog.Info && !slices.ContainsFunc(notable, begins)
	if compacted || routine || slices.ContainsFunc(unreachable, begins) {
		level = hclog.Debug
	}
	s.to.With("of", name).Log(context.Background(), slogLevel(level), "raft: "+msg, args...)
}

// slogLevel keeps Raft's errors, and lowers its warnings to information: they are routine, such as each start's
// election.
func slogLevel(l hclog.Level) slog.Level {
	switch {
	case l >= hclog.Error:
		return slog.LevelError
	case l >= hclog.Info:
		return slog.LevelInfo
	}
	return slog.LevelDebug
}
