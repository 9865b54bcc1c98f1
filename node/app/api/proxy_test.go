package api

import (
	"net/http/httptest"
	"strings"
	"testing"
)

func TestProxiedRequestIsNeverTakenForALocalOne(t *testing.T) {
	const public = "bao-lam.example.vn"
	o := newOffice(t, func(c *options) { c.Proxy = public })
	for name, c := range map[string]struct {
		host, header string
		local, old   bool
	}{
		"at the machine":               {host: o.host, local: true},
		"by the public name":           {host: public},
		"a proxy that rewrites Host":   {host: o.host, header: "X-Forwarded-For"},
		"a proxy with its own headers": {host: o.host, header: "Forwarded"},
		"nginx with only proxy_pass":   {host: o.host, old: true},
	} {
		ask := func(method, path, body string) *httptest.ResponseRecorder {
			r := httptest.NewRequest(method, prefix+path, strings.NewReader(body))
			r.Host = c.host
			if c.old {
				r.Proto, r.ProtoMinor = "HTTP/1.0", 0
			}
			r.Header.Set("Content-Type", "application/json")
			r.Header.Set("Authorization", "Bearer "+o.cfg.Control.Secret)
			if c.header != "" {
				r.Header.Set(c.header, "198.51.100.7")
			}
			w := httptest.NewRecorder()
			New(o.cfg).ServeHTTP(w, r)
			return w
		}
		if named := strings.Contains(ask("GET", "/officers", "").Body.String(), `"lan"`); named != c.local {
			t.Errorf("%s: officers are listed: %v", name, named)
		}
		if told := strings.Contains(ask("GET", "/setup", "").Body.String(), `"proxied":true`); told == c.local {
			t.Errorf("%s: the page is told of a proxy: %v", name, told)
		}
		if status := ask("POST", "/import/dossiers", `{"rows": []}`).Code; (status != 403) != c.local {
			t.Errorf("%s: the command line's secret gives the status %d", name, status)
		}
	}
}
