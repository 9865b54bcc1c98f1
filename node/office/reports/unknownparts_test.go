package reports

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

// byChannel is a form that adds up the channels, and works out from that sum what is left. Its rows are 5 to 7.
const byChannel = `UBND XÃ ……………
KẾT QUẢ GIẢI QUYẾT THỦ TỤC HÀNH CHÍNH
!TT|Lĩnh vực|Tiếp nhận|<|<|Đã giải quyết|Còn lại
!^|^|Tổng|Trực tuyến|Trực tiếp, bưu chính|^|^
|1|Hộ tịch|=D5+E5||||=C5-F5
|2|Đất đai|=D6+E6||||=C6-F6
!|Tổng cộng|=SUM(D7:E7)|=SUM(D5:D6)|=SUM(E5:E6)|=SUM(F5:F6)|=SUM(G5:G6)`

func newCountryByChannel(t *testing.T) *country { return newCountryAsking(t, byChannel) }

// newCountryAsking has the centre ask for a form, with the ties that the program proposes.
func newCountryAsking(t *testing.T, sketch string) *country {
	c := newCountry(t)
	c.order.Template, c.order.Title, c.order.To = testkit.Must(stock.Bytes(sketch)), "Hồ sơ", "2026-12-31"
	for _, line := range testkit.Must(c.centre.Try(context.Background(), Order{Template: c.order.Template})).Tying.Lines {
		line.Tie.Confirmed = true
		c.order.Ties = append(c.order.Ties, line.Tie)
	}
	c.id = testkit.Must(c.centre.Request(t.Context(), "bộ", c.order))
	return c
}

// sendBirths has a commune resolve a dossier for each channel, type some cells, and send its report.
func (p *testProvince) sendBirths(commune int, typed string, channels ...any) *Desk {
	box, now := p.boxes[commune], p.Now().UnixMilli()
	p.Sync(p.member, box)
	for _, channel := range channels {
		box.Create("dossiers", map[string]any{
			"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "KenhThucHien": channel, "TrangThaiHoSo": "9",
			"NgayTiepNhan": now, "NgayKetThucXuLy": now,
		})
	}
	desk := p.deskAt(box)
	desk.SaveIn, desk.Office = nil, "Xã Mẫu"
	testkit.Check(p.T, desk.Type(p.Context(), p.id, testkit.Must(form.Decode(typed))))
	draft := testkit.Must(desk.Open(p.Context(), p.id, "", 0))
	testkit.Check(p.T, desk.Send(p.Context(), "hoa", p.id, draft.Version, false))
	p.Sync(box, p.member)
	return desk
}

func (p *testProvince) total() *ReportPage {
	return testkit.Must(p.Desk.Open(p.Context(), p.id, "", 0))
}

// wantCells compares cells, each with the unknown part that it includes.
func wantCells(t *testing.T, what string, blocks []ReportBlock, texts map[string]string, unknown map[string]int64) {
	t.Helper()
	got := map[string]int64{}
	for _, b := range blocks {
		for _, row := range b.Rows {
			for _, c := range row.Cells {
				if want, asked := texts[c.Ref]; asked && c.Text != want {
					t.Errorf("%s, %s: got %q, want %q", what, c.Ref, c.Text, want)
				}
				if c.Unknown > 0 {
					got[c.Ref] = c.Unknown
				}
			}
		}
	}
	if !maps.Equal(got, unknown) {
		t.Errorf("%s: got the unknown parts %v, want %v", what, got, unknown)
	}
}

func TestASumOfChannelsIncludesTheUnknownPartUpToTheCentre(t *testing.T) {
	c := newCountryByChannel(t)
	a, b := c.join("04", "00001", "00002"), c.join("08", "00004")
	office := a.sendBirths(0, "", nil, nil, "2")
	a.sendBirths(1, "", nil, "1")
	b.sendBirths(0, "", nil)
	a.boxes[0].Create("dossiers",
		map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Sau", "NgayTiepNhan": c.Now().UnixMilli()})
	for _, p := range []*testProvince{a, b} {
		p.approve()
		p.deliver()
	}
	for what, test := range map[string]struct {
		blocks  []ReportBlock
		total   string
		unknown int64
	}{
		"the office, after later work": {testkit.Must(office.Open(t.Context(), c.id, "", 0)).Blocks, "3", 2},
		"the province":                 {a.total().Blocks, "5", 3},
		"its preview":                  {a.preview().Blocks, "5", 3},
		"its total at the centre":      {c.page("04").Blocks, "5", 3},
		"the centre":                   {c.page("").Blocks, "6", 4},
	} {
		texts := map[string]string{"C5": test.total, "C6": "0", "C7": test.total, "F7": test.total, "G7": "0"}
		wantCells(t, what, test.blocks, texts, map[string]int64{"C5": test.unknown, "C7": test.unknown})
	}
	page := c.page("")
	if !slices.Equal(page.Footnotes, []string{"Chưa rõ kênh nộp: 4 (không tính vào kênh nào)."}) {
		t.Errorf("the centre's footnotes: %v", page.Footnotes)
	}
	file := testkit.Must(excelize.OpenReader(bytes.NewReader(testkit.Must(page.Workbook()))))
	style := testkit.Must(file.GetStyle(testkit.Must(file.GetCellStyle(stock.Sheet, "C7"))))
	if formula := testkit.Must(file.GetCellFormula(stock.Sheet, "C7")); formula != `SUM(D7:E7)+4+N("chưa rõ")` ||
		!strings.HasSuffix(*style.CustomNumFmt, `" (chưa rõ: 4)"`) {
		t.Errorf("the workbook has %s in the format %s", formula, *style.CustomNumFmt)
	}
}

func TestTheProvinceAndTheCentreGetTheOfficesResultOfAnyFormula(t *testing.T) {
	for name, test := range map[string]struct {
		old, new string // in byChannel
		channels []any
		cell     string
		want     string
	}{
		"a formula over the sum": {"=C5-F5", "=MAX(C5,1)", []any{nil, nil, "2"}, "G5", "3"},
		"a sum in a condition":   {"=D5+E5", `=IF(D5+E5=0,"",D5+E5)`, []any{nil, "2"}, "C5", "1 (chưa đủ)"},
		"a sum that stays blank": {"=D5+E5", `=IF(D5+E5=0,"",D5+E5)`, []any{nil}, "C7", "chưa có số"},
		"one cell for all channels": {
			"Trực tuyến|Trực tiếp, bưu chính", "Trong kỳ (trực tuyến, trực tiếp, bưu chính)|Từ kỳ trước",
			[]any{nil, nil, "2"}, "C5", "3",
		},
	} {
		t.Run(name, func(t *testing.T) {
			sketch := strings.NewReplacer(test.old, test.new, "=SUM(D7:E7)", "=SUM(C5:C6)").Replace(byChannel)
			c := newCountryAsking(t, sketch)
			p := c.join("04", "00001")
			office := p.sendBirths(0, "", test.channels...)
			p.approve()
			p.deliver()
			for what, page := range map[string]*ReportPage{
				"the office":   testkit.Must(office.Open(t.Context(), c.id, "", 0)),
				"the province": p.total(), "the centre": c.page(""),
			} {
				if got := cellText(page.Blocks, test.cell); got != test.want {
					t.Errorf("%s, %s: got %q, want %q", what, test.cell, got, test.want)
				}
			}
		})
	}
}

func cellText(blocks []ReportBlock, ref string) string {
	for _, b := range blocks {
		for _, row := range b.Rows {
			if i := slices.IndexFunc(row.Cells, func(c ReportCell) bool { return c.Ref == ref }); i >= 0 {
				return row.Cells[i].Text
			}
		}
	}
	return ""
}

func TestChannelsThatWereTypedOverCountNoDossierTwice(t *testing.T) {
	for typed, want := range map[string]struct {
		total   string
		unknown int64
	}{"D5=2|E5=1|D6=1|E6=2": {"3", 0}, "D5=2": {"≥ 2", 3}} {
		t.Run(typed, func(t *testing.T) {
			p := newCountryByChannel(t).join("04", "00001")
			p.sendBirths(0, typed, nil, nil, nil)
			wantCells(t, "the total", p.total().Blocks, map[string]string{"C5": want.total}, map[string]int64{})
			if got := p.total().NoChannel; got != want.unknown {
				t.Errorf("without a channel: got %d, want %d", got, want.unknown)
			}
		})
	}
}

func TestAnEarlierReleasesAnswerMakesASumOfChannelsALowerBound(t *testing.T) {
	c := newCountryByChannel(t)
	p := c.join("04", "00001", "00002")
	// This is all that release 1.2.0 sends for ten dossiers without a channel.
	values := append(answerValues(c.id, 1, testkit.Must(form.Decode("D5=0|E5=0|F5=10"))),
		answers.NoChannel.Set(10), answers.Counting.Set("digest"))
	testkit.Check(t, answers.Save(t.Context(), p.boxes[0], "hoa", answers.Create(values...)))
	p.Sync(p.boxes[0], p.member)
	wantCells(t, "alone", p.total().Blocks, map[string]string{"C7": "chưa có số", "F7": "10"}, map[string]int64{})

	p.sendBirths(1, "", nil, "1")
	p.approve()
	p.deliver()
	for what, page := range map[string]*ReportPage{"the province": p.total(), "the centre": c.page("")} {
		wantCells(t, what, page.Blocks, map[string]string{"C7": "≥ 2", "F7": "12"}, map[string]int64{"C5": 1, "C7": 1})
		if page.NoChannel != 11 || page.UnknownUntold != 1 {
			t.Errorf("%s: %d without a channel, and %d communes untold", what, page.NoChannel, page.UnknownUntold)
		}
	}
}

func TestTheCentreSaysThatAnEarlierReleasesTotalHasNoUnknownPart(t *testing.T) {
	c := newCountryByChannel(t)
	p := c.join("04", "00001")
	total := provinceTotal{sums: "D5=1|E5=0|F5=10", coverage: ReportCoverage{Answered: 7, Asked: 9}}
	values := answers.write(c.id, 1, total)
	testkit.Check(t, answers.Save(t.Context(), p.uplink, "tỉnh", answers.Create(values...)))
	p.Sync(p.uplink, c.server)
	page := c.page("")
	wantCells(t, "the centre", page.Blocks, map[string]string{"C5": "≥ 1", "F5": "10"}, map[string]int64{})
	if page.UnknownUntold != 7 {
		t.Errorf("communes untold: got %d, want 7", page.UnknownUntold)
	}
}

func TestOnlyNumbersAndAddressesOfAnUnknownPartAreRead(t *testing.T) {
	const lines = "channel 4195001234;Lan 3;ending -1;status 2;channel 3 D5 Lan;receipt 1? D5 E5;channel ?"
	got := decodeUnknown(lines).encode()
	if want := "silent 0;channel ?;status 2;receipt 1? D5 E5"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
