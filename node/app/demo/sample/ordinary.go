package sample

import (
	"sort"
	"time"

	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// endings holds, by collection, the values with which work is finished.
var endings = map[string]map[string]any{
	"dossiers":  {"TrangThaiHoSo": "10", "LyDo": nil, "NgayYeuCauBoSung": nil, "GiayToConThieu": nil},
	"petitions": {"TrangThai": "resolved", "TraLoi": "Đã kiểm tra và xử lý xong"},
	"letters":   {"TrangThai": "resolved", "TraLoi": "Đã xác minh và trả lời bằng văn bản"},
	"tasks":     {"TrangThai": "done", "KetQua": "Đã làm xong và có báo cáo"},
	"documents": {"TrangThai": "done"},
}

// finishOverdue finishes the work that chance has left open beyond its deadline, a working hour after that deadline.
// Half a year of such leftovers would fill the first page.
func (m *maker) finishOverdue(records []Record, pack *schema.Pack) {
	for i, r := range records {
		c, _ := pack.Collection(r.Collection)
		if endings[r.Collection] == nil || c.Done(r.Values) {
			continue
		}
		due, hasDue := fields.Number(c.KPI.Due).Lookup(r.Values)
		if !hasDue || due > m.hours.now.UnixMilli() {
			continue
		}
		from := time.UnixMilli(max(due, r.At.UnixMilli()))
		next := tick(sort.Search(int(m.hours.reached), func(t int) bool { return m.hours.at(tick(t)).After(from) }))
		records[i].At = m.hours.at(min(next+60, m.hours.reached))
		r.Values[c.KPI.Resolved] = records[i].At.UnixMilli()
		for name, value := range endings[r.Collection] {
			if r.Values[name] = value; value == nil {
				delete(r.Values, name)
			}
		}
		if r.Collection == "dossiers" {
			r.Values["NgayTra"] = r.Values[c.KPI.Resolved]
		}
	}
}

// deskWork generates the open dossiers of an ordinary day. Two became overdue when the office last closed, five are
// due at its next two closings, and two wait for papers.
func (m *maker) deskWork(names *schema.CodeList) (records []Record) {
	residence, stay, marriage := procedures[3], procedures[4], procedures[5]
	today := int(m.hours.reached) / dayMinutes
	if _, closes := m.hours.closing(m.hours.reached, 0); closes.Before(m.hours.now) {
		today++
	}
	for _, d := range []struct {
		procedure
		dueInDays int
		waits     bool
	}{
		{residence, -1, false}, {marriage, -1, false}, {stay, 0, false}, {marriage, 0, false}, {residence, 0, false},
		{stay, 1, false}, {marriage, 1, false}, {residence, 3, true}, {marriage, 2, true},
	} {
		received := tick((today+d.dueInDays-d.term)*dayMinutes + m.IntN(dayMinutes))
		name, _ := names.Item(d.code)
		v := m.inProgress(d.procedure, name.Label.VI, received)
		v["Thon"], v["GiayToDaNhan"] = hamletIn(v["DiaChi"]), d.papers
		moments := []time.Time{m.hours.at(received)}
		if d.waits {
			moments = m.wait(v, received, m.hours.reached)
		}
		records = append(records, m.record("dossiers", v, moments...))
	}
	return records
}

// inProgress returns the values of a dossier that is on the portal and is being worked on.
func (m *maker) inProgress(p procedure, name string, received tick) map[string]any {
	at := m.hours.at(received)
	_, promised := m.hours.closing(received, p.term)
	v := map[string]any{
		"MaTTHC": p.code, "TenTTHC": name,
		"ChuHoSo": m.person(), "LoaiDoiTuong": "0", "SoDienThoai": m.telephone(), "DiaChi": m.address(),
		"NgayTiepNhan": at.UnixMilli(), "NgayHenTra": promised.UnixMilli(), "ThoiHan": p.termText(),
		"MaTrenCong": m.officialCode(at), "TrangThaiHoSo": "4",
	}
	m.handIn(v, p, at)
	return v
}
