package sample

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/overview"
)

// landBacklog generates a change for leaders to find. Land dossiers were always punctual, but those that fell due in
// the period of the first page's findings are all still open. Each has been promised for a later day, so the counter
// doesn't list it as overdue, while the figures count from its first deadline.
func (m *maker) landBacklog() (records []Record) {
	const punctual, stuck, dueDays = 24, 24, 4
	land, now := procedure{code: "1.012796", term: 8}, m.hours.now
	start := overview.FindingsPeriod(tally.DayOf(now)).From.Start(now.Location())
	first := slices.IndexFunc(m.hours.days, func(day time.Time) bool { return !day.Before(start) }) - land.term
	for i := range punctual + stuck {
		day := first + i%dueDays
		if i < punctual {
			day = i * first / punctual
		}
		received := tick(day*dayMinutes + m.IntN(dayMinutes))
		v := m.inProgress(land, "Đính chính Giấy chứng nhận đã cấp lần đầu có sai sót", received)
		var moments []time.Time
		if i < punctual {
			moments = m.handOver(v, land, received+5*dayMinutes)
		} else {
			missed, _ := m.hours.closing(received, land.term)
			_, promised := m.hours.closing(m.hours.reached, 5+i%8)
			v["HenTraLanDau"], v["NgayHenTra"] = v["NgayHenTra"], promised.UnixMilli()
			v["LyDo"] = "Chờ kết quả đo đạc lại thửa đất"
			moments = []time.Time{m.hours.at(min(missed, m.hours.reached))}
		}
		records = append(records, m.record("dossiers", v, moments...))
	}
	return records
}
