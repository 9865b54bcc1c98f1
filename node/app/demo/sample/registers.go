package sample

import (
	"fmt"
	"strings"
	"time"
)

// recentDays is how many working days the other registers go back.
const recentDays = 50

// matter is a text, in which @ stands for a hamlet, and the department that deals with it.
type matter struct {
	text string
	of   department
}

var concluded = []matter{
	{"Rà soát hộ nghèo, hộ cận nghèo thôn @", society}, {"Kiểm tra điểm có nguy cơ sạt lở ở thôn @", economy},
	{"Số hóa sổ hộ tịch cũ của thôn @", chancery}, {"Tiêm phòng cho đàn gia súc thôn @", economy},
	{"Vận động học sinh thôn @ trở lại lớp", society}, {"Hướng dẫn người dân thôn @ nộp hồ sơ trực tuyến", counter},
	{"Lập dự toán sửa mương dẫn nước thôn @", economy}, {"Chuẩn bị buổi tiếp xúc cử tri tại thôn @", chancery},
	{"Cấp lại thẻ bảo hiểm y tế cho người dân thôn @", society}, {"Nghiệm thu đường bê tông thôn @", economy},
	{"Niêm yết thủ tục mới tại nhà văn hóa thôn @", counter},
}

var incoming = []struct {
	issuer, kind, sign string
	matter
}{
	{"UBND tỉnh", "Công điện", "CĐ-UBND", matter{"Chủ động ứng phó thời tiết cực đoan", economy}},
	{"UBND tỉnh", "Kế hoạch", "KH-UBND", matter{"Kiểm tra cải cách hành chính tại các xã", counter}},
	{"Sở Nội vụ", "Công văn", "SNV-VP", matter{"Báo cáo số lượng, chất lượng cán bộ cấp xã", chancery}},
	{"Sở Tài chính", "Công văn", "STC-NS", matter{"Đôn đốc giải ngân vốn đầu tư công", economy}},
	{"Sở Y tế", "Kế hoạch", "KH-SYT", matter{"Khám sức khỏe cho người cao tuổi", society}},
	{"Sở Tư pháp", "Thông báo", "TB-STP", matter{"Cử cán bộ dự tập huấn hộ tịch, chứng thực", chancery}},
	{"Sở Giáo dục và Đào tạo", "Công văn", "SGDĐT-VP", matter{"Lập danh sách học sinh bán trú được hỗ trợ gạo", society}},
}

var written = []struct {
	kind string
	matter
}{
	{"request", matter{"Đề nghị hòa giải tranh chấp đất nương ở thôn @", economy}},
	{"complaint", matter{"Khiếu nại mức bồi thường khi mở đường qua thôn @", economy}},
	{"request", matter{"Đề nghị hỗ trợ sửa nhà bị tốc mái ở thôn @", society}},
	{"complaint", matter{"Khiếu nại kết quả bình xét hộ nghèo thôn @", society}},
	{"denunciation", matter{"Tố cáo việc thu tiền ngoài quy định ở thôn @", chancery}},
}

func (o *office) ms(t tick) int64 { return o.hours.at(t).UnixMilli() }

// recent returns ticks of the last weeks, about so many working days apart.
func (o *office) recent(days float64) (all []tick) {
	for t := o.hours.reached - tick(o.IntN(90)); t > o.hours.reached-recentDays*dayMinutes; t -= tick(days * dayMinutes * (0.5 + o.Float64())) {
		all = append(all, t)
	}
	return all
}

// meetings generates the weekly Monday morning meetings and their conclusions, most of which become a task at once.
func (o *office) meetings() {
	today := int(o.hours.reached) / dayMinutes
	for day := today - recentDays; day <= today; day++ {
		at, date := tick(day*dayMinutes+120), o.hours.days[day]
		if date.Weekday() != time.Monday || !o.been(at) {
			continue
		}
		_, week := date.ISOWeek()
		meeting := o.add("meetings", map[string]any{
			"Ten": fmt.Sprintf("Giao ban UBND xã tuần %d", week), "Ngay": date.Format(time.DateOnly), "DiaDiem": "Phòng họp UBND xã",
			"ChuTri": Chairman, "ThuKy": Chief, "PhoiHop": []string{economy.head, society.head},
			"Gio": "7 giờ 30", "BienBan": "Các bộ phận báo cáo công việc tuần qua và đề xuất việc tuần này.",
		}, at)
		for i, k := range o.Perm(len(concluded))[:3+o.IntN(3)] {
			m, hamlet, days := concluded[k], among(o.maker, hamlets), 4+o.IntN(14)
			text := strings.ReplaceAll(m.text, "@", hamlet)
			_, due := o.hours.closing(at, days)
			id := o.add("conclusions", map[string]any{
				"CuocHop": meeting, "ThuTu": int64(i + 1), "NoiDung": text + ", xong trước ngày " + due.Format("2/1"),
				"Ngay": date.Format(time.DateOnly), "BoPhan": m.of.name, "ChuTri": Chairman, "NguoiVaoSo": Chief,
			}, at)
			task, last := o.task(text, m.of, at, days)
			task["TuKetLuan"], task["Thon"] = id, "Thôn "+hamlet
			if parent := o.add("tasks", task, last); days > 12 && task["TrangThai"] == "doing" {
				part, last := o.task("Họp với trưởng thôn "+hamlet+" để thống nhất cách làm", m.of, at, 3)
				part["ViecCha"] = parent
				o.add("tasks", part, last)
			}
		}
	}
}

// plans adds what is planned for the coming working days. Without minutes, it has no number.
func (o *office) plans() {
	today := int(o.hours.reached) / dayMinutes
	for _, p := range []struct {
		inDays                          int
		hour, title, chair, with, place string
	}{
		{0, "14 giờ", "Tiếp công dân định kỳ", Chairman, chancery.name, "Trụ sở UBND xã"},
		{1, "8 giờ", "Kiểm tra đường liên thôn", Chairman, economy.name, "Thôn " + hamlets[0]},
		{1, "14 giờ", "Duyệt danh sách trợ cấp", society.head, society.name, "Phòng họp UBND xã"},
		{2, "8 giờ 30", "Họp trực tuyến với tỉnh", Chairman, "Các phòng", "Phòng họp UBND xã"},
		{3, "13 giờ 30", "Họp các trưởng thôn", Chief, "Các trưởng thôn", "Hội trường"},
	} {
		o.add("meetings", map[string]any{
			"Ten": p.title, "Ngay": o.hours.days[today+p.inDays].Format(time.DateOnly), "Gio": p.hour,
			"DiaDiem": p.place, "ChuTri": p.chair, "ThuKy": Chief, "ThanhPhan": p.with,
		}, o.hours.reached-3*dayMinutes)
	}
}

// task generates a task for department d that is due in so many working days, with its progress up to now. It also
// returns when the task was last changed.
func (o *office) task(text string, d department, given tick, days int) (v map[string]any, last tick) {
	dueTick, due := o.hours.closing(given, days)
	v = map[string]any{"NoiDung": text, "BoPhan": d.name, "NguoiGiao": Chairman, "NgayGiao": o.ms(given), "Han": due.UnixMilli(), "TrangThai": "new"}
	accepted := o.later(given, dayMinutes/2)
	if !o.been(accepted) || !o.been(dueTick) && o.chance(0.15) {
		return v, given
	}
	v["NguoiLam"], v["TrangThai"] = among(o.maker, d.members), among(o.maker, []string{"accepted", "doing", "doing"})
	submitted := max(accepted, dueTick-tick((0.2+0.4*o.Float64())*float64(dueTick-given)))
	if o.chance(0.2) {
		submitted = o.later(dueTick, 12*dayMinutes)
		if o.been(dueTick) && o.chance(0.5) {
			_, later := o.hours.closing(dueTick, 5)
			v["HanDau"], v["Han"], v["LyDo"] = v["Han"], later.UnixMilli(), "Mưa kéo dài, chưa vào được thôn"
		}
	}
	if !o.been(submitted) {
		return v, accepted
	}
	v["TrangThai"], v["KetQua"] = "approval", "Đã làm xong và có báo cáo"
	done := o.later(submitted, dayMinutes/2)
	if !o.been(done + 2*dayMinutes) {
		return v, submitted
	}
	v["TrangThai"], v["NgayXong"] = "done", o.ms(done)
	return v, done
}

// workOn adds the letter or document v to a collection, with a task whose field link refers to it. v gets the status
// closed once the task is done.
func (o *office) workOn(collection, link, closed string, v map[string]any, m matter, came tick, days int) {
	task, last := o.task(m.text, m.of, came, days)
	v["NguoiVaoSo"], v["TrangThai"], v["Han"] = "van-thu", "new", task["Han"]
	if !o.been(came + dayMinutes/2) {
		o.add(collection, v, came)
		return
	}
	for _, name := range []string{"BoPhan", "NguoiLam", "HanDau", "NgayXong"} {
		v[name] = task[name]
	}
	if v["TrangThai"] = "assigned"; task["NgayXong"] != nil {
		v["TrangThai"] = closed
	}
	if v["Loai"] == "denunciation" {
		task["HanChe"] = true
	}
	task[link], task["Thon"] = o.add(collection, v, last), v["Thon"]
	o.add("tasks", task, last)
}

func (o *office) documents() {
	for i, came := range o.recent(2.5) {
		d := incoming[i%len(incoming)]
		v := map[string]any{
			"SoVanBan": fmt.Sprintf("%d/%s", 900-20*i+o.IntN(20), d.sign), "NgayVanBan": o.hours.at(came - dayMinutes).Format(time.DateOnly),
			"CoQuan": d.issuer, "Loai": d.kind, "TrichYeu": d.text, "DoKhan": "Thường", "NgayDen": o.ms(came),
		}
		if d.kind == "Công điện" {
			v["DoKhan"] = "Khẩn"
		}
		o.workOn("documents", "TuVanBan", "done", v, d.matter, came, 5)
	}
}

func (o *office) letters() {
	for i, came := range o.recent(4) {
		l, hamlet := written[i%len(written)], among(o.maker, hamlets)
		l.text = strings.ReplaceAll(l.text, "@", hamlet)
		v := map[string]any{
			"NguoiGui": o.person(), "SoDienThoai": o.telephone(), "DiaChi": "Thôn " + hamlet, "Thon": "Thôn " + hamlet,
			"Loai": l.kind, "NoiDung": l.text, "NgayNhan": o.ms(came),
		}
		if o.workOn("letters", "TuDonThu", "resolved", v, l.matter, came, 20); v["NgayXong"] != nil {
			v["TraLoi"] = "Đã xác minh và trả lời bằng văn bản"
		}
	}
}
