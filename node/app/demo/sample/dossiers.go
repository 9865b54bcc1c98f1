package sample

import (
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/records/schema"
)

// procedure describes an administrative procedure in the sample. term is in working days; 0 means the same day, or the
// next one after 15:00 (Luật Hộ tịch 2014 art. 5.3 for civil status). The other terms are made up.
type procedure struct {
	code   string
	weight float64
	term   int
	online float64 // share handed in online
	papers []string
}

var procedures = []procedure{
	{"2.000815", 46, 0, 0.10, []string{"Bản chính giấy tờ cần chứng thực"}},
	{"2.000635", 14, 0, 0.60, []string{"Tờ khai cấp bản sao trích lục hộ tịch"}},
	{"1.001193", 12, 0, 0.55, []string{"Tờ khai đăng ký khai sinh", "Giấy chứng sinh"}},
	{"1.004222", 9, 7, 0.65, []string{"Tờ khai thay đổi thông tin cư trú"}},
	{"1.004194", 9, 3, 0.65, []string{"Tờ khai thay đổi thông tin cư trú"}},
	{"1.000894", 6, 5, 0.25, []string{"Tờ khai đăng ký kết hôn"}},
	{"1.000656", 4, 0, 0.30, []string{"Tờ khai đăng ký khai tử", "Giấy báo tử"}},
}

// termText is the term as a dossier keeps it.
func (p procedure) termText() string {
	term := deadline.Term{Unit: deadline.SameDay, CutOff: 15 * 60}
	if p.term > 0 {
		term = deadline.Term{Amount: p.term, Unit: deadline.WorkingDays}
	}
	return term.Text().VI
}

var procedureWeights = func() (w []float64) {
	for _, p := range procedures {
		w = append(w, p.weight)
	}
	return w
}()

// reasons lists, by status, why a dossier is refused, returned, withdrawn or stopped.
var reasons = map[string][]string{
	"3": {"Không thuộc thẩm quyền giải quyết của xã", "Hồ sơ nộp trùng"},
	"5": {"Thiếu bản chính để đối chiếu", "Tờ khai chưa có chữ ký", "Ảnh chụp giấy tờ không đọc được"},
	"7": {"Người dân đã làm thủ tục ở nơi khác", "Người dân không còn nhu cầu"},
	"8": {"Chờ kết quả xác minh của nơi cư trú cũ"},
}

// dossier generates one dossier with its progress up to now.
func (m *maker) dossier(names *schema.CodeList) Record {
	p := procedures[m.weighted(procedureWeights)]
	received := m.receipt()
	at := m.hours.at(received)
	v := map[string]any{
		"MaTTHC": p.code, "ChuHoSo": m.person(), "LoaiDoiTuong": []string{"0", "1", "2"}[m.weighted([]float64{94, 3, 3})],
		"SoDienThoai": m.telephone(), "DiaChi": m.address(), "GiayToDaNhan": p.papers,
	}
	if name, ok := names.Item(p.code); ok {
		v["TenTTHC"] = name.Label.VI
	}
	handedIn := m.handIn(v, p, at)
	if v["KenhThucHien"] == "2" || m.hours.reached-received > dayMinutes { // it came from the national portal, or was typed in there since
		v["MaTrenCong"] = m.officialCode(at)
	}
	switch recent := m.hours.reached-received < dayMinutes/2; {
	case recent && v["KenhThucHien"] == "2" && m.chance(0.7): // not looked at yet
		v["TrangThaiHoSo"] = "1"
		return m.record("dossiers", v, handedIn)
	case m.chance(0.02):
		v["TrangThaiHoSo"], v["LyDo"] = "3", among(m, reasons["3"])
		v["NgayTiepNhan"], v["NgayKetThucXuLy"] = at.UnixMilli(), at.UnixMilli()
		return m.record("dossiers", v, at)
	}
	v["NgayTiepNhan"] = at.UnixMilli()
	return m.record("dossiers", v, append(m.process(v, p, received), at)...)
}

// officialCode makes up the national portal's code of a dossier.
func (m *maker) officialCode(received time.Time) string {
	m.official++
	return fmt.Sprintf("Z99.99-%s-%04d", received.Format("060102"), m.official)
}

// handIn draws the channel and when the dossier was handed in: at the desk some
// minutes before, online at any hour.
func (m *maker) handIn(v map[string]any, p procedure, received time.Time) time.Time {
	minutes := 2 + m.IntN(25)
	v["KenhThucHien"] = "1"
	switch x := m.Float64(); {
	case x < p.online:
		v["KenhThucHien"] = "2"
		minutes = 20 + m.IntN(20*60)
	case x < p.online+0.04:
		v["KenhThucHien"] = "3"
	}
	at := received.Add(-time.Duration(minutes) * time.Minute)
	v["NgayNop"] = at.UnixMilli()
	return at
}

// process sets a received dossier's due date and status, and when it was finished and handed over, if that is before
// now. It returns the times of the events after the receipt.
func (m *maker) process(v map[string]any, p procedure, received tick) []time.Time {
	const cutOff = dayMinutes - 2*60 // 15:00
	term := p.term
	if term == 0 && int(received)%dayMinutes >= cutOff {
		term = 1
	}
	dueTick, promised := m.hours.closing(received, term)
	v["NgayHenTra"], v["ThoiHan"] = promised.UnixMilli(), p.termText()
	finished, ends := m.finish(received, dueTick)
	switch {
	case !ends && m.chance(0.8):
		return m.wait(v, received, dueTick)
	case !ends || !m.been(finished):
		m.open(v, received)
		return nil
	}
	at := m.hours.at(finished)
	if x := m.Float64(); x < 0.02 { // withdrawn, or stopped for a reason
		status := "7"
		if x < 0.008 {
			status = "8"
		}
		v["TrangThaiHoSo"], v["LyDo"], v["NgayKetThucXuLy"] = status, among(m, reasons[status]), at.UnixMilli()
		return []time.Time{at}
	}
	return m.handOver(v, p, finished)
}

// finish picks when a dossier is finished: mostly before it is due, sometimes late, and rarely never.
func (m *maker) finish(received, due tick) (at tick, ends bool) {
	switch never, late := m.fate(0.015, due); {
	case never:
		return 0, false
	case late:
		return m.later(due, 1.5*dayMinutes), true
	}
	u := m.Float64()
	return received + 5 + tick(u*u*float64(max(due-received-6, 1))), true
}

// wait leaves a dossier waiting for missing papers.
func (m *maker) wait(v map[string]any, received, due tick) []time.Time {
	asked := received + tick(m.Float64()*float64(min(due, m.hours.reached)-received))
	at := m.hours.at(asked)
	v["TrangThaiHoSo"], v["LyDo"], v["NgayYeuCauBoSung"] = "5", among(m, reasons["5"]), at.UnixMilli()
	v["GiayToConThieu"] = []string{among(m, v["GiayToDaNhan"].([]string))}
	return []time.Time{at}
}

// open sets the status of a dossier that is being worked on.
func (m *maker) open(v map[string]any, received tick) {
	fresh := m.hours.reached-received < 90
	switch x := m.Float64(); {
	case fresh:
		v["TrangThaiHoSo"] = "2"
	case x < 0.06:
		v["TrangThaiHoSo"] = "6"
	default:
		v["TrangThaiHoSo"] = "4"
	}
}

// handOver finishes a dossier. Copies are collected at once, and other results some days later or never. A few records
// get a date but not the matching status, as happens in real offices.
func (m *maker) handOver(v map[string]any, p procedure, finished tick) []time.Time {
	at := m.hours.at(finished)
	v["TrangThaiHoSo"], v["NgayKetThucXuLy"] = "9", at.UnixMilli()
	if m.chance(0.004) {
		v["TrangThaiHoSo"] = "4"
		return []time.Time{at}
	}
	wait := 1.5 * dayMinutes
	if p.term == 0 {
		wait = 20
	}
	fetched := m.later(finished, wait)
	if m.chance(0.03) || !m.been(fetched) {
		return []time.Time{at}
	}
	v["TrangThaiHoSo"], v["NgayTra"] = "10", m.hours.at(fetched).UnixMilli()
	return []time.Time{m.hours.at(fetched)}
}
