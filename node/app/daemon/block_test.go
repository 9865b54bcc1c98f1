//go:build integration

package daemon_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/privacy/rescue"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// get sends a request in the browser's session, or with a token, and leaves the answer unread.
func (b *browser) get(path, token string) *http.Response {
	b.t.Helper()
	r, err := http.NewRequestWithContext(b.t.Context(), http.MethodGet, b.url+path, nil)
	if err != nil {
		b.t.Fatal(err)
	}
	if token == "" {
		r.Header.Set("X-Vungxa-Session", b.secret)
		r.AddCookie(b.cookie)
	} else {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		b.t.Fatal(err)
	}
	b.t.Cleanup(func() { answer.Body.Close() })
	return answer
}

// wantRefused checks that a machine refuses a lost one by line, by USB drive, as a visitor and as a maker of codes.
func wantRefused(t *testing.T, d, lost *daemon.Daemon, code string) {
	t.Helper()
	staysOut(t, lost, d)
	if _, err := lost.Visit(t.Context(), d.ClaimsOf().Device.String()); err == nil {
		t.Error("the lost machine sees another's page")
	}
	drive := usbdrive.Request{Path: t.TempDir(), To: []string{lost.ClaimsOf().Device.String()}}
	if _, err := d.ExportStick(t.Context(), drive); err != nil {
		t.Fatal(err)
	}
	if written, _ := filepath.Glob(filepath.Join(drive.Path, "*")); len(written) > 0 {
		t.Errorf("a drive for the lost machine got %q", written)
	}
	status, _ := call(t, "POST", d.URL()+"api/v0/session", "", map[string]any{"code": code})
	if status != http.StatusUnauthorized {
		t.Errorf("a code that the lost machine has made is answered with %d", status)
	}
}

// An office without a province blocks a laptop, and the province revokes it after the office has joined. The laptop
// then learns of that, lets nobody in, and still has its unsent work.
func TestBlockedLaptopIsRefusedThenRevokedAndLocked(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "first")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	c, err := datadir.ReadConfig(dir)
	if err == nil {
		c.Sync = nobodyThere(t) // Otherwise the first invitation reopens the node.
		err = c.Write(dir)
	}
	if err != nil {
		t.Fatal(err)
	}
	office := running(t, dir)
	page := signIn(t, office)
	laptop := second(t, page)
	before := saveText(t, laptop, "trước khi mất")
	wantTick(t, laptop, before, engine.Office)
	eventually(t, "the officers, at the laptop", func() error { _, err := laptop.SignIn(""); return err })
	thief := signIn(t, laptop)
	token := fmt.Sprint(thief.ask("POST", "office/tokens", map[string]any{
		"name": "tong-dai", "rights": []string{"read"}, "collections": []string{"petitions"},
	})["secret"])
	officer := thief.ask("GET", "session", nil)["officer"].(map[string]any)["id"]
	code := thief.ask("POST", fmt.Sprint("office/officers/", officer, "/code"),
		map[string]any{"device": office.ClaimsOf().Device.String()})["code"].(string)

	device := laptop.ClaimsOf().Device
	request := map[string]any{"reason": "mất ở bến xe", "password": officeRequest().Password}
	page.ask("POST", "office/machines/"+device.String()+"/block", request)
	wantLost(t, office, device, "mất ở bến xe")
	wantRefused(t, office, laptop, code)

	record := "collections/petitions/records/" + before.String()
	events := thief.get("events", "")
	if status := thief.get(record, token).StatusCode; status != http.StatusOK || events.StatusCode != http.StatusOK {
		t.Fatalf("before the revocation, the token gets %d and the session %d", status, events.StatusCode)
	}
	province := foundedProvince(t)
	joinProvince(t, province, office)
	eventually(t, "the revocation, and the office's confirmation", func() error {
		all, err := province.Machines()
		if said, _ := json.Marshal(all); !strings.Contains(string(said), `"reason":"mất ở bến xe","heard":["`) {
			return errors.Join(err, errors.New(string(said)))
		}
		return nil
	})
	if err := says(province, before); err != nil {
		t.Errorf("what the laptop saved before it was lost: %v", err)
	}

	// The laptop asks for its notice when a call is refused. The refusals since the block have lengthened its backoff,
	// up to 15 seconds, so the next call may be further away than eventually waits.
	laptop.Redial()
	eventually(t, "the laptop's notice", func() error {
		if !laptop.Info().Lost {
			return errors.New("it knows nothing")
		}
		return nil
	})
	if _, err := io.Copy(io.Discard, events.Body); err != nil { // It returns only when the stream has ended.
		t.Error(err)
	}
	for _, token := range []string{"", token} {
		if status := thief.get(record, token).StatusCode; status != http.StatusUnauthorized {
			t.Errorf("with the token %q, a record is answered with %d", token, status)
		}
	}
	_, setup := call(t, "GET", thief.url+"setup", "", nil)
	if said := fmt.Sprint(setup); !strings.Contains(said, "en:The province") || !strings.Contains(said, "sent.") ||
		strings.Contains(said, "revoked_main") || !office.Info().Main {
		t.Errorf("the laptop's page is told %s, and the first machine is the main one: %t", said, office.Info().Main)
	}
	link, err := laptop.SignIn("")
	if err != nil {
		t.Fatal(err)
	}
	_, code, _ = strings.Cut(link.URL, "#code=")
	status, problem := call(t, "POST", thief.url+"session", "", map[string]any{"code": code})
	if status != http.StatusForbidden || !strings.Contains(fmt.Sprint(problem), "vungxa rescue") {
		t.Errorf("signing in: %d, %v", status, problem)
	}
	control, err := daemon.Running(laptop.DataDir())
	if err != nil {
		t.Fatal(err)
	}
	door := client.Door{Page: control.URL, Secret: control.Secret, English: true}
	for _, request := range []signin.Request{{}, {Elsewhere: true}} {
		err := door.Do(t.Context(), "signin", request, nil, &link)
		if err == nil || !strings.Contains(err.Error(), "has revoked this machine") {
			t.Errorf("vungxa signin with %+v: %v", request, err)
		}
	}
	if err := checkpointsync.CheckRevoked(laptop.Store()); !errors.Is(err, checkpointsync.ErrRevoked) {
		t.Errorf("the guard on commands is told %v", err)
	}
	rescued, err := laptop.Rescue(t.Context(), rescue.Request{}, func(any) error { return nil })
	if err != nil || rescued.Records != 1 {
		t.Errorf("rescued %+v, %v; want the one petition that was saved after the block", rescued, err)
	}
}
