package doctor

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/node/server/monitor"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

const day = 24 * time.Hour

// watched is a province with four offices that have been connected for a month.
type watched struct {
	monitor.Facts
	*monitor.Watch
	t            *testing.T
	items        map[string][]byte
	clock        *clock.Clock
	elapsed      time.Duration // by the clock of alarms, while the facts stay at noon
	loops        []loop.Loop
	unusable     map[crdt.Device]int
	majorityLost bool
	sent         chan alarms.Alarm
}

func newWatched(t *testing.T) *watched {
	p := &watched{t: t, items: map[string][]byte{}, sent: make(chan alarms.Alarm, 100)}
	now := func() time.Time { return noon.Add(p.elapsed) }
	p.clock = testkit.Must(clock.Open(clock.Config{System: now, Uptime: func() time.Duration { return p.elapsed }}))
	p.Watch = monitor.New(monitor.Config{
		Store: p, Now: now, Clock: p.clock, Rand: rand.Reader,
		Facts:    func() (monitor.Facts, error) { return p.Facts, nil },
		Unusable: func(monitor.Facts) (map[crdt.Device]int, error) { return p.unusable, nil },
	})
	p.loops = []loop.Loop{p.Loop(), p.MajorityLoop("one", func() bool { return p.majorityLost }), p.ClockLoop("one")}
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var body struct{ Alarms []alarms.Alarm }
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			t.Error(err)
		}
		for _, alarm := range body.Alarms {
			p.sent <- alarm
		}
	}))
	t.Cleanup(hook.Close)
	testkit.Check(t, p.Alarms.Set(alarms.Channels{Webhook: hook.URL}))
	p.mend()
	return p
}

func (p *watched) Local(kind, name string) ([]byte, error) { return p.items[kind+name], nil }

func (p *watched) StoreLocal(kind, name string, b []byte) error {
	p.items[kind+name] = b
	return nil
}

// mend makes all facts healthy. What the watch remembers of alarms and outages stays.
func (p *watched) mend() {
	p.Facts, p.unusable, p.majorityLost = monitor.Facts{Now: noon.In(deadline.Vietnam)}, nil, false
	for i := range 4 {
		p.Communes = append(p.Communes, monitor.Commune{
			Code: fmt.Sprint(i), Name: "Xã", JoinedMS: noon.Add(-30 * day).UnixMilli(),
			Machines: []monitor.Machine{{Device: crdt.Device{7, byte(i)}, Name: "Lan", Role: "box", Direct: true}},
		})
		p.silence(0, i)
	}
	p.Hub.Touched = p.box(0).Touched
	p.hearTime(0)
	testkit.Check(p.t, p.ReportLost(p.box(0).Device.String(), false))
}

func (p *watched) box(office int) *monitor.Machine { return &p.Communes[office].Machines[0] }

// silence gives offices a history that has ended some time ago.
func (p *watched) silence(ago time.Duration, offices ...int) {
	for _, i := range offices {
		m, last := p.box(i), noon.Add(-ago)
		m.Machine, m.Connected = fleet.Machine{}, ago == 0
		for at := noon.Add(-30 * day); !at.After(last); at = at.Add(time.Hour) {
			m.Touch(at)
		}
		p.hear(m, last, fleet.Beat{BackupDay: 1})
	}
}

// hear delivers a heartbeat in its encoded form.
func (p *watched) hear(m *monitor.Machine, at time.Time, beat fleet.Beat) {
	beat.AtMin, beat.Version = uint64(at.Unix()/60), "v1.0.0"
	sign := func([]byte) []byte { return make([]byte, ed25519.SignatureSize) }
	sent := testkit.Must(fleet.Sign(m.Device, m.Last.Number+1, 0, []fleet.Beat{beat}, sign))
	m.Machine, _ = m.Take(testkit.Must(fleet.Read(sent.Bytes, m.Device, server)).(*fleet.Run), at, true)
}

// hearTime lets the level above say what time it is.
func (p *watched) hearTime(ahead time.Duration) {
	p.clock.Hear(clock.Peer{Device: "above", IsServer: true, Time: noon.Add(p.elapsed + ahead)})
}

// newAlarms lets two days pass, and returns the kinds of the alarms that were sent.
func (p *watched) newAlarms() (kinds []string) {
	for range 3 {
		p.elapsed += 16 * time.Hour
		for _, l := range p.loops {
			testkit.Check(p.t, l.Run(p.t.Context()))
		}
	}
	for len(p.sent) > 0 {
		alarm := <-p.sent
		if text := alarm.Text + alarm.English; strings.Contains(text, "Lan") || isMalformed(text) {
			p.t.Errorf("the alarm says %s", text)
		}
		kinds = append(kinds, alarm.Kind)
	}
	return kinds
}

func (p *watched) metrics() string {
	return string(testkit.Must(p.Metrics(testkit.Must(p.OpenMetrics()))))
}

func isMalformed(text string) bool {
	return text == "" || strings.Contains(text, "%!") || strings.Contains(text, "{")
}
