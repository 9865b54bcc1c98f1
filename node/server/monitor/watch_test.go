package monitor

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/sync/fleet"
)

// In each scene, offices 0 to 3 are always on, 4 and 5 on working days, and 6 on Fridays.
var scenes = []struct {
	name, alarms string
	play         func(*province)
}{
	{"a valley without power", "outage-power", func(p *province) {
		p.share(officestatus.Site{Feeder: "Lộ 371"}, 0, 1, 2)
		p.share(officestatus.Site{Feeder: "lo  371"}, 4, 5)
		p.fail(0, 1, 2, 4, 5)
		p.pass(3)
		p.shows("power of 3, likely")
		p.alerts(true)
		p.pass(3*24 + 17)
		p.shows("power of 5, likely")
		clear(p.down) // in the evening, when two are closed
		p.pass(4)
		p.shows("power of 2, likely")
		p.pass(12)
		p.shows()
	}},
	{"a second outage before the Friday office is back", "outage-power outage-power", func(p *province) {
		p.share(officestatus.Site{Feeder: "Lộ 371"}, 0, 1, 2, 6)
		for _, days := range []int{5, 1} {
			p.fail(0, 1, 2, 6)
			p.pass(days * 24)
			clear(p.down)
			p.pass(48)
		}
	}},
	{"one stays away after the line is back", "outage-line silent", func(p *province) {
		p.share(officestatus.Site{Line: "Cáp 1"}, 0, 1)
		p.fail(0, 1)
		p.pass(60)
		p.shows("line of 2, possible")
		p.down[0] = false
		p.pass(24)
		p.shows("1 silent")
	}},
	{"two neighbours open late", "", func(p *province) {
		p.share(officestatus.Site{Feeder: "Lộ 371"}, 4, 5)
		p.fail(4, 5)
		p.pass(10)
		p.shows("power of 2, possible")
		p.alerts(false)
		clear(p.down)
		p.pass(1)
		p.shows()
	}},
	{"nothing known in common", "outage-together", func(p *province) {
		p.fail(0, 1, 2)
		p.pass(48)
		p.shows("together of 3, possible")
	}},
	{"the province's own line", "outage-province", func(p *province) {
		p.fail(0, 1, 2, 3, 4, 5, 6, 7, 8)
		p.pass(6 * 24)
		if s := p.page().Silences; len(s) != 1 || len(s[0].Communes) < 8 {
			p.t.Errorf("silences %v", s)
		}
	}},
	{"the province was down", "", func(p *province) {
		p.Now = p.Now.AddDate(0, 0, 5)
		p.pass(1)
		p.shows()
	}},
	{"a storm hides no older silence", "silent", func(p *province) {
		p.fail(0)
		p.pass(72)
		p.must(p.Announce(officestatus.Notice{Kind: "storm", FromMS: p.Now.UnixMilli(), UntilMS: p.Now.UnixMilli() + 5*dayMS, Communes: []string{code(0), code(1), code(2)}}))
		p.fail(1)
		p.pass(72)
		p.shows("notice of 1, sure", "0 silent")
		p.must(p.Withdraw("1"))
		p.shows("0 silent", "1 silent")
	}},
	{"only an unusual goodbye explains, until the next working day", "silent silent", func(p *province) {
		p.pass(16)
		for range 4 {
			p.pass(24)
			p.say(4, fleet.Beat{Bye: 1, BackupDay: 1})
		}
		p.say(0, fleet.Beat{Bye: 1, Version: "v1.0.0"}) // on Friday at 16:00
		p.fail(0, 4)
		p.pass(2*24 + 17)
		p.shows("bye of 1, sure", "4 late")
		p.pass(1)
		p.shows("0 silent", "4 late")
		p.pass(2 * 24)
		p.shows("0 silent", "4 silent")
	}},
	{"a goodbye before a week of holidays", "silent", func(p *province) {
		p.DaysOff = map[string]bool{}
		for day := 9; day <= 13; day++ {
			p.DaysOff[fmt.Sprintf("2026-11-%02d", day)] = true
		}
		p.pass(4*24 + 16)
		p.say(0, fleet.Beat{Bye: 1, Version: "v1.0.0"})
		p.fail(0)
		p.pass(9*24 + 17)
		p.shows("bye of 1, sure")
		p.pass(24)
		p.shows("0 silent")
	}},
	{"a goodbye before a week that only one office takes off", "silent", func(p *province) {
		p.Communes[0].DaysOff = map[string]bool{}
		for day := 9; day <= 13; day++ {
			p.Communes[0].DaysOff[fmt.Sprintf("2026-11-%02d", day)] = true
		}
		p.pass(4*24 + 16)
		p.say(0, fleet.Beat{Bye: 1, Version: "v1.0.0"})
		p.fail(0)
		p.pass(9*24 + 17)
		p.shows("bye of 1, sure")
		p.pass(24)
		p.shows("0 silent")
	}},
	{"a PC that isn't heard", "unheard lost", func(p *province) {
		c, pc := &p.Communes[0], crdt.Device{0, 0, 1}
		c.Machines = append(c.Machines, Machine{Device: pc, Role: "laptop"})
		c.Unheard = []lastseen.Machine{{Device: pc, UnheardMS: p.Now.UnixMilli()}}
		p.pass(2)
		p.shows("0 unheard")
		p.must(p.ReportLost(pc.String(), true))
		p.pass(1)
		if needs := p.page().Offices[0].Needs; len(needs) != 1 || !officestatus.LacksMachine(needs[0]) {
			p.t.Errorf("a lost machine has the needs %+v, want one that is a gap in the figures", needs)
		}
	}},
	{"a spare's last troubles", "", func(p *province) {
		spare := Machine{Device: crdt.Device{0, 0, 1}, Role: "laptop", NotInUse: true}
		spare.Troubles = fleet.Troubles{fleet.TroubleClock: 1}
		p.Communes[0].Machines = append(p.Communes[0].Machines, spare)
		p.pass(1)
		p.shows()
	}},
	{"a spare's losses", "files refused damage", func(p *province) {
		p.Communes[0].Machines = append(p.Communes[0].Machines,
			Machine{Device: crdt.Device{0, 0, 1}, Role: "laptop", NotInUse: true})
		for _, loss := range []fleet.Trouble{fleet.TroubleFiles, fleet.TroubleRefused, fleet.TroubleDamage} {
			p.Communes[0].Machines[1].Troubles = fleet.Troubles{loss: 1}
			p.pass(1)
			p.shows("0 " + string(loss))
		}
	}},
	{"a dead uplink beside a live one", "", func(p *province) {
		c := &p.Communes[0]
		c.Machines[0].Redundant = true
		c.Machines = append(c.Machines, c.Machines[0])
		c.Machines[0] = Machine{Device: crdt.Device{0, 0, 1}, Role: "box", Redundant: true}
		p.pass(48)
		p.shows()
	}},
	{"a stolen box", "missing lost", func(p *province) {
		c := &p.Communes[0]
		c.Machines = append(c.Machines, c.Machines[0])
		c.Machines[0] = Machine{Device: crdt.Device{0, 0, 1}, Role: "laptop"}
		p.pass(48)
		p.shows("0 missing")
		p.must(p.ReportLost(c.Machines[1].Device.String(), true))
		p.pass(1)
		p.shows("0 lost")
		c.Machines[1].CutMS = p.Now.UnixMilli()
		p.shows("0 replace")
	}},
	{"a clock in 1970", "clock", func(p *province) {
		p.say(0, fleet.Beat{AtMin: 5, BackupDay: 1})
		p.pass(2)
		p.shows("0 clock")
		if at := time.UnixMilli(*p.page().Offices[0].BackupMS); at.Year() != 2026 {
			p.t.Errorf("its backup is of %v", at)
		}
	}},
	{"a disk that fills", "disk", func(p *province) {
		for full := uint64(80); full <= 95; full++ {
			p.say(0, fleet.Beat{Full: full, FreeMiB: 1000 * (100 - full), BackupDay: 1})
			p.pass(24)
		}
		if days := p.page().Offices[0].Needs[0].Days; days == nil || *days != 5 {
			p.t.Error("it isn't said to be full in 5 days")
		}
	}},
	{"a version that breaks two offices", "version version", func(p *province) {
		for i := range 3 {
			p.say(i, fleet.Beat{Version: "v1.1.0"})
		}
		p.fail(0, 1)
		p.pass(48)
		p.shows("0 version", "1 version")
	}},
	{"always on Fridays", "silent", func(p *province) {
		p.fail(6)
		p.pass(4*24 + 10)
		p.shows()
		p.pass(1)
		p.shows("6 late")
		p.pass(40 * 24)
		p.shows("6 silent")
	}},
	{"a quiet month with holidays", "", func(p *province) {
		p.DaysOff = map[string]bool{"2026-11-12": true, "2026-11-13": true, "2026-11-16": true, "2026-11-24": true}
		for range 31 * 24 {
			if clear(p.down); p.DaysOff[p.Now.Format(time.DateOnly)] {
				p.fail(4, 5, 6, 7)
			}
			p.pass(1)
			p.shows()
		}
	}},
}

// alerts checks whether Prometheus is told of an outage.
func (p *province) alerts(want bool) {
	p.t.Helper()
	token, err := p.OpenMetrics()
	p.must(err)
	text, err := p.Metrics(token)
	p.must(err)
	if got := strings.Contains(string(text), "vungxa_outage_offices{"); got != want {
		p.t.Errorf("an outage in the metrics: %v, want %v", got, want)
	}
}

func TestScenes(t *testing.T) {
	for _, scene := range scenes {
		t.Run(scene.name, func(t *testing.T) {
			p := newProvince(t, always, always, always, always, workdays, workdays, fridays, generator, market)
			p.listen()
			scene.play(p)
			p.mu.Lock()
			defer p.mu.Unlock()
			if !slices.Equal(p.sent, strings.Fields(scene.alarms)) {
				t.Errorf("alarms %q, want %q", p.sent, scene.alarms)
			}
		})
	}
}

func TestAnOfficeThatWasHeardOnlyOnce(t *testing.T) {
	newProvince(t, func(t time.Time) bool { return t.YearDay() == 270 && t.Hour() == 9 }).shows("0 silent")
}

func TestATableOfRegions(t *testing.T) {
	p := newProvince(t, always, always)
	const head = "DANH SÁCH;;;;;\nMã xã;Xã;Khu vực;Từ ngày;Đến ngày;Đường điện\n"
	done, err := p.ImportSites([]byte(head + "90000;;III;4/6/2021;31/12/2026;Lộ 371\n90000;;KV II;1/1/2027;;\n;mau 1;1;;;lộ 371\n4;;I;;;\n"))
	if err != nil || done != (officestatus.SitesImported{Taken: 3, Elsewhere: 1}) {
		t.Fatal(done, err)
	}
	for _, bad := range []string{"90001;;IV;;;", "77777;;I;;;", "90001;;I;31/2/2026;;", "90001;;;;;" + strings.Repeat("x", 61)} {
		if _, err := p.ImportSites([]byte(head + "90001;;II;;;\n" + bad + "\n")); node.CodeOf(err) != node.Invalid || !strings.Contains(err.Error(), " 4:") {
			t.Errorf("%s: %v", bad, err)
		}
	}
	if all := p.page().Offices; all[0].Site.Region != 3 || all[1].Site != (officestatus.Site{Region: 1, Feeder: "Lộ 371"}) {
		t.Errorf("%+v, %+v", all[0].Site, all[1].Site)
	}
	_, err = p.ImportSites([]byte(head + "90000;;III;;;Lộ 372\n"))
	p.must(err)
	if p.Now = p.Now.AddDate(0, 2, 0); p.page().Offices[0].Site.Region != 2 {
		t.Error("the next period hasn't begun")
	}
}

func TestMetricsNeedTheToken(t *testing.T) {
	p := newProvince(t, always)
	refused := func(token string) {
		t.Helper()
		if _, err := p.Metrics(token); node.CodeOf(err) != node.Unauthenticated {
			t.Errorf("with the token %q: %v", token, err)
		}
	}
	refused("")
	token, err := p.OpenMetrics()
	p.must(err)
	refused(token + "0")
	if text, err := p.Metrics(token); err != nil || !strings.Contains(string(text), `vungxa_offices{state="well"} 1`) {
		t.Errorf("%s, %v", text, err)
	}
	p.must(p.CloseMetrics())
	refused(token)
}
