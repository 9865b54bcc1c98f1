package templates

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestPlaceholdersAreFoundByNameOrLabelAndUnknownOnesStay(t *testing.T) {
	o := newOffice(t)
	id := o.upload("petitions", "{{NguoiGui}}, {{người gửi|hoa}}, {{Mã phản ánh}}, {{SoDienThoai}}",
		"{{NguoiGoi}} {{NguoiGui|đậm}}", "Ở {{DiaChi|nếu có}}", "{{NguoiLap}}")
	file := o.file(ofRecord("petitions", o.petition(), id))
	testkit.Equal(t, "the text", docxtest.Text(t, file.Content),
		"Nông Thị Hoa, NÔNG THỊ HOA, 12-1/2026, …………\n{{NguoiGoi}} {{NguoiGui|đậm}}\nLý Văn Sơn")
	testkit.Equal(t, "unknown", file.Unknown, []string{"NguoiGoi", "NguoiGui|đậm"})
	testkit.Equal(t, "the name", file.Name, "mau-ng-12-1-2026.docx")
}

func TestAListGivesAPageForEachRowAndOnlyTheFileIsAudited(t *testing.T) {
	o := newOffice(t)
	for _, name := range []string{"A", "B", "C", "D {{Ten}}"} {
		o.Create("hamlets", values{"Ten": name})
	}
	order := ofList("hamlets", o.upload("hamlets", "Thôn {{Ten}}"), route.SearchBody{Sort: &route.Sort{Field: "Ten"}})
	order.preview = true
	preview := o.file(order)
	if !preview.Partial || !preview.Pages || preview.Records != 4 || len(o.audited) > 0 {
		t.Errorf("the preview is %+v, and %q was audited", preview, o.audited)
	}
	order.preview = false
	body := docxtest.Unzip(t, o.file(order).Content)[docxtest.Body]
	testkit.Equal(t, "the text", docxtest.TextOf(t, body), "Thôn A\nThôn B\nThôn C\nThôn D {{Ten}}")
	testkit.Equal(t, "sections", strings.Count(body, "<w:sectPr"), 4)
	testkit.Equal(t, "the audit log", o.audited, []string{"Lý Văn Sơn: Thôn, tổ dân phố: 4 dòng, docx"})
	previewed := docxtest.Unzip(t, preview.Content)[docxtest.Body]
	if strings.Contains(body, "w:shd") || !strings.Contains(previewed, "w:shd") {
		t.Error("only the preview must highlight values")
	}
}

// altered changes what the engine returns, as an officer's rights or a machine's keys do.
type altered struct {
	visible.Source
	hidden crdt.RecordID
	locked bool
	total  int
}

func (a altered) Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
	v, err := a.Source.Get(ctx, collection, id)
	if id == a.hidden {
		return nil, errNoRecord
	}
	v.Locked = a.locked
	return v, err
}

func (a altered) Search(ctx context.Context, q engine.Query) (engine.Page, error) {
	page, err := a.Source.Search(ctx, q)
	page.Total = max(page.Total, a.total)
	for _, v := range page.Items {
		v.Locked = a.locked
	}
	return page, err
}

func TestADraftShowsNothingOfARecordThatTheOfficerMayNotSee(t *testing.T) {
	o := newOffice(t)
	petition, template := o.petition(), o.upload("outgoing", "From {{TuPhanAnh.NguoiGui}}")
	order := ofValues("outgoing", values{"TuPhanAnh": petition.String()})
	own := order
	own.Template = template
	contains(t, o.text(order)+o.text(own), "sạt lở", "Nông Thị Hoa")
	o.caller.Records = visibletest.All(altered{Source: o.Node, hidden: petition})
	if text := o.text(order) + o.text(own); strings.Contains(text, "sạt lở") || strings.Contains(text, "Hoa") {
		t.Errorf("the hidden petition shows in:\n%s", text)
	}
}

func TestWhatCannotBecomeAFileIsRefusedAndNotAudited(t *testing.T) {
	o := newOffice(t)
	petition, all := o.petition(), route.SearchBody{}
	for name, c := range map[string]struct {
		order   fileOrder
		records altered
		want    node.Code
	}{
		"an encrypted record":     {ofRecord("petitions", petition, ""), altered{locked: true}, node.Forbidden},
		"only encrypted rows":     {ofList("petitions", stock.Reply, all), altered{locked: true}, node.Invalid},
		"too many pages":          {ofList("petitions", stock.Reply, all), altered{total: MaxPages + 1}, node.TooLarge},
		"too many rows":           {ofList("petitions", stock.Report, all), altered{total: MaxRows + 1}, node.TooLarge},
		"no rows":                 {ofList("tasks", stock.Letter, all), altered{}, node.Invalid},
		"all outgoing as letters": {ofList("outgoing", stock.Letter, all), altered{total: MaxPages + 1}, node.Invalid},
		"another's template":      {ofRecord("petitions", petition, stock.Declaration), altered{}, node.NotFound},
		"the program's own books": {ofList("access", "", all), altered{}, node.NotFound},
		"an unknown field":        {ofValues("tasks", values{"Nothing": "a"}), altered{}, node.Invalid},
	} {
		c.records.Source = o.Node
		o.caller.Records = visibletest.All(c.records)
		_, err := o.make(t.Context(), o.caller, c.order)
		testkit.Refused(t, name, err, c.want)
	}
	testkit.Equal(t, "audited", len(o.audited), 0)
}

func TestEveryListedPlaceholderIsKnown(t *testing.T) {
	o := newOffice(t)
	var names []string
	for _, placeholder := range testkit.Must(o.Placeholders("meetings")) {
		names = append(names, "{{"+placeholder.Name+"}}")
	}
	if !slices.Contains(names, "{{KetLuanHop.NoiDung}}") || slices.Contains(names, "{{TepDinhKem}}") {
		t.Errorf("the placeholders are %q", names)
	}
	tried := testkit.Must(o.Try(t.Context(), o.caller, "meetings", WordTrial{Content: docxtest.File(t, names...)}))
	text := docxtest.Text(t, tried.Content)
	if strings.Contains(text, "{{") || !strings.Contains(text, "[Tên cuộc họp]") {
		t.Errorf("the trial is:\n%s", text)
	}
}

func TestASignedDocumentLeavesOutWhatWasWrittenInItsOriginAfterwards(t *testing.T) {
	world := testkit.NewWorld(t)
	o := serve(t, world, world.Box("01279"), "c/01279")
	petition, meeting := o.petition(), o.meeting()
	world.Advance(time.Minute)
	document := func(kind, status, link string, origin crdt.RecordID) fileOrder {
		id := o.Create("outgoing", draft(kind, "Thử", values{"TrangThai": status, link: origin.String()}))
		return ofRecord("outgoing", id, "")
	}
	signed, unsigned := document("CV", "signed", "TuPhanAnh", petition), document("CV", "draft", "TuPhanAnh", petition)
	notice := document("TB", "signed", "TuCuocHop", meeting)
	world.Advance(time.Minute)
	o.Edit("petitions", petition, values{"TraLoi": "Not in the letter"})
	testkit.Equal(t, "changed, of what the letter doesn't quote", o.file(signed).Changed, "[]")

	o.Edit("petitions", petition, values{"DiaDiem": "Later"})
	o.Create("conclusions", values{"CuocHop": meeting.String(), "ThuTu": int64(3), "NoiDung": "Later"})
	signed.Values = values{"TrichYeu": "Later"}
	contains(t, o.text(unsigned), "Later")
	text := o.text(signed) + o.text(notice)
	if contains(t, text, "học sinh không đi học", "Rà soát hộ"); strings.Contains(strings.ToLower(text), "later") {
		t.Errorf("a later text stands above a signature in:\n%s", text)
	}
	testkit.Equal(t, "changed", []int{len(o.file(signed).Changed), len(o.file(notice).Changed)}, "[1 1]")
}

func TestOnlyWritingAnOutgoingDocumentOrADeclarationNeedsNoRightToExport(t *testing.T) {
	o := newOffice(t)
	o.caller.Need = func(context.Context, schema.Right) error { return node.Errorf(node.Forbidden, "", "withheld") }
	dossier, document := o.dossier(), ofRecord("outgoing", o.Create("outgoing", draft("CV", "Thử", nil)), "")
	refused := func(name string, order fileOrder) {
		_, err := o.make(t.Context(), o.caller, order)
		testkit.Refused(t, name, err, node.Forbidden)
	}
	refused("a document, without the right to write", document)
	o.caller.Officer.Roles = []string{"chuyen-mon"}
	refused("a letter from a dossier", ofRecord("dossiers", dossier, stock.Letter))
	refused("a petition", ofRecord("petitions", o.petition(), ""))
	refused("a list of declarations", ofList("dossiers", stock.Declaration, route.SearchBody{}))
	o.file(document)
	o.file(ofRecord("dossiers", dossier, ""))
	testkit.Equal(t, "audited", len(o.audited), 2)
}

func TestAWithdrawnDocumentIsMarkedWhateverItsTemplate(t *testing.T) {
	o := newOffice(t)
	const mark = "VĂN BẢN ĐÃ THU HỒI\n"
	document := func(number, status string) crdt.RecordID {
		return o.Create("outgoing", draft("CV", "Thử", values{"SoDi": number, "TrangThai": status}))
	}
	issued, withdrawn := document("01/UBND", "issued"), document("02/UBND", "withdrawn")
	own := o.upload("outgoing", "Văn bản {{VanBan.So}}")
	for _, template := range []string{"", own} {
		testkit.Equal(t, "marked, issued and withdrawn", []bool{
			strings.Contains(o.text(ofRecord("outgoing", issued, template)), mark),
			strings.HasPrefix(o.text(ofRecord("outgoing", withdrawn, template)), mark),
		}, "[false true]")
	}
	name := o.file(ofRecord("outgoing", withdrawn, "")).Name
	testkit.Equal(t, "the name", name, "van-ban-da-thu-hoi-cong-van-02-ubnd.docx")
	all := o.text(ofList("outgoing", own, route.SearchBody{Sort: &route.Sort{Field: "SoDi"}}))
	testkit.Equal(t, "both in one file", all, "Văn bản 01/UBND\n"+mark+"Văn bản 02/UBND")
}

func TestAValueIsComposedOnceHoweverOftenATemplateHasIt(t *testing.T) {
	o := newOffice(t)
	j := testkit.Must(o.newJob(t.Context(), o.caller))
	j.catalogue = newCatalogue(o.Pack(), testkit.Must(o.register("petitions")))
	page := j.newPage(&engine.View{}, nil, nil)
	contains(t, page.Value("VanBan.NoiNhan").Text, "Lưu: VT")
	if allocations := testing.AllocsPerRun(10, func() { page.Value("VanBan.NoiNhan") }); allocations > 0 {
		t.Errorf("asking again made %v allocations", allocations)
	}
}

func TestListHasRestrictedRecordsOnlyIfAskedFor(t *testing.T) {
	o := newOffice(t)
	o.petition()
	o.Create("petitions", values{"NguoiGui": "Lê Kín", "NoiDung": "Lê Kín báo thu sai", "HanChe": true})
	for _, template := range []string{stock.Report, stock.Reply} {
		for asked, want := range map[bool][]int{false: {1, 1}, true: {2, 0}} {
			order := ofList("petitions", template, route.SearchBody{})
			order.Restricted = asked
			file := o.file(order)
			testkit.Equal(t, "rows, and those left out", []int{file.Records, file.Secret}, want)
			testkit.Equal(t, template+" names her", strings.Contains(o.text(order), "Lê Kín"), asked)
		}
	}
}

func TestADeclarationShowsUnsavedValuesWhereTheDossierHasNone(t *testing.T) {
	o := newOffice(t)
	o.Unsaved = func(context.Context, route.Caller, *engine.View) (map[string]any, error) {
		return values{"LoaiHo": "hộ cận nghèo", "CheDoDangHuong": "theo danh sách"}, nil
	}
	id := o.Create("dossiers", values{"MaTTHC": "1.014027", "ChuHoSo": "Sùng Thị Chở", "CheDoDangHuong": "tự khai"})
	for _, order := range []fileOrder{
		ofRecord("dossiers", id, stock.Declaration), ofList("dossiers", stock.Declaration, route.SearchBody{}),
	} {
		contains(t, o.text(order), "hộ cận nghèo", "tự khai")
	}
}
