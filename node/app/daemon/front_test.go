//go:build integration

package daemon

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestOnlyRequestsThatEndHoldUpAReopening(t *testing.T) {
	t.Parallel()
	f := &front{ready: make(chan struct{})}
	var busy bool
	f.setHandler(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { busy = f.busy() }))
	for path, want := range map[string]bool{
		"jobs/import": true, "collections/dossiers/records": true,
		"events": false, "changes?wait=60": false, "jobs/database": false,
	} {
		f.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/api/v0/"+path, nil))
		if busy != want || f.busy() {
			t.Errorf("%s: busy is %v during the request and %v after it; want %v and false", path, busy, f.busy(), want)
		}
	}
}
