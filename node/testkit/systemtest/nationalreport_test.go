//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// ferryForm isn't one of the program's forms. The communes give figures in rows 4 and 5, and a citizen's data in every
// other cell.
const ferryForm = `UBND XÃ ……………
BẾN ĐÒ VÀ CẦU TẠM
!TT|Loại|Số điểm|Kinh phí (đồng)|Đã kiểm tra (có/không)|Ghi chú
|1|Bến đò||||
|2|Cầu tạm||||
|3|Bè mảng|||x|
|4|Cáp kéo|||x|
!|Tổng cộng|=SUM(C4:C7)|=SUM(D4:D7)|x|x

!TT|Họ và tên|Số định danh|Số chuyến
|1|||
|2|||

!TT|Thôn|Số hộ
|1||
|2||

Người lập:|<||<`

// The made-up citizen whose data the centre must never get.
const plantedName, plantedNumber = "Ma Thị Giấu Kín", "004195738261"

// TestNationalReport follows a form from a centre of three through two provinces to three communes and back, while
// servers die.
func TestNationalReport(t *testing.T) {
	dir := t.TempDir()
	province := func(name, code string) *cluster {
		first := server(t, dir, name, "province", "new", "--practice", "--province", code)
		c := &cluster{T: t, where: t.TempDir, members: []*place{first}}
		c.tellsAtLast(first)
		return c
	}
	centre, north, single := centreOfThree(t), province("north", "04"), province("south", "96")
	north.growToThree()
	for _, c := range []*cluster{north, single} {
		c.joinCentre(centre, c.members[0])
		c.uplinksKnow(centre)
	}
	south := single.members[0]
	told(t, passphrase+"\n", "province", "certify", "--password-stdin", "--dir", north.members[0].dir)

	protected := foundProtected(t)
	told(t, hoasPassword+"\n", "join", north.members[0].invited(t, "01290"), "--yes", "--password-stdin",
		"--dir", protected.dir)
	first := &place{name: "protected office", dir: protected.dir, page: protected.page}
	second := north.office(north.members[0], "01279")
	north.offices = []*place{first, second}
	north.known()
	protected.signIn(hoasPassword)
	registers := plantInRegisters(t, first.page)
	remote := joinByDrive(t, south, founded(t, dir, "remote", "31825"), "31825")

	id := requestFerries(t, centre.leader())
	passOnReport(t, north.leader(), id)
	centre.killLeader()
	passOnReport(t, south, id)

	answerFerries(t, first, id, values{"C4": "3", "C5": "11", "D4": "1.500.000", "D5": "20,5", "E4": "Có", "E5": "Có"})
	early := previewTotal(t, north.leader(), id, 1)
	answerFerries(t, second, id, values{"C4": "4", "C5": "-", "D4": "250.000", "D5": "0", "E4": "Không", "E5": "Có"})
	seen := previewTotal(t, north.leader(), id, 2)
	wantStatus(t, http.StatusConflict, approveTotal(north.leader(), id, early))
	testkit.Check(t, approveTotal(north.leader(), id, seen))
	north.killLeader()

	remote.visit(t, func(office *place) {
		office.dossier(t, plantedName)
		answerFerries(t, office, id, values{"C4": "20", "C5": "6", "D4": "7.000", "D5": "1", "E4": "Có", "E5": "Có"})
	})
	testkit.Check(t, approveTotal(south, id, previewTotal(t, south, id, 1)))
	centre.hasNationalTotal(id, map[string]string{
		"C4": "27", "C5": "17", "C6": "chưa có số", "C7": "chưa có số", "C8": "≥ 44",
		"D4": "1757000", "D5": "21,5", "D8": "≥ 1757021,5", "E4": "Có: 2/3", "E5": "Có: 3/3", "F4": "", "B11": "",
	})

	// A correction replaces the province's total, through a member that has never sent one.
	answerFerries(t, second, id, values{"C4": "1", "C5": "-", "D4": "250.000", "D5": "0", "E4": "Có", "E5": "Có"})
	eventually(t, "the change is pointed out", func() error {
		if seen = previewTotal(t, north.leader(), id, 2); !seen.Approved.Outdated {
			return errors.New("the approved total isn't outdated")
		}
		return nil
	})
	testkit.Check(t, approveTotal(north.leader(), id, seen))
	centre.hasNationalTotal(id, map[string]string{"C4": "24", "C8": "≥ 41", "D4": "1757000", "E4": "Có: 3/3"})
	book := nationalWorkbook(t, centre.leader().page, id)
	testkit.Equal(t, "the workbook's sum", testkit.Must(book.CalcCellValue(stock.Sheet, "C4")), 24)

	atProvince := strings.Split(dumpText(t, north.leader(), "--log"), "\n")
	for _, register := range append(registers, "report_answers") {
		if !slices.ContainsFunc(atProvince, func(line string) bool {
			// A server's dump lists the records of households without their values.
			return strings.Contains(line, `"collection":"`+register+`"`) &&
				(strings.Contains(line, plantedName) || strings.Contains(line, `"withheld":true`))
		}) {
			t.Errorf("the province has no planted name in %s, so its absence at the centre proves nothing", register)
		}
	}
	testkit.Equal(t, "audited approvals",
		strings.Count(dumpText(t, north.leader(), "--collection", "acts"), "số tổng hợp “Bến đò”"), 2)
	testkit.Equal(t, "approvals at a commune", strings.Count(dumpText(t, second, "--log"), "report_approvals"), 0)
	for _, member := range centre.members {
		all := dumpText(t, member) + dumpText(t, member, "--log")
		// 8391476522 is the sum of the number in two communes.
		for _, never := range []string{plantedName, plantedNumber[2:], "8391476522", "c/01290", "c/01279", "c/31825"} {
			testkit.Equal(t, never+" at "+member.name, strings.Count(all, never), 0)
		}
		for _, register := range registers {
			testkit.Equal(t, register+" at "+member.name, strings.Count(all, `"collection":"`+register+`"`), 0)
		}
		// Two members may both write one total around an election, so records are counted, and not their values.
		totals := dumpText(t, member, "--collection", "report_answers")
		testkit.Equal(t, "totals at "+member.name, strings.Count(totals, `"collection":"report_answers"`), 3)
	}
}

func (c *cluster) killLeader() {
	leader := c.leader()
	leader.kill()
	c.members = c.but(leader)
}

// driveOffice never runs at the same time as its province, so only a USB drive can carry anything between them.
type driveOffice struct{ office, province *place }

func joinByDrive(t *testing.T, province, office *place, commune string) driveOffice {
	drive := t.TempDir()
	office.process.stop(t, syscall.SIGTERM)
	told(t, "", "join", province.invited(t, commune), "--stick", drive, "--dir", office.dir)
	told(t, passphrase+"\n", "province", "certify", "--stick", drive, "--password-stdin", "--dir", province.dir)
	told(t, "", "join", "--stick", drive, "--dir", office.dir)
	told(t, "", "join", "--yes", "--dir", office.dir)
	carryDrive(t, office, province)
	return driveOffice{office, province}
}

func (d driveOffice) visit(t *testing.T, work func(office *place)) {
	carryDrive(t, d.province, d.office, "--for", testkit.Must(datadir.ReadDevice(d.office.dir)).String())
	d.province.kill()
	d.office.begun(t)
	work(d.office)
	d.office.process.stop(t, syscall.SIGTERM)
	d.province.begun(t)
	carryDrive(t, d.office, d.province)
}

// plantInRegisters saves a record in each register that officers type into, with the citizen in its text fields. It
// returns the registers that have her name.
func plantInRegisters(t *testing.T, office *page) (planted []string) {
	testkit.Check(t, office.ask("PUT", "office/officers/"+hoa, values{
		"name": "Nông Thị Hoa", "roles": []string{"mot-cua", "lanh-dao", "quan-tri"}, "sees_residents": true,
	}, nil))
	pack, ids := testkit.Pack(t), map[string]string{}
	for _, c := range pack.Collections {
		if c.KeptBy != "" || c.Place == schema.PlaceSettings || !c.WrittenBy(schema.FromOffice) {
			continue
		}
		v := values{}
		for _, f := range c.Fields {
			if value := plantedValue(pack, c, f, ids); value != nil {
				v[f.Name] = value
			}
		}
		saved, err := office.create(c.ID, v)
		if err != nil {
			t.Errorf("%s: %v", c.ID, err)
			continue
		}
		ids[c.ID], planted = saved.ID, append(planted, c.ID)
	}
	t.Logf("planted in %d registers: %v", len(planted), planted)
	return planted
}

// plantedValue returns nil for a field that stays empty. ids has a record of each earlier register.
func plantedValue(pack *schema.Pack, c *schema.Collection, f *schema.Field, ids map[string]string) any {
	const both = plantedName + " " + plantedNumber
	text := (f.Type == schema.Text || f.Type == schema.Multiline) && f.Form == "" && f.Link == nil
	switch {
	case f.KeptBy != "" || f.Generated != "" || f.From == schema.FromProvince || f.Answer:
		return nil
	case f.Name == c.OfficialField || c.Numbering != nil && f.Name == c.Numbering.Number:
		return nil
	case text && f.Max >= len(both):
		return both
	case text && f.Max >= len(plantedNumber):
		return plantedNumber
	case !f.Required:
		return nil
	case f.Link != nil:
		return ids[f.Link.To]
	case f.List != "":
		return pack.CodeLists[f.List].Items[0].Code
	case f.Type == schema.Date:
		return "2026-03-04"
	case f.Type == schema.Datetime:
		return "2026-03-04T03:00:00Z"
	case f.Type.IsNumber():
		return 2026
	}
	return "1"
}

func requestFerries(t *testing.T, centre *place) string {
	template := testkit.Must(stock.Bytes(ferryForm))
	var preview reports.ReportPage
	testkit.Check(t, centre.page.ask("POST", "reports/preview", values{"workbook": template}, &preview))
	testkit.Equal(t, "kinds of parts that can't come back", len(preview.Withheld), 2)
	var requested struct{ ID string }
	testkit.Check(t, centre.page.ask("POST", "reports", values{
		"workbook": template, "title": "Bến đò", "from": "2026-01-01", "to": "2026-06-30",
		"due": time.Now().AddDate(0, 0, 10), "communes": []string{"04", "96"},
	}, &requested))
	return requested.ID
}

func passOnReport(t *testing.T, province *place, id string) {
	var list struct {
		Messages []struct{ Edition string }
	}
	eventually(t, "the centre's request at "+province.name, func() error {
		if err := province.page.ask("GET", "province/from-centre", nil, &list); err != nil || len(list.Messages) != 1 {
			return errors.Join(err, fmt.Errorf("it has %d messages", len(list.Messages)))
		}
		return nil
	})
	decision := values{"id": "report/" + id, "edition": list.Messages[0].Edition}
	testkit.Check(t, province.page.ask("POST", "province/from-centre", decision, nil))
}

func reportCells(page reports.ReportPage) map[string]reports.ReportCell {
	cells := map[string]reports.ReportCell{}
	for _, block := range page.Blocks {
		for _, row := range block.Rows {
			for _, cell := range row.Cells {
				cells[cell.Ref] = cell
			}
		}
	}
	return cells
}

// answerFerries sends the given figures, and the citizen's name or number in every other cell.
func answerFerries(t *testing.T, office *place, id string, figures values) {
	var draft reports.ReportPage
	eventually(t, "the form at "+office.name, func() error {
		return office.page.ask("PATCH", "reports/"+id, values{}, &draft)
	})
	typed := values{}
	for ref, cell := range reportCells(draft) {
		if cell.Input != nil && cell.Input.Kind == "number" {
			typed[ref] = plantedNumber
		} else if cell.Input != nil {
			typed[ref] = plantedName + " " + plantedNumber
		}
	}
	typed["C7"], typed["D7"] = plantedName, plantedName
	maps.Copy(typed, figures)
	testkit.Check(t, office.page.ask("PATCH", "reports/"+id, values{"cells": typed}, &draft))
	testkit.Check(t, office.page.ask("POST", "reports/"+id+"/send", values{"version": draft.Version}, nil))
}

func previewTotal(t *testing.T, province *place, id string, answered int64) (total reports.TotalPreview) {
	eventually(t, "the answers at "+province.name, func() error {
		err := province.page.ask("GET", "reports/"+id+"/total", nil, &total)
		if err == nil && total.Coverage.Answered != answered {
			err = fmt.Errorf("it has %d, want %d", total.Coverage.Answered, answered)
		}
		return err
	})
	return total
}

func approveTotal(province *place, id string, seen reports.TotalPreview) error {
	return province.page.ask("POST", "reports/"+id+"/total", values{"version": seen.Version}, nil)
}

// hasNationalTotal waits until every living member shows the given cells, for all three communes.
func (c *cluster) hasNationalTotal(id string, want map[string]string) {
	for _, member := range c.members {
		eventually(c.T, "the national total at "+member.name, func() error {
			var page reports.ReportPage
			if err := member.page.ask("GET", "reports/"+id, nil, &page); err != nil {
				return err
			}
			if *page.Coverage != (reports.ReportCoverage{Answered: 3, Asked: 3}) || page.Report.Missing != 0 {
				return fmt.Errorf("it covers %+v, and %d provinces are missing", *page.Coverage, page.Report.Missing)
			}
			cells := reportCells(page)
			for ref, text := range want {
				if cells[ref].Text != text {
					return fmt.Errorf("%s is %q, want %q", ref, cells[ref].Text, text)
				}
			}
			return nil
		})
	}
}

func nationalWorkbook(t *testing.T, centre *page, id string) *excelize.File {
	response, err := centre.http.Do(testkit.Must(centre.request("GET", "reports/"+id+"/workbook", nil)))
	testkit.Check(t, err)
	defer response.Body.Close()
	book, err := excelize.OpenReader(response.Body)
	testkit.Check(t, err)
	return book
}

func dumpText(t *testing.T, p *place, flags ...string) string {
	dump := command(t, append([]string{"dump", "--dir", p.dir}, flags...)...)
	dump.says(t, 0, "")
	return dump.out.String()
}
