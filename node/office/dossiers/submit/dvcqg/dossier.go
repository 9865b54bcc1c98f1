package dvcqg

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
)

var (
	national = lazyregexp.New(`^[0-9]\.[0-9]{6}(\.|$)`)

	// Fields that go under their own names, as they stand.
	texts = []string{"MaTTHC", "TenTTHC", "MaLinhVuc", "ChuHoSo", "MaDoiTuong", "Email", "SoDienThoai", "TrangThaiHoSo"}
	dates = []string{"NgayTiepNhan", "NgayHenTra", "NgayKetThucXuLy", "NgayTra"}

	// applicants are the codes of 2020 for today's: a citizen, an enterprise.
	applicants = map[string]string{"0": "1", "1": "2"}
)

// encode converts a dossier into the national portal's JSON object. Unknown values are left empty.
func encode(d submit.Dossier) object {
	o := object{"MaHoSo": d.Code, "SoBienNhan": d.Text("MaHoSo"), "DonViXuLy": d.Office, "LoaiDoiTuong": applicants[d.Text("LoaiDoiTuong")]}
	for _, name := range texts {
		o[name] = d.Text(name)
	}
	for _, name := range dates {
		o[name] = ""
		if at, known := d.Time(name); known {
			o[name] = at.In(deadline.Vietnam).Format("20060102150405")
		}
	}
	if day, hourless := strings.CutSuffix(o["NgayHenTra"].(string), "000000"); hourless {
		o["NgayHenTra"] = day + "235959" // or the portal would count work done on that day as late
	}
	return o
}

func lacks(d submit.Dossier) (all []node.Text) {
	for _, need := range []struct {
		met    bool
		vi, en string
	}{
		{national.MatchString(d.Text("MaTTHC")), "Thủ tục chưa có mã quốc gia", "The procedure has no national code"},
		{d.Text("ChuHoSo") != "", "Thiếu tên chủ hồ sơ", "The applicant's name is missing"},
		{d.Text("TrangThaiHoSo") != "", "Thiếu trạng thái", "The status is missing"},
		{d.Values["NgayTiepNhan"] != nil, "Thiếu ngày tiếp nhận; hãy điền ngày thật", "The date of receipt is missing; fill in the true date"},
		{d.Values["NgayHenTra"] != nil, "Thiếu ngày hẹn trả; nếu không có hẹn, hãy nhập tay lên Cổng", "The due date is missing; if none was given, type it into the portal by hand"},
	} {
		if !need.met {
			all = append(all, node.Text{VI: need.vi, EN: need.en})
		}
	}
	return all
}
