package logging

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"
)

// This file keeps a recurring event from flooding the log.
//
// Lines with the same message about the same subject form a series. The first few lines of a series are written at
// once. Later ones are counted, and only the latest is written, after a pause that grows up to six hours. That line has
// its own time, and the attribute "times", which counts the lines that it stands for. A series ends when it has been
// quiet for an hour.
//
// All lines with the same attribute "connection" are one series, whatever their message. So the last line about a
// connection that keeps breaking always tells the state in which it has stayed.

const (
	burst      = 4 // lines of a series that are written at once
	firstPause = 10 * time.Minute
	maxPause   = 6 * time.Hour
	quietAfter = time.Hour
)

// subjects are the attributes that tell series with one message apart. A stranger can choose none of their values, so
// the number of series is bounded.
var subjects = []string{"device", "member", "task", "operation", "destination", "version", "state", "file"}

// Throttle is a [slog.Handler] that passes lines on to another. It holds nothing back if that one takes debug lines.
type Throttle struct {
	next slog.Handler
	all  *table // shared with the handlers that are derived from this one
}

type table struct {
	mu     sync.Mutex // guards the map and each series
	series map[string]*series
}

type series struct {
	written int           // lines so far
	pause   time.Duration // between the last line that was written and the next

	held   int // lines since the last that was written
	latest slog.Record
	to     slog.Handler // where latest goes

	due, quiet *time.Timer
}

// NewThrottle returns a Throttle. Call Flush before the program ends.
func NewThrottle(next slog.Handler) Throttle {
	return Throttle{next, &table{series: map[string]*series{}}}
}

// Enabled implements slog.Handler.
func (h Throttle) Enabled(ctx context.Context, level slog.Level) bool {
	return h.next.Enabled(ctx, level)
}

// WithAttrs implements slog.Handler.
func (h Throttle) WithAttrs(attrs []slog.Attr) slog.Handler {
	return Throttle{h.next.WithAttrs(attrs), h.all}
}

// WithGroup implements slog.Handler.
func (h Throttle) WithGroup(name string) slog.Handler { return Throttle{h.next.WithGroup(name), h.all} }

// Handle implements slog.Handler.
func (h Throttle) Handle(ctx context.Context, r slog.Record) error {
	if h.next.Enabled(ctx, slog.LevelDebug) {
		return h.next.Handle(ctx, r)
	}
	h.all.mu.Lock()
	defer h.all.mu.Unlock()
	s := h.all.continued(keyOf(r))
	if s.written < burst {
		s.written++
		return h.next.Handle(ctx, r)
	}
	s.latest, s.to = r.Clone(), h.next
	if s.held++; s.held == 1 {
		s.due = time.AfterFunc(s.pause, func() {
			h.all.mu.Lock()
			defer h.all.mu.Unlock()
			s.flush()
		})
	}
	return nil
}

// Flush writes the lines that are held back.
func (h Throttle) Flush() {
	h.all.mu.Lock()
	defer h.all.mu.Unlock()
	for _, s := range h.all.series {
		s.flush()
	}
}

func keyOf(r slog.Record) string {
	key := r.Message
	for attr := range r.Attrs {
		switch {
		case attr.Key == "connection":
			return attr.String()
		case slices.Contains(subjects, attr.Key):
			key += " " + attr.String()
		}
	}
	return key
}

// continued returns a key's series, which may be a new one, and postpones its end. The caller holds t.mu.
func (t *table) continued(key string) *series {
	if s := t.series[key]; s != nil {
		s.quiet.Reset(quietAfter)
		return s
	}
	s := &series{pause: firstPause}
	s.quiet = time.AfterFunc(quietAfter, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		s.flush()
		if t.series[key] == s {
			delete(t.series, key)
		}
	})
	t.series[key] = s
	return s
}

func (s *series) flush() {
	if s.held == 0 {
		return
	}
	s.due.Stop()
	s.latest.AddAttrs(slog.Int("times", s.held))
	_ = s.to.Handle(context.Background(), s.latest) // A log that fails has nowhere to say so.
	s.held, s.pause = 0, min(6*s.pause, maxPause)
}
