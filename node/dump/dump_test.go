package dump_test

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/dump"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
	"github.com/vungxa/vungxa/node/schema"
)

func newBox(t *testing.T) (*enginetest.World, *enginetest.Node) {
	t.Parallel()
	w := enginetest.New(t)
	return w, w.Box("00001")
}

func collect[T any](into *[]T) func(T) error {
	return func(line T) error {
		*into = append(*into, line)
		return nil
	}
}

func records(t *testing.T, n *enginetest.Node, collection string) (all []dump.Record) {
	enginetest.Check(t, dump.Records(t.Context(), n.Store, enginetest.Pack(t), collection, collect(&all),
		func(err error) { t.Error(err) }))
	return all
}

func entries(t *testing.T, n *enginetest.Node, pack *schema.Pack) (all []dump.Entry) {
	enginetest.Check(t, dump.Entries(t.Context(), n.Store, pack, collect(&all), func(err error) { t.Error(err) }))
	return all
}

func TestRecordsHaveBothSidesOfAConflictTheNewestFirst(t *testing.T) {
	w, box := newBox(t)
	laptop := w.Laptop("00001")
	id := box.Create("petitions", map[string]any{"NoiDung": "A", "NgayTiepNhan": w.Now().UnixMilli(),
		"PhoiHop": []string{"hoa"}})
	w.Sync(box, laptop)
	box.Edit("petitions", id, map[string]any{"NoiDung": "B"})
	w.Advance(time.Minute)
	laptop.Edit("petitions", id, map[string]any{"NoiDung": "C"})
	w.Sync(box, laptop)

	record := records(t, box, "petitions")[0]
	writes := record.Fields["NoiDung"]
	enginetest.Equal(t, "the values", []any{writes[0].Value, writes[1].Value}, "[C B]")
	enginetest.Equal(t, "the newest one's device", writes[0].Device, laptop.ID)
	enginetest.Equal(t, "a time", record.Fields["NgayTiepNhan"][0].Value, "2026-11-23T02:30:00Z")
	enginetest.Equal(t, "an element of a set", record.Sets["PhoiHop"]["hoa"].Value, true)
}

func TestRecordsIncludeDeletedOnesAndMarkWhatWasErased(t *testing.T) {
	_, box := newBox(t)
	id := box.Create("petitions", map[string]any{"NoiDung": "Giữ", "NguoiGui": "Người Mẫu"})
	box.Create("office_days", map[string]any{"Ngay": "2027-01-01", "Ten": "Tết"})
	enginetest.Check(t, box.Erase(enginetest.Must(box.ErasureOf(t.Context(), "1", "petitions", id, "NguoiGui"))))
	box.Write(engine.Change{Collection: "petitions", Record: &id, Delete: true})

	enginetest.Equal(t, "records of all collections", len(records(t, box, "")), 2)
	record := records(t, box, "petitions")[0]
	enginetest.Equal(t, "exists", record.Exists, false)
	enginetest.Equal(t, "erased", record.Fields["NguoiGui"][0].Erased, true)
	everything := fmt.Sprint(record, entries(t, box, enginetest.Pack(t)))
	enginetest.Equal(t, "the erased name is dumped", strings.Contains(everything, "Người Mẫu"), false)
}

func TestEntriesNameWhatTheyReplacedAndNumberTheFieldsThatThePackLacks(t *testing.T) {
	_, box := newBox(t)
	box.Edit("petitions", box.Create("petitions", map[string]any{"NoiDung": "A"}), map[string]any{"NoiDung": "B"})
	edit := entries(t, box, enginetest.Pack(t))[1].Ops[0]
	enginetest.Equal(t, "the edit", []any{edit.Field, edit.Value, edit.Over},
		fmt.Sprintf("[NoiDung B [%v/1]]", box.Log()))
	edit = entries(t, box, &schema.Pack{})[1].Ops[0]
	enginetest.Equal(t, "without the pack", []any{edit.Field, edit.Value}, "[6 B]")
}

func TestAnUnreadableEntryIsSkippedButAFailedWriteEndsTheDump(t *testing.T) {
	_, box := newBox(t)
	box.Edit("petitions", box.Create("petitions", map[string]any{"NoiDung": "A"}), map[string]any{"NoiDung": "B"})
	written, skipped := 0, 0
	write := func(dump.Entry) error { written++; return io.ErrShortWrite }
	skip := func(error) { skipped++ }
	enginetest.Check(t, dump.Raw(enginetest.Pack(t), []byte("not an entry"), write, skip))
	enginetest.Equal(t, "the error", dump.Entries(t.Context(), box.Store, enginetest.Pack(t), write, skip),
		io.ErrShortWrite)
	enginetest.Equal(t, "written and skipped", []int{written, skipped}, "[1 1]")
}

func TestLinesWritesOneReadableLineForEachValue(t *testing.T) {
	var out strings.Builder
	enginetest.Check(t, dump.Lines[string](&out)("<Xã>\n&"))
	enginetest.Equal(t, "the line", out.String(), `"<Xã>\n&"`+"\n")
}
