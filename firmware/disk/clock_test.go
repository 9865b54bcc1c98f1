//go:build linux && ondemand

package disk_test

import (
	"encoding/json"
	"testing"
	"time"
)

const (
	clockLayout = "02/01/2006 15:04"
	// clockSlack allows for the menu's whole minutes, and for a slow machine.
	clockSlack = 2 * time.Minute
)

var vietnam = time.FixedZone("", 7*60*60)

// The box takes a small step from the province, and any step away from a time before its build. Other steps need a
// person, on the page or in the menu.
func keepsItsTime(t *testing.T) {
	const year = 365 * 24 * time.Hour
	runNode(t, "province")
	runNode(t, "laptop")
	// The second time is after the date of a development build, so it also shows that the program has its own.
	for _, hardware := range []time.Time{time.Now().Add(4 * time.Minute), time.Date(2025, 2, 1, 0, 0, 0, 0, time.UTC)} {
		m := startAt(t, hardware, at("box.img"))
		m.setsClocks(0)
		wantClock(t, visitBox(t), 0, "")
		m.kill()
	}

	m := startAt(t, time.Now().Add(year), at("box.img"))
	m.expect("Văn phòng đang chạy")
	p := visitBox(t)
	eventually(t, "the province's time", func() bool { return clockOf(p).Peer.Name != "" })
	wantClock(t, p, year, "long_downtime")
	p.post("node/clock", map[string]any{"time_ms": time.Now().UnixMilli()})
	m.setsClocks(0)
	wantClock(t, p, 0, "")

	m.typeIn("8")
	m.answer("Ngày giờ", "1/1/2009 08:00")
	m.expect("không thể là ngày đó")
	for _, ahead := range []time.Duration{30 * time.Minute, 0} {
		m.answer(menu, "8")
		m.answer("Ngày giờ", time.Now().Add(ahead).In(vietnam).Format(clockLayout))
		m.setsClocks(ahead)
		wantClock(t, visitBox(t), ahead, "")
	}
	m.kill()
}

// setsClocks waits until the box has set its system's clock and its hardware clock, so far ahead of the real time.
func (m *machine) setsClocks(ahead time.Duration) {
	m.t.Helper()
	m.expect("Đồng hồ đã được đặt")
	m.do("qom-get", `{"path": "/machine", "property": "rtc-time"}`)
	check(m.control.SetReadDeadline(time.Now().Add(time.Minute)))
	var answer struct{ Return map[string]int }
	for len(answer.Return) == 0 {
		check(m.events.Decode(&answer))
	}
	tm := answer.Return
	hardware := time.Date(1900+tm["tm_year"], time.Month(1+tm["tm_mon"]), tm["tm_mday"],
		tm["tm_hour"], tm["tm_min"], tm["tm_sec"], 0, time.UTC)
	if (time.Until(hardware) - ahead).Abs() > clockSlack {
		m.t.Fatalf("the hardware clock is %v ahead; want %v", time.Until(hardware), ahead)
	}
}

type clockState struct {
	NowMS    int64 `json:"now_ms"`
	SystemMS int64 `json:"system_ms"`
	Doubt    string
	Peer     struct{ Name string }
}

func clockOf(p *page) (s clockState) {
	check(json.Unmarshal([]byte(p.get("node/clock")), &s))
	return s
}

// wantClock checks how far the system's clock is ahead, and that the node goes by it unless it has a doubt.
func wantClock(t *testing.T, p *page, ahead time.Duration, doubt string) {
	t.Helper()
	s := clockOf(p)
	wrongBy := time.Until(time.UnixMilli(s.SystemMS)) - ahead
	if wrongBy.Abs() > clockSlack || s.Doubt != doubt || doubt == "" && s.NowMS != s.SystemMS {
		t.Fatalf("the box has %+v; want its clock %v ahead, and the doubt %q", s, ahead, doubt)
	}
}
