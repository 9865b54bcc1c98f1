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

	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// A node is opened anew with another node.json while an officer is signed in: she stays so, at
// the same address. A change that fails, or with which it can't open, leaves it as it was.
func TestReopen(t *testing.T) {
	// It isn't parallel, because the server gives an early connection only five seconds to send its request.
	dir := filepath.Join(t.TempDir(), "office")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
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
		testkit.Equal(t, "control.json is gone at the end", testkit.Must(daemon.ReadControl(dir)) == nil, true)
		testkit.Check(t, testkit.Must(datadir.Lock(dir))())
	}()
	officer := signIn(t, d)
	control := testkit.Must(daemon.Running(dir))
	officer.ask("GET", "node", nil)
	closed := make(chan struct{}, 1)
	rename := func(name string, then error) func(string) error {
		return func(dir string) error {
			closed <- struct{}{}
			if found, err := daemon.Running(dir); err != nil || found == nil || *found != *control {
				t.Errorf("a command that starts just now doesn't find the node: %v", err)
			}
			c, err := datadir.ReadConfig(dir)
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
		if err := d.Reload(t.Context(), rename(step.name, step.then)); err != nil {
			t.Fatal(err)
		}
		<-closed
		door := client.Door{Page: control.URL, Secret: control.Secret}
		testkit.Check(t, door.Do(t.Context(), "clock", struct{}{}, nil, new(any)))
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
