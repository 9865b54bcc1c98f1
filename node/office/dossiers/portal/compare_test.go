package portal_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	code     = "H04.1-261123-0001"
	headings = "Mã hồ sơ,Chủ hồ sơ,Số định danh,Thủ tục,Ngày tiếp nhận,Trạng thái\n"
)

type office struct {
	*testkit.Node
	t    *testing.T
	desk *reception.Desk
}

func newOffice(t *testing.T) office {
	t.Parallel()
	w := testkit.NewWorld(t)
	box := w.Box("00001")
	return office{box, t, &reception.Desk{Engine: box, Pack: func() *schema.Pack { return testkit.Pack(t) },
		Now: w.Now}}
}

// receive saves a dossier of 23 November 2026.
func (o office) receive(more map[string]any) {
	values := map[string]any{
		"ChuHoSo": "Nông Văn Mẫu", "MaDoiTuong": "004090000001", "MaTTHC": "1.001193", "TenTTHC": "Đăng ký khai sinh",
		"NgayTiepNhan": testkit.Start.UnixMilli(), "TrangThaiHoSo": "2",
	}
	maps.Copy(values, more)
	o.Create("dossiers", values)
}

// preview returns what an import of the list would find.
func (o office) preview(list string) (*portal.Comparison, error) {
	im := portal.Importer{Desk: o.desk, Store: o.Engine, Officer: "lan", Commune: "00001"}
	im.Sees = func(map[string]any) bool { return true }
	plan, err := im.Plan(o.t.Context(), []byte(list), nil)
	if err != nil {
		return nil, err
	}
	return plan.Comparison, nil
}

func (o office) compare(rows ...string) *portal.Comparison {
	return testkit.Must(o.preview(headings + strings.Join(rows, "\n")))
}

// proposed says for each line how its dossier was found, what is in doubt, and whether the first change is proposed.
func proposed(c *portal.Comparison) (lines []string) {
	for _, line := range c.Lines {
		lines = append(lines, fmt.Sprintf("%s/%s/%t", line.By, line.Doubt, line.Changes[0].Take))
	}
	return lines
}

func TestAMatchIsSureOnlyByNumberProcedureAndDay(t *testing.T) {
	o := newOffice(t)
	o.receive(nil)
	for row, want := range map[string]string{
		"Nông Văn Mẫu,004090000001,Đăng ký khai sinh,23/11/2026":       "[number//true]",
		"NONG VAN MAU,4090000001,Thủ tục đăng ký khai sinh,23/11/2026": "[number//true]", // Excel drops zeros.
		"Nông Văn Mẫu,,Đăng ký khai sinh,23/11/2026":                   "[name/name/false]",
		"Nông Văn Mẫu,004090000001,Đăng ký khai sinh,25/11/2026":       "[number/day/false]",
		"Nông Văn Mẫu,004090000001,,23/11/2026":                        "[number/unsaid/false]",
		"Nông Văn Mẫu,004090000002,Đăng ký khai sinh,23/11/2026":       "[]", // a namesake
		"Nông Văn Mẫu,004090000001,Đăng ký kết hôn,23/11/2026":         "[]",
		"Nông Văn Mẫu,004090000001,Đăng ký khai sinh,22/11/2026":       "[]", // before the citizen came
		"Nông Văn Mẫu,004090000001,Đăng ký khai sinh,25/12/2026":       "[]", // more than 30 days later
		"Nông Văn Mẫu,004090000001,Đăng ký khai sinh,23/12/2026 23:59": "[number/day/false]",
		"Nông Văn Mẫu,004090000001,Đăng ký khai sinh,24/12/2026 00:01": "[]",
	} {
		c := o.compare(code + "," + row + ",")
		testkit.Equal(t, row, proposed(c), want)
		testkit.Equal(t, row+" is missing", len(c.Missing) == 1, want == "[]")
	}
}

func TestARowUnderANewCodeFindsTheDossierUnderTheOldOne(t *testing.T) {
	o := newOffice(t)
	o.receive(nil)
	pack := *testkit.Pack(t)
	pack.Successors.Procedures = lineage.New([]lineage.Link{{Old: "1.001193", New: "1.200100"}})
	o.desk.Pack = func() *schema.Pack { return &pack }
	for _, procedure := range []string{"1.200100", "1.2001"} { // Excel drops zeros.
		list := "Mã thủ tục," + headings +
			procedure + "," + code + ",Nông Văn Mẫu,004090000001,Ghi nhận việc sinh,23/11/2026,"
		c := testkit.Must(o.preview(list))
		testkit.Equal(t, procedure, proposed(c), "[number//true]")
	}
}

func TestTwoRowsForOneDossierAreBothInDoubt(t *testing.T) {
	o := newOffice(t)
	o.receive(nil)
	const twin = ",Nông Văn Mẫu,004090000001,Đăng ký khai sinh,23/11/2026,"
	c := o.compare(code+twin, "H04.1-261123-0002"+twin)
	testkit.Equal(t, "lines", proposed(c), "[number/several/false number/several/false]")
}

func TestSpellingIsNoDifferenceAndAnotherValueIsNotTakenUnasked(t *testing.T) {
	o := newOffice(t)
	o.receive(map[string]any{"MaTrenCong": code})
	same := o.compare(strings.ToLower(code) + ",NONG VAN MAU,4090000001,Khai sinh,24/11/2026,Đã tiếp nhận")
	testkit.Equal(t, "rows that agree", same.Same, 1)
	other := o.compare(code + ",Nông Văn Khác,,,,")
	testkit.Equal(t, "changes", other.Lines[0].Changes, "[{ChuHoSo Nông Văn Khác false}]")
}

func TestAStatusIsProposedOnlyIfItLeadsOn(t *testing.T) {
	o := newOffice(t)
	const finished = "H04.1-261123-0002"
	o.receive(map[string]any{"MaTrenCong": code})
	o.receive(map[string]any{"MaTrenCong": finished, "TrangThaiHoSo": "10"})
	c := o.compare(code+",,,,,Đã giải quyết", finished+",,,,,Đang giải quyết")
	testkit.Equal(t, "lines", proposed(c), "[code//true code//false]")
}

func TestAnUnknownWordForAStatusChangesNothingUntilTheOfficeDefinesIt(t *testing.T) {
	o := newOffice(t)
	o.receive(map[string]any{"MaTrenCong": code})
	before := o.compare(code + ",,,,,Khép lại")
	testkit.Equal(t, "words", before.Words, []portal.Word{{Text: "Khép lại", Rows: 1}})
	testkit.Equal(t, "lines", len(before.Lines), 0)
	o.Create("portal_words", map[string]any{"Chu": "khep lai", "TrangThai": "9"})
	testkit.Equal(t, "changes", o.compare(code + ",,,,,Khép lại").Lines[0].Changes, "[{TrangThaiHoSo 9 true}]")
}

func TestAListOfTooManyCellsIsRefused(t *testing.T) {
	o := newOffice(t)
	list := headings + strings.Repeat(code+",a,b,c,d,e\n", 70_000)
	if _, err := o.preview(list); node.CodeOf(err) != node.TooLarge {
		t.Errorf("420,000 cells: %v", err)
	}
}
