package reports_test

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

// The tests report on November 2026. Its days are 1 to 30; day 0 is in October, and day 31 in December.
const november, lastDay = "_2026-11-01_2026-11-30", 30

func onDay(day, hour int) int64 {
	return time.Date(2026, 11, day, hour, 0, 0, 0, time.FixedZone("", 7*3600)).UnixMilli()
}

// loneOffice is an office without a province, in the January after.
type loneOffice struct {
	*testing.T
	*testkit.Node
	desk *reports.Desk
}

func newLoneOffice(t *testing.T) loneOffice {
	t.Parallel()
	world := testkit.NewWorld(t)
	world.Advance(time.UnixMilli(onDay(70, 9)).Sub(world.Now()))
	box, pack := world.Box("01290"), testkit.Pack(t)
	return loneOffice{t, box, &reports.Desk{
		Engine: box, Office: "Xã Thử", Pack: func() *schema.Pack { return pack },
		Now: world.Now,
	}}
}

// byHand is a count that knows nothing of the reports' code. Its keys are cells.
type byHand map[string]int

func (h byHand) add(row int, columns string, n int) {
	for _, column := range columns {
		h[fmt.Sprintf("%c%d", column, row)] += n
	}
}

// agrees compares a block of a report's cells with a count by hand, on the page and in the workbook.
func (o loneOffice) agrees(id string, want byHand, columns string, firstRow, lastRow int) {
	o.Helper()
	page := must(o.desk.Open(o.T.Context(), id, "", 0))
	shown := map[string]string{}
	for _, block := range page.Blocks {
		for _, row := range block.Rows {
			for _, cell := range row.Cells {
				shown[cell.Ref] = strings.ReplaceAll(cell.Text, ".", "")
			}
		}
	}
	file := must(excelize.OpenReader(bytes.NewReader(must(page.Workbook()))))
	for row := firstRow; row <= lastRow; row++ {
		for _, column := range columns {
			cell := fmt.Sprintf("%c%d", column, row)
			saved := must(file.CalcCellValue(stock.Sheet, cell, excelize.Options{RawCellValue: true}))
			if n := strconv.Itoa(want[cell]); shown[cell] != n || saved != n {
				o.Errorf("%s: the page has %q and the workbook %q; want %s", cell, shown[cell], saved, n)
			}
		}
	}
	if len(page.Doubts) > 0 {
		o.Errorf("these rows don't add up: %v", page.Doubts)
	}
}

func TestTheReportOnDossiersEqualsACountByHand(t *testing.T) {
	o, want, draw := newLoneOffice(t), byHand{}, rand.New(rand.NewPCG(1, 2))
	const certificationRow, totalRow = 8, 17
	kinds := []struct {
		code string
		row  int
	}{
		{"1.001193", 7}, {"2.000884", certificationRow}, {"1.013978", 9}, {"1.116909", 10}, {"1.001776", 10},
		{"1.010824", 11}, {"1.001612", 12}, {"1.013225", 13}, {"1.004222", 15}, {"1.014064", 16}, {"XA-01", 16},
	}
	for range 400 {
		kind, channel := kinds[draw.IntN(len(kinds))], strconv.Itoa(1+draw.IntN(3))
		status := []string{"2", "4", "3", "7", "8", "9", "10", "10"}[draw.IntN(8)]
		received := draw.IntN(45) - 10
		due, ended, open := received+1+draw.IntN(6), received+draw.IntN(9), status == "2" || status == "4"
		values := map[string]any{
			"MaTTHC": kind.code, "ChuHoSo": "Người Mẫu", "KenhThucHien": channel, "TrangThaiHoSo": status,
			"NgayTiepNhan": onDay(received, 0), "NgayHenTra": onDay(due, 10),
		}
		hour := []int{9, 23}[draw.IntN(2)]
		if !open {
			values["NgayKetThucXuLy"] = onDay(ended, hour)
		}
		o.Create("dossiers", values)
		if received > lastDay || !open && ended < 1 {
			continue
		}
		columns := "CE"
		if received < 1 {
			columns = "CF"
		} else if channel == "2" {
			columns = "CD"
		}
		switch pending := open || ended > lastDay; {
		case pending && due <= lastDay:
			columns += "KM"
		case pending:
			columns += "KL"
		case status == "3" || status == "7" || ended == due && hour < 10:
			columns += "GI"
		case ended < due:
			columns += "GH"
		default:
			columns += "GJ"
		}
		want.add(kind.row, columns, 1)
		want.add(totalRow, columns, 1)
		if row, apart := map[string]int{"7": 21, "3": 22, "8": 23}[status]; apart && ended <= lastDay {
			want.add(row, "C", 1)
		}
	}
	o.Create("dossiers", map[string]any{ // It has waited for papers since before it was due.
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "TrangThaiHoSo": "5", "NgayTiepNhan": onDay(2, 8),
		"NgayHenTra": onDay(5, 8), "NgayYeuCauBoSung": onDay(3, 8),
	})
	want.add(7, "CKL", 1) // Its channel isn't known.
	want.add(totalRow, "CKL", 1)
	o.certify(5)
	want.add(certificationRow, "CEGI", 3)
	want.add(totalRow, "CEGI", 3)
	o.agrees("dossiers"+november, want, "CDEFGHIJKLM", 7, totalRow)
	o.agrees("dossiers"+november, want, "C", 21, 23)

	o.Figures().Wait()
	query := figures.Query{Range: must(tally.ParseRange("2026-11-01..2026-11-30"))}
	for id, n := range map[string]int{
		"dossiers.withdrawn": want["C21"], "dossiers.refused": want["C22"], "dossiers.stopped": want["C23"],
		"dossiers.resolved": want["G17"] - want["C21"] - want["C22"] - want["C23"] - 3, // and the books' entries
	} {
		testkit.Equal(t, "the figure "+id, must(o.Figures().Values(t.Context(), query, id))[0].N, n)
	}
}

func TestEveryShippedProcedureIsInExactlyOneRow(t *testing.T) {
	o, fields := newLoneOffice(t), map[string]bool{}
	for p := range must(procedures.All()).Each {
		if !fields[p.Field] {
			fields[p.Field] = true
			o.Create("dossiers", map[string]any{"MaTTHC": p.Code, "ChuHoSo": "Người Mẫu", "NgayTiepNhan": onDay(3, 8)})
		}
	}
	o.agrees("dossiers"+november, byHand{"C17": len(fields)}, "C", 17, 17)
}

func TestTheReportOnPetitionsEqualsACountByHand(t *testing.T) {
	o, want, draw := newLoneOffice(t), byHand{}, rand.New(rand.NewPCG(3, 4))
	const otherRow, totalRow = 16, 17
	topics := []string{
		"waste", "roads", "water", "electricity", "order", "security", "building", "pollution", "health", "food",
		"other", "conduct", "a topic of the office's own", "irrigation", "land", "benefits", "farming",
	}
	sharedRows := map[string]int{"irrigation": 8, "land": 12, "benefits": 14}
	for range 300 {
		topic := draw.IntN(len(topics))
		status := []string{"processing", "resolved", "published", "forwarded", "refused"}[draw.IntN(5)]
		received := draw.IntN(45) - 10
		due, ended, open := received+1+draw.IntN(6), received+draw.IntN(9), status == "processing"
		values := map[string]any{
			"NoiDung": "Việc mẫu", "LinhVuc": topics[topic], "TrangThai": status,
			"NgayTiepNhan": onDay(received, 8), "HanGiaiQuyet": onDay(due, 10),
		}
		if !open {
			values["NgayGiaiQuyet"] = onDay(ended, 11) // Petitions are judged by the hour.
		}
		o.Create("petitions", values)
		if received > lastDay || !open && ended < 1 {
			continue
		}
		columns := "CD"
		if received < 1 {
			columns = "CE"
		}
		switch pending := open || ended > lastDay; {
		case pending && due <= lastDay:
			columns += "KM"
		case pending:
			columns += "KL"
		case status == "forwarded":
			columns += "FI"
		case status == "refused":
			columns += "FJ"
		case ended < due:
			columns += "FG"
		default:
			columns += "FH"
		}
		want.add(cmp.Or(sharedRows[topics[topic]], min(6+topic, otherRow)), columns, 1)
		want.add(totalRow, columns, 1)
	}
	o.agrees("petitions"+november, want, "CDEFGHIJKLM", 6, totalRow)
}

// certify makes one entry in each of the three books.
func (o loneOffice) certify(day int) {
	for book, values := range map[string]map[string]any{
		"copies":       {"NguoiYeuCau": "Người Mẫu", "SoBan": int64(3), "Phi": int64(6000)},
		"signatures":   {"NguoiYeuCau": "Người Mẫu", "Phi": int64(10_000)},
		"transactions": {"BenA": "Người Mẫu", "Phi": int64(50_000)},
	} {
		values["GiayTo"], values["NgayChungThuc"] = "Giấy mẫu", onDay(day, 0)
		o.Create(book, values)
	}
}

func TestTheReportOnCertificationCountsAllThreeBooks(t *testing.T) {
	o := newLoneOffice(t)
	o.Create("dossiers", birthBy("1", onDay(0, 8)))          // The office's records have begun.
	o.agrees("certification"+november, byHand{}, "CE", 5, 8) // Books without an entry count as 0.
	for _, day := range []int{0, 1, lastDay, lastDay + 1} {
		o.certify(day)
	}
	want := byHand{
		"C5": 2, "D5": 6, "E5": 12_000, "C6": 2, "E6": 20_000, "C7": 2, "E7": 100_000, "C8": 6, "E8": 132_000,
	}
	o.agrees("certification"+november, want, "CE", 5, 8)
	o.agrees("certification"+november, want, "D", 5, 5)
	rows := must(o.desk.Rows(t.Context(), "dossiers"+november, must(form.ParseRef("E8"))))
	testkit.Equal(t, "the entries behind the row of certification in the report on dossiers", len(rows), 6)
}

func TestADossierClosedOnAnUnknownDayIsPointedOut(t *testing.T) {
	o := newLoneOffice(t)
	o.Create("dossiers", map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "TrangThaiHoSo": "10", "NgayTiepNhan": onDay(2, 8),
	})
	testkit.Equal(t, "doubts", must(o.desk.Open(t.Context(), "dossiers"+november, "", 0)).Doubts, "[Hộ tịch lệch 1]")
}

func TestAPeriodicReportKeepsCorrectionsAndIsNeverSent(t *testing.T) {
	o, id := newLoneOffice(t), "certification"+november
	o.certify(0)
	check(o.desk.Type(t.Context(), id, must(form.Decode("C6=4"))))
	o.agrees(id, byHand{"C6": 4, "C8": 4}, "C", 5, 8)
	o.agrees("certification_2026-12-01_2026-12-31", byHand{}, "C", 5, 8)
	version := must(o.desk.Open(t.Context(), id, "", 0)).Version
	testkit.Refused(t, "sending", o.desk.Send(t.Context(), "hoa", id, version, false), node.Invalid)
	for id, code := range map[string]node.Code{
		"dossiers_2026-11-30_2026-11-01": node.Invalid, "dossiers_2026-02-30_2026-03-01": node.Invalid,
		"boats" + november: node.NotFound,
	} {
		_, err := o.desk.Open(t.Context(), id, "", 0)
		testkit.Refused(t, id, err, code)
	}
}
