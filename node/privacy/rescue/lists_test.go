package rescue_test

import (
	"archive/zip"
	"bytes"
	"crypto/rand"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/privacy/rescue"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// rescueAll takes everything out, and returns some columns of one list in the archive, without its headings.
func rescueAll(t *testing.T, source rescue.Source, list string, columns ...int) (result rescue.Result, cells []string) {
	t.Helper()
	var written bytes.Buffer
	result, err := source.Send(t.Context(), rescue.Request{All: true, English: true}, func(line any) error {
		written.Write(line.(exports.Piece).Data)
		return nil
	})
	check(t, err)
	archive := testkit.Must(zip.NewReader(bytes.NewReader(written.Bytes()), int64(written.Len())))
	book := testkit.Must(sheet.Open(sheet.Bytes(testkit.Must(fs.ReadFile(archive, list))), sheet.Hint{}))
	for row, err := range book.Sheets[0].Rows() {
		check(t, err)
		for _, column := range columns {
			cells = append(cells, row.At(column).Text)
		}
	}
	check(t, book.Close())
	return result, cells[len(columns):]
}

func TestMissingAndLockedAttachmentsAreCountedAndListed(t *testing.T) {
	keys := keyring.Keys{}
	rand.Read(keys.Data[:])
	rand.Read(keys.StoreID[:])
	for kind, want := range map[string]rescue.Result{
		"application/pdf":    {Records: 1, Missing: 1},
		schema.EncryptedType: {Records: 1, Locked: 1},
	} {
		box := testkit.NewWorld(t).Box("01290")
		id := box.Create("petitions", map[string]any{"NoiDung": "có tệp"})
		scan := schema.File{Hash: attach.Hash{1}, Size: 8, Type: kind, Name: "don.pdf"}
		testkit.Must(box.Save(t.Context(), engine.Save{
			Officer: "lan", Class: crdt.ClassRecords, Keeper: schema.KeeperFiles, Changes: []engine.Change{{
				Collection: "petitions", Record: &id, Values: map[string]any{"TepDinhKem": []string{scan.Item()}},
			}},
		}))
		result, cells := rescueAll(t, rescue.Source{
			Pack: testkit.Pack(t), Engine: box.Engine,
			Attachments: testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keys})),
			Decrypt:     func(f schema.File) (schema.File, io.ReadCloser, error) { return f, nil, engine.ErrLocked },
		}, "petitions/omitted-files.xlsx", 0, 2)
		testkit.Equal(t, "the result", result, want)
		testkit.Equal(t, "the list", cells, "[2 don.pdf]")
	}
}

func TestAcceptedLossesAreListedAndCountedApart(t *testing.T) {
	box, dir := testkit.NewWorld(t).Box("01290"), t.TempDir()
	files := testkit.Must(attach.OpenStore(dir, attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	add := func(name string) (path string) {
		hash, size, err := files.Put(t.Context(), strings.NewReader(name))
		check(t, err)
		scan := schema.File{Hash: hash, Size: size, Type: "application/pdf", Name: name}
		box.Create("petitions", map[string]any{"NoiDung": name, "TepDinhKem": []string{scan.Item()}})
		return filepath.Join(dir, files.FileOf(hash)[:2], files.FileOf(hash))
	}
	check(t, os.Remove(add("vanished.pdf")))
	check(t, os.Truncate(add("damaged.pdf"), 10))
	source := rescue.Source{Pack: testkit.Pack(t), Engine: box.Engine, Attachments: files}
	result, _ := rescueAll(t, source, "petitions/omitted-files.xlsx")
	testkit.Equal(t, "the result", result, rescue.Result{Records: 2, Missing: 1, Damaged: 1})

	index := box.AttachmentIndex()
	check(t, index.AcceptLosses(testkit.Must(index.FindLosses(t.Context(), attachrefs.LossSearch{Has: files.Has}))))
	check(t, os.Remove(add("later.pdf")))
	result, names := rescueAll(t, source, "petitions/omitted-files.xlsx", 2)
	testkit.Equal(t, "the result after the acceptance", result, rescue.Result{Records: 3, Missing: 1, Lost: 2})
	slices.Sort(names)
	testkit.Equal(t, "the list", names, "[damaged.pdf later.pdf vanished.pdf]")
}

func TestRefundsAreListedWithTheirPayments(t *testing.T) {
	world, pack := testkit.NewWorld(t), testkit.Pack(t)
	box, now := world.Box("01290"), world.Now().UnixMilli()
	copies, _ := pack.Collection("copies")
	pay := func(atMS int64) crdt.RecordID {
		return box.Create("copies", map[string]any{
			"NguoiYeuCau": "Nông Văn Mẫu", "GiayTo": "Học bạ", "SoBan": int64(1),
			"Phi": int64(10000), "NgayChungThuc": atMS, "NguoiThu": "Lan",
		})
	}
	book := func(id crdt.RecordID, booking feebook.Booking) string {
		money, _, err := box.FeeBook(copies, id)
		check(t, err)
		change := map[string]any{}
		check(t, money.Append(copies, change, booking))
		box.Edit("copies", id, change)
		return feebook.Parse(change["CacLanHoanPhi"])[0].ID
	}
	refund := feebook.Booking{AtMS: now, Officer: "Hoa", Amount: -4000}
	pay(now - 120_000)
	refunded, mistaken := pay(now-60_000), pay(now)
	book(refunded, refund)
	book(mistaken, feebook.Booking{AtMS: now, Cancels: book(mistaken, refund)})

	source := rescue.Source{Pack: pack, Engine: box.Engine}
	result, cells := rescueAll(t, source, "copies/refunds.xlsx", 0, 2, 3, 5)
	testkit.Equal(t, "the result", result, rescue.Result{Records: 3, Refunded: 1})
	testkit.Equal(t, "the list", cells, "[3 Payment 10000 Lan 3 Refund -4000 Hoa]")

	box.Write(engine.Change{Collection: "copies", Record: &refunded, Delete: true})
	result, cells = rescueAll(t, source, "copies/refunds.xlsx", 0, 3)
	testkit.Equal(t, "the result after a deletion", result, rescue.Result{Records: 2, Refunded: 1})
	testkit.Equal(t, "the list after a deletion", cells, "[Deleted 10000 Deleted -4000]")
}

func TestAServersArchiveNamesEachRecordsCommune(t *testing.T) {
	holder := testkit.NewWorld(t).Box("01290")
	holder.Create("petitions", map[string]any{"NoiDung": "đèn hỏng"})
	source := rescue.Source{
		Pack: testkit.Pack(t), Engine: holder.Engine, CommuneOf: func(*engine.View) string { return "Xã Thử" },
	}
	var columns []int
	for column := range 100 {
		columns = append(columns, column)
	}
	result, row := rescueAll(t, source, "petitions.xlsx", columns...)
	testkit.Equal(t, "the result", result, rescue.Result{Records: 1, Server: true})
	if !slices.Contains(row, "Xã Thử") {
		t.Errorf("the row lacks its commune: %q", row)
	}
}
