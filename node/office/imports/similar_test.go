package imports_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// onPage imports as the page does when it is told to overwrite newer work, which must release no similar row.
func (o office) onPage(id, file string, said imports.Decisions) *imports.Report {
	return o.compared(id, file, said, imports.EngineSink{Overwrite: true})
}

func (o office) compared(id, file string, said imports.Decisions, sink imports.EngineSink) *imports.Report {
	job, _ := o.job(id, file, imports.Choices{Sheets: listrows.Choices{}, Similar: &said})
	testkit.Check(o.t, o.EachPlaced(id, func(r engine.Placed) error { job.Scope = r.Scope; return nil }))
	job.Stored = func(_ context.Context, c string, f func(crdt.RecordID, map[string]any) error) error {
		return o.EachRecord(c, func(id crdt.RecordID, _ int64, values map[string]any) error { return f(id, values) })
	}
	sink.Engine, sink.Officer, sink.Collection = o.Node, "lan", id
	return testkit.Must(job.Run(o.t.Context(), sink))
}

// applicants returns a list of dossiers without numbers. A row has a name, an identity number and an address.
func applicants(rows ...string) string {
	return "Họ và tên;Số CCCD;Địa chỉ;Mã TTHC\n" + strings.Join(rows, ";1.001193\n") + ";1.001193\n"
}

func TestWhichRowsResembleARecord(t *testing.T) {
	const stored = "Lò Văn Thử;004080000111;Hạ"
	for row, want := range map[string]bool{
		"Lò Văn Thử;004080000111;Đông": true, "Lù Mẫu;004080000111;Đông": true, "LO VAN THU;;Đông": true,
		"Lò Văn Thử;004080000222;Hạ": true, "Lò Văng Thử;;Hạ": true,
		"Lò Văn Thử;004080000222;Đông": false, "Ma Thị Mẫu;;Hạ": false,
	} {
		t.Run(row, func(t *testing.T) {
			o := newOffice(t)
			o.take("dossiers", applicants(stored), imports.Choices{})
			r := o.onPage("dossiers", applicants(row), imports.Decisions{})
			testkit.Equal(t, row, []bool{r.Similar != nil, r.Created == 0}, []bool{want, want})
		})
	}
}

func TestACorrectedListIsDecidedForAllRowsWithExceptions(t *testing.T) {
	o := newOffice(t)
	first := applicants("Lò An;;a", "Ma Bé;;b", "Vừ Ca;;c", "Lý Dê;;d", "Lý Dê;;e", "Hà Én;;f")
	o.take("dossiers", first, imports.Choices{})
	second := applicants("Lò An;;A", "Ma Bé;;B", "Vừ Ca;;C", "Lý Dê;;D", "Hà Én;;F", "Hà Én;;G")
	said := imports.Decisions{Seen: "other pairs", All: imports.Update}
	asked := o.onPage("dossiers", second, said).Similar
	testkit.Equal(t, "the first pair", asked.Rows[0].Records[0].Differences, "[{corrects DiaChi a A}]")
	testkit.Equal(t, "before she has seen the pairs", o.all("dossiers", "DiaChi"), "[a b c d e f]")
	said.Seen, said.Rows = asked.Version, map[int]imports.Decision{3: imports.Add, 4: imports.Skip}
	o.onPage("dossiers", second, said)
	testkit.Equal(t, "after her answer", o.all("dossiers", "DiaChi"), "[A B b c d e f]")
	again := o.onPage("dossiers", second, imports.Decisions{})
	testkit.Equal(t, "known and open rows", []int{again.Unchanged, len(again.Similar.Rows)}, "[2 4]")
	testkit.Equal(t, "a command", o.take("dossiers", applicants("Vừ Ca;;C"), imports.Choices{}), "1 0 0 0")
}

func inHamlets(hamlets ...string) string {
	list := "STT;Họ và tên;Mã TTHC\n"
	for i, hamlet := range hamlets {
		list += fmt.Sprintf("%s;Thôn %s (1 hộ);\n1;Lò Văn Thử;1.001193\n", strings.Repeat("I", i+1), hamlet)
	}
	return list
}

func TestAGroupsHeadingCompletesRecordsAndMovesNoNamesake(t *testing.T) {
	o, list := newOffice(t), inHamlets("Hạ", "Tây")
	o.take("dossiers", list, imports.Choices{})
	testkit.Equal(t, "after a command", o.all("dossiers", "Thon"), "[<nil> <nil>]")
	o.onPage("dossiers", list, imports.Decisions{})
	testkit.Equal(t, "in another order", o.onPage("dossiers", inHamlets("Tây", "Hạ"), imports.Decisions{}).Unchanged, 2)
	asked := o.onPage("dossiers", inHamlets("Bắc"), imports.Decisions{}).Similar
	o.onPage("dossiers", inHamlets("Bắc"), imports.Decisions{Seen: asked.Version, All: imports.Add})
	testkit.Equal(t, "the command again", o.take("dossiers", list, imports.Choices{}), "0 0 2 0")
	testkit.Equal(t, "hamlets", o.all("dossiers", "Thon"), "[Thôn Bắc Thôn Hạ Thôn Tây]")
}

func TestEachLevelOfGroupsIsOfferedAsAColumn(t *testing.T) {
	for rows, want := range map[string]string{
		"A;Cầu;\nI;Mố;\n1;Đá;5\nII;Dầm;\n1;Cát;7\nB;Kè;\nI;Chân;\n1;Sỏi;3": "Cầu Cầu Kè Mố Dầm Chân",
		"Xã Một;;\nThôn Hạ;;\n1;Đá;5\nBản Tây;;\n1;Cát;7\nXã Hai;;\nThôn Bắc;;\n1;Sỏi;3": "Xã Một Xã Một Xã Hai " +
			"Thôn Hạ Bản Tây Thôn Bắc",
		";Nà Một;\n1;Đá;5\n2;Vôi;1\n;Cộng;6\n;Nà Hai;\n1;Cát;7\n;Cộng;7":  "Nà Một Nà Một Nà Hai",
		"A;Cầu;\n1;Đá;5\nKè;;\n1;Cát;7\nCống;;\n1;Vôi;1\nB;Đập;\n1;Sỏi;3": "Cầu Kè Cống Đập",
		"A;Cầu;\n1;Đá;5\nMua thêm;;\n2;Cát;7":                             "Cầu Cầu  Mua thêm",
		"1;Đá;5\n(đã giao đủ);;\n2;Cát;7":                                 "",
	} {
		var got []string
		list := testkit.Must(imports.Job{File: text("STT;Vật tư;Tiền\n" + rows + "\n")}.ReadList(t.Context(), 9))
		for _, c := range list.Columns[3:] {
			for _, cell := range c.Cells {
				got = append(got, cell.Text)
			}
		}
		testkit.Equal(t, rows, strings.Join(got, " "), want)
	}
}

func TestAnOldListUndoesNoCorrectionUnasked(t *testing.T) {
	first := inHamlets("Hạ")
	for name, correct := range map[string]func(office){
		"by an officer": func(o office) {
			o.Edit("dossiers", o.All("dossiers")[0].ID, map[string]any{"ChuHoSo": "Lò Văn Thứ"})
		},
		"by a list": func(o office) {
			second := strings.Replace(first, "Thử", "Thứ", 1)
			asked := o.onPage("dossiers", second, imports.Decisions{}).Similar
			o.onPage("dossiers", second, imports.Decisions{Seen: asked.Version, All: imports.Update})
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			o.take("dossiers", first, imports.Choices{})
			correct(o)
			r := o.compared("dossiers", first, imports.Decisions{}, imports.EngineSink{Cautious: true})
			testkit.Equal(t, "held rows and names", []any{r.Held, o.all("dossiers", "ChuHoSo")}, "[1 [Lò Văn Thứ]]")
		})
	}
}
