// Package logging keeps a redacted copy of the program's diagnostic log, which may be sent outside the office.
//
// It keeps only text that is fixed in the source code, and drops all run-time data. Of each log record, only the
// message, the route, operation or task, and the error's class remain. Error texts, paths, addresses and numbers could
// identify a person, and are never kept.
package logging

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"syscall"

	"github.com/vungxa/vungxa/node"
)

// Limits that make a whole journal fit into one field of a record.
const (
	maxLines = 30
	maxText  = 160
)

// LogLine is a redacted log message, which may stand for many repeats.
type LogLine struct {
	AtMS  int64  `json:"at_ms" doc:"When it last happened, by that machine's clock."`
	Level string `json:"level"`
	Text  string `json:"text"`
	Times int    `json:"times"` // how often it was logged
}

// Store keeps the journal while the machine is off.
type Store interface {
	Local(kind, name string) ([]byte, error)
	StoreLocal(kind, name string, value []byte) error
}

const localKind, localName = "journal", "lines"

// Journal collects a node's logged warnings and errors, in redacted form. Its zero value is ready to use.
type Journal struct {
	storing sync.Mutex // apart from mu, since the store itself logs
	mu      sync.Mutex
	fresh   []LogLine // not stored yet
}

// Tee returns a logger that also writes its warnings and errors to j, and to no earlier journal.
func (j *Journal) Tee(log *slog.Logger) *slog.Logger {
	next := log.Handler()
	if earlier, ok := next.(tee); ok {
		next = earlier.next
	}
	return slog.New(tee{j, next})
}

// Lines returns what was stored and what has happened since, the oldest first.
func (j *Journal) Lines(s Store) ([]LogLine, error) {
	j.storing.Lock()
	defer j.storing.Unlock()
	lines, err := stored(s)
	j.mu.Lock()
	defer j.mu.Unlock()
	return merge(lines, j.fresh...), err
}

// Flush stores what is new, if anything is.
func (j *Journal) Flush(s Store) error {
	j.storing.Lock()
	defer j.storing.Unlock()
	j.mu.Lock()
	fresh := j.fresh
	j.fresh = nil
	j.mu.Unlock()
	err := store(s, fresh)
	if err != nil {
		j.mu.Lock()
		defer j.mu.Unlock()
		j.fresh = merge(fresh, j.fresh...)
	}
	return err
}

func store(s Store, fresh []LogLine) error {
	if len(fresh) == 0 {
		return nil
	}
	lines, err := stored(s)
	if err != nil {
		return err
	}
	b, err := json.Marshal(merge(lines, fresh...))
	if err != nil {
		return err
	}
	return s.StoreLocal(localKind, localName, b)
}

func stored(s Store) (lines []LogLine, err error) {
	b, err := s.Local(localKind, localName)
	if err == nil && b != nil {
		err = json.Unmarshal(b, &lines)
	}
	return lines, err
}

// merge counts repeated lines, so that one recurring failure can't push out all others.
func merge(lines []LogLine, more ...LogLine) []LogLine {
	for _, line := range more {
		if i := slices.IndexFunc(lines, func(l LogLine) bool { return l.Text == line.Text }); i >= 0 {
			line.Times += lines[i].Times
			lines = slices.Delete(lines, i, i+1)
		}
		lines = append(lines, line)
	}
	return lines[max(0, len(lines)-maxLines):]
}

type tee struct {
	journal *Journal
	next    slog.Handler
}

func (t tee) WithAttrs(a []slog.Attr) slog.Handler { return tee{t.journal, t.next.WithAttrs(a)} }
func (t tee) WithGroup(name string) slog.Handler   { return tee{t.journal, t.next.WithGroup(name)} }

func (t tee) Enabled(ctx context.Context, level slog.Level) bool {
	return level >= slog.LevelWarn || t.next.Enabled(ctx, level)
}

func (t tee) Handle(ctx context.Context, r slog.Record) error {
	if r.Level >= slog.LevelWarn {
		line := LogLine{r.Time.UnixMilli(), r.Level.String(), impersonal(r), 1}
		t.journal.mu.Lock()
		t.journal.fresh = merge(t.journal.fresh, line)
		t.journal.mu.Unlock()
	}
	if !t.next.Enabled(ctx, r.Level) {
		return nil
	}
	return t.next.Handle(ctx, r)
}

func impersonal(r slog.Record) string {
	text := r.Message
	for a := range r.Attrs {
		if err, ok := a.Value.Any().(error); ok {
			text += " (" + class(err) + ")"
		} else if a.Key == "route" || a.Key == "operation" || a.Key == "task" {
			text += ": " + a.Value.String()
		}
	}
	runes := []rune(text)
	return string(runes[:min(len(runes), maxText)])
}

func class(err error) string {
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		return errno.Error()
	}
	return string(node.CodeOf(err))
}
