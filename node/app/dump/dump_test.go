package dump_test

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/app/dump"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func newBox(t *testing.T) (*testkit.World, *testkit.Node) {
	t.Parallel()
	w := testkit.NewWorld(t)
	return w, w.Box("00001")
}

func collect[T any](into *[]T) func(T) error {
	return func(line T) error {
		*into = append(*into, line)
		return nil
	}
}

func records(t *testing.T, n *testkit.Node, collection string) (all []dump.Record) {
	testkit.Check(t, dump.Records(t.Context(), n.Store, testkit.Pack(t), collection, collect(&all),
		func(err error) { t.Error(err) }))
	return all
}

func entries(t *testing.T, n *testkit.Node, pack *schema.Pack) (all []dump.Entry) {
	testkit.Check(t, dump.Entries(t.Context(), n.Store, pack, collect(&all), func(err error) { t.Error(err) }))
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
	testkit.Equal(t, "the values", []any{writes[0].Value, writes[1].Value}, "[C B]")
	testkit.Equal(t, "the newest one's device", writes[0].Device, laptop.ID)
	testkit.Equal(t, "a time", record.Fields["NgayTiepNhan"][0].Value, "2026-11-23T02:30:00Z")
	testkit.Equal(t, "an element of a set", record.Sets["PhoiHop"]["hoa"].Value, true)
}

func TestRecordsIncludeDeletedOnesAndMarkWhatWasErased(t *testing.T) {
	_, box := newBox(t)
	id := box.Create("petitions", map[string]any{"NoiDung": "Giữ", "NguoiGui": "Người Mẫu"})
	box.Create("office_days", map[string]any{"Ngay": "2027-01-01", "Ten": "Tết"})
	testkit.Check(t, box.Erase(testkit.Must(box.ErasureOf(t.Context(), "1", "petitions", id, "NguoiGui"))))
	box.Write(engine.Change{Collection: "petitions", Record: &id, Delete: true})

	testkit.Equal(t, "records of all collections", len(records(t, box, "")), 2)
	record := records(t, box, "petitions")[0]
	testkit.Equal(t, "exists", record.Exists, false)
	testkit.Equal(t, "erased", record.Fields["NguoiGui"][0].Erased, true)
	everything := fmt.Sprint(record, entries(t, box, testkit.Pack(t)))
	testkit.Equal(t, "the erased name is dumped", strings.Contains(everything, "Người Mẫu"), false)
}

func TestEntriesNameWhatTheyReplacedAndNumberTheFieldsThatThePackLacks(t *testing.T) {
	_, box := newBox(t)
	box.Edit("petitions", box.Create("petitions", map[string]any{"NoiDung": "A"}), map[string]any{"NoiDung": "B"})
	edit := entries(t, box, testkit.Pack(t))[1].Ops[0]
	testkit.Equal(t, "the edit", []any{edit.Field, edit.Value, edit.Over},
		fmt.Sprintf("[NoiDung B [%v/1]]", box.Log()))
	edit = entries(t, box, &schema.Pack{})[1].Ops[0]
	testkit.Equal(t, "without the pack", []any{edit.Field, edit.Value}, "[6 B]")
}

func TestAnUnreadableEntryIsSkippedButAFailedWriteEndsTheDump(t *testing.T) {
	_, box := newBox(t)
	box.Edit("petitions", box.Create("petitions", map[string]any{"NoiDung": "A"}), map[string]any{"NoiDung": "B"})
	written, skipped := 0, 0
	write := func(dump.Entry) error { written++; return io.ErrShortWrite }
	skip := func(error) { skipped++ }
	testkit.Check(t, dump.Raw(testkit.Pack(t), []byte("not an entry"), write, skip))
	testkit.Equal(t, "the error", dump.Entries(t.Context(), box.Store, testkit.Pack(t), write, skip),
		io.ErrShortWrite)
	testkit.Equal(t, "written and skipped", []int{written, skipped}, "[1 1]")
}

func TestLinesWritesOneReadableLineForEachValue(t *testing.T) {
	var out strings.Builder
	testkit.Check(t, dump.Lines[string](&out)("<Xã>\n&"))
	testkit.Equal(t, "the line", out.String(), `"<Xã>\n&"`+"\n")
}

func TestAServerWithholdsWhatAnOfficeSavedInARegisterThatItDoesNotKnow(t *testing.T) {
	_, box := newBox(t)
	box.Create("petitions", map[string]any{"NoiDung": "A"})
	pack := testkit.Pack(t).ForProvince()
	if op := entries(t, box, pack)[0].Ops[0]; op.Withheld {
		t.Errorf("a known register is withheld: %v", op)
	}
	pack = &schema.Pack{SafeCopies: pack.SafeCopies}
	for _, op := range entries(t, box, pack)[0].Ops {
		if !op.Withheld || op.Value != nil {
			t.Errorf("an unknown register is dumped: %v", op)
		}
	}
}

func TestAServerDumpsWhatAnOfficeSavedInTheProvincesOwnRegister(t *testing.T) {
	_, box := newBox(t)
	box.Create("petitions", map[string]any{"NoiDung": "A"})
	for log, head := range testkit.Must(box.Heads("c/00001")) {
		entry := testkit.Must(wire.DecodeEntry(testkit.Must(box.Segment(log, 0, head.Seq)).Entries[0]))
		for i := range entry.Ops {
			entry.Ops[i].Collection = "tinh_ho_chua" // A damaged store's pack lacks the province's registers.
		}
		var all []dump.Entry
		raw, pack := testkit.Must(wire.EncodeEntry(entry)), testkit.Pack(t).ForProvince()
		testkit.Check(t, dump.Raw(pack, raw, collect(&all), func(err error) { t.Fatal(err) }))
		if op := all[0].Ops[0]; op.Withheld {
			t.Errorf("the province's own register is withheld: %v", op)
		}
	}
}
