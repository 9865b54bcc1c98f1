package reports

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// bridges has a fixed table in rows 4 to 6, a list in rows 9 to 11, and a question.
const bridges = `UBND XÃ ……………
CẦU DÂN SINH NĂM 2026
!TT|Loại cầu|Số cầu|Kinh phí (đồng)|Đã kiểm tra (có/không)|Ghi chú
|1|Cầu treo||||
|2|Cầu tràn||||
!|Tổng cộng|=SUM(C4:C5)|=SUM(D4:D5)|x|x

!TT|Họ và tên|Số ngày công
|1||
|2||
!|Tổng cộng|=SUM(C9:C10)

Người lập:|<||<`

// country is a centre that has asked three provinces for a report.
type country struct {
	*testing.T
	*testkit.World
	server *testkit.Node
	centre *Desk
	order  Order
	id     string
}

type testProvince struct {
	*country
	*Totals
	member, uplink *testkit.Node
	boxes          []*testkit.Node
}

func newCountry(t *testing.T) *country {
	t.Parallel()
	c := &country{T: t, World: testkit.NewWorld(t)}
	c.server = c.World.Province("04", "08", "11")
	c.centre = c.deskAt(c.server)
	c.centre.Centre = true
	c.order = Order{
		Template: testkit.Must(stock.Bytes(bridges)), Title: "Cầu", From: "2026-01-01", To: "2026-06-30",
		Due: c.Now().AddDate(0, 0, 9), Communes: []crdt.Scope{"c/04", "c/08", "c/11"},
	}
	c.id = testkit.Must(c.centre.Request(t.Context(), "bộ", c.order))
	return c
}

func (c *country) deskAt(n *testkit.Node) *Desk {
	pack := testkit.Pack(c.T)
	return &Desk{Engine: n.Engine, Pack: func() *schema.Pack { return pack }, Now: n.Clock.Now, SaveIn: n.SaveIn}
}

// join adds a province that has asked its communes for the centre's report.
func (c *country) join(code string, communes ...string) *testProvince {
	p := &testProvince{country: c, member: c.World.Province(communes...), uplink: c.Box(code)}
	p.Totals = &Totals{
		Desk: c.deskAt(p.member), Province: "Tỉnh Thử", Scope: testkit.ProvinceScope,
		Uplink: func() *engine.Engine { return p.uplink.Engine },
	}
	c.Sync(c.server, p.uplink)
	order := c.order
	order.Communes = nil
	for _, commune := range communes {
		order.Communes, p.boxes = append(order.Communes, downlink.ScopeOf(commune)), append(p.boxes, c.Box(commune))
	}
	testkit.Must(p.Desk.Request(c.Context(), "sở", order))
	return p
}

// answer saves a commune's values unchecked, as any of its machines could.
func (p *testProvince) answer(commune int, cells string) {
	box := p.boxes[commune]
	change := Answer(p.id, int64(len(box.All(answersCollection))+1), testkit.Must(form.Decode(cells)))
	testkit.Check(p.T, answers.Save(p.Context(), box, "hoa", change))
	p.Sync(box, p.member)
}

func (p *testProvince) preview(confirmed ...string) *TotalPreview {
	return testkit.Must(p.Preview(p.Context(), p.id, confirmed))
}

func (p *testProvince) approve(confirmed ...string) {
	p.Helper()
	testkit.Check(p.T, p.Approve(p.Context(), "lan", p.id, p.preview(confirmed...).Version, confirmed))
}

func (p *testProvince) deliver() {
	p.Helper()
	testkit.Check(p.T, p.Send(p.Context(), p.uplink.Engine))
	p.Sync(p.uplink, p.server)
}

func (c *country) page(province string) *ReportPage {
	return testkit.Must(c.centre.Open(c.Context(), c.id, province, 0))
}

func cellTexts(blocks []ReportBlock) map[string]string {
	texts := map[string]string{}
	for _, b := range blocks {
		for _, row := range b.Rows {
			for _, c := range row.Cells {
				texts[c.Ref] = c.Text
			}
		}
	}
	return texts
}

func (c *country) totalIs(cells string) {
	c.Helper()
	got := cellTexts(c.page("").Blocks)
	for ref, want := range testkit.Must(form.Decode(cells)) {
		testkit.Equal(c.T, ref.String(), got[ref.String()], want)
	}
}

func TestAMergedCommuneCountsOnceInTheCoverageWhenAllItsOfficesHaveAnswered(t *testing.T) {
	p := newCountry(t).join("04", "00001", "00002", "00003")
	pack, merger := *p.Desk.Pack(), succession.Change{Merged: []string{"00001"}, Into: "00002"}
	pack.Successors.Communes = succession.On(succession.Forever, []succession.Change{merger}, strings.Clone)
	p.Desk.Pack = func() *schema.Pack { return &pack }
	for office, want := range []ReportCoverage{{0, 2}, {1, 2}, {2, 2}} {
		p.answer(office, "C4=3")
		if got := p.preview().Coverage; got != want {
			t.Errorf("after %d answers: got %v, want %v", office+1, got, want)
		}
		p.approve()
	}
}

func TestTheCentreAddsUpApprovedTotalsWithTheirCoverage(t *testing.T) {
	c := newCountry(t)
	a, b := c.join("04", "00001", "00002", "00003"), c.join("08", "00004")
	a.answer(0, "C4=3;1|D4=10,5|E4=Có|B9=Ông A|C9=7")
	a.answer(1, "C4=4;Đang thống kê|D4=2|E4=Không")
	b.answer(0, "C4=10;20|E4=Có")
	a.deliver()
	testkit.Equal(t, "answers without an approval", len(c.server.All(answersCollection)), 0)
	for _, p := range []*testProvince{a, b} {
		p.approve()
		testkit.Equal(t, "arrived before a sync", p.preview().Approved.Arrived, false)
		p.deliver()
	}
	testkit.Equal(t, "approval", *a.preview().Approved,
		TotalApproval{AtMS: c.Now().UnixMilli(), By: "lan", Coverage: ReportCoverage{2, 3}, Arrived: true})
	c.totalIs("A1=TOÀN QUỐC (2/3 TỈNH, THÀNH PHỐ%3B 3 XÃ, PHƯỜNG)|C4=17;≥ 21;≥ 38|D4=12,5|E4=Có: 2/3|C11=chưa có số")
	testkit.Equal(t, "the tables at the centre", c.page("04").Blocks[1:], a.preview().Blocks[1:])

	file := testkit.Must(excelize.OpenReader(bytes.NewReader(testkit.Must(c.page("").Workbook()))))
	testkit.Equal(t, "sheets", file.GetSheetList()[1:], []string{"Từng tỉnh", "Phạm vi"})
	testkit.Equal(t, "the workbook's sum", testkit.Must(file.CalcCellValue(stock.Sheet, "C4")), 17)
	testkit.Equal(t, "the workbook's coverage", testkit.Must(file.GetRows("Phạm vi"))[1:5],
		"[[Tỉnh Cao Bằng 2 3] [Tỉnh Tuyên Quang 1 1] [Tỉnh Điện Biên chưa gửi] [Tổng cộng 3 4]]")
}

func TestTheNationalWorkbookNamesItsLowerBounds(t *testing.T) {
	c := newCountry(t)
	p := c.join("04", "00001", "00002")
	p.answer(0, "C4=3;Đang thống kê|D4=2")
	p.answer(1, "C4=Đang thống kê")
	p.approve()
	p.deliver()
	file := testkit.Must(excelize.OpenReader(bytes.NewReader(testkit.Must(c.page("").Workbook()))))
	listed, details := map[string]string{}, map[string]string{}
	for _, row := range testkit.Must(file.GetRows("Phạm vi")) {
		if len(row) == 3 {
			listed[row[1]] = row[2]
		}
	}
	for _, row := range testkit.Must(file.GetRows("Từng tỉnh")) {
		if len(row) == 3 {
			details[row[0]] = row[2]
		}
	}
	for cell, want := range map[string]string{"C4": "≥ 3", "C5": "chưa có số", "C6": "≥ 3", "D4": ""} {
		testkit.Equal(t, cell, listed[stock.Sheet+"!"+cell], want)
	}
	testkit.Equal(t, "the province's unknown number", details[stock.Sheet+"!C5"], "chưa có số")
	style := testkit.Must(file.GetStyle(testkit.Must(file.GetCellStyle("Từng tỉnh", "C3"))))
	testkit.Equal(t, "its lower bound's format", *style.CustomNumFmt, `"≥ "General;"≥ "-General;"chưa có số"`)
}

func TestALateAnswerRefusesTheApprovalOrOutdatesIt(t *testing.T) {
	p := newCountry(t).join("04", "00001", "00002")
	state := func() string { return testkit.Must(p.Desk.List())[0].Approval }
	testkit.Refused(t, "no answers", p.Approve(t.Context(), "lan", p.id, p.preview().Version, nil), node.Invalid)
	p.answer(0, "C4=3")
	seen := p.preview()
	p.answer(1, "C4=4")
	testkit.Refused(t, "an old preview", p.Approve(t.Context(), "lan", p.id, seen.Version, nil), node.Conflict)
	testkit.Equal(t, "state", state(), "")

	p.approve()
	p.answer(1, "C4=1")
	p.deliver()
	p.totalIs("C4=7")
	testkit.Equal(t, "state", []any{state(), p.preview().Approved.Outdated}, "[outdated true]")

	p.member.Clock.Shift(-72 * time.Hour)
	p.uplink.Clock.Shift(-72 * time.Hour)
	p.approve()
	p.deliver()
	p.totalIs("C4=4")
	testkit.Equal(t, "state", []any{state(), p.preview().Approved.Outdated}, "[approved false]")
}

func TestNoTypedNameOrIdentityNumberReachesTheCentre(t *testing.T) {
	p := newCountry(t).join("04", "00001", "00002")
	p.answer(0, "C4=3|D4=500")
	inputs := testkit.Must(form.Read(p.order.Template, nil)).Inputs(nil)
	for _, planted := range []string{"Lò Thị Mẫu", "004195001234", "4.195.001.234", "-4195001234", "Mẫu 004195001234"} {
		values := form.Values{}
		for _, in := range inputs {
			values[in.Ref] = planted
		}
		p.answer(1, values.Encode())
		p.approve()
		p.deliver()
	}
	sent := p.server.All(answersCollection)
	testkit.Equal(t, "answers", len(sent), 5)
	for _, record := range sent {
		delete(record.Values, answers.Number.Name())
		testkit.Equal(t, "all that the centre has", record.Values,
			"map[Ma:"+p.id+" So:[C4=≥3;≥0|D4=≥500;≥0|E4=0/0/0;0/0/0] SoXaGiao:2 SoXaGui:2]")
	}
}

func TestALongNumberCountsOnlyAsItWasConfirmed(t *testing.T) {
	p := newCountry(t).join("04", "00001")
	p.answer(0, "D4=2500000000")
	seen := p.preview()
	key := seen.LongNumbers[0].Key
	testkit.Refused(t, "unseen sums", p.Approve(t.Context(), "lan", p.id, seen.Version, []string{key}), node.Conflict)
	p.approve(key)
	p.deliver()
	p.totalIs("D4=2500000000")
	testkit.Equal(t, "outdated", p.preview().Approved.Outdated, false)
	p.answer(0, "D4=4195001234")
	testkit.Equal(t, "another number in that cell is confirmed", p.preview().LongNumbers[0].Confirmed, false)
}

// A member of release 1.3.0 adds empty cells up to 0, and calls an approval outdated whose sums differ from its own.
func TestSumsOfEmptyCellsAreStoredAsRelease130ComputesThemAndShownEmpty(t *testing.T) {
	p := newCountry(t).join("04", "00001")
	p.answer(0, "C4=3|D4=0")
	p.approve()
	p.deliver()
	approval := p.member.All(approvals.Name())[0]
	if got, want := joined(approvals.Cells.Get(approval.Values)), "C4=3;0|D4=0;0|E4=0/0/0;0/0/0"; got != want {
		t.Errorf("the approval has the sums %q, want %q", got, want)
	}
	shown := cellTexts(p.page("").Blocks)
	for ref, want := range map[string]string{"C4": "3", "C5": "", "D4": "0", "D5": ""} {
		if shown[ref] != want {
			t.Errorf("the centre shows %q in %s, want %q", shown[ref], ref, want)
		}
	}

	// This is what a member of 1.3.0 approves and sends.
	values := approvals.write(p.id, 2, provinceTotal{sums: "C4=3;0|D4=0;0|E4=0/0/0;0/0/0", coverage: ReportCoverage{1, 1}})
	out := downlink.NewOutbox(approvals, "lan")
	out.Add(p.Scope, approvals.Put("older", append(values, approvals.Basis.Set(approvals.Basis.Get(approval.Values)))...))
	testkit.Check(t, out.Send(t.Context(), p.Desk.SaveIn))
	if p.preview().Approved.Outdated {
		t.Error("a total that 1.3.0 approved is outdated")
	}
}

func TestAnApprovalCountsOnceWhoeverRepeatsIt(t *testing.T) {
	p := newCountry(t).join("04", "00001")
	p.answer(0, "C4=3")
	p.approve()
	p.approve()
	other := p.Box("04")
	p.Sync(other, p.server)
	testkit.Check(t, p.Send(t.Context(), other.Engine))
	p.deliver()
	p.Sync(other, p.server)
	position := other.Position()
	testkit.Check(t, p.Send(t.Context(), other.Engine))
	testkit.Equal(t, "the uplink's position", other.Position(), position)
	testkit.Equal(t, "sendings", len(p.page("04").Sendings), 1)
	p.totalIs("C4=3")
}

func TestARestoredProvinceKeepsItsLaterTotalAndCanReplaceIt(t *testing.T) {
	p := newCountry(t).join("04", "00001")
	p.answer(0, "C4=1")
	p.approve()
	restore := p.member.Backup()
	p.Desk = p.deskAt(p.member)
	for _, cells := range []string{"C4=2", "C4=3"} {
		p.answer(0, cells)
		p.approve()
		p.deliver()
	}
	p.member = restore()
	p.Desk = p.deskAt(p.member)
	p.deliver()
	p.totalIs("C4=3")
	testkit.Equal(t, "outdated", p.preview().Approved.Outdated, true)
	p.answer(0, "C4=4")
	p.approve()
	p.deliver()
	p.totalIs("C4=4")
}

func TestACommuneCannotApproveATotal(t *testing.T) {
	p := newCountry(t).join("04", "00001")
	impostor, out := p.Impostor("00001"), downlink.NewOutbox(approvals, "x")
	out.Add("c/00001", approvals.Create(approvals.write(p.id, 1, provinceTotal{sums: "C4=9"})...))
	testkit.Check(t, out.Send(t.Context(), impostor.SaveIn))
	p.Push(impostor, p.member)
	p.deliver()
	testkit.Equal(t, "answers", len(p.server.All(answersCollection)), 0)
}

func TestOnlyTheCentresReportsHaveATotalForIt(t *testing.T) {
	p := newCountry(t).join("04", "00001")
	own := p.order
	own.Title, own.Communes = "Của tỉnh", []crdt.Scope{"c/00001"}
	_, err := p.Preview(t.Context(), testkit.Must(p.Desk.Request(t.Context(), "sở", own)), nil)
	testkit.Refused(t, "the province's own report", err, node.NotFound)
	p.Uplink = func() *engine.Engine { return nil }
	_, err = p.Preview(t.Context(), p.id, nil)
	testkit.Refused(t, "without an uplink", err, node.NotFound)
}

func TestADisastersTotalIsApprovedDailyAndCanFall(t *testing.T) {
	p := newCountry(t).join("04", "00001")
	p.id = testkit.Must(p.centre.BeginDisasterOf(t.Context(), "bộ", "", p.Now(), []crdt.Scope{"c/04"}))
	for _, began := range []time.Time{p.Now().Add(-time.Hour), p.Now()} { // The province had begun before the centre.
		testkit.Must(p.Desk.BeginDisasterOf(t.Context(), "sở", "", began, []crdt.Scope{"c/00001"}))
	}
	p.deliver()
	for _, cells := range []string{"D10=5", "D10=2", ""} {
		if cells != "" {
			p.answer(0, cells)
		}
		testkit.Equal(t, "missing before the approval", p.page("").Report.Missing, 1)
		p.approve()
		p.deliver()
		testkit.Equal(t, "missing after it", p.page("").Report.Missing, 0)
		p.Advance(disasterEvery)
	}
	p.totalIs("D10=2")
}

func TestTheCentreIsToldWhatCannotComeBack(t *testing.T) {
	c := newCountry(t)
	var told []string
	for _, w := range testkit.Must(c.centre.Try(t.Context(), c.order)).Withheld {
		told = append(told, fmt.Sprint(w.Why.EN, w.Names, w.Refs))
	}
	testkit.Equal(t, "withheld", strings.Join(told, " "),
		"Texts[Ghi chú Người lập] [F4 F5 C13] Lists and tables by hamlet[Họ và tên Số ngày công] [B9 C9 B10 C10]")
	c.order.Template = testkit.Must(stock.Bytes("!TT|Họ và tên|Số con\n|1||\n|2||"))
	_, err := c.centre.Request(t.Context(), "bộ", c.order)
	testkit.Equal(t, "a form with only a list", err, errNoSums)
}

func TestAnUnreadableTotalCountsAsMissing(t *testing.T) {
	p := newCountry(t).join("04", "00001")
	damaged := answers.Create(answers.write(p.id, 1, provinceTotal{sums: "?", coverage: ReportCoverage{1, 1}})...)
	testkit.Check(t, answers.Save(t.Context(), p.uplink, "x", damaged))
	p.deliver()
	testkit.Equal(t, "coverage", *p.page("").Coverage, ReportCoverage{})
}
