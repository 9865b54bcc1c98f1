package templates

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

// Word reads what follows a comma in a style's name as an alias, and the Open XML SDK refuses it.
var styleWithComma = regexp.MustCompile(`<w:name w:val="[^"]*,[^"]*"`)

func TestOfficeFilesFromStockTemplatesHaveValidStyleNames(t *testing.T) {
	o := newOffice(t)
	keep := func(name string, file []byte) {
		docxtest.Keep(t, name, file)
		if style := styleWithComma.FindString(docxtest.Unzip(t, file)["word/styles.xml"]); style != "" {
			t.Errorf("%s has the style %s", name, style)
		}
	}
	keepFilled := func(name string, order fileOrder) {
		file := o.file(order).Content
		if keep(name, file); strings.Contains(docxtest.Text(t, file), "{{") {
			t.Errorf("%s has a placeholder left", name)
		}
	}
	for id, order := range o.layoutOrders() {
		keepFilled("one-"+id, order)
	}
	o.petition()
	o.meeting()
	o.dossier()
	for _, id := range []string{"outgoing", "dossiers", "petitions", "meetings"} {
		for _, template := range testkit.Must(o.offered(testkit.Must(o.register(id)))) {
			keep("stock-"+id+"-"+template.ID, testkit.Must(o.content(t.Context(), template, false)))
			if id != outgoingRegister {
				keepFilled("many-"+id+"-"+template.ID, ofList(id, template.ID, route.SearchBody{}))
			}
		}
	}
	keepFilled("withdrawn", ofValues("outgoing", draft("CV", "Thử", values{"TrangThai": "withdrawn"})))
	trial := WordTrial{Content: docxtest.File(t, "{{NguoiGui}}")}
	keep("trial", testkit.Must(o.Try(t.Context(), o.caller, "petitions", trial)).Content)
}

func (o *office) layoutOrders() map[string]fileOrder {
	petition, meeting := o.petition(), o.meeting()
	for i := range 14 {
		o.Create("tasks", values{
			"So": fmt.Sprintf("%d-1/2026", i+1), "NoiDung": "Kiểm tra mái dốc trên đường vào thôn Nà Mẫu",
			"NguoiLam": "Vi Văn Lợi", "Han": testkit.Start.UnixMilli(), "TrangThai": []string{"doing", "done"}[i%2],
		})
	}
	grounds := []string{"Quy chế làm việc của Ủy ban nhân dân xã", "Theo đề nghị của Trưởng phòng Kinh tế"}
	subject, from := "Đề nghị hỗ trợ khắc phục sạt lở đường vào thôn Nà Mẫu", petition.String()
	drafted := func(kind, subject string, more values) fileOrder {
		return ofValues("outgoing", draft(kind, subject, more))
	}
	return map[string]fileOrder{
		stock.Letter: drafted("CV", subject, values{"TuPhanAnh": from, "KyHieu": "UBND-KT"}),
		stock.Notice: drafted("TB", "Kết luận của Chủ tịch tại cuộc họp giao ban tháng 11", values{
			"TuCuocHop": meeting.String(), "NoiDung": nil, "KinhGui": nil,
			"SoDi": "05/TB-UBND", "NgayBanHanh": "2026-11-03",
		}),
		stock.Invitation: ofRecord("meetings", meeting, stock.Invitation),
		stock.Decision: drafted("QĐ", "Thành lập tổ khắc phục sạt lở", values{
			"CanCu": grounds, "KinhGui": nil,
			"NoiDung": "Thành lập tổ khắc phục sạt lở đường vào thôn Nà Mẫu.\nQuyết định này có hiệu lực từ ngày ký.",
		}),
		stock.Submission: drafted("TTr", subject, values{
			"TuPhanAnh": from, "CanCu": grounds[:1], "KinhGui": []string{"Ủy ban nhân dân tỉnh", "Sở Xây dựng"},
		}),
		stock.Report:      ofList("tasks", "", route.SearchBody{Sort: &route.Sort{Field: "So"}}),
		stock.Minutes:     ofRecord("meetings", meeting, ""),
		stock.Reply:       ofRecord("petitions", petition, ""),
		stock.Declaration: ofRecord("dossiers", o.dossier(), ""),
	}
}
