package books

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) attach(name, content string) string {
	f := schema.File{Hash: sha256.Sum256([]byte(content)), Size: int64(len(content)), Type: "application/pdf", Name: name}
	m.files[fmt.Sprintf("%x", f.Hash)] = content
	return f.Item()
}

func (m *machine) petition(text string, more values) crdt.RecordID {
	all := values{"NoiDung": text, "NgayTiepNhan": lastYear, "NgayGiaiQuyet": lastYear, "TrangThai": "closed"}
	maps.Copy(all, more)
	return m.Create("petitions", all)
}

func textOf(t *testing.T, folder fs.FS, name string) (text string) {
	content := testkit.Must(fs.ReadFile(folder, name))
	if !strings.HasSuffix(name, ".xlsx") {
		return string(content)
	}
	book := testkit.Must(sheet.Open(sheet.Bytes(content), sheet.Hint{}))
	for row, err := range book.Sheets[0].Rows() {
		testkit.Check(t, err)
		text += strings.Join(row.Filled(), "|") + "\n"
	}
	testkit.Check(t, book.Close())
	return text
}

func TestFolderIsWholeAndNamesWhatItLacks(t *testing.T) {
	box, laptop := newOffice(t)
	files := []string{box.attach("ảnh?.pdf", "one"), box.attach("ảnh?.pdf", "two"), laptop.attach("xa.pdf", "three")}
	box.petition("=1+1 <script>", values{"TepDinhKem": files})
	box.petition("secret", values{"HanChe": true, "TepDinhKem": []string{box.attach("secret.pdf", "secret")}})
	_, err := box.service.sendFolder(t.Context(), box.leader(), &BookPath{"petitions", 2025})
	testkit.Refused(t, "an open book", err, node.Conflict)
	box.closeBook("petitions")

	p := testkit.Must(box.service.paper(t.Context(), box.leader(), bookOf("petitions")))
	var out bytes.Buffer
	testkit.Check(t, p.writeFolder(t.Context(), &out, testkit.Must(p.lacking(t.Context()))))
	archive := testkit.Must(zip.NewReader(bytes.NewReader(out.Bytes()), int64(out.Len())))
	folder := testkit.Must(fs.Sub(archive, "so-theo-doi-phan-anh-kien-nghi-2025"))
	sums := strings.Split(strings.TrimSpace(textOf(t, folder, checksumsFile)), "\n")
	testkit.Equal(t, "files and checksums", fmt.Sprint(len(archive.File), len(sums)), "6 5")
	for _, line := range sums {
		sum, name, _ := strings.Cut(line, "  ")
		testkit.Equal(t, name, fmt.Sprintf("%x", sha256.Sum256(testkit.Must(fs.ReadFile(folder, name)))), sum)
		if strings.Contains(name, "?") || strings.Contains(textOf(t, folder, name), "secret") {
			t.Errorf("%s has a bad name or restricted text", name)
		}
	}
	for name, wants := range map[string][]string{
		contentsFile: {"THIẾU", "xa.pdf", "KHÔNG XUẤT|1 mục"},
		registerFile: {"UBND XÃ MẪU", "=1+1 <script>"},
		paperFile:    {"&lt;script&gt;", "Từ ngày 31/12/2025", "khi khóa: <b>2</b>", "không gồm 1 mục hạn chế"},
	} {
		for _, want := range wants {
			testkit.Equal(t, name+" has "+want, strings.Contains(textOf(t, folder, name), want), true)
		}
	}
}

func TestIncomingBookHasOneNumberAndTheReceiverBeforeHandovers(t *testing.T) {
	box, _ := newOffice(t)
	box.Create("documents", values{"So": "3-2/2025", "TrichYeu": "Họp", "NgayDen": lastYear})
	box.Create("documents", values{"So": "1-1/2025", "SoDen": "10", "TrichYeu": "Mời", "NgayDen": lastYear})
	id := box.Create("documents", values{
		"So": "2-1/2025", "SoDen": "9", "Loai": "Công văn", "TrichYeu": "Rà soát", "NgayDen": lastYear,
		"CoQuan": "Sở Mẫu", "SoVanBan": "5/SM", "NgayVanBan": "2025-12-29", "NgayChuyen": thisYear,
	})
	c, _ := testkit.Pack(t).Collection("documents")
	mai := schema.Item{Code: "mai", Label: node.Text{VI: "Hà Thị Mai (mai)"}}
	pack := testkit.Pack(t).WithItems([]schema.ListItem{{List: "CanBo", Item: mai}})
	box.service.Pack = func() *schema.Pack { return pack }
	for _, step := range []steps.Step{
		{To: "an"}, {To: "lan"}, {To: "son", From: "lan", Handover: steps.Left},
		{To: "mai", From: "son", Handover: steps.Left},
	} {
		change := values{"NguoiLam": step.To}
		step.Move, step.To = undo.Assign, strings.Replace(step.To, "mai", "Hà Thị Mai", 1)
		testkit.Check(t, undo.Append(c, testkit.Must(box.Get(t.Context(), c.ID, id)), change, step))
		box.Edit(c.ID, id, change)
	}
	rows := box.page(c.ID).Rows
	testkit.Equal(t, "the first row", strings.Join(rows[0].Cells, "|"),
		"31/12/2025|9|Sở Mẫu|5/SM|29/12/2025|Công văn: Rà soát|lan|01/01/2026||")
	testkit.Equal(t, "the next numbers", rows[1].Cells[1]+" "+rows[2].Cells[1], "10 3-2/2025")
	box.Edit(c.ID, id, values{"NguoiLam": "an"})
	testkit.Equal(t, "a corrected receiver", box.page(c.ID).Rows[0].Cells[6], "an")
}

func TestEachSeriesHasItsWholeRange(t *testing.T) {
	box, _ := newOffice(t)
	box.issue("01/QĐ-UBND", values{"DaySo": "a/2025"})
	box.issue("02/QĐ-UBND", values{"DaySo": "a/2025", "HanChe": true})
	box.issue("01/TB-UBND", values{"DaySo": "b/2025"})
	box.issue("02/BC-UBND", values{"DaySo": "b/2025", "NgayBanHanh": "2025-12-01"})
	box.issue("07/NQ-HĐND", nil)
	p := testkit.Must(box.service.paper(t.Context(), box.leader(), bookOf("outgoing")))
	testkit.Equal(t, "runs", p.Runs, []run{
		{"", "07/NQ-HĐND", "07/NQ-HĐND", 1}, {"", "01/QĐ-UBND", "02/QĐ-UBND", 2}, {"", "01/TB-UBND", "02/BC-UBND", 2},
	})
	testkit.Equal(t, "volumes", p.Volumes(), "……")
}

func TestRegisterIsReadAgainOnlyAfterASave(t *testing.T) {
	box, _ := newOffice(t)
	read := func() []entry {
		return testkit.Must(box.service.read(t.Context(), box.leader(), bookOf("copies"))).entries
	}
	box.certify()
	first := read()
	testkit.Equal(t, "the reading is kept", &first[0] == &read()[0], true)
	box.certify()
	testkit.Equal(t, "entries after a save", len(read()), 2)
}

func TestLongBookComesInPages(t *testing.T) {
	box, _ := newOffice(t)
	for range pageRows + 1 {
		box.certify()
	}
	last := testkit.Must(box.service.page(t.Context(), box.leader(), bookOf("copies"), box.page("copies").Next))
	testkit.Equal(t, "the last page", fmt.Sprint(len(last.Rows), last.Next, last.Years), "1 0 [2025 2026]")
}

func TestARefundStandsInTheBookOfItsOwnYear(t *testing.T) {
	box, _ := newOffice(t)
	c, _ := box.service.Pack().Collection("copies")
	paid, change := copyOf(lastYear), values{}
	paid["Phi"] = int64(16000)
	id := box.Create(c.ID, paid)
	book, _, err := box.FeeBook(c, id)
	testkit.Check(t, err)
	testkit.Check(t, book.Append(c, change, feebook.Booking{AtMS: testkit.Start.UnixMilli(), Amount: -10000}))
	testkit.Must(box.Save(t.Context(), engine.Save{Class: crdt.ClassRecords, Keeper: schema.KeeperRefunds,
		Changes: []engine.Change{{Collection: c.ID, Record: &id, Values: change}}}))
	for year, want := range map[int]string{2025: "[1 1 Lý Thị Thử 16.000]", 2026: "[1 1 Hoàn tiền -10.000]"} {
		key := closedbooks.Key{Register: c.ID, Year: year}
		rows := testkit.Must(box.service.page(t.Context(), box.leader(), key, 0)).Rows
		onPaper := testkit.Must(box.service.paper(t.Context(), box.leader(), key)).Cells
		testkit.Equal(t, "rows, name and fee", []any{len(rows), len(onPaper), rows[0].Cells[2], rows[0].Cells[6]}, want)
	}
}

func TestAPrintedBookSaysThatTheListsFallShort(t *testing.T) {
	box, _ := newOffice(t)
	box.Create("dossiers", values{"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "NgayTiepNhan": lastYear})
	source := portallists.System{ID: "a", Name: "Cổng", FromMS: lastYear, UntilMS: thisYear}
	testkit.Check(t, portallists.SaveSystem(t.Context(), box, "Lan", source))
	p := testkit.Must(box.service.paper(t.Context(), box.leader(), bookOf("dossiers")))
	var file bytes.Buffer
	testkit.Check(t, p.writeFolder(t.Context(), &file, nil))
	folder := testkit.Must(zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len())))
	for _, name := range []string{paperFile, registerFile, contentsFile} {
		if !strings.Contains(textOf(t, folder, p.folderName()+"/"+name), "Số liệu từ Cổng chỉ có từ ngày") {
			t.Errorf("%s doesn't say it", name)
		}
	}
}
