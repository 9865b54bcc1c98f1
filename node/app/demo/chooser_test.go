package demo

import (
	"crypto/rand"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheChooserAnswersOnlyItsOwnPageWithTheSecret(t *testing.T) {
	const host = "127.0.0.1:8708"
	opts := daemon.Options{Now: func() time.Time { return time.Unix(0, 0) }, Log: slog.New(slog.DiscardHandler)}
	tour := &Tour{dir: t.TempDir(), opts: opts, secret: "secret", state: tourState{LookupCode: "1234-5678"}}
	handler := tour.handler(host)
	for _, c := range []struct {
		name, host, origin, body string
		status                   int
	}{
		{"the secret", host, host, `{"key": "secret"}`, http.StatusOK},
		{"no secret", host, host, `{"key": "", "role": "chairman"}`, http.StatusForbidden},
		{"half the secret", host, host, `{"key": "sec"}`, http.StatusForbidden},
		{"another host name", "other.test", "other.test", `{"key": "secret"}`, http.StatusForbidden},
		{"another page", host, "127.0.0.1:8700", `{"key": "secret"}`, http.StatusForbidden},
		{"an unknown role", host, host, `{"key": "secret", "role": "mayor"}`, http.StatusUnprocessableEntity},
		{"an unknown link", host, host, `{"key": "secret", "link": "centre"}`, http.StatusUnprocessableEntity},
		{"a link without the secret", host, host, `{"key": "", "link": "box", "cut": true}`, http.StatusForbidden},
		{"a role that isn't ready", host, host, `{"key": "secret", "role": "officer"}`, http.StatusServiceUnavailable},
		{"a link that isn't ready", host, host, `{"key": "secret", "link": "box"}`, http.StatusServiceUnavailable},
	} {
		r := httptest.NewRequest(http.MethodPost, "http://"+c.host+"/api/v0/tour", strings.NewReader(c.body))
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Origin", "http://"+c.origin)
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, r)
		if w.Code != c.status || strings.Contains(w.Body.String(), "1234-5678") != (c.status == http.StatusOK) {
			t.Errorf("%s: %d %s, want %d", c.name, w.Code, w.Body, c.status)
		}
	}
}

func TestTheTourListensOnlyOnLoopback(t *testing.T) {
	if l, err := ListenTour("0.0.0.0:0"); err == nil {
		l.Close()
		t.Error("it listens on all addresses")
	}
}

func TestTheCentresPageHasThePortAfterTheTours(t *testing.T) {
	dir := t.TempDir()
	centre := filepath.Join(dir, Centre.Name)
	opts := daemon.Options{Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	testkit.Check(t, Provision(dir, rand.Reader))
	testkit.Check(t, foundServer(t.Context(), centre, Centre, places.Country, opts))
	for _, c := range [][2]string{{"127.0.0.1:8700", "127.0.0.1:8709"}, {"127.0.0.1:0", "127.0.0.1:0"}} {
		testkit.Check(t, Address(dir, c[0]))
		testkit.Equal(t, "the centre's page", testkit.Must(datadir.ReadConfig(centre)).HTTP, c[1])
	}
}
