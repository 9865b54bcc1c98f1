package rescue_test

import (
	"archive/zip"
	"bytes"
	"crypto/rand"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/privacy/rescue"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

var check = testkit.Check

func TestUnsentWorkComesBackByImport(t *testing.T) {
	world, pack := testkit.NewWorld(t), testkit.Pack(t)
	box, laptop := world.Box("01290"), world.Laptop("01290")
	laptop.Create("petitions", map[string]any{"NoiDung": "đã gửi"})
	edited := laptop.Create("petitions", map[string]any{"NoiDung": "bản cũ"})
	contested := laptop.Create("petitions", map[string]any{"NoiDung": "bản đầu"})
	world.Sync(box, laptop)
	laptop.Edit("petitions", contested, map[string]any{"NoiDung": "ở máy mất"})
	box.Edit("petitions", contested, map[string]any{"NoiDung": "ở hộp"})
	laptop.Edit("petitions", edited, map[string]any{"NoiDung": "bản nháp"})
	laptop.Edit("petitions", edited, map[string]any{"NoiDung": "bản sửa"})
	added := laptop.Create("petitions", map[string]any{"NoiDung": "chưa gửi"})

	keys := keyring.Keys{}
	rand.Read(keys.Data[:])
	rand.Read(keys.StoreID[:])
	files := testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keys}))
	hash, size, err := files.Put(t.Context(), strings.NewReader("%PDF-1.7"))
	check(t, err)
	scan := schema.File{Hash: hash, Size: size, Type: "application/pdf", Name: `../"<a|b>*?"don.pdf`}
	_, err = laptop.Save(t.Context(), engine.Save{
		Officer: "lan", Class: crdt.ClassRecords, Keeper: schema.KeeperFiles, Changes: []engine.Change{{
			Collection: "petitions", Record: &added, Values: map[string]any{"TepDinhKem": []string{scan.Item()}},
		}},
	})
	check(t, err)

	var written bytes.Buffer
	source := rescue.Source{Pack: pack, Engine: laptop.Engine, Attachments: files, At: testkit.Start}
	result, err := source.Send(t.Context(), rescue.Request{}, func(line any) error {
		written.Write(line.(exports.Piece).Data)
		return nil
	})
	check(t, err)
	testkit.Equal(t, "the result", result, rescue.Result{Records: 3, Attachments: 1})
	archive := testkit.Must(zip.NewReader(bytes.NewReader(written.Bytes()), int64(written.Len())))
	for _, file := range archive.File {
		testkit.Equal(t, "the time of "+file.Name, file.Modified.Unix(), testkit.Start.Unix())
	}
	scans := testkit.Must(fs.Glob(archive, "petitions/[234]/1-*don.pdf"))
	if len(scans) != 1 || string(testkit.Must(fs.ReadFile(archive, scans[0]))) != "%PDF-1.7" {
		t.Errorf("the archive has the attachments %q", scans)
	}
	if strings.ContainsAny(strings.Join(scans, ""), `"<>|*?`) {
		t.Errorf("Windows can't unpack %q", scans)
	}
	book := testkit.Must(excelize.OpenReader(testkit.Must(archive.Open("petitions.xlsx"))))
	rows := testkit.Must(book.GetRows(book.GetSheetName(0)))
	row := rows[slices.IndexFunc(rows, func(row []string) bool { return slices.Contains(row, "chưa gửi") })]
	testkit.Equal(t, "the row's own cells name its folder and its ID", row[len(row)-3:len(row)-1],
		[]string{strings.Split(scans[0], "/")[1], added.String()})

	workbook := filepath.Join(t.TempDir(), "petitions.xlsx")
	check(t, os.WriteFile(workbook, testkit.Must(fs.ReadFile(archive, "petitions.xlsx")), 0o600))
	petitions, _ := pack.Collection("petitions")
	job := imports.Job{
		File: imports.File(workbook), Collection: petitions, CodeLists: pack.CodeLists,
		Now: world.Now().In(pack.Zone()),
	}
	report, err := job.Run(t.Context(), imports.EngineSink{Engine: box.Engine, Officer: "lan", Collection: "petitions"})
	check(t, err)
	texts := map[any]int{}
	for _, record := range box.All("petitions") {
		texts[record.Values["NoiDung"]]++
	}
	testkit.Equal(t, "the rows that are held back", report.Held, 1)
	testkit.Equal(t, "the box's petitions", texts, map[any]int{"đã gửi": 1, "bản sửa": 1, "chưa gửi": 1, "ở hộp": 1})
}

func TestAllRecordsMoveIntoANewOffice(t *testing.T) {
	world, pack := testkit.NewWorld(t), testkit.Pack(t)
	lost, survivor := world.Box("01290"), world.Laptop("01290")
	lost.Create("petitions", map[string]any{"NoiDung": "ở máy chính"})
	survivor.Create("petitions", map[string]any{"NoiDung": "ở máy hai"})
	world.Sync(lost, survivor)

	var written bytes.Buffer
	source := rescue.Source{Pack: pack, Engine: survivor.Engine}
	_, err := source.Send(t.Context(), rescue.Request{All: true}, func(line any) error {
		written.Write(line.(exports.Piece).Data)
		return nil
	})
	check(t, err)
	archive := testkit.Must(zip.NewReader(bytes.NewReader(written.Bytes()), int64(written.Len())))
	workbook := filepath.Join(t.TempDir(), "petitions.xlsx")
	check(t, os.WriteFile(workbook, testkit.Must(fs.ReadFile(archive, "petitions.xlsx")), 0o600))

	founded := testkit.NewWorld(t).Box("01290")
	petitions, _ := pack.Collection("petitions")
	job := imports.Job{
		File: imports.File(workbook), Collection: petitions, CodeLists: pack.CodeLists,
		Now: world.Now().In(pack.Zone()),
	}
	_, err = job.Run(t.Context(), imports.EngineSink{Engine: founded.Engine, Officer: "lan", Collection: "petitions"})
	check(t, err)
	texts := map[any]int{}
	for _, record := range founded.All("petitions") {
		texts[record.Values["NoiDung"]]++
	}
	testkit.Equal(t, "the new office's petitions", texts, map[any]int{"ở máy chính": 1, "ở máy hai": 1})
}

func TestARecordWithoutFilesIsReadOnlyForItsRow(t *testing.T) {
	const count = 50
	box := testkit.NewWorld(t).Box("01290")
	source := rescue.Source{Pack: testkit.Pack(t), Engine: box.Engine, At: testkit.Start}
	grow := func() (archived, listed int) {
		for range count {
			box.Create("petitions", map[string]any{"NoiDung": "Cầu gãy"})
		}
		archived = box.Reads(func() {
			testkit.Must(source.Send(t.Context(), rescue.Request{All: true}, func(any) error { return nil }))
		})
		return archived, box.Reads(func() {
			testkit.Must(box.Search(t.Context(), engine.Query{Collection: "petitions", Limit: 2 * count}))
		})
	}
	archivedFew, listedFew := grow()
	archivedMany, listedMany := grow()
	if got, want := archivedMany-archivedFew, listedMany-listedFew; got > want+count/2 {
		t.Errorf("%d more records take %d more reads in an archive, and %d in a list", count, got, want)
	}
}
