package api

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// The office's own days stand among the country's, and in their place.
func TestTheCalendar(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for day, name := range map[string]string{"2026-08-22": "Không làm bù", "2026-12-24": "Lễ hội xã"} {
		b.ask("POST", "/api/v0/collections/office_days/records", map[string]any{"values": map[string]any{"Ngay": day, "Ten": name, "LamViec": false}}).is(201)
	}
	got := map[string]string{}
	c := b.ask("GET", "/api/v0/office/calendar?year=2026", nil).is(200).json
	for _, d := range c["days"].([]any) {
		d := d.(map[string]any)
		got[d["day"].(string)] = d["from"].(string) + map[any]string{true: " works", false: " off"}[d["work"]]
	}
	for day, want := range map[string]string{
		"2026-01-10": "country works", "2026-08-22": "office off", "2026-09-02": "country off", "2026-12-24": "office off", "2027-01-01": "", "2026-12-25": "",
	} {
		if got[day] != want {
			t.Errorf("%s is %q; want %q", day, got[day], want)
		}
	}
	if far := b.ask("GET", "/api/v0/office/calendar?year=2031", nil).is(200).json; c["known"] != true || far["known"] != false {
		t.Errorf("2026 is known: %v, 2031: %v", c["known"], far["known"])
	}
}

func TestMachinesAndKeys(t *testing.T) {
	b := newOffice(t).signIn("lan")
	machines := string(b.ask("GET", "/api/v0/office/machines", nil).is(200).raw)
	if !strings.Contains(machines, `"name":"Hộp của xã","role":"box"`) || !strings.Contains(machines, `"name":"Tỉnh"`) {
		t.Errorf("machines %s", machines)
	}
	keys := b.ask("GET", "/api/v0/office/keys", nil).is(200).json
	if keys["protection"].(map[string]any)["class"] != "none" || len(keys["slots"].([]any)) != 1 {
		t.Errorf("keys %v", keys)
	}
}

// deadlines notes the last deadline for reading: a request's context ends with it.
type deadlines struct {
	*httptest.ResponseRecorder
	read time.Time
}

func (d *deadlines) SetReadDeadline(t time.Time) error { d.read = t; return nil }
func (d *deadlines) SetWriteDeadline(time.Time) error  { return nil }

// A backup onto a slow stick takes longer than its order may.
func TestWhatTakesLongIsNotCutOff(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	r := httptest.NewRequest(http.MethodPost, "/api/v0/office/backup", strings.NewReader(`{"to": "/media/usb"}`))
	r.Host, r.Header = o.host, b.header.Clone()
	r.Header.Set("Content-Type", "application/json")
	r.AddCookie(b.cookie)
	w := &deadlines{ResponseRecorder: httptest.NewRecorder()}
	New(o.cfg).ServeHTTP(w, r)
	if w.Code != http.StatusOK || !w.read.IsZero() {
		t.Errorf("status %d; the request ends at %v", w.Code, w.read)
	}
}
