package diagnostics

import (
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
)

// clockTolerance is far more than a slow connection adds to a reading.
const clockTolerance = 5 * time.Minute

// earliest is before the program's first release. An earlier time is that of a clock without a battery.
var earliest = time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)

// clockReading says how far this machine's clock is ahead of another.
type clockReading struct {
	device, name string
	ahead        time.Duration
}

func (r clockReading) differs() bool { return r.ahead.Abs() > clockTolerance }

func adviseOnClock(c HealthCheck) []HealthCheck {
	return []HealthCheck{c.advise(
		"Hãy sửa ngày, giờ và múi giờ ở máy bị sai, và bật tự đặt giờ. "+
			"Nếu cứ tắt máy là lại sai, hãy thay pin đồng hồ. Đồng hồ sai làm sai hạn xử lý và thứ tự các lần lưu.",
		"Correct the date, time and time zone on the machine that is wrong, and switch on automatic time. If it is "+
			"wrong again after each start, replace the clock's battery. "+
			"A wrong clock falsifies due dates and the order of saves.")}
}

// checkClockAlone finds a clock that is earlier than something that has already happened.
func (s *Service) checkClockAlone(d *Diagnosis) []HealthCheck {
	latestMS := max(earliest.UnixMilli(), d.BackupMS)
	for _, p := range d.Peers {
		latestMS = max(latestMS, p.LastContactMS)
	}
	now := time.UnixMilli(d.NowMS)
	if time.UnixMilli(latestMS).Sub(now) <= clockTolerance {
		return nil
	}
	return adviseOnClock(check("clock", Warning, "Đồng hồ chỉ %s, sớm hơn những việc đã xảy ra.",
		"The clock says %s, which is before things that have already happened.", moment(now)))
}

// checkClock compares this machine's clock with the best that the survey has found: that of the server above, or else
// those of its other peers, or else that of the web server in front of the province.
func (s *Service) checkClock(d *Diagnosis, seen survey) []HealthCheck {
	readings := seen.clocks
	if d.IsServer() && len(readings) > 0 {
		return checkServersClock(d, readings)
	}
	for _, p := range seen.probes {
		if !p.ServerTime.IsZero() {
			readings = append(readings, clockReading{name: p.Address, ahead: p.ended.Sub(p.ServerTime)})
		}
	}
	if len(readings) == 0 {
		if alone := s.checkClockAlone(d); alone != nil {
			return alone
		}
		return []HealthCheck{check("clock", Note, "Đồng hồ chỉ %s. Không có máy nào để so; hãy tự xem có đúng không.",
			"The clock says %s. No other machine can be asked, so check it yourself.", moment(time.UnixMilli(d.NowMS)))}
	}
	ofServer := slices.IndexFunc(readings, func(r clockReading) bool {
		return slices.ContainsFunc(d.Peers, func(p PeerStatus) bool { return p.Device == r.device && p.IsServer() })
	})
	return compareClock(d, readings[max(ofServer, 0)])
}

func compareClock(d *Diagnosis, other clockReading) []HealthCheck {
	if !other.differs() {
		return []HealthCheck{check("clock", OK, "Đồng hồ khớp với %s.", "The clock agrees with %s.", other.name)}
	}
	direction, now := node.Text{VI: "nhanh", EN: "ahead of"}, time.UnixMilli(d.NowMS)
	if other.ahead < 0 {
		direction = node.Text{VI: "chậm", EN: "behind"}
	}
	return adviseOnClock(check("clock", Failed,
		"Đồng hồ máy này %[2]s %[1]s so với %[3]s: ở đây là %[4]s, ở đó là %[5]s.",
		"This machine's clock is %[1]s %[2]s %[3]s: it is %[4]s here, and %[5]s there.",
		span(other.ahead), direction, other.name, moment(now), moment(now.Add(-other.ahead))))
}

// checkServersClock blames the server only if several machines, and most of those that have answered, disagree with it.
func checkServersClock(d *Diagnosis, readings []clockReading) []HealthCheck {
	var wrong []clockReading
	var names []string
	for _, r := range readings {
		if r.differs() {
			wrong, names = append(wrong, r), append(names, fmt.Sprint(r.name, " (", signed(-r.ahead), ")"))
		}
	}
	switch {
	case len(wrong) == 0:
		return []HealthCheck{check("clock", OK, "Đồng hồ khớp với cả %d máy đã trả lời.",
			"The clock agrees with all machines that have answered (%d).", len(readings))}
	case len(wrong) > 1 && 2*len(wrong) > len(readings):
		return compareClock(d, wrong[0])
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
