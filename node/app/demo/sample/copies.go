package sample

import (
	"time"

	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// copyDays limits certified copies to the last working days, since there are about forty a day.
const copyDays = 10

// paper is a kind of document that people have copied, with its number of pages.
type paper struct {
	name   string
	weight float64
	pages  int
}

var papersToCopy = []paper{
	{"Căn cước", 30, 2}, {"Giấy khai sinh", 16, 1}, {"Giấy chứng nhận quyền sử dụng đất", 12, 4}, {"Bằng tốt nghiệp trung học phổ thông", 9, 1},
	{"Học bạ", 8, 12}, {"Giấy chứng nhận kết hôn", 7, 1}, {"Sổ hộ khẩu", 5, 8}, {"Giấy phép lái xe", 5, 2}, {"Bằng tốt nghiệp đại học", 4, 1}, {"Hợp đồng", 4, 6},
}

var paperWeights = func() (w []float64) {
	for _, p := range papersToCopy {
		w = append(w, p.weight)
	}
	return w
}()

// copies generates one entry of the register of certified copies, at the pack's fees.
func (m *maker) copies(fees map[string]any) Record {
	received := m.receipt()
	for m.hours.reached-received > copyDays*dayMinutes {
		received = m.receipt()
	}
	at := m.hours.at(received)
	p := papersToCopy[m.weighted(paperWeights)]
	n := 1 + m.weighted([]float64{4, 3, 2, 1, 1})
	first := fields.Number("TrangDau").Get(fees)
	more := fields.Number("TrangSau").Get(fees)
	v := map[string]any{
		"NgayChungThuc": at.UnixMilli(), "NguoiYeuCau": m.person(), "GiayTo": p.name, "SoTrang": int64(p.pages), "SoBan": int64(n),
		"Phi": int64(n) * (first*int64(min(p.pages, 2)) + more*int64(max(p.pages-2, 0))), "NguoiThu": onDuty(at),
	}
	if m.hours.now.Sub(at) > time.Hour { // the signer comes by once an hour
		v["NguoiKy"] = "Hoàng Văn Thịnh, Phó Chủ tịch"
	}
	return m.record("copies", v, at)
}

// feesOf returns the pack's default fees for copies, or nil if it has none.
func feesOf(pack *schema.Pack) map[string]any {
	if c, ok := pack.Collection("copy_fees"); ok && len(c.Defaults) > 0 {
		return c.Defaults[0]
	}
	return nil
}
