package proposal

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

// importAsProposed makes a register of a sample list, and imports the list into it.
func importAsProposed(t *testing.T, name string) (imports.Job, *imports.Report, records) {
	path := "testdata/" + name + ".xlsx"
	d, _, pack, err := province(t, smallPacks).Check(proposalOf(t, testkit.Must(os.ReadFile(path))).Definition)
	testkit.Check(t, err)
	job, taken := imports.Job{File: imports.File(path), CodeLists: pack.CodeLists, Now: testkit.Start}, &memory{}
	job.Collection, _ = pack.Collection(d.ID)
	report := testkit.Must(job.Run(t.Context(), taken))
	return job, report, taken.rows
}

func TestAProposedRegisterKeepsWhatOnlyTheLayoutSays(t *testing.T) {
	for name, c := range map[string]struct{ label, want string }{
		"hamlet-only-in-its-heading": {"Thôn", "[Thôn Nà Một Thôn Nà Một Thôn Nà Hai Thôn Nà Hai]"},
		"hamlets-headed-unalike":     {"Thôn", "[BẢN NÀ MỘT BẢN NÀ MỘT Nà Hai Tiểu khu 3]"},
		"sex-as-two-columns":         {"Giới tính", "[Nam Nữ Nam]"},
	} {
		job, _, rows := importAsProposed(t, name)
		f := testkit.Must(imports.Field(job.Collection, c.label))
		var got []string
		for _, values := range rows {
			text := fmt.Sprint(values[f.Name])
			if item, ok := job.CodeLists[f.List].Item(text); ok {
				text = item.Label.VI
			}
			got = append(got, text)
		}
		testkit.Equal(t, name, got, c.want)
	}
}

func TestAnAdvanceBelowTheTotalIsQuestioned(t *testing.T) {
	_, report, _ := importAsProposed(t, "advance-below-the-total")
	said := fmt.Sprint(report.Notes)
	if !strings.Contains(said, "row 9, 10 is taken") || strings.Contains(said, "agree") {
		t.Errorf("it says %s", said)
	}
}

func TestAProposedRegisterHoldsBackACorrectedRow(t *testing.T) {
	job, _, rows := importAsProposed(t, "corrected-list-again")
	job.File, job.Choices.Similar = imports.File("testdata/corrected-list-again-second.xlsx"), &imports.Decisions{}
	job.Stored = func(_ context.Context, _ string, f func(crdt.RecordID, map[string]any) error) error {
		for i, values := range rows {
			testkit.Check(t, f(crdt.RecordID{byte(i)}, values))
		}
		return nil
	}
	held := testkit.Must(job.Run(t.Context(), &memory{})).Similar.Rows
	testkit.Equal(t, "held rows", []any{len(held), held[0].Row, held[0].Records[0].Differences[0].Given},
		"[1 5 750000]")
}

func TestCountsOfPupilsBySexAreNoBirths(t *testing.T) {
	p := proposalOf(t, []byte("STT;Trường;Số học sinh;\n;;Nam;Nữ\n1;Nà Một;12;15\n2;Nà Hai;9;11\n"))
	testkit.Equal(t, "the last field", p.Definition.Fields[len(p.Definition.Fields)-1].Label, "Số học sinh: Nữ")
}

func TestAnEmptyColumnSaysWhatItWouldBeWithNumbers(t *testing.T) {
	p := proposalOf(t, testkit.Must(os.ReadFile("testdata/empty-counts-become-text.xlsx")))
	for i, want := range []string{
		"", "Tổng tăng trong năm: Số lượng", "Tổng tăng trong năm: Nguyên giá",
		"Tổng giảm trong năm: Số lượng", "Tổng giảm trong năm: Nguyên giá",
	} {
		testkit.Equal(t, "the sum", []any{p.Sources[i].Countable, p.Sources[i].Sum}, []any{i > 2, want})
	}
	p = proposalOf(t, []byte("STT;Họ và tên;Mã số thuế;Bệnh;Điểm\n1;Lò Văn Thử;;;\n2;Hà Thị Mẫu;;;\n"))
	for i, want := range []bool{false, false, false, true} {
		testkit.Equal(t, p.Definition.Fields[i].Label, []any{p.Sources[i].Countable, sumsOf(p.Definition)}, []any{want, "[]"})
	}
}
