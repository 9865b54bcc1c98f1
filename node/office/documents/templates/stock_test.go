package templates

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEveryStockTemplateKnowsAllItsPlaceholdersInEveryRegister(t *testing.T) {
	o := newOffice(t)
	for _, register := range o.Pack().Collections {
		if register.KeptBy != "" || register.Place != "" {
			continue
		}
		catalogue := newCatalogue(o.Pack(), register)
		for _, template := range testkit.Must(o.offered(register)) {
			file := testkit.Must(docx.Open(testkit.Must(o.content(t.Context(), template, false))))
			if unknown := catalogue.unknown(file.Placeholders); len(unknown)+len(file.Broken) > 0 {
				t.Errorf("%s for %s: unknown %q, broken %q", template.ID, register.ID, unknown, file.Broken)
			}
		}
	}
}

func TestALetterTakesItsFormalPartsFromTheDraftAndItsFactsFromThePetition(t *testing.T) {
	o := newOffice(t)
	typed := draft("CV", "V/v Đề nghị hỗ trợ khắc phục sạt lở.", values{
		"TuPhanAnh": o.petition().String(), "KyHieu": "UBND-KT",
	})
	text := o.text(ofValues("outgoing", typed))
	contains(t, text, "ỦY BAN NHÂN DÂN\nXÃ BẢO LÂM\n", "Số: ……/UBND-KT\nV/v đề nghị hỗ trợ khắc phục sạt lở\n",
		"Bảo Lâm, ngày …… tháng …… năm 2026\n", "Kính gửi:\nSở Xây dựng tỉnh Cao Bằng.\n",
		"Ủy ban nhân dân xã Bảo Lâm nhận được phản ánh, kiến nghị ngày 23 tháng 11 năm 2026 với nội dung: đường vào",
		"không đi học được.\n", "đề nghị:\n1. Hỗ trợ", "mái dốc./.\n",
		"- Như trên;\n- Thường trực Đảng ủy xã;\n- Trưởng thôn Nà Mẫu;\n- Lưu: VT, KT.\n",
		"TM. ỦY BAN NHÂN DÂN\nCHỦ TỊCH\nHoàng Văn Thắng")
	if strings.Contains(text, "Nông Thị Hoa") {
		t.Error("a letter to a third party names the petition's sender")
	}

	typed["SoDi"], typed["NgayBanHanh"], typed["KinhGui"] = "05/UBND-KT", "2027-02-03", []any{"Sở A", "Sở B"}
	contains(t, o.text(ofValues("outgoing", typed)),
		"Số: 05/UBND-KT\n", "ngày 03 tháng 02 năm 2027\n", "Kính gửi:\n- Sở A;\n- Sở B.\n")
}

func TestAnOutgoingDocumentGetsTheTemplateOfItsKind(t *testing.T) {
	o := newOffice(t)
	petition := o.petition().String()
	for _, c := range []struct {
		typed values
		want  string
	}{
		{values{}, stock.Letter},
		{values{"Loai": "CV", "TuPhanAnh": petition, "KinhGui": []any{"Sở Xây dựng"}}, stock.Letter},
		{values{"Loai": "CV", "TuPhanAnh": petition, "KinhGui": []any{"Bà Nông Thị Hoa"}}, stock.Reply},
		{values{"Loai": "QĐ"}, stock.Decision},
		{values{"Loai": "GM"}, stock.Invitation},
		{values{"Loai": "TTr"}, stock.Submission},
		{values{"Loai": "BC"}, stock.Report},
		{values{"Loai": "BB"}, stock.Minutes},
		{values{"Loai": "KH"}, stock.Notice},
		{values{"Loai": "no such kind", "NgayBanHanh": "31/"}, stock.Letter},
	} {
		file := o.file(ofValues("outgoing", c.typed))
		if file.Template != c.want || len(file.Unknown) > 0 {
			t.Errorf("%v: got %s with unknown %q, want %s", c.typed, file.Template, file.Unknown, c.want)
		}
	}
	contains(t, o.text(ofValues("outgoing", values{"Loai": "KH"})), "Số: ……/KH-UBND\n", "KẾ HOẠCH\n")
}

func TestAReplyQuotesThePetitionAndItsAnswer(t *testing.T) {
	o := newOffice(t)
	contains(t, o.text(ofRecord("petitions", o.petition(), "")), "Số: ……/UBND-……\n", "Ông (bà) Nông Thị Hoa.\n",
		"số 12-1/2026 ngày 23 tháng 11 năm 2026", "lối đi bộ tạm.\nĐoạn sạt lở", "được biết./.\n",
		"CHỦ TỊCH\nHoàng Văn Thắng")
}

func TestMinutesAndTheirNoticeListTheConclusionsInOrder(t *testing.T) {
	o := newOffice(t)
	meeting := o.meeting()
	conclusions := "\n1. Dọn đường vào thôn Nà Mẫu.\n2. Rà soát hộ thiếu nước.\n"
	contains(t, o.text(ofRecord("meetings", meeting, "")), "BIÊN BẢN\nCuộc họp giao ban tháng 11\n",
		"…… giờ …… phút, ngày 02 tháng 11 năm 2026", "Bàn Thị Mai, Vi Văn Lợi", conclusions, "THƯ KÝ\nLý Văn Sơn")
	notice := ofValues("outgoing", values{"Loai": "TB", "TuCuocHop": meeting.String()})
	contains(t, o.text(notice), "THÔNG BÁO\n", conclusions+"Đề nghị")
}

func TestInvitationAndMinutesHaveTheMeetingsHour(t *testing.T) {
	o := newOffice(t)
	meeting := o.Create("meetings", values{"Ten": "Giao ban", "Ngay": "2026-12-25", "Gio": "8 giờ 30"})
	const when = ": 8 giờ 30, ngày 25 tháng 12 năm 2026.\n"
	contains(t, o.text(ofValues("outgoing", values{"Loai": "GM", "TuCuocHop": meeting.String()})), "GIẤY MỜI", when)
	contains(t, o.text(ofRecord("meetings", meeting, "")), "BIÊN BẢN", when)
}

func TestADecisionHasGroundsAndArticles(t *testing.T) {
	o := newOffice(t)
	contains(t, o.text(ofValues("outgoing", draft("QĐ", "Về việc thành lập tổ công tác", values{
		"CanCu":   []any{"Luật A;", "Căn cứ Nghị định B", "Theo đề nghị của Trưởng phòng Kinh tế"},
		"NoiDung": "Điều 1. Thành lập tổ gồm:\n1. Ông A.\nĐiều 2: Có hiệu lực từ ngày ký.",
	}))), "QUYẾT ĐỊNH\nVề việc thành lập tổ công tác\nỦY BAN NHÂN DÂN XÃ BẢO LÂM\n",
		"Căn cứ Luật A;\nCăn cứ Nghị định B;\nTheo đề nghị của Trưởng phòng Kinh tế.\n",
		"Điều 1. Thành lập tổ gồm:\n1. Ông A.\nĐiều 2. Có hiệu lực từ ngày ký./.\n", "- Sở Xây dựng tỉnh Cao Bằng;")
	contains(t, o.text(ofValues("outgoing", values{"Loai": "QĐ"})), "Căn cứ ……", "Điều 1. ……", "……./.\n")
}

func TestADeclarationHasEveryQuestionAndLeavesGaps(t *testing.T) {
	o := newOffice(t)
	contains(t, o.text(ofRecord("dossiers", o.dossier(), "")), "TỜ KHAI\nĐăng ký khai sinh\n",
		"năm sinh: ……/……/1998\nSố định danh cá nhân: …………\n", "tên trẻ: Nông Văn An\nGiới tính: …………\n",
		"Ngày sinh: 05/02/2026\nNơi sinh: Trạm y tế xã\n", "Ghi chú thêm: sinh đôi\n", "BL-261123-1007")
}

func TestAReportHasTheFiguresAndRowsOfItsFilteredList(t *testing.T) {
	o := newOffice(t)
	for name, households := range map[string]int64{"Nà Mẫu": 1200, "Bản Khuổi": 62, "Lũng Cải": 40} {
		officer := map[bool]string{true: "mai", false: "loi"}[households > 50]
		o.Create("hamlets", values{"Ten": name, "SoHo": households, "PhuTrach": officer})
	}
	search := route.SearchBody{
		Filters: []route.Filter{{Field: "PhuTrach", Op: "eq", Value: "mai"}}, Sort: &route.Sort{Field: "Ten"},
	}
	text := o.text(ofList("hamlets", "", search))
	contains(t, text, "BÁO CÁO\nTổng hợp thôn, tổ dân phố\n", "Phạm vi: cán bộ phụ trách là mai.\n",
		"Tổng số\n02\nCộng số hộ\n1.262\n", "1\nBản Khuổi\n62\n", "2\nNà Mẫu\n1.200\n")
	if strings.Contains(text, "Lũng Cải") {
		t.Error("the report has a row that its filter excludes")
	}
}

func TestMinutesDoNotRepeatTheConclusionsThatWereTakenFromThem(t *testing.T) {
	o := newOffice(t)
	meeting := o.meeting()
	minutes := "Đã nghe báo cáo.\nKết luận:\n1. Dọn đường vào thôn Nà Mẫu.\n- Rà soát hộ thiếu nước.\n"
	o.Edit("meetings", meeting, values{"BienBan": minutes})
	contains(t, o.text(ofRecord("meetings", meeting, "")),
		"Đã nghe báo cáo.\nKết luận:\n1. Dọn đường vào thôn Nà Mẫu.\n2. Rà soát hộ thiếu nước.\nCuộc họp kết thúc")
	o.Edit("meetings", meeting, values{"BienBan": minutes + "3. Việc chưa ghi."})
	contains(t, o.text(ofRecord("meetings", meeting, "")), "Kết luận:\n3. Việc chưa ghi.\n")
}

func TestAnOutgoingDocumentKeepsItsChosenTemplateWhileThatExists(t *testing.T) {
	o := newOffice(t)
	for named, want := range map[string]string{stock.Notice: stock.Notice, "removed": stock.Letter} {
		if got := o.file(ofValues("outgoing", values{"Loai": "CV", "Mau": named})).Template; got != want {
			t.Errorf("with %s named, got %s, want %s", named, got, want)
		}
	}
}

func TestADateInAReportsTableFitsOnOneLine(t *testing.T) {
	columns := fitted([]stock.Field{{Width: 28}, {Width: 17, Format: dayFormat}, {Width: 28}, {Width: 17}})
	total := 0
	for _, column := range columns {
		total += column.Width
	}
	if columns[1].Width != dayWidth || total > columnsWidth {
		t.Errorf("got %v", columns)
	}
}
