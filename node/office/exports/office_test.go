package exports_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// keep returns the rows of a workbook, and keeps it for validation.
func keep(t *testing.T, name string, file []byte) []sheet.Row {
	testbook.Keep(t, "export-"+name, file)
	return testkit.Must(testkit.Must(sheet.Open(sheet.Bytes(file), sheet.Hint{})).Sheets[0].Head())
}

func TestOfficeFilesOfEveryRegisterHaveTheirHeadings(t *testing.T) {
	box, pack := newBox(t), testkit.Pack(t)
	box.Create("documents", map[string]any{"TrichYeu": " Về <trực> & \"tết\"\n_x0041_"})
	box.Create("petitions", map[string]any{"NoiDung": "=1+1", "Khan": true})
	write := func(name, collection string, columns ...string) {
		order := exports.Order{Query: engine.Query{Collection: collection}, Columns: columns, Format: sheet.XLSX}
		list := testkit.Must(order.List(pack, testkit.Start))
		var file bytes.Buffer
		written := testkit.Must(list.Write(t.Context(), box, &file, func(int, int) error { return nil }))
		testkit.Equal(t, name+" has headings above its rows", len(keep(t, name, file.Bytes())) > written.Rows, true)
	}
	for _, c := range pack.Collections {
		if write(c.ID, c.ID); c.Printed != nil {
			write(c.ID+"-printed", c.ID, "printed")
		}
	}
}

func TestOfficeFilesOfAShownTableHaveTextsNumbersAndMoments(t *testing.T) {
	table := exports.ShownTable{
		Title: "Các xã: 1/2026", Format: sheet.XLSX, Rows: [][]any{{"Xã Thử", 1.5, 0.0}, {"a\x07b", 1e21, nil}},
		Columns: []exports.ShownColumn{{Heading: "Xã"}, {Heading: "Số"}, {Heading: "Lúc", Moment: true}},
	}
	var file bytes.Buffer
	testkit.Check(t, table.Write(&file, time.UTC))
	testkit.Equal(t, "a row", keep(t, "shown", file.Bytes())[1].Filled(), "[Xã Thử 1.5 1970-01-01 00:00:00]")
}

func TestOfficeFilesOfAShownTableHaveItsHeadingAboveIt(t *testing.T) {
	table := exports.ShownTable{
		Title: "Hỏi các thôn", Heading: "=Rét hại", Format: sheet.XLSX, Rows: [][]any{{"Hạ", 2.0}},
		Columns: []exports.ShownColumn{{Heading: "Thôn"}, {Heading: "Trâu"}},
	}
	var file bytes.Buffer
	testkit.Check(t, table.Write(&file, time.UTC))
	var got []string
	for _, row := range keep(t, "headed", file.Bytes()) {
		got = append(got, row.Filled()...)
	}
	if want := []string{"Hỏi các thôn", "=RÉT HẠI", "Thôn", "Trâu", "Hạ", "2"}; !slices.Equal(got, want) {
		t.Errorf("the workbook has %q, want %q", got, want)
	}
}
