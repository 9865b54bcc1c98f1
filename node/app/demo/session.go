package demo

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/server/citizens"
)

// seat is an officer at one of the demo's nodes. Without an officer, it is the node's own.
type seat struct{ node, officer string }

// signInCode gets a one-time code from a running node, as `vungxa signin` does. page ends in a slash.
func (s seat) signInCode(ctx context.Context, dir string) (page, code string, err error) {
	control, err := daemon.ReadControl(filepath.Join(dir, s.node))
	if err != nil {
		return "", "", err
	}
	if control == nil {
		return "", "", fmt.Errorf("the demo's %s isn't running", s.node)
	}
	var link signin.Link
	door := client.Door{Page: control.URL, Secret: control.Secret}
	err = door.Do(ctx, "signin", signin.Request{Officer: s.officer}, nil, &link)
	page, code, _ = strings.Cut(link.URL, "#code=")
	return page, code, err
}

// script works on the running nodes through their API, as people do on the page. After the first failure it sends
// nothing more, so a sequence of requests needs only one check of err.
type script struct {
	ctx context.Context
	dir string
	err error
}

// within gives the requests that play sends a time limit, and returns the script's failure.
func (s *script) within(ctx context.Context, limit time.Duration, play func()) error {
	var cancel context.CancelFunc
	s.ctx, cancel = context.WithTimeout(ctx, limit)
	defer cancel()
	play()
	return s.err
}

// meanwhile starts a second script, which needs sessions of its own. await waits for it and takes over its failure.
func (s *script) meanwhile(play func(*script)) (await func()) {
	second := *s
	var playing sync.WaitGroup
	playing.Go(func() { play(&second) })
	return func() {
		playing.Wait()
		s.err = cmp.Or(s.err, second.err)
	}
}

// session is a script's sign-in at one node.
type session struct {
	*script
	page, secret string
	slip         string // of a hamlet's phone
	cookies      []*http.Cookie
}

// answer has the fields that scripts read of the API's answers.
type answer struct {
	ID, Secret, Digest, HTML, Address string

	Version    json.RawMessage
	Offer      json.RawMessage
	DueMS      int64 `json:"due_ms"`
	Total      int
	Conflicts  []string
	Port       citizens.PortStatus
	Reach      struct{ Cover struct{ Provinces int } }
	Officers   []struct{ Key, Proposed string }
	Criteria   []struct{ Max float64 }
	Peers      []peer
	Waiting    []struct{ Mark string }
	Messages   []struct{ ID, Edition string }
	Directives []struct{ ID string }
}

// peer is a node's connection to another one.
type peer struct {
	Device         string
	Cut, Connected bool
}

var errSignedOut = errors.New("the session has ended")

func (s *script) signIn(at seat) *session {
	user, code := &session{script: s}, ""
	if s.err == nil {
		user.page, code, s.err = at.signInCode(s.ctx, s.dir)
	}
	user.secret = user.do("POST session", `{"code": %q}`, code).Secret
	return user
}

// do sends a request such as "POST help", whose JSON body is formatted with args. It waits while the node is busy, or
// doesn't yet have what the request names.
func (s *session) do(request, body string, args ...any) answer {
	return s.until(func(answer) bool { return true }, request, body, args...)
}

// until repeats a request until its answer is ready, or the script's context ends.
func (s *session) until(ready func(answer) bool, request, body string, args ...any) answer {
	return repeat(s, ready, request, fmt.Sprintf(body, args...))
}

// read is like [session.do] for a GET request whose answer has a type of its own.
func read[T any](s *session, path string) T {
	return repeat(s, func(T) bool { return true }, "GET "+path, "")
}

func repeat[T any](s *session, ready func(T) bool, request, body string) (none T) {
	for s.err == nil {
		var a T
		status, err := s.send(request, body, &a)
		switch {
		case err == nil && ready(a):
			return a
		case err == nil, status == http.StatusNotFound, status == http.StatusServiceUnavailable:
			loop.Sleep(s.ctx, 100*time.Millisecond)
		default:
			s.err = fmt.Errorf("%s: %w", request, err)
		}
	}
	return none
}

func (s *session) send(request, body string, into any) (status int, err error) {
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(s.ctx, method, s.address(path), strings.NewReader(body))
	if err != nil {
		return 0, err
	}
	r.Close = true
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("X-Vungxa-Session", s.secret)
	r.Header.Set("X-Slip", s.slip)
	for _, cookie := range s.cookies {
		r.AddCookie(cookie)
	}
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	s.cookies = append(s.cookies, response.Cookies()...)
	content, err := io.ReadAll(response.Body)
	if response.StatusCode == http.StatusUnauthorized {
		err = fmt.Errorf("%w: %s", errSignedOut, content)
	} else if response.StatusCode >= http.StatusBadRequest {
		err = fmt.Errorf("%s: %s", response.Status, content)
	} else if err == nil && len(content) > 0 {
		err = json.Unmarshal(content, into)
	}
	return response.StatusCode, err
}

// create adds a record, given the members of a JSON object, and returns its path in the API.
func (s *session) create(collection, values string, args ...any) string {
	records := "collections/" + collection + "/records"
	return records + "/" + s.do("POST "+records, `{"values": {%s}}`, fmt.Sprintf(values, args...)).ID
}

// version returns, in JSON, the version of a record, once this node has it.
func (s *session) version(path string) json.RawMessage { return s.do("GET "+path, "").Version }

// publicPage returns the address at which this province answers citizens.
func (s *session) publicPage() string {
	listens := func(a answer) bool { return a.Port.Serving }
	return "http://" + s.until(listens, "GET province/public", "").Port.Listen
}

// setOffline switches all of this node's connections off or on.
func (s *session) setOffline(offline bool) {
	for _, peer := range s.do("GET node", "").Peers {
		s.do("POST demo/lines/"+peer.Device, `{"cut": %t}`, offline)
	}
}
