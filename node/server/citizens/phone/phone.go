// Package phone serves the page of a hamlet's phone on a province's public side, and takes its forms and answers.
//
// PROTOCOL.md specifies the requests. This is the only folder of the public side that has a script or takes a body, and
// it answers only while the province has switched it on. It is given a [hamletforms.Intake], which adds forms and
// answers, and it gives out only their states. Nothing about a request is logged.
package phone

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/server/citizens"
	"github.com/vungxa/vungxa/node/server/citizens/lookup"
)

const (
	maxBody = 16 << 10
	// bodyTime lets a whole body through at 1.1 kbit/s. Only the holder of a slip gets it.
	bodyTime = 2 * time.Minute
)

// Site is what the phones' folder needs.
type Site struct {
	IsOn   func(context.Context) (bool, error)
	Intake *hamletforms.Intake
	Office func(crdt.Scope) (lookup.Office, error)
	News   func(crdt.Scope) (time.Time, error) // up to when the province has all that an office has saved
	Now    func() time.Time
	Log    *slog.Logger

	Practice bool // the page says that its data aren't real
}

type server struct {
	Site
	questions     hamletquestions.Intake
	texts, pieces *limiter[string] // by slip, and apart, so that photos never hold up a form
	strangers     *limiter[netip.Prefix]
	failures      *limiter[struct{}] // of the server itself, for its log
	partial       partials
	files         func() (map[string]file, error) // of the page, made when it is first asked for
}

// Mount returns the phones' folder.
func Mount(site Site) citizens.Mount {
	s := &server{
		Site: site, questions: hamletquestions.Intake{Forms: site.Intake},
		texts: newLimiter[string](textRate), pieces: newLimiter[string](pieceRate),
		strangers: newLimiter[netip.Prefix](strangerRate), failures: newLimiter[struct{}](logRate),
		files: sync.OnceValues(func() (map[string]file, error) { return pageFiles(site.Practice) }),
	}
	routes := http.NewServeMux()
	routes.HandleFunc("GET /", s.servePage)
	routes.Handle("GET /slip", s.api(s.texts, s.describeSlip))
	routes.Handle("PUT /forms/{id}", s.api(s.texts, s.putForm))
	routes.Handle("PUT /forms/{id}/corrects/{old}", s.api(s.texts, s.putForm))
	routes.Handle("PUT /openings/{form}", s.api(s.texts, s.putOpening))
	routes.Handle("POST /status", s.api(s.texts, s.listStatus))
	routes.Handle("PUT /forms/{id}/photos/{hash}", s.api(s.pieces, s.putPiece))
	return citizens.Mount{Path: slipcode.PhonePath, Handler: routes, Writes: true}
}

// call answers a request of the holder of a slip, unless it returns an error.
type call func(http.ResponseWriter, *http.Request, hamletforms.Sender) error

func (s *server) api(limit *limiter[string], answer call) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		from, err := s.admit(r, limit)
		if err == nil {
			citizens.Vouch(r, from.Key)
			err = answer(w, r, from)
		}
		if err != nil {
			s.refuse(w, r, err)
		}
	})
}

var (
	slipHeader = lazyregexp.New(`^([0-9]{5})\.([\w-]{22})$`)
	formID     = lazyregexp.New(`^[0-9a-f]{32}$`)
)

// admit never refuses a good slip for its address, which a carrier may share with any number of guessers.
func (s *server) admit(r *http.Request, limit *limiter[string]) (from hamletforms.Sender, err error) {
	if on, err := s.IsOn(r.Context()); err != nil {
		return from, err
	} else if !on {
		return from, errOff
	}
	err = hamletforms.ErrUnknownSlip
	if parts := slipHeader.FindStringSubmatch(r.Header.Get("X-Slip")); parts != nil {
		from, err = s.Intake.Sender(parts[1], parts[2])
	}
	unknown := errors.Is(err, hamletforms.ErrUnknownSlip)
	if unknown && !s.strangers.allow(citizens.ClientOf(r), s.Now()) || err == nil && !limit.allow(from.Key, s.Now()) {
		return from, errSlowDown
	}
	return from, err
}

var (
	errOff      = errors.New("hamlets' phones are switched off")
	errSlowDown = errors.New("too many requests")
	errTooLarge = errors.New("the body is too large")
	errLater    = errors.New("the request may succeed later")
)

var refusals = []struct {
	err              error
	status           int
	code, retryAfter string
}{
	{errOff, http.StatusNotFound, "later", ""},
	{errLater, http.StatusServiceUnavailable, "later", "30"},
	{errSlowDown, http.StatusTooManyRequests, "slow_down", "10"},
	{errTooLarge, http.StatusRequestEntityTooLarge, "too_large", ""},
	{hamletforms.ErrUnknownSlip, http.StatusUnauthorized, "unknown_slip", ""},
	{hamletforms.ErrWithdrawn, http.StatusGone, "withdrawn", ""},
	{hamletforms.ErrInvalid, http.StatusBadRequest, "invalid", ""},
	{hamletforms.ErrTooManyForms, http.StatusTooManyRequests, "slow_down", "600"},
	{hamletforms.ErrPhotosFull, http.StatusInsufficientStorage, "photos_full", "3600"},
	{hamletquestions.ErrAnswersFull, http.StatusInsufficientStorage, "answers_full", ""},
}

func (s *server) refuse(w http.ResponseWriter, r *http.Request, err error) {
	for _, refusal := range refusals {
		if errors.Is(err, refusal.err) {
			if refusal.retryAfter != "" {
				w.Header().Set("Retry-After", refusal.retryAfter)
			}
			reply(w, refusal.status, map[string]string{"error": refusal.code})
			return
		}
	}
	if r.Context().Err() == nil && s.failures.allow(struct{}{}, s.Now()) {
		s.Log.Error("a hamlet's phone can't be served", "error", err)
	}
	s.refuse(w, r, errLater)
}

func reply(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // It fails only if the caller has gone.
}

// readBody returns what has arrived of a body, also with errLater, which says that the link broke.
func readBody(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	if r.ContentLength > maxBody {
		return nil, errTooLarge
	}
	control := http.NewResponseController(w)
	err := errors.Join(
		control.SetReadDeadline(time.Now().Add(bodyTime)), control.SetWriteDeadline(time.Now().Add(2*bodyTime)))
	if err != nil && !errors.Is(err, http.ErrNotSupported) {
		return nil, errLater
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, maxBody+1))
	switch {
	case len(body) > maxBody:
		return nil, errTooLarge
	case err != nil:
		return body, errLater
	}
	return body, nil
}

func readJSON(w http.ResponseWriter, r *http.Request, into any) error {
	body, err := readBody(w, r)
	if err == nil && (!utf8.Valid(body) || json.Unmarshal(body, into) != nil) {
		return hamletforms.ErrInvalid
	}
	return err
}
