package citizens

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"
	"strconv"

	"github.com/vungxa/vungxa/node"
)

// MaxPageBytes is what a page may weigh, so that it loads in a few seconds over 2G. Each feature tests its own pages.
const MaxPageBytes = 30_000

// style is the only style that a page can use. Its classes are card, good, warn, muted, big, code, button, steps, done,
// scroll (around a wide table) and number (a cell).
//
//go:embed page.css
var style string

var contentPolicy = policyFor([]byte(style))

// AllowStyleOf is for serving a stored [Page], whose style may be that of an earlier version of the program.
func AllowStyleOf(h http.Header, document []byte) {
	_, rest, _ := bytes.Cut(document, []byte("<style>"))
	stored, _, _ := bytes.Cut(rest, []byte("</style>"))
	h.Set("Content-Security-Policy", policyFor(stored))
}

func policyFor(style []byte) string {
	digest := sha256.Sum256(style)
	return "default-src 'none'; style-src 'sha256-" + base64.StdEncoding.EncodeToString(digest[:]) +
		"'; img-src data:; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
}

// Language is that of a page.
type Language string

// The languages of the public side.
const (
	Vietnamese Language = "vi"
	English    Language = "en"
)

// LanguageOf returns English for a request with "lang=en" in its query, and Vietnamese otherwise.
func LanguageOf(r *http.Request) Language {
	if r.URL.Query().Get("lang") == string(English) {
		return English
	}
	return Vietnamese
}

// Of returns a text in this language.
func (l Language) Of(text node.Text) string {
	if l == English && text.EN != "" {
		return text.EN
	}
	return text.VI
}

// Page is a page in the public side's layout. It is one self-contained file, so it also works from a folder.
type Page struct {
	Language        Language
	Title, Subtitle string
	Body            template.HTML // made by html/template, which escapes what people have typed
	Translation     string        // the relative address of this page in the other language, or ""
	Wide            bool          // for tables: it uses more of a large screen
	NoIndex         bool          // asks search engines to leave it out
	Practice        bool          // puts [PracticeMark] above the body
}

// PracticeMark is what every page of a practice server, or of the demo, says.
var PracticeMark = node.Text{VI: "Bản tập huấn, dữ liệu giả", EN: "Practice: no real data"}

// The empty icon spares a phone the request for favicon.ico.
const layout = `<!doctype html>
<html lang="%s"><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">%s
<title>%[3]s</title><link rel="icon" href="data:,"><style>%[4]s</style>
<body class="%[5]s"><header>%[6]s<h1>%[3]s</h1><p class="muted">%[7]s</p></header>
<main>%[8]s</main></body></html>
`

// HTML returns the whole document.
func (p Page) HTML() []byte {
	escape := template.HTMLEscapeString
	language, other, otherName := Vietnamese, English, "English"
	if p.Language == English {
		language, other, otherName = English, Vietnamese, "Tiếng Việt"
	}
	var robots, width, translation string
	if p.NoIndex {
		robots = `<meta name="robots" content="noindex">`
	}
	if p.Wide {
		width = "wide"
	}
	if p.Translation != "" {
		translation = fmt.Sprintf(`<a lang="%s" href="%s">%s</a>`, other, escape(p.Translation), otherName)
	}
	if p.Practice {
		mark := `<div class="card"><p class="warn">` + escape(language.Of(PracticeMark)) + `</p></div>`
		p.Body = template.HTML(mark) + p.Body
	}
	return fmt.Appendf(nil, layout, language, robots, escape(p.Title), style, width, translation, escape(p.Subtitle),
		p.Body)
}

// Serve answers a request with the page.
func (p Page) Serve(w http.ResponseWriter, status int) {
	document := p.HTML()
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Length", strconv.Itoa(len(document)))
	w.WriteHeader(status)
	_, _ = w.Write(document) // It fails only if the caller has gone.
}
