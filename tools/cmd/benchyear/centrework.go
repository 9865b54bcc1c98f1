package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/server/centre/progress"
	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

// messagesOfEachKind is how many directives, report requests and rules the centre sends: one a month for a year.
const messagesOfEachKind = 12

type object = map[string]any

// centreWork is what the centre has sent to all provinces.
type centreWork struct {
	reports   []string // their IDs
	directive string   // the last one's ID
	total     string   // a province's answer to any of the reports
}

func sendWork(ctx context.Context, p *page) (w centreWork, err error) {
	var workbook []byte
	if workbook, w.total, err = reportForm(); err != nil {
		return w, err
	}
	post := func(path string, body object) string {
		var made struct{ ID string }
		encoded, errEncode := json.Marshal(body)
		err = errors.Join(err, errEncode, p.ask(ctx, path, string(encoded), &made))
		return made.ID
	}
	day := func(offset int) string { return time.Now().AddDate(0, 0, offset).Format(time.DateOnly) }
	for i := 0; i < messagesOfEachKind && err == nil; i++ {
		w.reports = append(w.reports, post("/reports", object{
			"title": fmt.Sprint("Báo cáo ", i), "from": day(-30 * (i + 1)), "to": day(-30*i - 1),
			"due": time.Now().Add(time.Hour), "workbook": workbook,
		}))
		w.directive = post("/directives", object{
			"text": fmt.Sprint("Chỉ đạo ", i), "owner": "Văn phòng", "issued": day(-30 - i), "deadline": day(30),
			"units": []string{}, "aims": []object{{"figure": "dossiers.on_time", "target": 95}},
		})
		post("/province/rules", object{
			"kind": "copy_fees", "from": day(30 * i), "basis": "QĐ 1",
			"values": object{"TrangDau": 2000 + i, "TrangSau": 1000},
		})
		post("/centre/targets",
			object{"phase": 1 + i%4, "region_iii": day(200), "others": day(100), "provinces": []string{}})
	}
	return w, err
}

// reportForm returns a form with 200 numbers, and an answer that has them all.
func reportForm() (workbook []byte, answer string, err error) {
	file := excelize.NewFile()
	var borders []excelize.Border
	for side := range strings.FieldsSeq("left right top bottom") {
		borders = append(borders, excelize.Border{Type: side, Color: "000000", Style: 1})
	}
	style, err := file.NewStyle(&excelize.Style{Border: borders})
	err = errors.Join(err, file.SetCellStyle("Sheet1", "A1", "F51", style),
		file.SetSheetRow("Sheet1", "A1", &[]string{"TT", "Chỉ tiêu", "Số hộ", "Số người", "Số vụ", "Số lượt"}))
	for row := 1; row <= 50; row++ {
		err = errors.Join(err, file.SetSheetRow("Sheet1", fmt.Sprint("A", row+1), &[]any{row, fmt.Sprint("Loại ", row)}))
	}
	content, errWrite := file.WriteToBuffer()
	if err := errors.Join(err, errWrite, file.Close()); err != nil {
		return nil, "", err
	}
	f, err := form.Read(content.Bytes(), nil)
	if err != nil {
		return nil, "", err
	}
	values := form.Values{}
	for _, in := range f.Inputs(nil) {
		values[in.Ref] = "1234"
	}
	return content.Bytes(), values.Encode(), nil
}

// answer saves what the uplink of a province with so many communes sends back, and its counts for the roadmap.
func (w centreWork) answer(uplink *loadgen.Office, communes int) error {
	group := func(n int) progress.CommuneCounts {
		return progress.CommuneCounts{
			Communes: n, Joined: n, Well: n - 1, Silent: 1, Phases: []int{n - 6, 3, 2, 1},
			Lacks: map[string]int{"backup": 4, "power": 3, "trained-1": 5},
		}
	}
	counts, err := json.Marshal(object{"groups": []any{group(communes / 3), group(communes - communes/3)}})
	const sums = `{"now": {"dossiers.received": 900}, "before": {"dossiers.received": 800}}`
	err = errors.Join(err, uplink.Create("province_progress",
		object{"Ngay": time.Now().Format(time.DateOnly), "SoXa": string(counts), "SoLieu": "[" + sums + "," + sums + "]"}))
	for _, id := range w.reports {
		err = errors.Join(err, uplink.Create("report_answers", object{
			"Ma": id, "Lan": int64(1), "So": []string{w.total}, "SoXaGui": int64(communes), "SoXaGiao": int64(communes),
		}))
	}
	return err
}

// check makes sure that the pages which are timed count all communes.
func (w centreWork) check(ctx context.Context, p *page, communes int) error {
	var report struct{ Coverage struct{ Answered int } }
	road := progress.RoadmapProgress{Total: &progress.RegionSplit{}}
	err := errors.Join(p.ask(ctx, "/reports/"+w.reports[0], "", &report), p.ask(ctx, roadmap, "", &road))
	joined := road.Total.RegionIII.Joined + road.Total.Others.Joined
	if err == nil && (report.Coverage.Answered != communes || joined != communes) {
		err = fmt.Errorf("of %d communes, a report has %d and the roadmap %d", communes, report.Coverage.Answered, joined)
	}
	return err
}

// pages lists the centre's pages, each with the requests that it makes.
func (w centreWork) pages() []request {
	report := w.reports[0]
	return []request{
		{"The first page", "/province/offices /province /province/members /province/asks /reports", ""},
		{"One province", "/province/offices/04", ""},
		{"The reports", "/reports", ""},
		{"A national total", "/reports/" + report + " /centre/deliveries?id=report/" + report, ""},
		{"The directives", "/directives?limit=20", ""},
		{"One directive", "/directives/" + w.directive, ""},
		{"The rules", "/rules", ""},
		{"The overview", overview + " " + byCommune + " " + roadmap, ""},
		{"The roadmap", roadmap, ""},
	}
}
