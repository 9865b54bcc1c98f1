package api

import (
	"context"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRouteIsPreparedOnceAtItsFirstRequest(t *testing.T) {
	var prepared atomic.Int32
	counted := func(id string) route.Route {
		r := route.New(route.Open(http.MethodGet, "/"+id+"/{name}", id, ""),
			func(_ context.Context, _ route.Caller, in *struct {
				Name string `path:"name"`
			}) (string, error) {
				return id + " " + in.Name, nil
			})
		register := r.Register
		r.Register = func(api huma.API, op huma.Operation, serve route.Middleware) {
			prepared.Add(1)
			register(api, op, serve)
		}
		return r
	}
	handler := New(Config{
		Hosts: []string{"localhost:80"}, Now: testkit.Now, Log: testkit.Log,
		Routes: route.Group(route.TagMachine, route.Everywhere, counted("hello"), counted("bye"), counted("unused")),
	})
	testkit.Equal(t, "routes prepared at the start", int(prepared.Load()), 0)
	var requests sync.WaitGroup
	for _, id := range []string{"hello", "bye", "hello", "bye"} {
		requests.Go(func() {
			w := httptest.NewRecorder()
			handler.ServeHTTP(deadlineless{w}, httptest.NewRequest("GET", "http://localhost/api/v0/"+id+"/lan", nil))
			if got, want := w.Body.String(), `"`+id+` lan"`+"\n"; got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
	requests.Wait()
	testkit.Equal(t, "routes prepared after the requests", int(prepared.Load()), 2)
}

// deadlineless accepts and ignores the deadlines that a real connection takes.
type deadlineless struct{ http.ResponseWriter }

func (deadlineless) SetReadDeadline(time.Time) error  { return nil }
func (deadlineless) SetWriteDeadline(time.Time) error { return nil }
