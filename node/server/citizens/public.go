// Package citizens is the side of a province's server that citizens see.
//
//	phone ── HTTPS ──▶ reverse proxy ── HTTP ──▶ the public port ──▶ the mounted handlers
//
// It has a listener of its own, which is off unless node.json has the key "public". It shares nothing with the
// officers' page: there is no session, no cookie and no route into the node, and only GET and HEAD are answered.
// The one exception is the folder for hamlets' phones, whose package says what it allows instead.
//
// # Adding pages
//
// A feature returns a [Mount], and the daemon lists it in wire_public.go. The handler is given functions that return
// only what may be published, and never the engine. It answers with a [Page], which is the one layout of this side, or
// with a file that has a Content-Type. The headers forbid scripts, pictures, outside requests and every style but the
// layout's. Links must be relative, because a proxy may serve the site below a path of its own.
//
// The server limits connections and their time. A handler that must limit its callers further does so by [ClientOf].
// Nothing about a request is logged, since its address may hold a citizen's code.
package citizens

import (
	"net/http"
	"net/netip"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// Mount is a part of the public site.
type Mount struct {
	// Path is a folder such as "/so-lieu/", or "/" for the front page alone. The handler sees a request's path below
	// that folder, beginning with a slash.
	Path    string
	Handler http.Handler
	// Writes lets requests of every method through. The handler must then limit their bodies.
	Writes bool
}

// NewHandler returns the whole public site. proxies are the addresses beside loopback whose X-Forwarded-For counts.
func NewHandler(mounts []Mount, proxies []netip.Prefix) http.Handler {
	routes := http.NewServeMux()
	routes.Handle("/", readOnly(http.HandlerFunc(NotFound)))
	for _, mount := range mounts {
		if !mount.Writes {
			mount.Handler = readOnly(mount.Handler)
		}
		folder := strings.TrimSuffix(mount.Path, "/")
		if folder == "" {
			routes.Handle("/{$}", mount.Handler)
			continue
		}
		routes.Handle(mount.Path, http.StripPrefix(folder, mount.Handler))
		routes.Handle(folder, readOnly(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Location", "."+mount.Path) // The mux's own redirect would lose a proxy's path.
			w.WriteHeader(http.StatusMovedPermanently)
		})))
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		setHeaders(w.Header())
		r = withClient(r, proxies)
		handOver(r, client{network: ClientOf(r)})
		// A browser sends the cookies of the officers' page here too, if both have the same host name.
		r.Header.Del("Cookie")
		r.Header.Del("Authorization")
		routes.ServeHTTP(w, r)
	})
}

func readOnly(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			w.Header().Set("Allow", "GET, HEAD")
			w.Header().Set("Connection", "close")
			w.WriteHeader(http.StatusMethodNotAllowed)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// setHeaders sets the headers of every answer. A handler may replace Cache-Control for what is the same for everybody.
func setHeaders(h http.Header) {
	h.Set("Content-Security-Policy", contentPolicy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-store")
}

// NotFound answers that there is no such page.
func NotFound(w http.ResponseWriter, r *http.Request) {
	language := LanguageOf(r)
	Page{
		Language: language, NoIndex: true,
		Title:    language.Of(node.Text{VI: "Không có trang này", EN: "There is no such page"}),
		Subtitle: language.Of(node.Text{VI: "Xin xem lại địa chỉ.", EN: "Please check the address."}),
	}.Serve(w, http.StatusNotFound)
}
