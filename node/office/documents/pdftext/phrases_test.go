package pdftext

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/filetext"
	"github.com/vungxa/vungxa/node/testkit"
)

// scattered has the syllables of "hộ tịch", but not the phrase.
const scattered = "Chủ tịch xã hỗ trợ các hộ nghèo."

// texts returns how many of the document's texts the machine keeps.
func (o *office) texts() int { return len(testkit.Must(filetext.Held(o.box.Store, o.document))) }

func TestWordsOfAFileHaveToStandSideBySide(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, scattered))
	values := map[string]any{"TrichYeu": "Tập huấn công chức", "NgayDen": o.Now().UnixMilli()}
	o.document = o.box.Create("documents", values)
	testkit.Check(t, o.keep(o.setFiles("b.pdf")[0], "Về đăng ký HỘ\nTỊCH, theo số 47/QĐ-UBND của Chủ tịch."))
	for words, want := range map[string]int{
		"hộ tịch": 1, "ho tic": 1, "tịch hộ": 0, "tịch": 2, "chủ tịch": 2, "chủ tịch xã": 1, "ký hộ nghèo": 0,
		"47/QĐ-UBND": 1, "hộ tịch 2026": 1, "tịch hộ năm 2026": 0, "hộ tịch 2019": 0, "chức tập": 1,
	} {
		testkit.Equal(t, "found by "+words, o.found(o.box, words), want)
	}
}

func TestTheLastWordMayGoOnOnlyIfNoFileHasThePhraseAsTyped(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, letter))
	o.document = o.box.Create("documents", map[string]any{"TrichYeu": "Báo cáo"})
	testkit.Check(t, o.keep(o.setFiles("b.pdf")[0], "Làm cầu tre"))
	testkit.Equal(t, "found", []int{o.found(o.box, "cau tr"), o.found(o.box, "cau tre")}, []int{2, 1})
}

func TestAQuickSearchLooksOnlyIntoTheNewestFiles(t *testing.T) {
	o := newOffice(t)
	for i := range engine.MaxPage + 1 {
		text := map[bool]string{true: "Hộ tịch", false: scattered}[i < 2]
		values := map[string]any{"TrichYeu": "x", "NgayDen": o.Now().UnixMilli() + int64(i)}
		o.document = o.box.Create("documents", values)
		testkit.Check(t, o.keep(o.setFiles("a.pdf")[0], text))
	}
	quick := engine.Query{Collection: "documents", Text: "hộ tịch", Limit: 10, Quick: true}
	testkit.Equal(t, "found quickly", testkit.Must(o.box.Search(t.Context(), quick)).Total, 1)
	testkit.Equal(t, "found in the list", o.found(o.box, "hộ tịch"), 2)
	withoutTexts := testkit.Must(o.onLaptop().box.Search(t.Context(), quick))
	testkit.Equal(t, "found by the index alone", withoutTexts.Total, engine.MaxPage+1)
}

func TestAMachineWithoutTheTextGoesByTheWordsUntilItHasReadTheFile(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, scattered))
	laptop := o.onLaptop()
	testkit.Equal(t, "texts that have travelled", laptop.texts(), 0)
	testkit.Equal(t, "found without the text", o.found(laptop.box, "hộ tịch"), 1)
	laptop.onTheirWay = true
	testkit.Equal(t, "pending without the file", laptop.pending(), 0)
	laptop.onTheirWay = false
	testkit.Equal(t, "pending on the box and the laptop", []int{o.pending(), laptop.pending()}, []int{0, 1})

	before := laptop.box.Revision("documents")
	testkit.Check(t, laptop.keep(o.hash, scattered))
	testkit.Equal(t, "saves", laptop.box.Revision("documents")-before, 0)
	testkit.Equal(t, "found with the text", o.found(laptop.box, "hộ tịch"), 0)
	testkit.Equal(t, "pending in the end", laptop.pending(), 0)
}

func TestAMachineThatReadsLessOfAScanLosesNoWords(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, letter))
	laptop := o.onLaptop()
	testkit.Check(t, laptop.keep(o.hash, "Ký bởi Sở"))
	o.Sync(o.box, laptop.box)
	testkit.Equal(t, "found on both", o.found(o.box, "cầu treo")+o.found(laptop.box, "cầu treo"), 2)
}

func TestADocumentOfAnEarlierReleaseIsReadAgain(t *testing.T) {
	o := newOffice(t)
	garbled := distinctWords(numbered("lirng%x", 3000))
	o.box.Write(documents.Update(o.document, documents.Words.Set(garbled), documents.Main.Set(o.hash),
		documents.Read.Set([]string{o.hash}), documents.Pending.Set(false)))
	o.start()
	testkit.Equal(t, "pending", o.pending(), 1)
	testkit.Equal(t, "the unread files", o.unread().Files, []string{o.hash})
	testkit.Check(t, o.keep(o.hash, "Lượng thuốc khử trùng"))
	testkit.Equal(t, "found", o.found(o.box, "thuốc khử trùng"), 1)
	testkit.Equal(t, "pending afterwards", o.pending(), 0)
}

func TestATextGoesWithItsFileAndStaysWithADeletedDocument(t *testing.T) {
	o := newOffice(t)
	hashes := o.setFiles("a.pdf", "b.pdf")
	testkit.Check(t, o.keep(hashes[0], letter))
	testkit.Check(t, o.keep(hashes[1], scattered))
	testkit.Check(t, o.service.Follow(t.Context()))
	o.setFiles("b.pdf")
	testkit.Check(t, o.service.Follow(t.Context()))
	testkit.Equal(t, "the texts", testkit.Must(filetext.Held(o.box.Store, o.document)), hashes[1:])

	o.box.Write(engine.Change{Collection: "documents", Record: &o.document, Delete: true})
	testkit.Equal(t, "pending and kept after the deletion", []int{o.pending(), o.texts()}, []int{0, 1})
}

func TestAnOrderFromAnotherMachineRemovesTheText(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, letter))
	laptop := o.onLaptop()
	eraser := func(n *testkit.Node) *erasures.Service {
		return erasures.New(erasures.Config{
			Env: part.Env{Unfiltered: n.Engine, Now: o.Now}, LoadedPack: testkit.Pack(t), Device: n.ID,
		})
	}
	testkit.Must(eraser(laptop.box).Order(t.Context(), erasures.Request{Officer: "minh", Targets: []erasures.Target{
		{Collection: "documents", Record: o.document, Fields: []string{"TrichYeu", filesField.Name()}},
	}}))
	o.Sync(o.box, laptop.box)
	testkit.Check(t, eraser(o.box).Apply(t.Context()))
	testkit.Equal(t, "texts", o.texts(), 0)

	// An earlier release would have obeyed the order without knowing of the text.
	testkit.Check(t, filetext.Put(o.box.Store, o.document, o.hash, letter))
	o.start()
	testkit.Check(t, o.service.Follow(t.Context()))
	testkit.Equal(t, "texts after the next start", o.texts(), 0)
}

func TestAPhraseBeyondWhatIsKeptOfATextIsStillFound(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, strings.Repeat("Chu tich xa ho tro cac ho ngheo. ", 20_000)+"Hộ tịch"))
	testkit.Equal(t, "found", o.found(o.box, "hộ tịch"), 1)
}
