package exports_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func newBox(t *testing.T) *testkit.Node {
	t.Parallel()
	return testkit.NewWorld(t).Box("00001")
}

// export returns the rows of a CSV file of petitions, with the headings first.
func export(t *testing.T, box *testkit.Node, order exports.Order) (rows [][]string, written exports.Written) {
	order.Query.Collection, order.Format = "petitions", sheet.CSV
	list := testkit.Must(order.List(testkit.Pack(t), testkit.Start))
	var file bytes.Buffer
	written = testkit.Must(list.Write(t.Context(), box, &file, func(int, int) error { return nil }))
	return testkit.Must(csv.NewReader(&file).ReadAll()), written
}

func TestCodesAndFlagsAreWrittenAsLabelsInTheChosenLanguage(t *testing.T) {
	box := newBox(t)
	id := box.Create("petitions", map[string]any{"NoiDung": "Rác, \"nhiều\"", "LinhVuc": "waste", "Khan": false})
	columns := []string{"NoiDung", "LinhVuc", "Khan", "Khan"}
	rows, _ := export(t, box, exports.Order{Columns: columns})
	testkit.Equal(t, "in Vietnamese, with the ID for an import", rows[1],
		[]string{"Rác, \"nhiều\"", "Rác thải", "Không", id.String()})
	rows, _ = export(t, box, exports.Order{Columns: columns, English: true})
	testkit.Equal(t, "in English", rows[1][1:3], "[Waste No]")
}

func TestRestrictedRecordsAreCountedButLeftOutUnlessAskedFor(t *testing.T) {
	box := newBox(t)
	box.Create("petitions", map[string]any{"NoiDung": "Đèn hỏng"})
	box.Create("petitions", map[string]any{"NoiDung": "Kín", "HanChe": true})
	rows, written := export(t, box, exports.Order{})
	testkit.Equal(t, "by default", written, exports.Written{Rows: 1, Secret: 1})
	testkit.Equal(t, "its text is in the file", strings.Contains(fmt.Sprint(rows), "Kín"), false)
	_, written = export(t, box, exports.Order{Restricted: true})
	testkit.Equal(t, "when asked for", written, exports.Written{Rows: 2})
}

func TestADayInAConditionMeansAllOfThatDayInVietnam(t *testing.T) {
	box := newBox(t)
	midnight := time.Date(2026, 11, 20, 0, 0, 0, 0, testkit.Pack(t).Zone()).UnixMilli()
	const day = 86_400_000
	for text, received := range map[string]any{
		"before": midnight - 1, "first": midnight, "last": midnight + day - 1, "after": midnight + day, "undated": nil,
	} {
		box.Create("petitions", map[string]any{"NoiDung": text, "NgayTiepNhan": received})
	}
	for condition, want := range map[string]string{
		"=20/11/2026": "[first last]", ">=20/11/2026": "[after first last]", " <= 20/11/2026": "[before first last]",
		"=": "[undated]",
	} {
		rows, _ := export(t, box, exports.Order{Where: []string{"NgayTiepNhan" + condition},
			Columns: []string{"NoiDung"}})
		var texts []string
		for _, row := range rows[1:] {
			texts = append(texts, row[0])
		}
		testkit.Equal(t, condition, slices.Sorted(slices.Values(texts)), want)
	}
}

func TestABadRequestIsRefused(t *testing.T) {
	petitions := engine.Query{Collection: "petitions"}
	for name, order := range map[string]exports.Order{
		"an unknown register":   {Query: engine.Query{Collection: "none"}},
		"an unknown sort field": {Query: engine.Query{Collection: "petitions", SortField: "none"}},
		"no operator":           {Query: petitions, Where: []string{"Khan"}},
		"an unknown field":      {Query: petitions, Where: []string{"none=1"}},
		"no such day":           {Query: petitions, Where: []string{"NgayTiepNhan>=31/02/2026"}},
	} {
		if _, err := order.List(testkit.Pack(t), testkit.Start); node.CodeOf(err) == node.Internal {
			t.Errorf("%s: got the error %v, want one for the user", name, err)
		}
	}
}

func TestAListLongerThanAPageIsWrittenWhole(t *testing.T) {
	box := newBox(t)
	petition := engine.Change{Collection: "petitions", Values: map[string]any{"NoiDung": "Đèn hỏng"}}
	save := engine.Save{Class: crdt.ClassRecords, Changes: slices.Repeat([]engine.Change{petition}, crdt.MaxRecords)}
	total := 0
	for total <= engine.MaxPage {
		total += len(testkit.Must(box.Save(t.Context(), save)))
	}
	rows, _ := export(t, box, exports.Order{Columns: []string{"NoiDung"}})
	ids := map[string]bool{}
	for _, row := range rows[1:] {
		ids[row[1]] = true
	}
	testkit.Equal(t, "rows, and different records", []int{len(rows) - 1, len(ids)}, []int{total, total})
}

func TestAShownTableHasLocalTimesAndRefusesARaggedRow(t *testing.T) {
	table := exports.ShownTable{
		Title: "Xã", Format: sheet.CSV, Columns: []exports.ShownColumn{{Heading: "Xã"}, {Heading: "Lúc", Moment: true}},
		Rows: [][]any{{"Xã Thử", float64(testkit.Start.UnixMilli())}},
	}
	var file strings.Builder
	testkit.Check(t, table.Write(&file, testkit.Pack(t).Zone()))
	testkit.Equal(t, "the file has 09:30", strings.Contains(file.String(), "09:30"), true)
	table.Rows = [][]any{{"Xã Thử"}}
	testkit.Refused(t, "a short row", table.Write(io.Discard, time.UTC), node.Invalid)
}
