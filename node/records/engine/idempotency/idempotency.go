// Package idempotency makes a repeated request harmless. The client sends a key of its own choice with a request
// that creates something, and sends the same key when it repeats the request.
//
// The engine stores the key of a new record in the record's own transaction. A [Cache] serves the other requests,
// which are not one transaction. It is kept in memory, because some of their answers contain secrets.
package idempotency

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Request identifies a request by two digests, from which neither its key nor its content can be read.
type Request struct {
	Key     [16]byte // of the caller, the operation and the client's key
	Content [16]byte // of all that and the input
}

// NewRequest identifies a caller's request. The input must be encodable as JSON.
func NewRequest(caller, operation, key string, input any) (Request, error) {
	content, err := json.Marshal(input)
	if err != nil {
		return Request{}, fmt.Errorf("digest a request: %w", err)
	}
	name := fmt.Appendf(nil, "%q%q%q", caller, operation, key)
	ofKey, ofContent := sha256.Sum256(name), sha256.Sum256(append(name, content...))
	return Request{Key: [16]byte(ofKey[:]), Content: [16]byte(ofContent[:])}, nil
}

// ErrKeyUsed refuses a request whose key has already created something from other input.
var ErrKeyUsed = node.Errorf(node.Conflict,
	"Lần gửi trước của mẫu này đã được ghi, với nội dung khác. Hãy xem trong danh sách; "+
		"nếu đây là việc khác, hãy gửi lần nữa.",
	"this form was sent before with other content, and that was saved; look for it in the list, "+
		"or send the form again (with a new Idempotency-Key) if this is another matter")

// A Cache keeps at most maxAnswers answers, each for keepFor.
const (
	maxAnswers = 256
	keepFor    = 24 * time.Hour
)

// Cache remembers the answers to recent requests. The zero value is ready for use.
type Cache struct {
	mu    sync.Mutex // guards calls
	calls []*call    // running or successful, the oldest first
}

type call struct {
	Request
	began  time.Time
	done   chan struct{} // closed when answer and err are set
	answer any
	err    error
}

// Do runs create unless the request has succeeded before, in which case it returns the first answer. It waits for
// a request with the same key that is still running. A request that fails does not use up its key.
func (c *Cache) Do(ctx context.Context, r Request, now time.Time, create func() (any, error)) (any, error) {
	for {
		first, isNew := c.begin(r, now)
		if isNew {
			return c.run(first, create)
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-first.done:
		}
		switch {
		case first.err != nil: // the key is free again
		case first.Content != r.Content:
			return nil, ErrKeyUsed
		default:
			return first.answer, nil
		}
	}
}

func (c *Cache) begin(r Request, now time.Time) (first *call, isNew bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls = slices.DeleteFunc(c.calls, func(old *call) bool { return now.Sub(old.began) > keepFor })
	if i := slices.IndexFunc(c.calls, func(old *call) bool { return old.Key == r.Key }); i >= 0 {
		return c.calls[i], false
	}
	if len(c.calls) == maxAnswers {
		c.calls = slices.Delete(c.calls, 0, 1)
	}
	first = &call{Request: r, began: now, done: make(chan struct{})}
	c.calls = append(c.calls, first)
	return first, true
}

func (c *Cache) run(first *call, create func() (any, error)) (any, error) {
	first.err = context.Canceled // stays if create panics
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if first.err != nil {
			c.calls = slices.DeleteFunc(c.calls, func(other *call) bool { return other == first })
		}
		close(first.done)
	}()
	first.answer, first.err = create()
	return first.answer, first.err
}
