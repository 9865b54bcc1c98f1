package imports_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const loansPack = `
collections:
  - id: loans
    label: {vi: Vay, en: Loans}
    title: Ten
    columns: [Ten]
    sort: {field: Ten}
    fields:
      - {id: 1, name: Ten, label: {vi: Tên, en: Name}, type: text, sortable: true}
      - {id: 2, name: Ho, label: {vi: Số hộ vay trên 50 triệu đồng, en: Households}, type: integer}
      - {id: 3, name: DuNo, label: {vi: Dư nợ khoản trên 50 triệu đồng, en: Debt}, type: money}
      - {id: 4, name: GiaTri, label: {vi: Giá trị hợp đồng, en: Value}, type: money}
      - {id: 5, name: Dat, label: {vi: Diện tích, en: Area}, type: decimal, unit: ha}
      - {id: 6, name: Von, label: {vi: Vốn, en: Capital}, type: integer, unit: triệu đồng}
      - {id: 7, name: Quy, label: {vi: Quỹ (triệu đồng), en: Fund}, type: integer}
      - {id: 8, name: TroCap, label: {vi: Trợ cấp (đồng/tháng), en: Benefit}, type: integer,
         also: [Trợ cấp (nghìn đồng/người)]}
      - {id: 9, name: Rung, label: {vi: Đất rừng (ha), en: Forest}, type: decimal}
      - {id: 10, name: Gao, label: {vi: Gạo, en: Rice}, type: integer, unit: bao}
    sections: [{label: {vi: Vay, en: Loan}, fields: [Rung, Gao, Ten, Ho, DuNo, GiaTri, Dat, Von, Quy, TroCap]}]
`

func TestAHeadingsUnitIsConvertedOrAskedAbout(t *testing.T) {
	t.Parallel()
	pack := testkit.Must(packs.Commune(fstest.MapFS{"loans.yaml": {Data: []byte(loansPack)}}))
	loans, _ := pack.Collection("loans")
	box := testkit.Engine(t, testkit.Key("box"), engine.Config{Pack: pack})
	for i, c := range []struct{ above, heading, cell, field, want, finding string }{
		{"ĐVT: triệu đồng", "Số hộ vay trên 50 triệu đồng", "114", "Ho", "114", ""},
		{"", "Dư nợ khoản trên 50 triệu đồng", "60000000", "DuNo", "60000000", ""},
		{"ĐVT: tỷ đồng", "Giá trị hợp đồng", "5", "GiaTri", "5000000000", `"unit"`},
		{"", "Giá trị hợp đồng (tỷ đồng)", "1,5", "GiaTri", "1500000000", `"unit"`},
		{"", "Giá trị hợp đồng (nghìn đồng)", "2000", "GiaTri", "2000000", `"unit"`},
		{"", "Giá trị hợp đồng (nghìn đồng)", "540.000", "GiaTri", "540000000", `"unit-large"`},
		{"", "Giá trị hợp đồng (triệu đồng)", "8000\nKhác;5\nNữa;7", "GiaTri", "8000000000", `"unit-large"`},
		{"", "Giá trị hợp đồng (trăm nghìn đồng)", "15", "GiaTri", "1500000", `"unit"`},
		{"ĐVT: trăm nghìn đồng", "Giá trị hợp đồng", "15", "GiaTri", "1500000", `"unit"`},
		{"ĐVT: m2, triệu đồng", "Giá trị hợp đồng", "15", "GiaTri", "15000000", `"unit"`},
		{"Đơn vị: UBND xã A, Người lập: Triệu", "Giá trị hợp đồng", "15000", "GiaTri", "15000", ""},
		{"Đơn vị: UBND xã A, Người lập: Tý", "Giá trị hợp đồng", "15000", "GiaTri", "15000", ""},
		{"Đơn vị: UBND xã A, ĐVT: Triệu", "Giá trị hợp đồng", "15", "GiaTri", "15000000", `"unit"`},
		{"ĐVT: m2, Triệu", "Giá trị hợp đồng", "15", "GiaTri", "15000000", `"unit"`},
		{"ĐVT: người, triệu đồng", "Giá trị hợp đồng", "15", "GiaTri", "15000000", `"unit"`},
		{"ĐVT: Tỷ", "Vốn", "2", "Von", "2000", `"unit-converted"`},
		{"", "Giá trị hợp đồng (USD)", "900", "GiaTri", "900", `"unit-differs"`},
		{"", "Diện tích (m2)", "35.000", "Dat", "3,5", `"two-readings"`},
		{"Đơn vị tính: m2", "Diện tích", "500", "Dat", "0,05", `"unit-converted"`},
		{"", "Diện tích (m2)", "2 ha", "Dat", "2", ""},
		{"", "Diện tích (sào)", "3", "Dat", "3", `"unit-differs"`},
		{"", "Diện tích m2", "15000", "Dat", "1,5", `"unit-converted"`},
		{"", "Diện tích (nghìn m²)", "15", "Dat", "1,5", `"unit-converted"`},
		{"", "Diện tích (công)", "3", "Dat", "3", `"unit-differs"`},
		{"ĐVT: sào", "Diện tích", "3", "Dat", "3", `"unit-differs"`},
		{"ĐVT: m2, triệu đồng", "Diện tích", "500", "Dat", "0,05", `"unit-converted"`},
		{"ĐVT: triệu đồng", "Diện tích", "5", "Dat", "5", ""},
		{"", "Đất rừng (m2)", "15000", "Rung", "1,5", `"unit-converted"`},
		{"", "Gạo (kg)", "30", "Gao", "30", `"unit-differs"`},
		{"", "Vốn (đồng)", "7.000.000", "Von", "7", `"unit-converted"`},
		{"", "Vốn (tỷ đồng)", "2.500", "Von", "2500000", `"two-readings"`},
		{"", "Vốn (tỷ đồng)", "2.500\nKhác;0.4", "Von", "2500", `"unit-converted"`},
		{"", "Diện tích", "2.125\nKhác;1.5", "Dat", "2,125", ""},
		{"", "Diện tích", "2,125", "Dat", "2,125", `"two-readings"`},
		{"", "Diện tích", "500 m2", "Dat", "0,05", `"unit-converted"`},
		{"", "Giá trị hợp đồng", "1,2 tỷ", "GiaTri", "1200000000", `"unit"`},
		{"ĐVT: triệu đồng", "Giá trị hợp đồng (%)", "43", "GiaTri", "43", `"unit-differs"`},
		{"ĐVT: triệu đồng", "Giá trị hợp đồng (phần trăm)", "43", "GiaTri", "43", `"unit-differs"`},
		{"ĐVT: m2", "Diện tích (%)", "43", "Dat", "43", `"unit-differs"`},
		{"", "Quỹ (triệu đồng)", "7", "Quy", "7000000", `"unit"`},
		{"", "Trợ cấp (nghìn đồng/người)", "500", "TroCap", "500000", `"unit-differs"`},
	} {
		name := fmt.Sprint("Khoản vay ", i)
		file := sheet.Bytes(fmt.Appendf(nil, "%s;\nTên;%s\n%s;%s\n", c.above, c.heading, name, c.cell))
		job := imports.Job{File: file, Collection: loans, Now: testkit.Start}
		report := testkit.Must(job.Run(t.Context(), imports.EngineSink{Engine: box, Collection: loans.ID}))
		var got any
		testkit.Check(t, box.Each(loans.ID, func(values map[string]any) error {
			if values["Ten"] == name {
				got = values[c.field]
			}
			return nil
		}))
		finding := regexp.MustCompile(`"unit[a-z-]*"|"two-readings"`).Find(testkit.Must(json.Marshal(report)))
		testkit.Equal(t, c.heading, []any{got, string(finding)}, []any{c.want, c.finding})
	}
}

func TestAFeeOfThousandsOfThousandsIsDoubted(t *testing.T) {
	t.Parallel()
	copies, _ := testkit.Pack(t).Collection("copies")
	box := testkit.Engine(t, testkit.Key("box"), engine.Config{Pack: testkit.Pack(t)})
	file := sheet.Bytes([]byte("Người yêu cầu;Giấy tờ;Số bản;Lệ phí (nghìn đồng)\nLò Văn An;Học bạ;2;8000\n"))
	job := imports.Job{File: file, Collection: copies, Now: testkit.Start}
	report := testkit.Must(job.Run(t.Context(), imports.EngineSink{Engine: box, Collection: copies.ID}))
	if text := testkit.Must(json.Marshal(report)); !regexp.MustCompile(`"unit-large"`).Match(text) {
		t.Errorf("the report is %s", text)
	}
}

func TestAListsHeadingMayHaveACompoundUnit(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]float64{
		"Số tiền (trăm nghìn đồng)":      1e5,
		"So tien (chuc trieu dong)":      1e7,
		"Số tiền trăm nghìn đồng mỗi hộ": 1e5,
		"Xây trạm triệu đồng mỗi hộ":     1e6,
	} {
		var got float64
		file := text("Họ và tên;" + heading + "\nLò Văn An;15\n")
		testkit.Must(imports.ReadSheets(file, nil, func(l *imports.SheetList) error {
			got = l.MoneyUnit(1)
			return nil
		}))
		testkit.Equal(t, heading, got, want)
	}
}
