package privacy

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/filetext"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestFileAndErasureCoverHerDocumentsAndLeaveTheirNumbers(t *testing.T) {
	o := newOffice(t)
	dossier := o.dossier(name, "MaDoiTuong", number)
	document := func(values map[string]any) string {
		values["Loai"], values["TrangThai"] = "CV", "issued"
		return o.add("outgoing", values)
	}
	reply := document(map[string]any{
		"TuHoSo": o.record(dossier).ID.String(), "TrichYeu": "Trả lời", "SoDi": "07/UBND-VP", "NgayBanHanh": "2026-11-23",
		"KinhGui": []string{"Bà " + name}, "TepDinhKem": []string{schema.File{Size: 1, Type: "a/b", Name: "a.docx"}.Item()},
	})
	invitation := document(map[string]any{"TrichYeu": "Mời họp", "KinhGui": []string{"Ông Vi Văn Khác", "bà lò thị mẫu"}})
	document(map[string]any{"TrichYeu": "Trả lời tố cáo của " + name, "HanChe": true})
	document(map[string]any{"TrichYeu": "Về bà Lò Thị Mẫun"})

	matches := map[string]string{}
	for _, c := range testkit.Must(o.Holdings(t.Context(), dossier, seesAll)) {
		matches[c.Ref] = c.Match
	}
	equal(t, "her records", matches, map[string]string{dossier: matchSame, reply: matchSame, invitation: matchNamesake})
	equal(t, "found by her identity number", len(testkit.Must(o.Find(t.Context(), number))), 3)
	file := asJSON(testkit.Must(o.Extract(t.Context(), dossier, []string{reply, invitation}, seesAll)))
	equal(t, "her file has the number", strings.Contains(file, "07/UBND-VP"), true)
	equal(t, "her file names another addressee", strings.Contains(file, "Khác"), false)

	plan := testkit.Must(o.Plan(t.Context(), []string{dossier}))
	equal(t, "the reply's files go with the dossier", plan.Records[1].Files, 1)
	check(t, o.erase("theo đơn", dossier))
	equal(t, "what stays of the reply", o.record(reply).Values, map[string]any{
		"Loai": "CV", "TrangThai": "issued", "SoDi": "07/UBND-VP", "NgayBanHanh": "2026-11-23",
		"TuHoSo": o.record(dossier).ID.String(),
	})
}

// letter saves an incoming document whose file has been read. Its text is kept here if here is set.
func (o *office) letter(text string, here bool) string {
	ref := o.add("documents", map[string]any{
		"TrichYeu": "Công văn", "TepDaDoc": []string{"a"},
		"NoiDungTep": strings.Join(slices.Compact(slices.Sorted(slices.Values(fold.Words(text)))), " "),
	})
	if here {
		check(o.t, filetext.Put(o.box.Store, o.record(ref).ID, "a", text))
	}
	return ref
}

func matchesOf(found []Candidate) map[string]string {
	matches := map[string]string{}
	for _, c := range found {
		matches[c.Ref] = c.Match
	}
	return matches
}

func TestARequestFindsHerInAFileByNameOrNumberAndAsAnAuthor(t *testing.T) {
	o := newOffice(t)
	dossier := o.dossier(name, "MaDoiTuong", number, "SoDienThoai", "0902222222")
	const apart = "Bà Lò Thị Khác nộp theo mẫu"
	byName := o.letter("Danh sách\n1. Vi Văn Khác\n2. LÒ THỊ\nMẪU, xóm Trên\n3. Ma Văn Khác", true)
	byNumber := o.letter("Người có số 004 190 000 001", true)
	byPhone := o.letter("Gọi 0902.222.222", true)
	unread := o.letter(apart, false)
	author := o.add("documents", map[string]any{"TrichYeu": "Đơn đề nghị", "CoQuan": "Bà " + name})
	inSubject := o.add("documents", map[string]any{"TrichYeu": "Xác minh số " + number})
	o.letter(apart, true)
	o.letter("Về bà Vi Thị Khác", false)
	o.box.Write(engine.Change{Collection: "documents", Record: new(o.record(byPhone).ID), Delete: true})

	want := map[string]string{
		dossier: matchSame, byName: matchNamesake, byNumber: matchMentioned, byPhone: matchMentioned,
		unread: matchUnread, author: matchNamesake, inSubject: matchMentioned,
	}
	equal(t, "what an officer is offered", matchesOf(testkit.Must(o.Holdings(t.Context(), dossier, seesAll))), want)
	equal(t, "what the administrator is offered", matchesOf(testkit.Must(o.Find(t.Context(), number))), want)
	file := asJSON(testkit.Must(o.Extract(t.Context(), dossier, []string{byName, author, unread}, seesAll)))
	disclosed := map[string]bool{"LÒ THỊ MẪU, xóm Trên": true, "Bà " + name: true, "hác": false, "hac": false}
	for text, there := range disclosed {
		equal(t, "her file has "+text, strings.Contains(file, text), there)
	}

	check(t, o.erase("theo đơn", byName, byNumber, byPhone, unread, author, inSubject))
	equal(t, "what is left", matchesOf(testkit.Must(o.Holdings(t.Context(), dossier, seesAll))),
		map[string]string{dossier: matchSame})
	equal(t, "the author", o.record(author).Values["CoQuan"], nil)
	equal(t, "documents with a text", len(testkit.Must(filetext.Records(o.box.Store))), 1)
}

func TestANumberThatOnlyAFileHasIsFound(t *testing.T) {
	o := newOffice(t)
	letter := o.letter("Người có số "+number, true)
	equal(t, "found", matchesOf(testkit.Must(o.Find(t.Context(), number))), map[string]string{letter: matchMentioned})
}

func TestARequestSaysHowManyDocumentsThisMachineHasNotRead(t *testing.T) {
	o := newOffice(t)
	dossier := o.dossier(name, "MaDoiTuong", number)
	attach := func(file string) crdt.RecordID {
		item := schema.File{Size: 1, Type: "a/b", Name: file}.Item()
		return o.record(o.add("documents", map[string]any{"TrichYeu": "Danh sách", "TepDinhKem": []string{item}})).ID
	}
	notes := func() []node.Text {
		return o.candidatesOf(dossier).Unsearched
	}
	attach("a.xlsx")
	list := attach("a.pdf")
	equal(t, "the note has the count", strings.Contains(asJSON(notes()), "Documents: 1."), true)
	check(t, filetext.Put(o.box.Store, list, strings.Repeat("0", 64), "Danh sách"))
	equal(t, "notes once it is read", len(notes()), 0)
}
