package compat

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/node/testkit/compat/outline"
)

const someRoutes = `
#response:Record type=object
	cells see=response:Cell
#response:Cell type=object
	author type=string
#response:Morning type=object
	late type=integer
GET:/api/v0/collections/{c}/records/{id}
	200 see=response:Record
DELETE:/api/v0/collections/{c}/records/{id}
PATCH:/api/v0/reports/{report}
POST:/api/v0/session
POST:/api/v0/import/{collection}
POST:/api/v0/import/preview
GET:/api/v0/morning
	200 see=response:Morning
`

func parse(t *testing.T, text string) *outline.Item {
	t.Helper()
	routes, err := outline.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return routes
}

func TestOnlyNamedAndCalledRoutesAreProtected(t *testing.T) {
	routes := parse(t, someRoutes)
	promised, err := promisedRoutes(fstest.MapFS{
		"docs/http-api.md":      {Data: []byte("Read it with `GET\n/RECORD?all=1`. The handler of `/morning` is long.")},
		"docs/office/README.md": {Data: []byte("Post the code to `/api/v0/session`.")},
		"CHANGELOG.md":          {Data: []byte("Send `confirmed` with `PATCH /reports/{id}`.")},
		"node/DESIGN.md":        {Data: []byte("The page calls `GET /morning`.")},
		"node/client.go":        {Data: []byte(`url.JoinPath(page, "api/v0/import", id)`)},
		"node/client_test.go":   {Data: []byte(`get("api/v0/morning")`)},
	}, routes)
	if err != nil {
		t.Fatal(err)
	}
	released := parse(t, routes.Part(promised).String())
	wantBreak(t, someRoutes, func(edited string) []string {
		return outline.Breaks(released, parse(t, edited))
	}, [][3]string{
		{"GET:/api/v0/collections", "GET:/api/v0/other", "{id}: removed"},
		{"author", "writer", "200 cells author: removed"},
		{"/reports", "/other", "{report}: removed"},
		{"/session", "/other", "session: removed"},
		{"/import/{collection}", "/other", "{collection}: removed"},
		{"DELETE:", "PUT:", ""},
		{"/import/preview", "/other", ""},
		{"/morning", "/other", ""},
		{"late", "overdue", ""},
	})
}

func TestAMisspeltRouteInTheManualIsAnError(t *testing.T) {
	_, err := promisedRoutes(fstest.MapFS{"docs/a.md": {Data: []byte("`POST /sessions`")}}, parse(t, someRoutes))
	if err == nil || !strings.Contains(err.Error(), "docs/a.md names `POST /sessions`") {
		t.Errorf("got %v, want an error that names the page and the route", err)
	}
}
