package pdftext

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/ml/ocr"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/testkit"
)

const letter = "Kính gửi các xã\nĐề nghị rà soát cầu treo ở bản Quagga."

// office has one incoming document with one file.
type office struct {
	*testkit.World
	t          *testing.T
	box        *testkit.Node
	service    *Service
	caller     route.Caller
	document   crdt.RecordID
	hash       string
	onTheirWay bool // the files are not on the box yet
}

func newOffice(t *testing.T) *office {
	t.Parallel()
	o := &office{World: testkit.NewWorld(t), t: t}
	o.box = o.Box("00001")
	o.start()
	o.caller.Officer.Name = "Hoa"
	o.document = o.box.Create("documents", map[string]any{"TrichYeu": "Báo cáo"})
	o.hash = o.setFiles("a.pdf")[0]
	return o
}

// start gives the machine a new service, as a start of the program does.
func (o *office) start() {
	o.caller.Records, o.service = visibletest.All(o.box), &Service{
		Env:     part.Env{Unfiltered: o.box.Engine, Pack: func() *schema.Pack { return testkit.Pack(o.t) }},
		Store:   o.box.Store,
		HasFile: func(attach.Hash) (bool, error) { return !o.onTheirWay, nil },
	}
}

// setFiles replaces the document's files, as a delivery would set them, and returns their hashes.
func (o *office) setFiles(names ...string) []string {
	var items []string
	for _, name := range names {
		items = append(items, schema.File{Hash: sha256.Sum256([]byte(name)), Size: 5, Type: "a/b", Name: name}.Item())
	}
	o.box.Write(documents.Update(o.document, filesField.Set(items), Pending(items)))
	return hashesOf(items, "")
}

func (o *office) unread() UnreadFiles {
	return testkit.Must(o.service.unread(o.t.Context(), o.caller, &documentInput{o.document.String()}))
}

func (o *office) pending() int {
	return len(testkit.Must(o.service.pending(o.t.Context(), o.caller, nil)).IDs)
}

func (o *office) keep(file, text string) error {
	in := &textInput{ID: o.document.String()}
	in.Body.File, in.Body.Text = file, &text
	_, err := o.service.keep(o.t.Context(), o.caller, in)
	return err
}

func (o *office) found(n *testkit.Node, words string) int {
	return testkit.Must(n.Search(o.t.Context(), engine.Query{Collection: "documents", Text: words, Limit: 10})).Total
}

func (o *office) registered() string {
	return testkit.Must(o.service.registered(o.t.Context(), o.caller, &fileInput{o.hash})).ID
}

func TestSearchFindsADocumentByItsWordsOnEveryMachine(t *testing.T) {
	o := newOffice(t)
	testkit.Equal(t, "found before it is read", o.found(o.box, "cau treo"), 0)
	testkit.Check(t, o.keep(o.hash, letter))
	laptop := o.Laptop("00001")
	o.Sync(o.box, laptop)
	testkit.Equal(t, "found without accents", o.found(o.box, "cau treo o ban quag"), 1)
	testkit.Equal(t, "found on the laptop", o.found(laptop, "cầu treo"), 1)
	testkit.Equal(t, "found by other words", o.found(o.box, "cầu phao"), 0)
}

func TestTextStaysOutOfTheLogOfOfficersSaves(t *testing.T) {
	o := newOffice(t)
	before := testkit.Must(o.box.Heads("c/00001"))[o.box.Log()]
	testkit.Check(t, o.keep(o.hash, letter))
	testkit.Equal(t, "the officers' log", testkit.Must(o.box.Heads("c/00001"))[o.box.Log()], before)

	// A thin link has had time only for that log. A later edit of the same document doesn't wait for the text.
	o.box.Edit("documents", o.document, map[string]any{"YKien": "Giao địa chính"})
	laptop := o.Laptop("00001")
	testkit.Check(t, laptop.Ingest(t.Context(), []*wire.Segment{testkit.Must(o.box.Segment(o.box.Log(), 0, 0))}))
	testkit.Equal(t, "found by the edit", o.found(laptop, "giao dia chinh"), 1)
	testkit.Equal(t, "found by the text", o.found(laptop, "quagga"), 0)
}

// numbered returns n different words, each a format with a number.
func numbered(format string, n int) string {
	var text strings.Builder
	for i := range n {
		fmt.Fprintf(&text, format+" ", i)
	}
	return text.String()
}

func TestLastWordOfALongTextIsFoundEvenAfterATable(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, strings.Repeat(numbered("đ%03x", 1500), 20)+numbered("7%05d", 5000)+"Quagga"))
	for words, want := range map[string]int{"d5da d5db": 1, "quagga": 1, "700001": 1, "704999": 0, "bao cao": 1} {
		testkit.Equal(t, "found by "+words, o.found(o.box, words), want)
	}
}

func TestTheFullestTextsCanBeReplacedAndSyncedTogether(t *testing.T) {
	o := newOffice(t)
	for range 4 {
		o.document = o.box.Create("documents", map[string]any{"TrichYeu": numbered("s%x", 300)})
		testkit.Check(t, o.keep(o.setFiles("a.pdf")[0], numbered("%x", 3000)))
		testkit.Check(t, o.keep(o.setFiles("b.pdf")[0], numbered("z%x", 3000)))
	}
	laptop := o.Laptop("00001")
	o.Sync(o.box, laptop)
	testkit.Equal(t, "found by the new text", o.found(laptop, "z600"), 4)
	testkit.Equal(t, "found by the old text", o.found(laptop, "600"), 0)
}

func TestDocumentIsPendingWhileItHasUnreadPDFsHere(t *testing.T) {
	o := newOffice(t)
	hashes := o.setFiles("a.pdf", "annex.PDF", "draft.docx")
	o.onTheirWay = true
	testkit.Equal(t, "pending without its files", o.pending(), 0)
	o.onTheirWay = false
	testkit.Check(t, o.keep(hashes[0], letter))
	testkit.Equal(t, "pending with its annex", o.pending(), 1)
	testkit.Equal(t, "the unread files", o.unread().Files, hashes[1:2])
	testkit.Check(t, o.keep(hashes[1], "Okapi"))
	testkit.Equal(t, "pending in the end", o.pending(), 0)
	testkit.Equal(t, "found by each file", o.found(o.box, "ban quagga")+o.found(o.box, "okapi"), 2)
	testkit.Equal(t, "found by the end of one and the beginning of the other", o.found(o.box, "quagga okapi"), 0)

	o.setFiles("a.pdf")
	testkit.Equal(t, "without the annex", o.unread(), UnreadFiles{Files: hashes[:1], Stale: true})
	testkit.Check(t, o.keep(hashes[0], letter))
	testkit.Equal(t, "found by the annex", o.found(o.box, "okapi"), 0)
	testkit.Equal(t, "found by the letter", o.found(o.box, "quagga"), 1)
}

func TestAFileIsRecognisedUntilItIsTakenOff(t *testing.T) {
	o := newOffice(t)
	testkit.Equal(t, "before it is read", o.registered(), "")
	later := &textInput{ID: o.document.String()}
	later.Body.File = o.hash
	testkit.Equal(t, "what is left", testkit.Must(o.service.keep(t.Context(), o.caller, later)).Files, []string{o.hash})
	testkit.Equal(t, "without any text", o.registered(), o.document.String())
	testkit.Check(t, o.keep(o.hash, letter))

	o.setFiles()
	testkit.Check(t, o.keep("", letter))
	testkit.Equal(t, "after the removal", o.registered(), "")
	testkit.Equal(t, "found after the removal", o.found(o.box, "quagga"), 0)
	testkit.Equal(t, "stale after the removal", o.unread().Stale, false)
}

func TestOnlyAnIncomingDocumentHasAMainFile(t *testing.T) {
	values := fields.Values(documents.Main.Set("ab"))
	testkit.Equal(t, "a document's", MainFile("documents", values), "ab")
	testkit.Equal(t, "that of an office's own register with such a field", MainFile("boats", values), "")
}

func TestTextOfAnotherFileOrDocumentIsRefused(t *testing.T) {
	o := newOffice(t)
	testkit.Refused(t, "another file", o.keep(strings.Repeat("0", 64), letter), node.NotFound)
	_, err := o.service.unread(t.Context(), o.caller, &documentInput{"no id"})
	testkit.Refused(t, "a malformed id", err, node.NotFound)
	o.document = o.box.Create("petitions", map[string]any{"NoiDung": "Rác thải"})
	testkit.Refused(t, "another register's record", o.keep(o.hash, letter), node.NotFound)
}

// The order names only the summary, as that of an older program would, which doesn't know the text.
func TestErasureRemovesTheTextForGood(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, letter))
	service := erasures.New(erasures.Config{
		Env: part.Env{Unfiltered: o.box.Engine, Now: o.Now}, LoadedPack: testkit.Pack(t), Device: o.box.ID,
	})
	testkit.Must(service.Order(t.Context(), erasures.Request{Officer: "minh", Targets: []erasures.Target{
		{Collection: "documents", Record: o.document, Fields: []string{"TrichYeu"}},
	}}))
	testkit.Check(t, service.Apply(t.Context()))
	testkit.Equal(t, "texts after the erasure", o.texts(), 0)
	testkit.Equal(t, "found after the erasure", o.found(o.box, "quagga"), 0)
	testkit.Equal(t, "the file after the erasure", o.registered(), "")

	testkit.Check(t, o.keep(o.hash, letter))
	testkit.Equal(t, "texts after it is read again", o.texts(), 0)
	testkit.Equal(t, "found after it is read again", o.found(o.box, "quagga"), 0)
	testkit.Equal(t, "pending", o.pending(), 0)
}

func TestWordsOfAScanComeWithTheirPlaces(t *testing.T) {
	o := newOffice(t)
	in := &pictureInput{}
	_, err := o.service.words(t.Context(), o.caller, in)
	testkit.Refused(t, "no picture", err, node.Invalid)

	in.Body.Picture = testkit.Must(os.ReadFile("../../../ml/ocr/testdata/form.jpg"))
	scanned, err := o.service.words(t.Context(), o.caller, in)
	if errors.Is(err, ocr.ErrNoReader) {
		t.Skip("needs tesseract with Vietnamese: apt install tesseract-ocr tesseract-ocr-vie")
	}
	testkit.Check(t, err)
	at := map[string]ocr.PlacedWord{}
	for _, word := range scanned.Words {
		at[word.Text] = word
	}
	family, given, below := at["LÒ"], at["HƯỜNG"], at["Điện"]
	if family.Left <= 0 || family.Right > given.Left || given.Right > 1 || given.Bottom > below.Top {
		t.Errorf("the words are out of order: %+v, %+v, %+v", family, given, below)
	}
}

func TestScansAreNotReadIfTheOfficeHasSwitchedThatOff(t *testing.T) {
	o := newOffice(t)
	o.box.Create("suggestions", map[string]any{"DocGiay": false})
	_, err := o.service.words(t.Context(), o.caller, &pictureInput{})
	testkit.Refused(t, "a scan", err, node.Conflict)
}
