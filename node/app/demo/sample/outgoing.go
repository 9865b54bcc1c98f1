package sample

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/fields"
)

// outgoing adds a document at each stage: three that were issued, one that waits for the chairman, and a draft.
func (o *office) outgoing() {
	chairman := o.records[slices.IndexFunc(o.records, func(r Record) bool { return r.Values["TenDangNhap"] == Chairman })]
	add := func(daysAgo int, status string, unit department, values map[string]any) {
		at := o.hours.reached - tick(daysAgo*dayMinutes) - 30
		maps.Copy(values, map[string]any{
			"NguoiKy": chairman.Values["HoTen"], "ChucVu": "Chủ tịch", "QuyenHan": "TM.", "ThayCho": "Ủy ban nhân dân",
			"BoPhan": unit.name, "NguoiSoan": unit.head, "SoanLuc": o.ms(at), "TrangThai": status,
		})
		if day := o.hours.at(at).Format(time.DateOnly); status == "issued" {
			values["NgayBanHanh"], values["NgayChuyen"], values["SoBan"], values["NoiLuu"] = day, day, int64(5), "Văn thư"
		}
		o.add("outgoing", values, at)
	}
	add(12, "issued", chancery, map[string]any{
		"Loai": "TB", "KyHieu": "TB-UBND", "TrichYeu": "Lịch tiếp công dân của Chủ tịch Ủy ban nhân dân xã",
		"NoiNhan": []string{"Thường trực Đảng ủy xã", "Trưởng các thôn"},
		"NoiDung": "Chủ tịch Ủy ban nhân dân xã tiếp công dân vào sáng thứ Năm hằng tuần, tại trụ sở xã.",
	})
	add(8, "issued", economy, map[string]any{
		"Loai": "QĐ", "KyHieu": "QĐ-UBND", "TrichYeu": "Thành lập tổ kiểm tra các điểm có nguy cơ sạt lở",
		"NoiNhan": []string{economy.name, "Trưởng các thôn"},
		"CanCu":   []string{"Luật Tổ chức chính quyền địa phương", "Theo đề nghị của Trưởng phòng Kinh tế"},
		"NoiDung": "Thành lập tổ kiểm tra do Trưởng phòng Kinh tế làm tổ trưởng.\nQuyết định có hiệu lực từ ngày ký.",
	})
	reply := map[string]any{
		"Loai": "CV", "KyHieu": "UBND-VP", "TrichYeu": "Cử cán bộ dự tập huấn hộ tịch, chứng thực",
		"KinhGui": []string{"Sở Tư pháp"}, "NoiDung": "Ủy ban nhân dân xã cử hai công chức dự lớp tập huấn của Sở.",
	}
	if i := slices.IndexFunc(o.records, func(r Record) bool { return r.Values["CoQuan"] == "Sở Tư pháp" }); i >= 0 {
		reply["TuVanBan"] = crdt.RefByKey(o.scope, "documents", o.records[i].Key).ID().String()
	}
	add(2, "issued", chancery, reply)
	add(1, "submitted", economy, map[string]any{
		"Loai": "TTr", "KyHieu": "TTr-UBND", "TrichYeu": "Đề nghị hỗ trợ kinh phí sửa mương dẫn nước",
		"KinhGui": []string{"Sở Tài chính"},
		"NoiDung": "Mưa lớn làm hỏng 120 m mương dẫn nước. Chi phí sửa chữa vượt quá khả năng của ngân sách xã.",
	})
	add(0, "draft", society, map[string]any{
		"Loai": "GM", "KyHieu": "GM-UBND", "TrichYeu": "Họp bình xét hộ nghèo, hộ cận nghèo",
		"KinhGui": []string{"Trưởng các thôn"},
	})
}

// numberConsecutively gives incoming and issued documents their consecutive numbers, as their series' holder would.
func (o *office) numberConsecutively(zone *time.Location) {
	dayOf := func(r Record) string {
		if arrived, ok := fields.Number("NgayDen").Lookup(r.Values); ok {
			return time.UnixMilli(arrived).In(zone).Format(time.DateTime)
		}
		return fields.Text("NgayBanHanh").Get(r.Values)
	}
	numbered := slices.DeleteFunc(slices.Clone(o.records), func(r Record) bool {
		return r.Collection != "documents" && r.Collection != "outgoing" || dayOf(r) == ""
	})
	slices.SortStableFunc(numbered, func(a, b Record) int { return cmp.Compare(dayOf(a), dayOf(b)) })
	counts := map[string]int{}
	for _, r := range numbered {
		series := r.Collection + "/" + dayOf(r)[:4]
		counts[series]++
		if r.Values["DaySo"] = series; r.Collection == "documents" {
			r.Values["SoDen"] = fmt.Sprintf("%02d", counts[series])
		} else {
			r.Values["SoDi"] = fmt.Sprintf("%02d/%s", counts[series], r.Values["KyHieu"])
		}
	}
}
