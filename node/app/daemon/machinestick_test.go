//go:build integration

package daemon_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
)

// A machine with no line to the office joins by a stick, there and back, also where it was turned
// off meanwhile; a code that is wrong takes nobody in.
func TestAMachineJoinsByStick(t *testing.T) {
	// It isn't parallel, because the wizard takes the default ports.
	first, stick := founder(t), t.TempDir()
	first.ask("POST", "collections/petitions/records", map[string]any{"values": map[string]any{"NoiDung": "Cầu hỏng", "NgayTiepNhan": "2026-11-23T03:00:00Z"}})
	dir := filepath.Join(t.TempDir(), "second")
	start := func() (setup *daemon.Setup, ask func(method, path string, body any) (int, map[string]any), end func()) {
		setup, err := daemon.NewSetup(dir, inviting())
		if err != nil {
			t.Fatal(err)
		}
		page, secret, _ := strings.Cut(setup.URL(), "#setup=")
		ctx, stop := context.WithCancel(context.Background())
		ended := make(chan error, 1)
		go func() {
			d, err := setup.Run(ctx)
			if d != nil {
				err = errors.Join(d.Run(ctx), d.Close())
			}
			ended <- err
		}()
		ask = func(method, path string, body any) (int, map[string]any) {
			return call(t, method, page+"api/v0/"+path, secret, body)
		}
		return setup, ask, func() {
			stop()
			if err := <-ended; err != nil {
				t.Error(err)
			}
		}
	}
	order := map[string]any{"path": stick, "machine": "Máy bản xa"}
	_, ask, end := start()
	status, sent := ask("POST", "setup/join/stick", order)
	if status != 200 || sent["state"] != "stick" {
		t.Fatalf("%d %v", status, sent)
	}
	end()
	_, ask, end = start()
	defer func() { end() }()
	if _, now := ask("GET", "setup/join", nil); now["code"] != sent["code"] {
		t.Errorf("after a restart: %v; want the code %v", now, sent["code"])
	}
	eventually(t, "a refusal of a wrong code", func() error {
		r, err := first.post("office/invitation/stick", map[string]any{"path": stick, "code": "2222-2222-2222"})
		if err == nil && r != 422 {
			err = fmt.Errorf("status %d", r)
		}
		return err
	})
	if joined := first.ask("POST", "office/invitation/stick", map[string]any{"path": stick, "code": sent["code"]}); joined["state"] != "joined" || joined["machine"] != "Máy bản xa" {
		t.Fatal(joined)
	}
	if status, now := ask("POST", "setup/join/stick", order); status != 200 || now["state"] != "joined" {
		t.Fatalf("%d %v", status, now)
	}
	eventually(t, "the office's records", func() error {
		status, now := ask("GET", "setup", nil)
		if status != 200 || now["needed"] != false || now["arriving"] != nil {
			return fmt.Errorf("%d %v", status, now)
		}
		return nil
	})
}

// post is a request that may be refused.
func (b *browser) post(path string, body any) (status int, err error) {
	b.t.Helper()
	sent, err := json.Marshal(body)
	if err != nil {
		return 0, err
	}
	r, err := http.NewRequest("POST", b.url+path, bytes.NewReader(sent))
	if err != nil {
		return 0, err
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("X-Vungxa-Session", b.secret)
	r.AddCookie(b.cookie)
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return 0, err
	}
	return answer.StatusCode, answer.Body.Close()
}
