package api

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/node"
)

func TestThePage(t *testing.T) {
	o := newOffice(t)
	b := o.stranger()
	for path, want := range map[string][2]string{
		"/":                     {"text/html; charset=utf-8", "no-store"},
		"/index.html":           {"text/html; charset=utf-8", "no-store"},
		"/petitions/123":        {"text/html; charset=utf-8", "no-store"},
		"/.gitkeep":             {"text/html; charset=utf-8", "no-store"},
		"/.vite/manifest.json":  {"text/html; charset=utf-8", "no-store"},
		"/assets":               {"text/html; charset=utf-8", "no-store"},
		"/assets/index-abc1.js": {"text/javascript; charset=utf-8", "public, max-age=31536000, immutable"},
		"/mark.svg":             {"image/svg+xml", "no-cache"},
	} {
		a := b.ask("GET", path, nil).is(200)
		if a.Header.Get("Content-Type") != want[0] || a.Header.Get("Cache-Control") != want[1] {
			t.Errorf("%s: %s, %s; want %v", path, a.Header.Get("Content-Type"), a.Header.Get("Cache-Control"), want)
		}
	}
	a := b.ask("GET", "/assets/index-old0.js", nil).is(404)
	a.problem(node.NotFound)
	if a.Header.Get("Cache-Control") != "no-store" {
		t.Error("a missing asset may be remembered as missing")
	}
	b.ask("POST", "/", map[string]any{}).is(404).problem(node.NotFound)
	if a := b.ask("HEAD", "/", nil).is(200); len(a.raw) != 0 {
		t.Error("HEAD has a body")
	}
}

func TestScriptsAreCompressedForBrowsersThatAcceptIt(t *testing.T) {
	script := bytes.Repeat([]byte("console.log('xin chào');\n"), 1000)
	o := newOffice(t, func(c *options) {
		c.UI = fstest.MapFS{"assets/a.js": {Data: script}, "assets/a.woff2": {Data: script}}
	})
	accepting := func(codings string) *tab { return o.stranger().with("Accept-Encoding", codings) }
	get := func(b *tab) *answer { return b.ask("GET", "/assets/a.js", nil) }

	packed := get(accepting("br, GZIP;q=0.8")).is(200)
	r, err := gzip.NewReader(bytes.NewReader(packed.raw))
	o.must(err)
	unpacked, err := io.ReadAll(r)
	o.must(err)
	if !bytes.Equal(unpacked, script) || len(packed.raw) > len(script)/10 {
		t.Errorf("%d bytes unpack to %d; want far fewer that unpack to the script", len(packed.raw), len(unpacked))
	}
	if h := packed.Header; h.Get("Content-Encoding") != "gzip" || h.Get("Vary") != "Accept-Encoding" {
		t.Errorf("the compressed script has the headers %v", h)
	}

	tag := packed.Header.Get("ETag")
	get(accepting("gzip").with("If-None-Match", tag)).is(304)
	for _, codings := range []string{"identity", "gzip; q=0", "br"} {
		plain := get(accepting(codings).with("If-None-Match", tag)).is(200)
		h := plain.Header
		if !bytes.Equal(plain.raw, script) || h.Get("Content-Encoding") != "" || h.Get("Vary") != "Accept-Encoding" {
			t.Errorf("%s: %d bytes with the headers %v; want the plain script", codings, len(plain.raw), h)
		}
		get(accepting(codings).with("If-None-Match", h.Get("ETag"))).is(304)
	}

	if font := accepting("gzip").ask("GET", "/assets/a.woff2", nil).is(200); !bytes.Equal(font.raw, script) {
		t.Error("a font was compressed again")
	}
}

func TestThePageIsNotBuilt(t *testing.T) {
	o := newOffice(t, func(c *options) { c.UI = fstest.MapFS{".gitkeep": {}} })
	a := o.stranger().ask("GET", "/", nil).is(503)
	a.problem(node.Unavailable)
	if !strings.Contains(a.json["detail"].(string), "make") {
		t.Errorf("detail %q doesn't say what to do", a.json["detail"])
	}
}

func TestSpec(t *testing.T) {
	first, err := Spec(describedFeatures())
	if err != nil {
		t.Fatal(err)
	}
	for range 5 {
		again, err := Spec(describedFeatures())
		if err != nil || !bytes.Equal(first, again) {
			t.Fatalf("the document differs from call to call (%v)", err)
		}
	}
	var doc struct {
		OpenAPI    string `json:"openapi"`
		Components struct {
			Schemas map[string]any `json:"schemas"`
		} `json:"components"`
	}
	if err := json.Unmarshal(first, &doc); err != nil {
		t.Fatal(err)
	}
	if doc.OpenAPI != "3.1.0" || doc.Components.Schemas["ErrorModel"] != nil || doc.Components.Schemas["Problem"] == nil {
		t.Errorf("version %s, schemas %v", doc.OpenAPI, doc.Components.Schemas)
	}
	o := newOffice(t)
	served := o.stranger().ask("GET", "/api/v0/openapi.json", nil).is(200)
	if !bytes.Equal(served.raw, first) {
		t.Error("the document that is served is another one")
	}
}

func TestProblemsSpeakBothLanguages(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	for lang, want := range map[string]string{
		"": "Không có sổ này.", "vi": "Không có sổ này.", "en": "There is no such register.",
		"en-US,en;q=0.9,vi;q=0.8": "There is no such register.", "fr": "Không có sổ này.", "%%%": "Không có sổ này.",
		strings.Repeat("a-b-c,", 400): "Không có sổ này.",
	} {
		a := b.with("Accept-Language", lang).ask("POST", "/api/v0/collections/nothing/records", petition("x")).is(404)
		a.problem(node.NotFound)
		if a.json["detail"] != want || a.json["type"] != "urn:vungxa:problem:not_found" {
			t.Errorf("%q: %s; want %q", lang, a.raw, want)
		}
	}
	a := b.with("Accept-Language", "en").ask("POST", "/api/v0/collections/petitions/search", map[string]any{"limit": 999})
	if a.problem(node.Invalid)["limit"] != "expected number <= 200" {
		t.Errorf("problem %s", a.raw)
	}
	a = b.ask("POST", "/api/v0/collections/petitions/search", map[string]any{"limit": 999})
	if a.problem(node.Invalid)["limit"] != "cần một số không quá 200" {
		t.Errorf("problem %s", a.raw)
	}
}

func TestCodesHaveTheirStatus(t *testing.T) {
	for code, status := range map[node.Code]int{
		node.Invalid: 422, node.NotFound: 404, node.Conflict: 409, node.Unauthenticated: 401, node.Forbidden: 403, node.RateLimited: 429,
		node.ReadOnly: 403, node.TooLarge: 413, node.Unavailable: 503, node.Damaged: 500, node.Internal: 500,
	} {
		if p := problemOf(&node.Error{Code: code}, english); p.Status != status || p.Title == "" {
			t.Errorf("%s: status %d, title %q; want %d", code, p.Status, p.Title, status)
		}
	}
}
