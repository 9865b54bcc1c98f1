// Package s3test gives tests an object store that they can take down and bring back.
//
// With the flag -seaweedfs, which `make object-store` sets, it is a real SeaweedFS process, and an outage kills it.
// Otherwise it is a map behind an HTTP server, so that `make test` needs no other program.
package s3test

import (
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/s3"
)

var seaweedFS = flag.String("seaweedfs", "", "the path of SeaweedFS's program weed, to test against it")

// Server is an object store on loopback with one bucket.
type Server struct {
	s3.Client
	// Stop begins an outage, and Start ends it.
	Stop, Start func()
}

// SetVersioning sets the bucket's versioning to "Enabled" or "Suspended".
func (s *Server) SetVersioning(t testing.TB, status string) {
	configuration := `<VersioningConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Status>` + status +
		`</Status></VersioningConfiguration>`
	if err := s.Put(t.Context(), "?versioning", []byte(configuration)); err != nil {
		t.Fatal(err)
	}
}

// New starts a server, which ends with the test. Signatures need the real time from now.
func New(t testing.TB, now func() time.Time) *Server {
	s := &Server{Client: s3.Client{
		Bucket: s3.Bucket{Name: "scans", Region: "us-east-1", AccessKey: "province", SecretKey: "a-secret-for-tests"},
		HTTP:   s3.NewHTTPClient(), Now: now,
	}}
	if *seaweedFS == "" {
		s.serveFromMemory(t)
	} else {
		s.runSeaweedFS(t)
	}
	t.Cleanup(s.HTTP.CloseIdleConnections)
	return s
}

func (s *Server) serveFromMemory(t testing.TB) {
	var mu sync.Mutex
	objects, down := map[string][]byte{}, false
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		if r.URL.Query().Has("versioning") { // The setting is kept like an object.
			r.URL.Path = strings.TrimSuffix(r.URL.Path, "/") + "?versioning"
			if objects[r.URL.Path] == nil {
				objects[r.URL.Path] = []byte("<VersioningConfiguration/>")
			}
		}
		content, exists := objects[r.URL.Path]
		signed, _ := time.Parse("20060102T150405Z", r.Header.Get("X-Amz-Date"))
		w.Header().Set("Date", s.Now().UTC().Format(http.TimeFormat))
		switch {
		case down:
			panic(http.ErrAbortHandler)
		case !strings.Contains(r.Header.Get("Authorization"), "Credential="+s.AccessKey+"/"),
			s.Now().Sub(signed).Abs() > 15*time.Minute:
			w.WriteHeader(http.StatusForbidden)
		case r.Method == http.MethodPut:
			objects[r.URL.Path], _ = io.ReadAll(r.Body)
		case r.Method == http.MethodDelete:
			delete(objects, r.URL.Path)
			bucket, _, _ := strings.Cut(r.URL.Path[1:], "/")
			if strings.Contains(string(objects["/"+bucket+"?versioning"]), "<Status>") {
				w.Header().Set("X-Amz-Delete-Marker", "true")
			}
		case !exists:
			w.WriteHeader(http.StatusNotFound)
		default:
			w.Write(content)
		}
	}))
	t.Cleanup(server.Close)
	setDown := func(to bool) {
		mu.Lock()
		defer mu.Unlock()
		down = to
	}
	s.Endpoint, s.Stop, s.Start = server.URL, func() { setDown(true) }, func() { setDown(false) }
}

func (s *Server) runSeaweedFS(t testing.TB) {
	dir := t.TempDir()
	identities := fmt.Sprintf(
		`{"identities":[{"name":"test","credentials":[{"accessKey":%q,"secretKey":%q}],"actions":["Admin"]}]}`,
		s.AccessKey, s.SecretKey)
	if err := os.WriteFile(filepath.Join(dir, "s3.json"), []byte(identities), 0o600); err != nil {
		t.Fatal(err)
	}
	args := []string{
		"server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-volume.max=20",
		"-master.volumeSizeLimitMB=64", "-s3", "-s3.config=s3.json", "-s3.port.iceberg=0",
	}
	for _, service := range []string{"master", "volume", "filer", "s3"} {
		port := freePort(t)
		args = append(args, "-"+service+".port="+port, "-"+service+".port.grpc="+freePort(t))
		s.Endpoint = "http://127.0.0.1:" + port
	}

	var process *exec.Cmd
	s.Stop = func() {
		if process != nil {
			_, _ = process.Process.Kill(), process.Wait() // A killed process ends with an error.
			process = nil
		}
	}
	s.Start = func() {
		process = exec.Command(*seaweedFS, args...)
		process.Dir = dir
		if err := process.Start(); err != nil {
			t.Fatal(err)
		}
		s.awaitWrites(t)
	}
	t.Cleanup(s.Stop)
	s.Start()
}

// awaitWrites creates the bucket, and waits until it takes an object.
func (s *Server) awaitWrites(t testing.TB) {
	poll, timeout := time.NewTicker(200*time.Millisecond), time.After(2*time.Minute)
	defer poll.Stop()
	for {
		_ = s.Put(t.Context(), "", nil) // The bucket may exist already.
		err := s.Put(t.Context(), "ready", []byte("ready"))
		if err == nil {
			return
		}
		select {
		case <-poll.C:
		case <-timeout:
			t.Fatal("SeaweedFS takes no object: ", err)
		}
	}
}

func freePort(t testing.TB) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	return fmt.Sprint(listener.Addr().(*net.TCPAddr).Port)
}
