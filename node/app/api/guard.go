package api

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"runtime"
	"runtime/debug"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
)

// ServeHTTP checks a request, and serves or refuses it.
func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	rec := &recorder{ResponseWriter: w}
	begun := s.Now()
	trail := &trail{}
	r = s.markProxied(r.WithContext(context.WithValue(r.Context(), trailKey{}, trail)))
	defer s.logAccess(trail, rec)
	defer func() {
		if fault := recover(); fault != nil {
			s.fault(rec, r, fault)
		}
		s.Log.Debug("request", "method", knownMethod(r.Method), "route", r.Pattern, "status", rec.status, "ms", s.Now().Sub(begun).Milliseconds())
	}()
	harden(rec.Header())
	if err := s.admit(r); err != nil {
		s.Log.Warn("a request was refused at the door", "method", knownMethod(r.Method), "reason", err)
		writeProblem(rec, r, err)
		return
	}
	s.mux.ServeHTTP(rec, r)
}

// forwardedFor returns the client address that the proxy reports: the last one, since a client can forge those before
// it. The page listens only on loopback, so only a local proxy can have added it.
func forwardedFor(r *http.Request) string {
	all := strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")
	last := strings.TrimSpace(all[len(all)-1])
	if _, err := netip.ParseAddrPort(last); err == nil { // IIS names the port too, another one for each connection
		return last
	}
	if last != "" {
		return net.JoinHostPort(last, "0")
	}
	return r.RemoteAddr
}

// knownMethod keeps methods that a client invented out of the log.
func knownMethod(m string) string {
	switch m {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodOptions:
		return m
	}
	return "other"
}

// admit refuses a request whose Host header isn't this node's, or that another site's page has caused.
func (s *server) admit(r *http.Request) error {
	at, ours := s.hosts[r.Host]
	if !ours {
		return node.Errorf(node.Forbidden,
			"Địa chỉ trên thanh trình duyệt không phải địa chỉ của máy này. Hãy mở đúng địa chỉ mà chương trình in ra.",
			"the address in the browser doesn't belong to this node; open the one that the program prints")
	}
	if fromElsewhere(r, at) {
		return node.Errorf(node.Forbidden, "Yêu cầu do trang của một địa chỉ khác gửi đến nên bị từ chối.",
			"the request was caused by another site's page")
	}
	return nil
}

// fromElsewhere reports whether a page from an origin other than at caused the request. That includes reads of the API:
// they need the session header anyway, but other pages may not even try. Links to our pages are allowed from anywhere.
//
// http.CrossOriginProtection isn't enough, because it passes every GET. A client that sends neither header is no
// browser, or an old one. The only defence then is the session header, which a foreign page can't add without CORS.
func fromElsewhere(r *http.Request, at string) bool {
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	if reads && !strings.HasPrefix(r.URL.Path, "/api/") {
		return false
	}
	site, origin := r.Header.Get("Sec-Fetch-Site"), r.Header.Get("Origin")
	if site != "" && site != "same-origin" && site != "none" {
		return true
	}
	return origin != "" && origin != at
}

// policy is the Content-Security-Policy. Mantine writes style elements; blob: are pictures that
// the page has read with its session.
const policy = "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; " +
	"object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

func harden(h http.Header) {
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cache-Control", "no-store")
}

// fault answers a request whose handler panicked, and logs where. The panic's value is logged only if the runtime
// created it, because other values may contain user input.
func (s *server) fault(w *recorder, r *http.Request, fault any) {
	if fault == http.ErrAbortHandler {
		panic(fault)
	}
	what := fmt.Sprintf("%T", fault)
	var fromRuntime runtime.Error
	if err, ok := fault.(error); ok && errors.As(err, &fromRuntime) {
		what = fromRuntime.Error()
	}
	s.Log.Error("a request panicked", "route", r.Pattern, "fault", what, "stack", string(debug.Stack()))
	if w.status != 0 {
		panic(http.ErrAbortHandler) // half an answer must not look like a whole one
	}
	writeProblem(w, r, node.Errorf(node.Internal, "", ""))
}

// recorder remembers the status of a response.
type recorder struct {
	http.ResponseWriter
	status int
}

func (w *recorder) WriteHeader(status int) {
	if w.status == 0 {
		w.status = status
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *recorder) Write(b []byte) (int, error) {
	if w.status == 0 {
		w.status = http.StatusOK
	}
	return w.ResponseWriter.Write(b)
}

// Unwrap lets http.ResponseController reach the underlying writer.
func (w *recorder) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// The HTTP server's timeouts and size limits. Event streams set their own deadlines.
const (
	headerTimeout = 5 * time.Second
	readTimeout   = 60 * time.Second
	writeTimeout  = 60 * time.Second
	idleTimeout   = 2 * time.Minute
	maxHeader     = 32 << 10
)

// Server returns the HTTP server for a handler. It limits the time for headers, bodies and responses, and answers no
// request without the handler.
func Server(h http.Handler, log *slog.Logger) *http.Server {
	return &http.Server{
		Handler: h, ReadHeaderTimeout: headerTimeout, ReadTimeout: readTimeout, WriteTimeout: writeTimeout,
		IdleTimeout: idleTimeout, MaxHeaderBytes: maxHeader,
		DisableGeneralOptionsHandler: true, // it would answer "OPTIONS *" for any Host
		ErrorLog:                     slog.NewLogLogger(log.Handler(), slog.LevelDebug),
	}
}
