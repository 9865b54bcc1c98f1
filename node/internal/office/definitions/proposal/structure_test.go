package proposal

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/internal/base/listrows"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/packs"
)

// proposeAndTry does what the page does with a dropped list. It returns the trial and its last count.
func proposeAndTry(t *testing.T, cfg Config, content []byte, chosen ...listrows.SheetChoice) (Trial, string) {
	t.Helper()
	list := List{Content: content, Sheets: append(listrows.Choices{}, chosen...)}
	d, problems, pack, err := cfg.Check(testkit.Must(cfg.Propose(t.Context(), list)).Definition)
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
		"owner-above-the-rows": "2 21000000 []",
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
