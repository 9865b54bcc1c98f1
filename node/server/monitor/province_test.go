package monitor

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/sync/fleet"
)

// habit says whether a machine is in touch in an hour, if nothing is wrong.
type habit func(time.Time) bool

func always(time.Time) bool      { return true }
func workdays(t time.Time) bool  { return t.Weekday()%6 != 0 && t.Hour() >= 7 && t.Hour() < 17 }
func fridays(t time.Time) bool   { return t.Weekday() == time.Friday && t.Hour() == 10 }
func generator(t time.Time) bool { return t.Hour() == 19 || t.Hour() == 20 }
func market(t time.Time) bool    { return t.Unix()/86400%5 == 0 && t.Hour() == 9 }

// province plays offices hour by hour. Commune i has one box, and the code of i.
type province struct {
	Facts
	*Watch
	t      testing.TB
	items  map[string][]byte
	habits []habit
	down   map[int]bool

	mu   sync.Mutex // guards sent
	sent []string   // kinds of alarms
}

func (p *province) Local(kind, name string) ([]byte, error) { return p.items[kind+name], nil }

func (p *province) StoreLocal(kind, name string, b []byte) error {
	p.items[kind+name] = b
	return nil
}

func code(i int) string { return fmt.Sprintf("%05d", 90000+i) }

// newProvince has ten weeks behind it. It is Monday, 2 November 2026, 0:00.
func newProvince(t testing.TB, habits ...habit) *province {
	p := &province{t: t, items: map[string][]byte{}, habits: habits, down: map[int]bool{}}
	p.Now = time.Date(2026, 11, 2-70, 0, 0, 0, 0, time.FixedZone("", 7*3600))
	p.Watch = New(Config{Store: p, Facts: func() (Facts, error) { return p.Facts, nil }, Now: func() time.Time { return p.Now }, Rand: rand.Reader})
	for i := range habits {
		box := Machine{Device: crdt.Device{byte(i), byte(i >> 8)}, Role: "box"}
		p.Communes = append(p.Communes, Commune{Code: code(i), Name: fmt.Sprint("Xã Mẫu ", i), JoinedMS: p.Now.UnixMilli(), Machines: []Machine{box}})
		p.say(i, fleet.Beat{Version: "v1.0.0"})
	}
	for range 70 * 24 {
		p.hour()
	}
	return p
}

func (p *province) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *province) say(i int, b fleet.Beat) {
	m := &p.Communes[i].Machines[0]
	if b.AtMin == 0 {
		b.AtMin = uint64(p.Now.Unix() / 60)
	}
	m.Machine, _ = m.Take(&fleet.Run{From: m.Last.Number + 1, Beats: []fleet.Beat{b}}, p.Now, true)
}

func (p *province) hour() {
	p.Now = p.Now.Add(time.Hour)
	p.Hub.Touch(p.Now)
	for i, on := range p.habits {
		if on(p.Now) && !p.down[i] {
			p.Communes[i].Machines[0].Touch(p.Now)
		}
	}
}

// pass lets hours go by, with a round in each.
func (p *province) pass(hours int) {
	for range hours {
		p.hour()
		p.must(p.round(p.t.Context()))
	}
}

func (p *province) fail(offices ...int) {
	for _, i := range offices {
		p.down[i] = true
	}
}

func (p *province) share(s officestatus.Site, offices ...int) {
	for _, i := range offices {
		p.must(p.SetSite(code(i), s))
	}
}

func (p *province) listen() {
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var body struct{ Alarms []alarms.Alarm }
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			p.t.Error(err)
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		for _, a := range body.Alarms {
			p.sent = append(p.sent, a.Kind)
		}
	}))
	p.t.Cleanup(hook.Close)
	p.must(p.Alarms.Set(alarms.Channels{Webhook: hook.URL}))
}

func (p *province) page() officestatus.ProvinceOffices {
	page, err := p.Offices()
	p.must(err)
	return page
}

// shows checks the page's lines: silences, then needs and who is late.
func (p *province) shows(want ...string) {
	p.t.Helper()
	var got []string
	page := p.page()
	for _, s := range page.Silences {
		got = append(got, fmt.Sprintf("%s of %d, %s", s.Cause, len(s.Communes), s.Sure))
	}
	for i, o := range page.Offices {
		if len(o.Needs) > 0 {
			got = append(got, fmt.Sprint(i, " ", o.Needs[0].Kind))
		} else if o.State == "late" {
			got = append(got, fmt.Sprint(i, " late"))
		}
	}
	if !slices.Equal(got, want) {
		p.t.Fatalf("%s: the page shows %q, want %q", p.Now.Format("Mon 2 Jan 15:04"), got, want)
	}
}
