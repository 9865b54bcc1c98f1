package route

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node/feature/auth"
)

type named struct {
	Name string `path:"name"`
}

type withHeader struct {
	Name string `header:"X-Name"`
}

// get serves a route on behalf of an officer, and requests it once.
func get(r Route) *httptest.ResponseRecorder {
	mux := http.NewServeMux()
	api := humago.New(mux, huma.Config{
		OpenAPI: &huma.OpenAPI{}, Formats: huma.DefaultFormats, DefaultFormat: "application/json",
	})
	op := huma.Operation{Method: http.MethodGet, Path: "/{name}", OperationID: "test"}
	r.Register(api, op, func(ctx context.Context, _ any, handle Handler) (any, error) {
		return handle(ctx, Caller{Officer: auth.Officer{Name: "Hoa"}})
	})
	answer := httptest.NewRecorder()
	mux.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/Lan", nil))
	return answer
}

func TestAHandlersResultBecomesTheAnswer(t *testing.T) {
	names := func(_ context.Context, caller Caller, in *named) ([]string, error) {
		return []string{caller.Officer.Name, in.Name}, nil
	}
	nothing := func(context.Context, Caller, *named) (any, error) { return nil, nil }
	refusal := func(context.Context, Caller, *named) (string, error) { return "", huma.Error409Conflict("taken") }
	empty := func(context.Context, Caller, *named) (*struct{}, error) { return nil, nil }
	for name, c := range map[string]struct {
		route  Route
		status int
		body   string
	}{
		"a value":         {New(Operation{}, names), http.StatusOK, `["Hoa","Lan"]`},
		"a nil interface": {New(Operation{}, nothing), http.StatusOK, "null"},
		"an error":        {New(Operation{}, refusal), http.StatusConflict, "taken"},
		"no body":         {Raw(Operation{}, empty), http.StatusNoContent, ""},
	} {
		if got := get(c.route); got.Code != c.status || !strings.Contains(got.Body.String(), c.body) {
			t.Errorf("%s: %d %s", name, got.Code, got.Body)
		}
	}
}

func TestARawHandlerSetsHeaders(t *testing.T) {
	r := Raw(Operation{}, func(_ context.Context, _ Caller, in *named) (*withHeader, error) {
		return &withHeader{in.Name}, nil
	})
	if got := get(r).Header().Get("X-Name"); got != "Lan" {
		t.Errorf("the header is %q", got)
	}
}
