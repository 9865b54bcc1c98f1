package logging

import (
	"bytes"
	"log/slog"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

type testLog struct {
	*slog.Logger
	handler Throttle
	text    *bytes.Buffer
}

func newLog(level slog.Level) testLog {
	text := &bytes.Buffer{}
	handler := NewThrottle(slog.NewTextHandler(text, &slog.HandlerOptions{Level: level}))
	return testLog{slog.New(handler), handler, text}
}

// lines returns what was written, and how many events that stands for.
func (l testLog) lines() (lines []string, events int) {
	synctest.Wait()
	lines = strings.Split(strings.TrimSpace(l.text.String()), "\n")
	for _, line := range lines {
		times := 1
		if found := regexp.MustCompile(`times=(\d+)`).FindStringSubmatch(line); found != nil {
			times, _ = strconv.Atoi(found[1])
		}
		events += times
	}
	return lines, events
}

func TestConnectionThatFlapsForADayGivesAFewLinesAndItsLastState(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := newLog(slog.LevelInfo)
		const flaps = 24 * 60
		for range flaps {
			log.Warn("lost", "connection", "a")
			<-time.After(30 * time.Second)
			log.Info("connected", "connection", "a")
			<-time.After(30 * time.Second)
		}
		<-time.After(quietAfter)
		lines, events := log.lines()
		if len(lines) > 10 || events != 2*flaps || !strings.Contains(lines[len(lines)-1], "msg=connected") {
			t.Errorf("%d lines for %d events:\n%s", len(lines), events, log.text)
		}
		log.Warn("lost", "connection", "a")
		if after, _ := log.lines(); len(after) != len(lines)+1 {
			t.Error("an outage after a quiet hour wasn't written at once")
		}
	})
}

func TestOneFloodHidesNoOtherSubject(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := newLog(slog.LevelInfo)
		for i := range 100 {
			log.With("of", "x").Warn("failed", "task", "a", "peer", i)
		}
		log.Warn("failed", "task", "b")
		log.Warn("stopped", "task", "a")
		if lines, _ := log.lines(); len(lines) != burst+2 {
			t.Errorf("got:\n%s", log.text)
		}
		log.handler.Flush()
		if !strings.Contains(log.text.String(), "of=x task=a peer=99 times=96") {
			t.Errorf("after Flush:\n%s", log.text)
		}
	})
}

func TestDebugLevelHoldsNothingBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := newLog(slog.LevelDebug)
		for range 100 {
			log.Warn("failed")
		}
		if lines, _ := log.lines(); len(lines) != 100 {
			t.Errorf("%d lines", len(lines))
		}
	})
}
