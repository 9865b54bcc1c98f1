package demo

import (
	"cmp"
	"encoding/json"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

const (
	cattleTitle = "Gia súc chết rét"
	cattleForm  = `BÁO CÁO GIA SÚC CHẾT RÉT
Xã ……

!STT|Loại gia súc|Số lượng (con)
|1|Trâu chết|
|2|Bò chết|
!|Tổng số|=SUM(C5:C6)`
)

// cattleLost has the buffaloes and the cows of the hamlets that have telephoned. The visitor answers for a further one,
// and the others stay silent.
var cattleLost = [][3]string{
	{"Thôn Đông", "0", "0"}, {"Thôn Đoài", "5", "3"}, {"Thôn Hạ", "1", "1"}, {"Thôn Trung", "3", "0"},
	{"Thôn Bản Mới", "2", "0"}, {"Thôn Nà Mẫu", "0", "2"}, {"Thôn Đồng Mẫu", "0", "0"},
}

// askAboutCattle has the province ask for a report, and the office pass its two cells on to the hamlets.
func (t today) askAboutCattle() (report, request string) {
	workbook, err := stock.Bytes(cattleForm)
	t.box.err = cmp.Or(t.box.err, err)
	due := midnight(t.now).AddDate(0, 0, 2).Add(17 * time.Hour)
	report = t.province.do("POST reports",
		`{"workbook": %q, "title": %q, "from": %q, "to": %q, "due": %q, "communes": [%q]}`, encoded(string(workbook)),
		cattleTitle, dayAfter(t.now, -4), dayAfter(t.now, 0), due.Format(time.RFC3339), commune.Code).ID
	ask := hamletquestions.NewHamletRequest{
		Title: cattleTitle, Text: "Các thôn đếm trâu, bò chết trong đợt rét này.", Report: report,
		DueMS: due.Add(-2 * time.Hour).UnixMilli(), Hamlets: sample.Hamlets(),
	}
	cells := read[[]reports.ReportQuestion](t.box, "reports/"+report+"/questions")
	for _, cell := range cells {
		animal, _, _ := strings.Cut(cell.Label, ",") // The officer shortens what is proposed.
		ask.Questions = append(ask.Questions,
			hamletquestions.HamletQuestion{Kind: hamletquestions.Number, Label: animal, Unit: cell.Unit, Place: cell.Place})
	}
	body, err := json.Marshal(ask)
	t.box.err = cmp.Or(t.box.err, err)
	request = t.box.do("POST hamlet-questions", "%s", body).ID
	for _, lost := range cattleLost {
		t.box.do("POST hamlet-questions/"+request+"/answers",
			`{"hamlet": %q, "values": {"1": %q, "2": %q}}`, lost[0], lost[1], lost[2])
	}
	return report, request
}
