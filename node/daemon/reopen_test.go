//go:build integration

package daemon_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/daemon"
)

// A node is opened anew with another node.json while an officer is signed in: she stays so, at
// the same address. A change that fails, or with which it can't open, leaves it as it was.
func TestReopen(t *testing.T) {
	// It isn't parallel, because the server gives an early connection only five seconds to send its request.
	dir := filepath.Join(t.TempDir(), "office")
	if _, err := daemon.Found(t.Context(), dir, founding(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	d, err := daemon.New(dir, foundingOptions())
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(d.Run(ctx), d.Close()) }()
	defer func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	}()
	officer := signIn(t, d)
	closed := make(chan struct{}, 1)
	rename := func(name string, then error) func(string) error {
		return func(dir string) error {
			closed <- struct{}{}
			if unlock, err := daemon.Lock(dir); err == nil { // as a command does that starts just now
				time.AfterFunc(20*time.Millisecond, func() { _ = unlock() })
			}
			c, err := daemon.ReadConfig(dir)
			if err == nil {
				c.Commune.Name = name
				c.Sync = map[bool]string{true: "127.0.0.1:0", false: "nowhere"}[name != "Không mở được"]
				err = c.Write(dir)
			}
			return errors.Join(err, then)
		}
	}
	for _, step := range []struct {
		name, want string
		then       error
	}{{"Xã Khác", "Xã Khác", nil}, {"Xã Hỏng", "Xã Khác", errors.New("no")}, {"Không mở được", "Xã Khác", nil}, {"Xã Mới", "Xã Mới", nil}} {
		// Browsers connect before they ask.
		early, err := net.Dial("tcp", strings.Trim(strings.TrimPrefix(d.URL(), "http:"), "/"))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { early.Close() })
		if err := d.Reopen(t.Context(), rename(step.name, step.then)); err != nil {
			t.Fatal(err)
		}
		<-closed
		if got, _ := officer.ask("GET", "node", nil)["commune"].(map[string]any); got["name"] != step.want {
			t.Errorf("after %q the office is %v; want %s", step.name, got, step.want)
		}
		_, err = fmt.Fprintf(early, "GET /api/v0/setup HTTP/1.0\r\nHost: %s\r\n\r\n", early.RemoteAddr())
		if err != nil {
			t.Fatal(err)
		}
		if answer, err := io.ReadAll(early); err != nil || !strings.Contains(string(answer), `"needed":false`) {
			t.Errorf("a connection from before %q gets %q, %v", step.name, answer, err)
		}
	}
}
