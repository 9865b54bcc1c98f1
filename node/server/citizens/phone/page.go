package phone

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/server/citizens"
)

//go:embed page
var embedded embed.FS

const pagePolicy = "default-src 'none'; script-src 'self'; style-src 'self'; worker-src 'self'; manifest-src 'self'; " +
	"connect-src 'self'; img-src 'self' blob:; form-action 'none'; base-uri 'none'; frame-ancestors 'none'"

// mediaTypes doesn't depend on the system's table. A file with another ending isn't served.
var mediaTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".webmanifest": "application/manifest+json", ".json": "application/json", ".png": "image/png",
	".svg": "image/svg+xml",
}

// pageFiles returns the page by its addresses, with the mark of a practice server if that is wanted. The service worker
// has a hash of all files in its text, so that a browser fetches the page again after any change.
func pageFiles(practice bool) (map[string]file, error) {
	contents, version := map[string][]byte{}, sha256.New()
	err := fs.WalkDir(embedded, "page", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || mediaTypes[path.Ext(name)] == "" {
			return err
		}
		contents[name], err = embedded.ReadFile(name)
		if practice && name == "page/index.html" {
			mark := `<body><p class="practice">` + citizens.PracticeMark.VI + `</p>`
			contents[name] = bytes.Replace(contents[name], []byte("<body>"), []byte(mark), 1)
		}
		fmt.Fprintf(version, "%s %x\n", name, sha256.Sum256(contents[name]))
		return err
	})
	const worker = "page/sw.js"
	contents[worker] = bytes.ReplaceAll(contents[worker], []byte("__VERSION__"), fmt.Appendf(nil, "%.8x", version.Sum(nil)))
	files := map[string]file{}
	for name, content := range contents {
		files[strings.TrimPrefix(name, "page")] = newFile(mediaTypes[path.Ext(name)], content)
	}
	files["/"] = files["/index.html"]
	return files, err
}

func (s *server) servePage(w http.ResponseWriter, r *http.Request) {
	on, err := s.IsOn(r.Context())
	var files map[string]file
	if err == nil && on {
		files, err = s.files()
	}
	switch f, found := files[r.URL.Path]; {
	case err != nil:
		s.refuse(w, r, err)
	case !found:
		citizens.NotFound(w, r)
	default:
		w.Header().Set("Content-Security-Policy", pagePolicy)
		w.Header().Set("Cache-Control", "no-cache")
		f.serve(w, r)
	}
}

// file is an answer that a phone needn't fetch twice.
type file struct {
	mediaType, tag    string
	plain, compressed []byte
}

func newFile(mediaType string, content []byte) file {
	var compressed bytes.Buffer
	z, _ := gzip.NewWriterLevel(&compressed, gzip.BestCompression) // The level is valid, and a buffer takes any write.
	_, _ = z.Write(content)
	_ = z.Close()
	return file{mediaType, fmt.Sprintf(`"%.8x"`, sha256.Sum256(content)), content, compressed.Bytes()}
}

func (f file) serve(w http.ResponseWriter, r *http.Request) {
	h, content := w.Header(), f.plain
	h.Set("ETag", "W/"+f.tag) // It is the same for both encodings.
	h.Set("Vary", "Accept-Encoding")
	if strings.Contains(r.Header.Get("If-None-Match"), f.tag) {
		if f.mediaType == "application/json" { // It runs nothing, and a phone looks for news every two minutes.
			h.Del("Content-Security-Policy")
		}
		w.WriteHeader(http.StatusNotModified)
		return
	}
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") && len(f.compressed) < len(content) {
		h.Set("Content-Encoding", "gzip")
		content = f.compressed
	}
	h.Set("Content-Type", f.mediaType)
	h.Set("Content-Length", strconv.Itoa(len(content)))
	_, _ = w.Write(content) // It fails only if the caller has gone.
}
