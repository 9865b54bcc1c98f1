package api

import (
	"net/http"
	"strings"

	"github.com/vungxa/vungxa/node/feature/route"
)

// metrics serves Prometheus, outside the API's prefix and with a token of its own.
func (s *server) metrics(w http.ResponseWriter, r *http.Request) {
	if s.Metrics == nil {
		writeProblem(w, r, route.ErrServerOnly)
		return
	}
	text, err := s.Metrics(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "))
	if err != nil {
		writeProblem(w, r, err)
		return
	}
	w.Header().Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
	_, _ = w.Write(text) // a client that has disconnected will ask again
}
