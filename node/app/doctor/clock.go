package doctor

import (
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/trouble"
)

// clockTolerance is far more than a slow connection adds to a reading.
const clockTolerance = 5 * time.Minute

// clockReading says how far this machine's clock is ahead of another.
type clockReading struct {
	device, name string
	ahead        time.Duration
}

func (r clockReading) differs() bool { return r.ahead.Abs() > clockTolerance }

func adviseOnClock(c HealthCheck) []HealthCheck {
	return []HealthCheck{c.adviseAs(trouble.Of(trouble.ClockEarly))}
}

// checkDoubt reports that the node waits for a person's word on the time.
func (s *Service) checkDoubt() []HealthCheck {
	if s.cfg.Clock == nil {
		return nil
	}
	status := s.cfg.Clock()
	if status.Doubt == "" {
		return nil
	}
	found := troubled(trouble.Clock, "Đồng hồ chỉ %s, chưa chắc đúng. Vùng Xa tạm tính là %s.",
		"The clock says %s, which is in doubt. Meanwhile Vùng Xa takes it to be %s.",
		moment(status.System), moment(status.Now))
	if peer := status.Peer; peer != nil && !status.Held() {
		found = compareClock(status.Now, clockReading{name: peer.Name, ahead: status.Now.Sub(peer.Time)})[0]
	}
	return []HealthCheck{found.adviseAs(trouble.Of(trouble.Clock))}
}

// checkSystemClock points out what is wrong with the system's clock although the node's time may be right.
func (s *Service) checkSystemClock() (found []HealthCheck) {
	if s.cfg.Clock != nil {
		if status := s.cfg.Clock(); status.Doubt == "" && status.Now.Sub(status.System).Abs() > clockTolerance {
			found = append(found, troubled(trouble.SystemClock, "Đồng hồ của máy chỉ %s. Vùng Xa dùng giờ đã sửa: %s.",
				"The system's clock says %s. Vùng Xa uses the corrected time, %s.",
				moment(status.System), moment(status.Now)))
		}
	}
	return found
}

func (s *Service) checkZone() (found []HealthCheck) {
	if s.cfg.Zone == nil {
		return found
	}
	const layout = "-07:00"
	if zone := s.cfg.Now().In(s.cfg.Zone).Format(layout); zone != s.cfg.Now().In(deadline.Vietnam).Format(layout) {
		found = append(found, check("clock", Note, "Máy đặt múi giờ UTC%s, không phải của Việt Nam.",
			"The machine's time zone is UTC%s, and not Vietnam's.", zone).advise(
			"Trước khi chỉnh đồng hồ bằng tay, hãy chọn múi giờ UTC+07:00; nếu không, giờ sẽ lệch nhiều tiếng.",
			"Choose UTC+07:00 before you set the clock by hand, or the time will be wrong by hours."))
	}
	return found
}

// checkClockAlone finds a clock that is in doubt, or earlier than something that has already happened.
func (s *Service) checkClockAlone(d *Diagnosis) []HealthCheck {
	if doubt := s.checkDoubt(); doubt != nil {
		return doubt
	}
	latestMS := max(clock.Built().UnixMilli(), d.BackupMS)
	for _, p := range d.Peers {
		latestMS = max(latestMS, p.LastContactMS)
	}
	now := time.UnixMilli(d.NowMS)
	if time.UnixMilli(latestMS).Sub(now) <= clockTolerance {
		return nil
	}
	return []HealthCheck{troubled(trouble.ClockEarly, "Đồng hồ chỉ %s, sớm hơn những việc đã xảy ra.",
		"The clock says %s, which is before things that have already happened.", moment(now))}
}

// checkClock compares this machine's clock with the best that the survey has found: that of the server above, or else
// those of its other peers, or else that of the web server in front of the province.
func (s *Service) checkClock(d *Diagnosis, seen survey) []HealthCheck {
	if s.checkDoubt() != nil { // The local checks have said so.
		return nil
	}
	readings := seen.clocks
	if d.IsServer() && len(readings) > 0 {
		return checkOfficesClocks(readings)
	}
	for _, p := range seen.probes {
		if !p.ServerTime.IsZero() {
			readings = append(readings, clockReading{name: p.Address, ahead: p.ended.Sub(p.ServerTime)})
		}
	}
	if len(readings) == 0 {
		if s.checkClockAlone(d) != nil {
			return nil
		}
		return []HealthCheck{check("clock", Note, "Đồng hồ chỉ %s. Không có máy nào để so; hãy tự xem có đúng không.",
			"The clock says %s. No other machine can be asked, so check it yourself.", moment(time.UnixMilli(d.NowMS)))}
	}
	ofServer := slices.IndexFunc(readings, func(r clockReading) bool {
		return slices.ContainsFunc(d.Peers, func(p PeerStatus) bool { return p.Device == r.device && p.IsServer() })
	})
	return compareClock(time.UnixMilli(d.NowMS), readings[max(ofServer, 0)])
}

func compareClock(now time.Time, other clockReading) []HealthCheck {
	if !other.differs() {
		return []HealthCheck{check("clock", OK, "Đồng hồ khớp với %s.", "The clock agrees with %s.", other.name)}
	}
	direction := node.Text{VI: "nhanh", EN: "ahead of"}
	if other.ahead < 0 {
		direction = node.Text{VI: "chậm", EN: "behind"}
	}
	return adviseOnClock(troubled(trouble.Clock,
		"Đồng hồ máy này %[2]s %[1]s so với %[3]s: ở đây là %[4]s, ở đó là %[5]s.",
		"This machine's clock is %[1]s %[2]s %[3]s: it is %[4]s here, and %[5]s there.",
		span(other.ahead), impersonal(direction), other.name, moment(now), moment(now.Add(-other.ahead))))
}

// checkOfficesClocks names the machines that differ from a server which doesn't doubt its own clock.
func checkOfficesClocks(readings []clockReading) []HealthCheck {
	var names []string
	for _, r := range readings {
		if r.differs() {
			names = append(names, fmt.Sprint(r.name, " (", signed(-r.ahead), ")"))
		}
	}
	if len(names) == 0 {
		return []HealthCheck{check("clock", OK, "Đồng hồ khớp với cả %d máy đã trả lời.",
			"The clock agrees with all machines that have answered (%d).", len(readings))}
	}
	return adviseOnClock(check("clock", Warning, "Đồng hồ của các máy sau lệch so với máy này: %s.",
		"These machines' clocks differ from this one's: %s.", someOf(names)))
}

// signed writes a difference as hours and minutes, the same in both languages.
func signed(d time.Duration) string {
	sign, minutes := "+", int(d.Abs().Round(time.Minute).Minutes())
	if d < 0 {
		sign = "-"
	}
	return fmt.Sprintf("%s%dh%02d", sign, minutes/60, minutes%60)
}

// adviseBox replaces the advice about the clock on the box's image, which has no time service, time zone or shell.
func (s *Service) adviseBox(d *Diagnosis) {
	for i, c := range d.Checks {
		if s.cfg.IsBoxImage && c.ID == "clock" && c.Advice != nil {
			d.Checks[i] = c.advise(
				"Nếu giờ của hộp sai, hãy sửa trên trang của hộp, hoặc chọn số 8 ở màn hình của hộp. "+
					"Hộp chỉ tự chỉnh theo tỉnh khi lệch không quá 5 phút. Nếu cứ mất điện là lại sai, hãy thay pin đồng hồ.",
				"If the box is wrong, correct the time on its page, or choose 8 in the box's menu. It follows the province "+
					"only within five minutes. If it is wrong again after each power cut, replace the clock's battery.")
		}
	}
}
