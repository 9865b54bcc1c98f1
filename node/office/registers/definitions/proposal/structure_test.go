package proposal

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/testkit"
)

// proposeAndTry does what the page does with a dropped list, and ticks all sums. It returns the trial and its last count.
func proposeAndTry(t *testing.T, cfg Config, content []byte, chosen ...listrows.SheetChoice) (Trial, string) {
	t.Helper()
	list := List{Content: content, Sheets: append(listrows.Choices{}, chosen...)}
	d, problems, pack, err := cfg.Check(withSums(testkit.Must(cfg.Propose(t.Context(), list))))
	if err != nil || len(problems) > 0 {
		t.Fatalf("the proposal is refused: %v, %v", problems, err)
	}
	trial := testkit.Must(Try(t.Context(), d, pack, cfg.jobOf(list)))
	return trial, results(trial)[len(trial.Counts)-1]
}

func TestSampleListsGiveExactlyTheirRows(t *testing.T) {
	cfg := province(t, smallPacks)
	for name, want := range map[string]string{
		"group-rows-with-a-dash": "4 100000000 []", "column-numbers-after-ms": "2 5000000 []",
		"proposal-without-a-title": "2 900000 []", "second-row-of-headings": "2 700000 []",
		"owner-above-the-rows": "2 21000000 []", "percent-under-millions": "3 714000000 []",
	} {
		trial, sum := proposeAndTry(t, cfg, testkit.Must(os.ReadFile("testdata/"+name+".xlsx")))
		testkit.Equal(t, name, fmt.Sprintf("%d %s %v", trial.Rows, sum, trial.Layout.Questions), want)
	}
}

func TestAProposedRegisterIsAlwaysValid(t *testing.T) {
	cfg := province(t, packs.Commune)
	builtIn := testkit.Must(packs.Commune()).Collections[0]
	for name, list := range map[string]string{
		"no text at all":        "Ngày;Số tiền\n14/03/2026;400000\n",
		"only a long note":      "Ghi chú;Số tiền\n" + strings.Repeat("dài ", 200) + ";400000\n",
		"a built-in's name":     builtIn.Label.VI + ";\nHọ và tên;Số tiền\nLò Văn An;400000\n",
		"a heading three times": "STT;Tên;Tên (2);Tên;Số tiền\n1;a;b;c;400000\n",
	} {
		if trial, sum := proposeAndTry(t, cfg, []byte(list)); trial.Rows != 1 || sum != "400000" {
			t.Errorf("%s: %d rows with %s", name, trial.Rows, sum)
		}
	}
}

func TestAProposalFollowsTheChosenHeadingsAndRows(t *testing.T) {
	const list = "In ngày;14/03/2026;Trang 1\nVật tư;Kho;Số tiền\nXi măng;Một;400000\nCát;Hai;500000\nĐá;Ba;700000\n"
	cfg := province(t, smallPacks)
	first := testkit.Must(cfg.Propose(t.Context(), List{Content: []byte(list), Sheets: listrows.Choices{}}))
	if said := fmt.Sprint(first.Layout.Questions); !strings.Contains(said, "choose the row of headings") {
		t.Errorf("it says %s", said)
	}
	_, sum := proposeAndTry(t, cfg, []byte(list), listrows.SheetChoice{Header: 2, LeaveRows: []int{4}})
	testkit.Equal(t, "the sum", sum, "1100000")
}

func TestAHeadingThatCountsThingsIsNoAmount(t *testing.T) {
	list := List{Content: []byte("Họ và tên;Số đơn đã nộp\nLò Văn An;4\n")}
	proposed := testkit.Must(province(t, smallPacks).Propose(t.Context(), list))
	testkit.Equal(t, "the unit", proposed.Definition.Fields[1].Unit, "đơn")
}

func TestAProposedRegisterGetsItsListsAmounts(t *testing.T) {
	cfg := province(t, smallPacks)
	for _, c := range []struct {
		name, list, want string
		take             []int
	}{
		{"a heading like a letterhead", "STT|Tên|Đơn vị tính|Xin||Duyệt\n|||Đơn giá|Thành tiền|Đơn giá|Thành tiền\n" +
			"1|Bàn|Cái|4000|8000|3000|6000", "1 6000", nil},
		{"no headings", "Gạo|kg|15\nNgô|kg|21\nSắn|kg|7", "3 43", nil},
		{"she says that there are none", "Gạo|15\nNgô|21", "2 36", []int{1}},
		{"a missing value", "STT|Tên|Số vụ\n1|Hạ|..\n2|Đông|7", "2 7", nil},
	} {
		file := []byte(strings.ReplaceAll(c.list, "|", ";") + "\n")
		trial, sum := proposeAndTry(t, cfg, file, listrows.SheetChoice{TakeRows: c.take})
		testkit.Equal(t, c.name, fmt.Sprint(trial.Rows, " ", sum), c.want)
	}
}

func TestACodedTotalIsQuestionedAndPeopleWithoutASerialStay(t *testing.T) {
	cfg := province(t, smallPacks)
	coded := testkit.Must(os.ReadFile("testdata/total-on-top-with-a-code.xlsx"))
	trial, _ := proposeAndTry(t, cfg, coded)
	if asked := fmt.Sprint(trial.Layout.Questions); !strings.Contains(asked, "row 3 is taken, but equals the sum") {
		t.Errorf("about the coded total it asks %s", asked)
	}
	left := listrows.SheetChoice{Name: trial.Layout.Sheets[0].Name, LeaveRows: []int{3}}
	trial, _ = proposeAndTry(t, cfg, coded, left)
	if sums := results(trial); trial.Rows != 6 || !slices.Contains(sums, "217850000") || len(trial.Layout.Questions) > 0 {
		t.Errorf("without it, %d rows have %s; %v", trial.Rows, sums, trial.Layout.Questions)
	}
	trial, _ = proposeAndTry(t, cfg, testkit.Must(os.ReadFile("testdata/staff-numbered-only-at-first.xlsx")))
	if trial.Rows != 30 || len(trial.Layout.Questions) > 0 {
		t.Errorf("%d of 30 officers are taken; %v", trial.Rows, trial.Layout.Questions)
	}
}

func TestAColumnsOwnUnitWinsOverTheOneAbove(t *testing.T) {
	cfg := province(t, smallPacks)
	const millions, decimal, integer = "Kinh phí (triệu đồng)", definitions.Decimal, definitions.Integer
	for _, c := range []struct {
		line, upper, heading, cells string
		fieldType                   definitions.Type
		unit, lastSum               string
	}{
		{"", millions, "% thực hiện", "41 42 47", decimal, "%", "714000000"},
		{"", millions, "Đạt % KH", "41 42 47", decimal, "%", "714000000"},
		{"", millions, "So với năm 2025 %", "41 42 47", decimal, "%", "714000000"},
		{"", millions, "Tỉ lệ", "41 42 47", decimal, "%", "714000000"},
		{"", millions, "Phần trăm", "41 42 47", decimal, "%", "714000000"},
		{"", millions, "Tỷ lệ (%)", "41 42 47", decimal, "%", "714000000"},
		{"", millions, "Tiến độ", "41% 42% 47%", decimal, "%", "714000000"},
		{"", millions, "TH/KH", "43 44 50", decimal, "%", "714000000"},
		{"", millions, "Số hộ", "41 42 47", integer, "hộ", "130"},
		{"", millions, "Cấp phát (lượt)", "41 42 47", integer, "lượt", "130"},
		{"", millions, "Diện tích ha", "41 42 47", decimal, "ha", "130"},
		{"", millions, "Dân góp 30%", "41 42 47", definitions.Money, "", "130000000"},
		{"", millions, "Tấn", "41 42 47", decimal, "tấn", "130"},
		{"", millions, "Thực hiện (%)", "41 42 47", decimal, "%", "714000000"},
		{"", "Diện tích (ha)", "Số hộ", "41 42 47", integer, "hộ", "130"},
		{"", "Đàn gà (nghìn con)", "Số con", "41 42 47", decimal, "nghìn con", "130"},
		{"ĐVT: triệu đồng", "Kinh phí", "% thực hiện", "41 42 47", decimal, "%", "714000000"},
		{"ĐVT: triệu đồng", "Kinh phí", "Phần trăm", "41 42 47", decimal, "", "714000000"},
		{"ĐVT: triệu đồng", "Kinh phí", "Tỉ lệ", "41 42 47", decimal, "", "714000000"},
		{"ĐVT: triệu đồng", "Kinh phí", "Số hộ", "41 42 47", integer, "", "130"},
	} {
		cells := strings.Fields(c.cells)
		file := fmt.Appendf(nil, "%s;;;;\nSTT;Tên công trình;%s;;\n;;Kế hoạch;Thực hiện;%s\n"+
			"1;Đường;800;344;%s\n2;Cầu;500;220;%s\n3;Kênh;300;150;%s\n",
			c.line, c.upper, c.heading, cells[0], cells[1], cells[2])
		f := testkit.Must(cfg.Propose(t.Context(), List{Content: file})).Definition.Fields[3]
		trial, sum := proposeAndTry(t, cfg, file)
		if f.Type != c.fieldType || f.Unit != c.unit || sum != c.lastSum || len(trial.Layout.Questions) > 0 {
			t.Errorf("%q under %q: %s in %q, the last sum %s; %v",
				c.heading, c.upper, f.Type, f.Unit, sum, trial.Layout.Questions)
		}
	}
}

func TestATotalWhoseCodeIsANumberIsQuestioned(t *testing.T) {
	const hamlets = "101;Thôn Má Lủ;20;1000000\n102;Thôn Lài Cò;30;1500000\n103;Thôn Bản Mồ;35;1750000\n" +
		"104;Thôn Xì Phài;15;750000\n"
	cfg := province(t, smallPacks)
	for name, rows := range map[string]string{
		"on top":                 "100;Toàn xã;100;5000000\n" + hamlets,
		"below":                  hamlets + "199;Toàn xã;100;5000000\n",
		"under columns' numbers": "A;B;1;2\n100;Toàn xã;100;5000000\n" + hamlets,
	} {
		trial, _ := proposeAndTry(t, cfg, []byte("Mã số;Nội dung;Số hộ;Số tiền (đồng)\n"+rows))
		if asked := fmt.Sprint(trial.Layout.Questions); !strings.Contains(asked, "is taken, but equals the sum") {
			t.Errorf("%s: it takes %d rows, and asks %s", name, trial.Rows, asked)
		}
	}
}
