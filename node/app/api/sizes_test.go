package api

import (
	"encoding/base64"
	"strings"
	"testing"
)

func TestARefusalForSizeNamesTheLimitOfTheFileOrElseOfTheRequest(t *testing.T) {
	b := newOffice(t).signIn("lan").with("Accept-Language", "en")
	inJSON := func(key string, size int) string {
		return `{"` + key + `":"` + base64.StdEncoding.EncodeToString(make([]byte, size)) + `"}`
	}
	for _, c := range []struct{ path, body, want string }{
		{"reports/preview", inJSON("workbook", 9<<20), "The file is too large (at most 512 KB)"},
		{"suggestions/paper", inJSON("picture", 13<<20), "The file is too large (at most 12 MB)"},
		{"province/sites", strings.Repeat("x", 1<<20+1), "The file is too large (at most 1 MB)"},
		{"collections/petitions/records", inJSON("values", 1<<20), "The request is too large (at most 1 MB)"},
	} {
		var problem Problem
		b.ask("POST", "/api/v0/"+c.path, strings.NewReader(c.body)).is(413).read(&problem)
		if !strings.HasPrefix(problem.Detail, c.want) {
			t.Errorf("%s: %q", c.path, problem.Detail)
		}
	}
}
