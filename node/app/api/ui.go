package api

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
)

const indexFile = "index.html"

// types maps the extensions of the page's files to content types. The system's table may be wrong (on Windows it comes
// from the registry), and nosniff makes a wrong type fatal.
var types = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".svg": "image/svg+xml", ".png": "image/png", ".ico": "image/x-icon", ".webp": "image/webp",
	".woff2": "font/woff2", ".woff": "font/woff", ".json": "application/json", ".webmanifest": "application/manifest+json",
	".txt": "text/plain; charset=utf-8", ".map": "application/json",
}

// page serves the UI's files, and its index for any other path, since the page does its own routing.
func (s *server) page(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		s.noSuchRoute(w, r)
		return
	}
	name := strings.TrimPrefix(r.URL.Path, "/")
	asset := strings.HasPrefix(name, "assets/")
	f, err := s.file(name)
	if errors.Is(err, fs.ErrNotExist) && !asset {
		name = indexFile
		f, err = s.file(name)
	}
	switch {
	case err == nil:
		f.send(w, r, name, asset)
	case asset:
		writeProblem(w, r, node.Errorf(node.NotFound, "Trang không có tệp này; hãy tải lại trang.", "the page has no such file; load it again"))
	default:
		writeProblem(w, r, node.Errorf(node.Unavailable,
			"Giao diện chưa được dựng trong bản này. Hãy chạy “make build” rồi khởi động lại.",
			"the page is not built into this program; run \"make build\" and start again"))
	}
}

// pageFile is a file of the UI as it is served. It is made once, because the program's files never change.
type pageFile struct {
	plain []byte
	hash  string
	// gzipped compresses the file when it is first asked for. It is nil for fonts and pictures, which don't shrink.
	gzipped func() []byte
}

// file returns a file of the UI. Names that begin with a dot are not the page's.
func (s *server) file(name string) (*pageFile, error) {
	hidden := strings.HasPrefix(name, ".") || strings.Contains(name, "/.")
	contentType := types[path.Ext(name)]
	if s.UI == nil || hidden || contentType == "" || !fs.ValidPath(name) {
		return nil, fs.ErrNotExist
	}
	if known, ok := s.pageFiles.Load(name); ok {
		return known.(*pageFile), nil
	}
	plain, err := fs.ReadFile(s.UI, name)
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(plain)
	f := &pageFile{plain: plain, hash: fmt.Sprintf("%x", sum[:12])}
	if strings.HasPrefix(contentType, "text/") {
		f.gzipped = sync.OnceValue(func() []byte { return compress(plain) })
	}
	known, _ := s.pageFiles.LoadOrStore(name, f)
	return known.(*pageFile), nil
}

func compress(plain []byte) []byte {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, _ = w.Write(plain) // writing to memory can't fail
	_ = w.Close()
	return out.Bytes()
}

func (f *pageFile) send(w http.ResponseWriter, r *http.Request, name string, asset bool) {
	h := w.Header()
	h.Set("Content-Type", types[path.Ext(name)])
	switch {
	case asset: // its name holds a hash of its content
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
	case name != indexFile:
		h.Set("Cache-Control", "no-cache")
	}
	body, tag := f.plain, f.hash
	if f.gzipped != nil {
		h.Add("Vary", "Accept-Encoding")
		if acceptsGzip(r) {
			body, tag = f.gzipped(), f.hash+"-gzip" // other bytes need another ETag
			h.Set("Content-Encoding", "gzip")
		}
	}
	h.Set("ETag", strconv.Quote(tag))
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(body))
}

// acceptsGzip reports whether Accept-Encoding names gzip with a weight above zero (RFC 9110, section 12.5.3).
func acceptsGzip(r *http.Request) bool {
	for offer := range strings.SplitSeq(strings.ToLower(strings.Join(r.Header.Values("Accept-Encoding"), ",")), ",") {
		coding, weight, weighted := strings.Cut(strings.ReplaceAll(offer, " ", ""), ";q=")
		if coding == "gzip" {
			q, err := strconv.ParseFloat(weight, 64)
			return !weighted || err == nil && q > 0
		}
	}
	return false
}
