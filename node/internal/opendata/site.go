package opendata

import (
	"archive/zip"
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

	"github.com/vungxa/vungxa/node/internal/public"
)

// SitePath is the folder of the open data on the public listener.
const SitePath = "/so-lieu/"

var contentTypes = map[string]string{
	".html": "text/html; charset=utf-8",
	".csv":  "text/csv; charset=utf-8",
	".json": "application/json",
}

// Site serves the files of the current publication on the public listener. It reads nothing else.
type Site struct {
	Archive Archive
	Log     *slog.Logger

	mu     sync.Mutex // guards the publication that was read last
	digest string
	files  *zip.Reader
}

// Mount returns the site's place on the public listener.
func (s *Site) Mount() public.Mount { return public.Mount{Path: SitePath, Handler: s} }

func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	files, digest, err := s.open(r.Context())
	if err != nil {
		s.Log.Error("the open data can't be read", "error", err)
		page := public.Page{Title: "Tạm thời chưa xem được số liệu", Subtitle: "Xin thử lại sau.", NoIndex: true}
		page.Serve(w, http.StatusServiceUnavailable)
		return
	}
	if files == nil {
		public.Page{Title: "Tỉnh chưa công bố số liệu ở đây", NoIndex: true}.Serve(w, http.StatusNotFound)
		return
	}
	name := cmp.Or(strings.TrimPrefix(r.URL.Path, "/"), indexFile)
	content, err := fs.ReadFile(files, name)
	if err != nil {
		public.NotFound(w, r)
		return
	}
	header := w.Header()
	header.Set("Content-Type", contentTypes[path.Ext(name)])
	header.Set("Cache-Control", "no-cache") // A browser asks each time, so a withdrawal holds at once.
	header.Set("ETag", `"`+digest+`"`)
	if path.Ext(name) == ".html" {
		public.AllowStyleOf(header, content)
	} else {
		header.Set("Access-Control-Allow-Origin", "*") // Data portals read the package from their own pages.
	}
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
}

// open returns the current publication's files, or nil if there is none.
func (s *Site) open(ctx context.Context) (files *zip.Reader, digest string, err error) {
	all, err := s.Archive.list()
	out, ok := current(all)
	if err != nil || !ok {
		return nil, "", err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.digest != out.Digest {
		content, err := s.Archive.read(ctx, out.Digest)
		if err == nil {
			files, err = unzip(content)
		}
		if err != nil {
			return nil, "", err
		}
		s.files, s.digest = files, out.Digest
	}
	return s.files, s.digest, nil
}
