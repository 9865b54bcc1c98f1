package reports

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

const allowances = `TRỢ CẤP THÁNG 6/2026
!Loại|Số người|Đơn giá|Kinh phí (đồng)|Bình quân|Số ngày
|Cao tuổi|||=B#*C#|=D#/B#|
|Khuyết tật|||=B#*C#|=D#/B#|
|Cộng|=SUM(B3:B4)|x|=SUM(D3:D4)|=D#/B#|=SUM(F3:F4)`

func askForAllowances(t *testing.T) *country {
	c := newCountry(t)
	c.order.Template = testkit.Must(stock.Bytes(allowances))
	c.id = testkit.Must(c.centre.Request(t.Context(), "bộ", c.order))
	return c
}

func TestTheCentreAddsUpProductsAndMissesThoseOfAnOlderProvince(t *testing.T) {
	c := askForAllowances(t)
	p, older := c.join("04", "00001", "00002"), c.join("08", "00003")
	p.answer(0, "B3=10|C3=600")
	p.answer(1, "B3=20|C3=300")
	p.approve()
	p.deliver()
	c.totalIs("B3=30|C3=|D3=12000;0;12000|E3=400")
	onlyInputs := answers.write(c.id, 1, provinceTotal{sums: "B3=10;0|F3=0;0", coverage: ReportCoverage{1, 1}})
	testkit.Check(t, answers.Save(t.Context(), older.uplink, "x", answers.Create(onlyInputs...)))
	older.deliver()
	c.totalIs("B3=40|D3=≥ 12000;chưa có số;≥ 12000|E3=≥ 300")
}

func TestLongFactorsAndResultsWaitForAPerson(t *testing.T) {
	p := askForAllowances(t).join("04", "00001")
	p.answer(0, "B3=1;5000|C3=4195001234;500000")
	long := p.preview().LongNumbers
	testkit.Equal(t, "long numbers", []any{len(long), long[0].Value, long[1].Value}, "[2 4195001234 2500000000]")
	p.approve()
	p.deliver()
	p.totalIs("D3=chưa có số;chưa có số|E4=chưa có số")
	p.approve(long[1].Key)
	p.deliver()
	p.totalIs("D3=chưa có số;2500000000;≥ 2500000000|E4=500000")
}

func TestASumIsSwitchedOffAndOnWithoutChangingAnAnswer(t *testing.T) {
	p := askForAllowances(t).join("04", "00001", "00002")
	p.answer(0, "B3=1|C3=5|F3=10")
	p.answer(1, "B3=2|C3=5|F3=12")
	p.approve()
	open := func(commune string) *ReportPage { return testkit.Must(p.Desk.Open(t.Context(), p.id, commune, 0)) }
	set := func(d *Desk, line string, off bool) {
		testkit.Check(t, d.SwitchSum(t.Context(), "lan", p.id, line, off))
	}
	before := cellTexts(open("00001").Blocks)

	set(p.Desk, "column:F3", true)
	total := cellTexts(open("").Blocks)
	testkit.Equal(t, "the total", []string{total["F3"], total["F5"], total["D5"]}, []string{"xem từng xã", "", "15"})
	testkit.Equal(t, "explained", open("").WithoutTotal[0].Refs, "[F5]")
	testkit.Equal(t, "the answer", cellTexts(open("00001").Blocks), before)
	testkit.Equal(t, "the approval", testkit.Must(p.Desk.List())[0].Approval, "outdated")
	p.approve()
	p.deliver()
	p.totalIs("F3=chưa có số|D5=15")

	set(p.Desk, "column:F3", false)
	p.approve()
	p.deliver()
	set(p.centre, "column:D3", true)
	p.totalIs("F3=22|D3=;;|E3=")
	set(p.centre, "column:D3", false)
	set(p.centre, "row:A4", true)
	p.totalIs("B3=3;;|D3=15;;")
	testkit.Refused(t, "prices", p.Desk.SwitchSum(t.Context(), "lan", p.id, "column:C3", true), node.Invalid)
}

func TestACorrectionMarksTheCentresTotalUntilItIsApproved(t *testing.T) {
	p := askForAllowances(t).join("04", "00001")
	outdated := func() bool {
		p.deliver()
		return p.page("").Communes[0].Outdated
	}
	p.answer(0, "B3=1")
	p.approve()
	testkit.Equal(t, "at first", []bool{outdated(), outdated()}, "[false false]")
	p.answer(0, "B3=2")
	other := p.Box("04") // another member's uplink
	p.Sync(other, p.server)
	testkit.Check(t, p.Send(t.Context(), other.Engine))
	testkit.Equal(t, "after a correction", outdated(), true)
	p.totalIs("B3=1")
	file := testkit.Must(excelize.OpenReader(bytes.NewReader(testkit.Must(p.page("").Workbook()))))
	testkit.Equal(t, "the workbook", testkit.Must(file.GetCellValue("Phạm vi", "D2")),
		"Số đã cũ: có thay đổi sau khi tỉnh duyệt")
	position := p.uplink.Position()
	testkit.Check(t, p.Send(t.Context(), p.uplink.Engine))
	testkit.Equal(t, "the uplink's position", p.uplink.Position(), position)

	p.approve()
	p.deliver()
	p.Sync(other, p.server)
	testkit.Equal(t, "after its approval and a late mark", outdated(), false)
	p.totalIs("B3=2")
}

func TestTheTrialTotalFollowsTheSendersChoices(t *testing.T) {
	p := askForAllowances(t).join("04", "00001")
	for _, d := range []*Desk{p.Desk, p.centre} {
		order := Order{Template: p.order.Template}
		trial := testkit.Must(d.Try(t.Context(), order)).Tying.Total
		total := cellTexts(trial.Blocks)
		testkit.Equal(t, "as proposed", []any{trial.Answers["D3"], total["D3"], total["F5"]}, "[[100 400] 500 60]")
		order.Ties = []sources.Tie{{Line: "column:F3", Type: "rate"}}
		trial = testkit.Must(d.Try(t.Context(), order)).Tying.Total
		testkit.Equal(t, "not added", []any{cellTexts(trial.Blocks)["F5"], trial.WithoutTotal[0].Refs}, "[ [F5]]")
	}
}

func TestAQuestionedWorkbookIsTakenOnceItIsConfirmed(t *testing.T) {
	p := askForAllowances(t).join("04", "00001")
	p.Sync(p.member, p.boxes[0])
	office := p.deskAt(p.boxes[0])
	office.SaveIn = nil
	file := testkit.Must(stock.Draw(allowances))
	testkit.Check(t, file.SetCellValue(stock.Sheet, "A1", "TRỢ CẤP THÁNG 5/2026"))
	testkit.Check(t, file.SetCellValue(stock.Sheet, "B3", 7))
	content := testkit.Must(file.WriteToBuffer()).Bytes()
	people := func() string { return cellTexts(testkit.Must(office.Open(t.Context(), p.id, "", 0)).Blocks)["B3"] }
	testkit.Refused(t, "May's workbook", office.TakeWorkbook(t.Context(), p.id, content), node.Conflict)
	testkit.Equal(t, "before confirming", people(), "")
	testkit.Check(t, office.TakeConfirmedWorkbook(t.Context(), p.id, content))
	testkit.Equal(t, "after it", people(), "7")
}
