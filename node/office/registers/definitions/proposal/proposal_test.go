package proposal

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const landslides = `UBND XÃ THỬ;;;;CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
DANH SÁCH NHÀ Ở CÓ NGUY CƠ SẠT LỞ

STT;Họ tên chủ hộ;Điện thoại;Thôn;Số người;Mức nguy cơ;Đã di dời;Ngày kiểm tra;Diện tích (ha);Hỗ trợ (triệu đồng);Ghi chú
1;Giàng A Thử;0912 000 001;Nà Một;5;Trung bình;x;14/12/2026;0,1;1,5;Nứt taluy
2;Lò Văn Thử;0912 000 002;nt;3;rất cao;;14/12/2026;0,2;2;
3;Lò Thị Thử;0912 000 003;Nà Hai;4;TB;;15/12/2026;1,125;;
4;Vàng A Thử;;Nà Hai;2;Cao;x;15/12/2026;2;3;
5;Mùa A Thử;;Nà Hai;6;RẤT CAO;;15/12/2026;1;;
6;Sùng A Thử;;Nà Hai;1;trung binh;;15/12/2026;1;;
Tổng cộng;;;;21;;;;;;
`

// describe writes a field as "label=type", with * if it is required and ! if it is personal.
func describe(fields []definitions.Field) string {
	var all []string
	for _, f := range fields {
		text := f.Label + "=" + string(f.Type)
		text += map[bool]string{true: "*"}[f.Required] + map[bool]string{true: "!"}[f.Personal]
		if f.Unit != "" {
			text += " " + f.Unit
		}
		for _, choice := range f.Choices {
			text += "/" + choice.Label
		}
		all = append(all, text)
	}
	return strings.Join(all, ", ")
}

// smallPacks is like packs.Commune, but adds overlays only to the files that a register needs, which load in a tenth of
// the time. It keeps all the code lists, because an import looks at them.
func smallPacks(overlays ...fs.FS) (*schema.Pack, error) {
	whole, err := packs.Commune()
	if err != nil || len(overlays) == 0 {
		return whole, err
	}
	base := fstest.MapFS{"lists.yaml": {Data: []byte(`code_lists:
  Thon: {label: {vi: Thôn, en: Hamlets}, open: true}
  CanBo: {label: {vi: Cán bộ, en: Officers}, open: true}
`)}}
	for _, name := range []string{"00-pack.yaml", "84-province-registers.yaml", "86-acts.yaml"} {
		base[name] = &fstest.MapFile{Data: testkit.Must(os.ReadFile("../../../../packs/commune/" + name))}
	}
	pack := testkit.Must(schema.Load(base, overlays...))
	maps.Copy(pack.CodeLists, whole.CodeLists)
	return pack, nil
}

func province(t *testing.T, packs definitions.Packs) Config {
	book := &definitions.Book{
		Env: part.Env{Unfiltered: testkit.NewWorld(t).Province().Engine, Scope: testkit.ProvinceScope}, Packs: packs,
	}
	return Config{Check: book.Check, Now: func() time.Time { return testkit.Start.AddDate(1, 0, 0) }}
}

// proposalOf uses the small pack, because a proposal loads a pack for each of its trials. try uses the whole one.
func proposalOf(t *testing.T, content []byte) Proposal {
	t.Helper()
	return testkit.Must(province(t, smallPacks).Propose(t.Context(), List{Content: content, Name: "Rà soát.xlsx"}))
}

// withSums ticks each sum that a proposal offers and doesn't have.
func withSums(p Proposal) definitions.Definition {
	d := p.Definition
	for _, source := range p.Sources {
		isCounted := slices.ContainsFunc(d.Counts, func(c definitions.Count) bool { return c.Field == source.Field })
		if source.Sum != "" && !source.Countable && !isCounted {
			sum := definitions.Count{ID: len(d.Counts) + 1, Label: source.Sum, Kind: definitions.CountSum, Field: source.Field}
			d.Counts = append(d.Counts, sum)
		}
	}
	return d
}

// try checks a definition as a province does, and imports the content into it.
func try(t *testing.T, d definitions.Definition, content []byte) Trial {
	t.Helper()
	d, problems, pack, err := province(t, packs.Commune).Check(d)
	if err != nil || len(problems) > 0 {
		t.Fatalf("the definition is refused: %v, %v", problems, err)
	}
	list := imports.Job{File: sheet.Bytes(content), Now: testkit.Start.AddDate(1, 0, 0)}
	return testkit.Must(Try(t.Context(), d, pack, list))
}

func results(trial Trial) (all []string) {
	for _, count := range trial.Counts {
		text := fmt.Sprintf("%.10g", *count.Value)
		for _, part := range count.Parts {
			text += fmt.Sprintf("/%s %g", part.Label, *part.Value)
		}
		all = append(all, text)
	}
	return all
}

func TestAListBecomesARegisterThatImportsItEvenAfterRenaming(t *testing.T) {
	t.Parallel()
	p := proposalOf(t, []byte(landslides))
	d := withSums(p)
	testkit.Equal(t, "the name", d.Label, "Nhà ở có nguy cơ sạt lở")
	testkit.Equal(t, "rows, skipped rows, dropped columns", []any{p.Rows, p.Skipped, p.Dropped}, "[6 1 [STT]]")
	testkit.Equal(t, "the fields", describe(d.Fields), "Họ tên chủ hộ=name*!, Điện thoại=phone!, Thôn=hamlet, "+
		"Số người=integer, Mức nguy cơ=choice/Rất cao/Cao/Trung bình, Đã di dời=bool, Ngày kiểm tra=date, "+
		"Diện tích=decimal ha, Hỗ trợ=money, Ghi chú=multiline!")
	if text := fmt.Sprint(d); strings.Contains(text, "A Thử") || strings.Contains(text, "0912") {
		t.Errorf("the definition has personal data of the list: %s", text)
	}

	d.Fields[3].Label, d.Fields[4].Choices[2].Label = "Nhân khẩu", "Vừa"
	trial := try(t, d, []byte(landslides))
	testkit.Equal(t, "rows taken, and refusals", []any{trial.Rows, trial.Refusals}, "[6 []]")
	testkit.Equal(t, "the counts", results(trial), "[6/Rất cao 2/Cao 1/Vừa 3 21 33.33333333 5.425 6500000]")
}

func TestATrialNamesTheFieldThatRowsDontFit(t *testing.T) {
	t.Parallel()
	d := proposalOf(t, []byte(landslides)).Definition
	d.Fields[1].Required = true
	trial := try(t, d, []byte(strings.Replace(landslides, "1,125", "1.125", 1)))
	var refusals []string
	for _, r := range trial.Refusals {
		refusals = append(refusals, fmt.Sprintf("field %d: %d from row %d", r.Field, r.Rows, r.First))
	}
	testkit.Equal(t, "refusals", refusals, "[field 8: 1 from row 7 field 2: 3 from row 8]")
}

func TestColumnsUnderATwoRowHeaderAreJoinedAsAnImportJoinsThem(t *testing.T) {
	t.Parallel()
	book := excelize.NewFile()
	for i, row := range [][]any{
		{"TT", "Họ và tên", nil, "Năm sinh", nil, "Gia súc chết (con)", nil, "Loại hộ", nil, "Ký nhận"},
		{nil, "Họ đệm", "Tên", "Nam", "Nữ", "Trâu", "Bò", "Nghèo", "Cận nghèo"},
		{1, "Lò Văn", "Thử", 1980, nil, 2, 1, "x"},
		{2, "Lò Thị", "Mẫu", nil, 1975, 1, nil, nil, "x"},
		{3, "Vàng A", "Thử", 1990, nil, nil, 4, "x"},
	} {
		testkit.Check(t, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row))
	}
	for _, cells := range []string{"A1:A2", "B1:C1", "D1:E1", "F1:G1", "H1:I1", "J1:J2"} {
		testkit.Check(t, book.MergeCell("Sheet1", cells[:2], cells[3:]))
	}
	content := testkit.Must(book.WriteToBuffer()).Bytes()
	p := proposalOf(t, content)
	testkit.Equal(t, "the name is the file's", p.Definition.Label, "Rà soát")
	testkit.Equal(t, "the fields", describe(p.Definition.Fields), "Họ và tên=name*!, "+
		"Năm sinh=integer! năm dương lịch, "+
		"Gia súc chết: Trâu=integer con, Gia súc chết: Bò=integer con, Loại hộ=choice/Nghèo/Cận nghèo, "+
		"Giới tính=choice/Nam/Nữ")
	testkit.Equal(t, "the counts", results(try(t, withSums(p), content)), "[3/Nghèo 2/Cận nghèo 1 3 5]")
}

func TestABlankFormIsJudgedByItsHeadings(t *testing.T) {
	p := proposalOf(t, []byte("STT,HỌ VÀ TÊN,Ngày sinh,Số CCCD,Số con,Kinh phí,Diện tích (m2),Đã nhận,Lớp,Lớp\n"))
	testkit.Equal(t, "the fields", describe(p.Definition.Fields), "Họ và tên=name*!, Ngày sinh=date!, "+
		"Số CCCD=identity!, Số con=integer, Kinh phí=money, Diện tích=decimal m2, Đã nhận=bool, Lớp=text, Lớp (2)=text")
}

func TestSpellingsAreFoldedOnlyWhereOneMeaningIsPossible(t *testing.T) {
	for written, want := range map[string]string{
		"Hoà|hòa|HÒA.|hoa":                      "[Hoà]",
		"Đông|Đồng|dong":                        "[Đông Đồng Dong]",
		"T.bình|Trung bình|tb":                  "[Trung bình]",
		"TB|Trung bình|Thương binh":             "[TB Trung bình Thương binh]",
		"Loại 1|Loại 2|loại  1":                 "[Loại 1 Loại 2]",
		"Cận nghèo|Nghèo|CN|< 5 tuổi|> 5 tuổi ": "[Cận nghèo Nghèo < 5 tuổi > 5 tuổi]",
	} {
		var cells []sheet.Cell
		for text := range strings.SplitSeq(written, "|") {
			cells = append(cells, sheet.Cell{Text: text})
		}
		var labels []string
		for _, c := range choicesIn(cells) {
			labels = append(labels, c.label())
		}
		testkit.Equal(t, written, labels, want)
	}
}

func TestAFileWithoutAUsableListIsRefused(t *testing.T) {
	for name, content := range map[string]string{
		"empty": "", "a PDF": "%PDF-1.7", "no header": "1,Lò Văn Thử,14/12/2026\n", "only a serial": "STT\n1\n",
		"too long": "Họ tên,Thôn\n" + strings.Repeat("a,b\n", maxRows+1),
	} {
		_, err := province(t, packs.Commune).Propose(t.Context(), List{Content: []byte(content), Name: name})
		testkit.Refused(t, name, err, node.Invalid)
	}
}

func TestOddlyWrittenNumbersKeepTheirColumnsType(t *testing.T) {
	t.Parallel()
	const list = "STT;Họ và tên;Số người;Diện tích;Hỗ trợ (triệu đồng)\n1;Lò Văn A;%s\n" +
		"2;Lò Văn B;3;2,5;1\n3;Lò Văn C;4;3,5;1\n4;Lò Văn D;6;4,5;1\n"
	for numbers, want := range map[string]string{
		"5;1,5;2":             "[4 18 12 5000000]",
		"５;１，５;２":             "[4 18 12 5000000]",
		"5E+00;1,5E+00;2E+00": "[3 13 10.5 3000000]", // That row is refused.
	} {
		content := fmt.Appendf(nil, list, numbers)
		d := withSums(proposalOf(t, content))
		testkit.Equal(t, "the fields with "+numbers, strings.ReplaceAll(describe(d.Fields), "*", ""),
			"Họ và tên=name!, Số người=integer, Diện tích=decimal, Hỗ trợ=money")
		testkit.Equal(t, "the counts with "+numbers, results(try(t, d, content)), want)
	}
}
