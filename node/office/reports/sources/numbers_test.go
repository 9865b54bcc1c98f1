package sources

import (
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

const plots = `
collections:
  - id: tinh_thua
    label: {vi: Thửa, en: Plots}
    title: tinh_ten
    columns: [tinh_ten]
    sort: {field: tinh_ten}
    sections: [{label: {vi: Thửa, en: Plot}, fields: [tinh_ten, tinh_dien_tich, tinh_ho_tro]}]
    fields:
      - {id: 1, name: tinh_ten, label: {vi: Tên, en: Name}, type: text, sortable: true}
      - {id: 2, name: tinh_dien_tich, label: {vi: Diện tích, en: Area}, type: decimal, unit: ha}
      - {id: 3, name: tinh_ho_tro, label: {vi: Hỗ trợ, en: Aid}, type: money}
`

func TestAFormAddsUpDecimalsExactlyAndMoneyInItsOwnUnit(t *testing.T) {
	f := must(form.Read(must(stock.Bytes("!Mảng|Một|Hai (triệu đồng)\n|Giáp||\n|Ất||")), nil))
	ties := chosen(`table:A2 "register":"tinh_thua"
		row:A2 "where":[]
		column:B2 "sum":"tinh_dien_tich"
		column:C2 "sum":"tinh_ho_tro"`)
	records := office{"tinh_thua": {
		{"tinh_dien_tich": schema.Fixed(1000), "tinh_ho_tro": int64(1_500_000)},
		{"tinh_dien_tich": schema.Fixed(10250), "tinh_ho_tro": int64(2_000_000)}, {},
	}}
	_, period := november()
	count := func(pack *schema.Pack) string {
		got := form.Values{}
		for r, found := range must(must(Follow(f, pack, ties)).Count(records, period, "Xã Thử", nil)) {
			got[r] = found.Value
		}
		return got.Encode()
	}
	pack := must(packs.Commune(fstest.MapFS{"plots.yaml": {Data: []byte(plots)}}))
	if got, want := count(pack), "B2=1,125|C2=3,5"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if n, _ := form.ParseNumber("1,125"); n != 1.125 {
		t.Errorf("the form reads the sum as %v", n)
	}
	if got := count(must(packs.Commune())); got != "" {
		t.Errorf("an office that doesn't have the register yet fills in %s", got)
	}
}
