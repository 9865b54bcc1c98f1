package opendata

import (
	"bytes"
	"cmp"
	"context"
	"io/fs"
	"log/slog"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/server/citizens"
)

// SitePath is the folder of the open data on the public listener.
const SitePath = "/so-lieu/"

var contentTypes = map[string]string{
	".html": "text/html; charset=utf-8",
	".csv":  "text/csv; charset=utf-8",
	".json": "application/json",
}

// retryAfter is how long a failure to read the publication is remembered.
const retryAfter = 30 * time.Second

// Site serves the files of the current publication on the public listener. It reads nothing else, and it reads only
// when the publications have changed, so visitors can't keep the store busy.
type Site struct {
	Archive Archive
	Now     func() time.Time
	Log     *slog.Logger

	mu     sync.Mutex // guards loaded
	loaded *served
}

// served is what a [Site] answers with.
type served struct {
	revision uint64 // of the publications
	at       time.Time
	failed   bool
	digest   string // empty if nothing is published
	// files are unpacked when they are first asked for, and then shared. A copy of the figures for each of a thousand
	// slow downloads would take gigabytes.
	files map[string]func() ([]byte, error)
}

// Mount returns the site's place on the public listener.
func (s *Site) Mount() citizens.Mount { return citizens.Mount{Path: SitePath, Handler: s} }

// IsPublished reports whether the site is worth a link. It also is after a failure, which its page then reports.
func (s *Site) IsPublished() bool {
	out := s.current()
	return out.failed || out.digest != ""
}

func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	out := s.current()
	name := cmp.Or(strings.TrimPrefix(r.URL.Path, "/"), indexFile)
	switch {
	case out.failed:
		unavailable.Serve(w, http.StatusServiceUnavailable)
	case out.digest == "":
		unpublished.Serve(w, http.StatusNotFound)
	case out.files[name] == nil:
		citizens.NotFound(w, r)
	default:
		out.serveFile(w, r, name)
	}
}

// The link is relative, since a proxy may serve the public site under a folder.
var unpublished = citizens.Page{
	Title: "Hiện không có số liệu nào được công bố ở đây", NoIndex: true,
	Body: `<a class="button" href="../">Về trang tra cứu hồ sơ</a>`,
}

var unavailable = citizens.Page{Title: "Tạm thời chưa xem được số liệu", Subtitle: "Xin thử lại sau.", NoIndex: true}

func (out *served) serveFile(w http.ResponseWriter, r *http.Request, name string) {
	content, err := out.files[name]()
	if err != nil { // It was logged when it happened.
		unavailable.Serve(w, http.StatusServiceUnavailable)
		return
	}
	header := w.Header()
	header.Set("Content-Type", contentTypes[path.Ext(name)])
	header.Set("Cache-Control", "no-cache") // A browser asks each time, so a withdrawal holds at once.
	header.Set("ETag", `"`+out.digest+`"`)
	if path.Ext(name) == ".html" {
		citizens.AllowStyleOf(header, content)
	} else {
		header.Set("Access-Control-Allow-Origin", "*") // Data portals read the package from their own pages.
	}
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
}

// current returns what is published now.
func (s *Site) current() *served {
	s.mu.Lock()
	defer s.mu.Unlock()
	revision, now := s.Archive.Unfiltered.Revision(publicationCollection), s.Now()
	if l := s.loaded; l == nil || l.revision != revision || l.failed && now.Sub(l.at).Abs() >= retryAfter {
		s.loaded = &served{revision: revision, at: now}
		if err := s.load(s.loaded); err != nil {
			s.Log.Error("the open data can't be read", "error", err)
			s.loaded.failed = true
		}
	}
	return s.loaded
}

func (s *Site) load(into *served) error {
	all, err := s.Archive.list()
	publication, ok := current(all)
	if err != nil || !ok {
		return err
	}
	// This is done for all visitors, so it doesn't end when the first one leaves.
	content, err := s.Archive.read(context.Background(), publication.Digest)
	if err != nil {
		return err
	}
	archive, err := unzip(content)
	if err != nil {
		return err
	}
	into.digest, into.files = publication.Digest, map[string]func() ([]byte, error){}
	for _, f := range archive.File {
		into.files[f.Name] = sync.OnceValues(func() ([]byte, error) {
			unpacked, err := fs.ReadFile(archive, f.Name)
			if err != nil {
				s.Log.Error("a file of the open data can't be unpacked", "file", f.Name, "error", err)
			}
			return unpacked, err
		})
	}
	return nil
}
