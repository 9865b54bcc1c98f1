package sample

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/overview"
)

// landBacklog generates a change for leaders to find. Land dossiers were always punctual, but those that fell due in
// the period of the first page's findings are all still open.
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
		at := m.hours.at(received)
		_, promised := m.hours.closing(received, land.term)
		v := map[string]any{
			"MaTTHC": land.code, "TenTTHC": "Đính chính Giấy chứng nhận đã cấp lần đầu có sai sót",
			"ChuHoSo": m.person(), "LoaiDoiTuong": "0", "SoDienThoai": m.telephone(), "DiaChi": m.address(),
			"NgayTiepNhan": at.UnixMilli(), "NgayHenTra": promised.UnixMilli(), "ThoiHan": land.termText(),
			"MaTrenCong": m.officialCode(at), "TrangThaiHoSo": "4",
		}
		moments := []time.Time{m.handIn(v, land, at), at}
		if i < punctual {
			moments = m.handOver(v, land, received+5*dayMinutes)
		}
		records = append(records, m.record("dossiers", v, moments...))
	}
	return records
}
