package idempotency

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

var start = time.Date(2026, 11, 23, 2, 0, 0, 0, time.UTC)

func request(t *testing.T, key, input string) Request {
	t.Helper()
	r, err := NewRequest("lan", "ask-help", key, input)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestRepeatWaitsForTheRunningRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var cache Cache
		var both sync.WaitGroup
		created, release := 0, make(chan struct{})
		for range 2 {
			both.Go(func() {
				got, err := cache.Do(t.Context(), request(t, "k", "a"), start, func() (any, error) {
					<-release
					created++
					return created, nil
				})
				if got != 1 || err != nil {
					t.Errorf("got %v, %v; want the first answer", got, err)
				}
			})
		}
		synctest.Wait()
		close(release)
		both.Wait()
	})
}

func TestKeyIsUsedUpOnlyBySuccessAndOnlyForADay(t *testing.T) {
	var cache Cache
	refused := errors.New("refused")
	for _, step := range []struct {
		input        string
		after        time.Duration
		outcome, err error
	}{
		{"wrong", 0, refused, refused},
		{"corrected", 0, nil, nil},
		{"corrected", time.Hour, refused, nil},
		{"other", time.Hour, nil, ErrKeyUsed},
		{"other", keepFor + time.Hour, nil, nil},
	} {
		create := func() (any, error) { return nil, step.outcome }
		_, err := cache.Do(t.Context(), request(t, "k", step.input), start.Add(step.after), create)
		if !errors.Is(err, step.err) {
			t.Errorf("%s after %v: got %v, want %v", step.input, step.after, err, step.err)
		}
	}
}

func TestCacheIsBounded(t *testing.T) {
	var cache Cache
	for i := range 2 * maxAnswers {
		create := func() (any, error) { return i, nil }
		if _, err := cache.Do(t.Context(), request(t, fmt.Sprint(i), ""), start, create); err != nil {
			t.Fatal(err)
		}
	}
	if len(cache.calls) != maxAnswers {
		t.Errorf("%d answers are kept, want %d", len(cache.calls), maxAnswers)
	}
}
