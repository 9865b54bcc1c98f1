package imports_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAFileFromElsewhereReplacesNoNewerValueUnasked(t *testing.T) {
	list := func(address, status string) string {
		return "Mã hồ sơ;Họ và tên;Mã TTHC;Địa chỉ;Trạng thái\nA1;Lò An;1.001193;" + address + ";" + status + "\n"
	}
	typed := func(field, value string) func(office) {
		return func(o office) { o.Edit("dossiers", o.All("dossiers")[0].ID, map[string]any{field: value}) }
	}
	newerList := func(o office) { o.take("dossiers", list("Đông", "2"), imports.Choices{}) }
	for name, c := range map[string]struct {
		since        func(office)
		file, heldBy string
	}{
		"a typed value":              {typed("DiaChi", "Đông"), list("Tây", "2"), "replaces-typed"},
		"an old file again":          {newerList, list("Hạ", "2"), "value-back"},
		"a list's value":             {newerList, list("Tây", "2"), ""},
		"a status that goes forward": {typed("TrangThaiHoSo", "4"), list("Hạ", "10"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			o.take("dossiers", list("Hạ", "2"), imports.Choices{})
			c.since(o)
			r := o.compared("dossiers", c.file, imports.Decisions{}, imports.EngineSink{Cautious: true})
			if c.heldBy == "" {
				if r.Changed != 1 {
					t.Errorf("the row is held back by %+v", r.Holds)
				}
				return
			}
			kept := o.all("dossiers", "DiaChi")
			if len(r.Holds) != 1 || r.Holds[0].Kind != c.heldBy || !slices.Equal(kept, []string{"Đông"}) {
				t.Errorf("the address is %q, and the row is held back by %+v", kept, r.Holds)
			}
			r = o.compared("dossiers", c.file, imports.Decisions{}, imports.EngineSink{})
			isNamed := slices.ContainsFunc(r.Remarks, func(e imports.RowError) bool { return e.Kind == c.heldBy })
			if r.Changed != 1 || !isNamed && c.heldBy == "replaces-typed" {
				t.Errorf("a program changes %d rows, and is told %+v", r.Changed, r.Remarks)
			}
		})
	}
}

func TestACommandLeavesOutTheTitleOfAListWithoutHeadings(t *testing.T) {
	const list = "Hồ sơ quý ba;\nLò Văn An;12/03/1980\nMa Thị Bé;14/04/1981\nVừ A Ca;15/05/1982\n"
	r := take(t, list, imports.Choices{
		Columns: map[string]string{"A": "ChuHoSo", "B": "NgaySinh"}, Values: map[string]string{"MaTTHC": "1.001193"},
	})
	var printed strings.Builder
	testkit.Check(t, r.Print(&printed, true))
	if r.Created != 3 || !strings.Contains(strings.ToLower(printed.String()), "row 1 is left out") {
		t.Errorf("the report is\n%s", &printed)
	}
}

func TestACommandNamesTheRowsThatThePageWouldAskAbout(t *testing.T) {
	o := newOffice(t)
	o.take("dossiers", applicants("Lò An;;a", "Ma Bé;;b"), imports.Choices{})
	job, _ := o.job("dossiers", applicants("Lò An;;a", "Ma Bé;;B", "Vừ Ca;;c"), imports.Choices{})
	job.Scope, job.NamesSimilar = "c/00001", true
	job.Stored = func(_ context.Context, c string, f func(crdt.RecordID, map[string]any) error) error {
		return o.EachRecord(c, func(id crdt.RecordID, _ int64, values map[string]any) error { return f(id, values) })
	}
	r := testkit.Must(job.Run(t.Context(), imports.EngineSink{Engine: o.Node, Officer: "lan", Collection: "dossiers"}))
	isNamed := func(note node.Text) bool { return strings.Contains(note.EN, "row 3 resembles") }
	if r.Created != 2 || r.Unchanged != 1 || !slices.ContainsFunc(r.Notes, isNamed) {
		t.Errorf("%d rows are new and %d unchanged, with the notes %v", r.Created, r.Unchanged, r.Notes)
	}
}

func TestARowThatSheHasChosenAsACorrectionIsNotAskedAboutAgain(t *testing.T) {
	o, page := newOffice(t), imports.EngineSink{Cautious: true}
	o.Create("dossiers", map[string]any{"ChuHoSo": "Lò An", "MaTTHC": "1.001193", "DiaChi": "a"})
	list := "Họ và tên;Địa chỉ;Mã TTHC\nLò An;b;1.001193\n"
	asked := o.compared("dossiers", list, imports.Decisions{}, page).Similar
	r := o.compared("dossiers", list, imports.Decisions{Seen: asked.Version, All: imports.Update}, page)
	if r.Changed != 1 {
		t.Errorf("the row is held back by %+v", r.Holds)
	}
}
