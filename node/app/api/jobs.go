package api

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
)

// JobLine is a line of a job's answer, with one of the first three fields set. The last
// line is a Result or a Problem; an answer without one was cut off. Alive lines only keep
// the connection open.
type JobLine struct {
	Line    json.RawMessage `json:"line,omitempty"`
	Result  json.RawMessage `json:"result,omitempty"`
	Problem *Problem        `json:"problem,omitempty"`
	Alive   bool            `json:"alive,omitempty"`
}

// jobPatience limits both the time that a command may take to read a line and the time between two lines.
const jobPatience = 30 * time.Second

func (s *server) job(w http.ResponseWriter, r *http.Request) {
	authorized, _, err := s.authorizeCommand(r, r.PathValue("job"))
	if err != nil {
		writeProblem(w, r, err)
		return
	}
	r = r.WithContext(authorized)
	job, ok := s.Control.Jobs[r.PathValue("job")]
	if !ok {
		s.noSuchRoute(w, r)
		return
	}
	order, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		writeProblem(w, r, node.Errorf(node.Invalid, "Lệnh gửi tới không đọc được: %w", "the request can't be read: %w", err))
		return
	}
	s.answerInLines(w, r, func(ctx context.Context, tell func(any) error) (any, error) { return job(ctx, order, tell) })
}

// answerInLines runs work, and streams its output and then its result as JobLines.
func (s *server) answerInLines(w http.ResponseWriter, r *http.Request, work func(context.Context, func(any) error) (any, error)) {
	lines := &jobLines{w: w, control: http.NewResponseController(w)}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	w.Header().Set("Content-Type", "application/x-ndjson")
	if err := lines.write(JobLine{Alive: true}); err != nil {
		return // the client is gone
	}
	stopped := lines.keepAlive(ctx, cancel)
	result, err := work(ctx, func(line any) error { return lines.put("line", line) })
	cancel()
	<-stopped
	if err != nil {
		_ = s.refuse("job", err) // logs the error if it is the node's fault
		p := problemOf(err, tongueOf(r.Header.Get("Accept-Language")))
		err = lines.write(JobLine{Problem: &p})
	} else {
		err = lines.put("result", result)
	}
	if err != nil {
		panic(http.ErrAbortHandler) // the answer must not look whole
	}
}

// jobLines streams a job's output to the command line, one JSON line at a time.
type jobLines struct {
	control *http.ResponseController
	mu      sync.Mutex // guards w
	w       io.Writer
}

func (l *jobLines) put(kind string, value any) error {
	b, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("send a line of output: %w", err)
	}
	if kind == "line" {
		return l.write(JobLine{Line: b})
	}
	return l.write(JobLine{Result: b})
}

func (l *jobLines) write(line JobLine) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(line); err != nil {
		return fmt.Errorf("send a line of output: %w", err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.control.SetReadDeadline(time.Time{}); err != nil {
		return err
	}
	if err := l.control.SetWriteDeadline(time.Now().Add(jobPatience)); err != nil {
		return err
	}
	_, err := l.w.Write(b.Bytes())
	if err == nil {
		err = l.control.Flush()
	}
	return err
}

// keepAlive writes Alive lines until ctx ends, and then closes stopped. It calls cancel if the command is gone.
func (l *jobLines) keepAlive(ctx context.Context, cancel func()) (stopped chan struct{}) {
	stopped = make(chan struct{})
	go func() {
		defer close(stopped)
		every := time.NewTicker(jobPatience / 3)
		defer every.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-every.C:
			}
			if l.write(JobLine{Alive: true}) != nil {
				cancel()
			}
		}
	}()
	return stopped
}
