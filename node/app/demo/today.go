package demo

import (
	_ "embed"
	"encoding/base64"
	"fmt"
	"path"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/app/demo/sample"
)

// today is what people do on the running nodes just before the tour's first visitor comes.
type today struct {
	box, laptop, chairman, province, centre *session

	now time.Time // in office time
}

func beginToday(s *script, now time.Time) today {
	return today{
		box: s.signIn(atBox), laptop: s.signIn(atLaptop), chairman: s.signIn(asChairman),
		province: s.signIn(atProvince), now: now,
	}
}

// playOffice does today's work in the commune and its province, waits until it has synced, and returns what the tour
// needs to know of it.
func (t today) playOffice() tourState {
	t.province.do("PUT province/public", `{"address": %q}`, t.province.publicPage())
	t.box.create("office", `"TenCoQuan": "ỦY BAN NHÂN DÂN XÃ BẢO LÂM (MẪU)", "DienThoai": "0000 000 100"`)
	t.handOutRows()
	t.sendDocument()
	sheet := t.setUpScores()
	awaitSheet := t.box.meanwhile(func(s *script) { confirmSheet(s, sheet) })
	t.attest()
	t.submitForSignature()
	t.finishUnanswered()
	dossier := t.receive("1.000894", "Đăng ký kết hôn", "Giàng Thị Mai")
	t.province.version(dossier)
	t.followDirective()
	// The laptop restarts to take up the province's register. That must be over before it is used.
	t.laptop.until(func(a answer) bool { return a.Total > 0 }, "POST collections/"+repairsID+"/search", "{}")
	awaitSheet()
	slip := t.printHamletSlip()
	t.sendHamletForms(slip)
	report, request := t.askAboutCattle()
	t.disagree()
	return tourState{
		Dossier: path.Base(dossier), LookupCode: t.printSlip(dossier), HamletSlip: slip, Report: report, Request: request,
	}
}

// playCountry does the rest. A visitor may have cut the commune's links by now, so it must not wait for the commune.
func (t today) playCountry() {
	t.centre = t.province.signIn(atCentre)
	t.joinCountry()
	t.publishOpenData()
}

func encoded(file string) string { return base64.StdEncoding.EncodeToString([]byte(file)) }

func (t today) receive(code, procedure, applicant string) (dossier string) {
	due := time.UnixMilli(t.box.do("POST due", `{"procedure": %q}`, code).DueMS)
	return t.box.create("dossiers", `"MaTTHC": %q, "TenTTHC": %q, "ChuHoSo": %q, "KenhThucHien": "1",
		"SoDienThoai": "0000 123 456", "Thon": "Thôn Thượng", "DiaChi": "Thôn Thượng", "NgayHenTra": %q`,
		code, procedure, applicant, due.Format(time.RFC3339))
}

func (t today) submitForSignature() {
	dossier := t.receive("1.000894", "Đăng ký kết hôn", "Hoàng Văn Dũng")
	t.box.do("POST "+dossier+"/moves/submit", `{"version": %s}`, t.box.version(dossier))
}

// finishUnanswered hands over two results whose dossiers lack required answers, as the figure of completeness shows.
func (t today) finishUnanswered() {
	for _, d := range [][4]string{
		{"1.004873", "Cấp giấy xác nhận tình trạng hôn nhân", "Nông Văn Tuấn", `"MucDich": "Vay vốn", "SoBan": 1`},
		{"2.000635", "Cấp bản sao trích lục hộ tịch", "Lý Thị Sen", `"NoiDungDeNghi": "Khai sinh",
			"TenDuongSu": "Lý Thị Sen", "SoBan": 2`},
	} {
		dossier := t.receive(d[0], d[1], d[2])
		t.box.do("PATCH "+dossier, `{"version": %s, "values": {%s}}`, t.box.version(dossier), d[3])
		t.box.do("POST "+dossier+"/moves/hand-over", `{"version": %s}`, t.box.version(dossier))
	}
}

var lookupCodeOnSlip = lazyregexp.New(`\b\w{4}(-\w{4}){2,}\b`)

func (t today) printSlip(dossier string) (lookupCode string) {
	hasCode := func(slip answer) bool { return lookupCodeOnSlip.MatchString(slip.HTML) }
	return lookupCodeOnSlip.FindString(t.box.until(hasCode, "POST "+dossier+"/slips/receipt?anew=true", "").HTML)
}

// disagree has two machines correct one name differently while they are apart.
func (t today) disagree() {
	dossier := t.receive("2.000635", "Cấp bản sao trích lục hộ tịch", "Lò Văn Son")
	version := t.laptop.version(dossier)
	t.laptop.setOffline(true)
	t.box.do("PATCH "+dossier, `{"version": %s, "values": {"ChuHoSo": "Lò Văn Sơn"}}`, t.box.version(dossier))
	t.laptop.do("PATCH "+dossier, `{"version": %s, "values": {"ChuHoSo": "Lô Văn Sơn"}}`, version)
	t.laptop.setOffline(false)
	t.laptop.until(func(a answer) bool { return len(a.Conflicts) > 0 }, "GET "+dossier, "")
}

func (t today) attest() {
	t.box.create("signatures", `"NguoiYeuCau": "Nông Thị Huệ", "GiayTo": "Sơ yếu lý lịch", "Phi": 10000`)
	t.box.create("transactions",
		`"BenA": "Vi Văn Thắng", "BenB": "Vi Thị Lan", "GiayTo": "Hợp đồng tặng cho", "Phi": 50000`)
	t.box.create("copies",
		`"NguoiYeuCau": "Hoàng Văn Páo", "GiayTo": "Căn cước", "SoTrang": 2, "SoBan": 3, "Phi": 12000`)
}

// followDirective has the chairman acknowledge the newest directive, which is the province's, and make it a task.
func (t today) followDirective() {
	arrived := func(a answer) bool { return len(a.Directives) > len(sample.Directives) }
	all := t.chairman.until(arrived, "GET directives?limit=10", "").Directives
	if len(all) > 0 {
		t.chairman.do("PATCH directives/"+all[0].ID, `{"step": "acknowledge"}`)
		t.chairman.create("tasks", `"TuChiDaoTinh": %q, "NoiDung": "Lập danh sách hồ sơ quá hạn", "NguoiLam": "ho-tich",
			"Han": %q`, all[0].ID, midnight(t.now).Add(24*time.Hour-time.Minute).Format(time.RFC3339))
	}
}

//go:embed document.pdf
var sampleDocument string

func (t today) sendDocument() {
	t.province.do("POST province/documents", `{"number": "905/UBND-KT", "date": %q, "issuer": "UBND tỉnh",
		"subject": "Rà soát nhà ở cần sửa chữa", "files": [{"name": "van-ban-mau.pdf", "content": %q}]}`,
		dayAfter(t.now, 0), encoded(sampleDocument))
}

// endOfLastMonth returns the start of last month's last day.
func (t today) endOfLastMonth() time.Time { return midnight(t.now).AddDate(0, 0, -t.now.Day()) }

// setUpScores gives the specialist some finished work in the last month, and returns the path of that month's sheet.
func (t today) setUpScores() (sheet string) {
	finished := t.endOfLastMonth().Add(10 * time.Hour)
	month := finished.Format("2006-01")
	const catalogue = "Mã CV;Nhiệm vụ;Hệ số quy đổi\nM.01;Báo cáo định kỳ;12\nM.02;Xử lý văn bản đến;6\n"
	setup := t.box.do("POST scoring/catalogue", `{"basis": "Danh mục mẫu", "from": %q, "content": %q}`,
		month+"-01", encoded(catalogue))
	var choices []string
	for _, choice := range setup.Officers {
		choices = append(choices, fmt.Sprintf("%q: %q", choice.Key, choice.Proposed))
	}
	t.box.do("PUT scoring", `{"choices": {%s}}`, strings.Join(choices, ","))
	t.chairman.create("tasks", `"NoiDung": "Báo cáo đất công", "NguoiLam": "dia-chinh", "MaSanPham": "M.01",
		"SoSanPham": 2, "TrangThai": "done", "NgayGiao": %q, "NgayXong": %q`,
		finished.AddDate(0, 0, -7).Format(time.RFC3339), finished.Format(time.RFC3339))
	return "scores/" + month + "/dia-chinh"
}

// confirmSheet has the specialist's sheet submitted and confirmed. Each request reads the office's whole month.
func confirmSheet(s *script, sheet string) {
	specialist, chairman := s.signIn(seat{atBox.node, "dia-chinh"}), s.signIn(asChairman)
	open := specialist.do("GET "+sheet, "")
	var points []string
	for _, criterion := range open.Criteria {
		points = append(points, fmt.Sprint(criterion.Max))
	}
	step := `{"kind": %q, "version": %s, "assessment": {"general": [` + strings.Join(points, ",") + `]}}`
	submitted := specialist.do("POST "+sheet+"/steps", step, "submit", open.Version)
	chairman.do("POST "+sheet+"/steps", step, "confirm", submitted.Version)
}

func (t today) handOutRows() {
	list := "Xã;Chủ hộ;Số khẩu;Mức hỗ trợ\n"
	for i, name := range []string{"Sùng A Lử", "Triệu Thị Mùi", "Ma Văn Khoa"} {
		list += fmt.Sprintf("%s;%s;%d;30000000\n", commune.Code, name, 3+i)
	}
	t.province.do("POST definitions/"+repairsID+"/rows", `{"send": true, "content": %q}`, encoded(list))
}

func (t today) publishOpenData() {
	lastMonth := t.endOfLastMonth()
	choice := fmt.Sprintf(`{"figures": ["dossiers.received", "dossiers.on_time"], "from": %q, "to": %q,
		"licence": "CC-BY-4.0", "threshold": 5}`,
		lastMonth.AddDate(0, 0, -45).Format("2006-01"), lastMonth.Format("2006-01"))
	preview := t.province.do("POST open-data/preview", "%s", choice)
	t.province.do("POST open-data/publications", `{"choice": %s, "digest": %q}`, choice, preview.Digest)
}
