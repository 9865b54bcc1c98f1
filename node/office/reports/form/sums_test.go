package form_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestSumsByShapeOfTable(t *testing.T) {
	for _, c := range []struct{ name, sketch, answer, sums, national string }{
		{
			"a row for the office becomes a row for each province",
			"!TT|Tên xã|Số hộ|Có điện (có/không)|Ghi chú\n|1||||",
			"C2=5|D2=Có|E2=ông A", "C2=10|D2=2/0/2", "B1=Tỉnh, thành phố;Tỉnh A|C2=10|C2+2=20|D2+2=Có: 4/4|E2=",
		},
		{
			"rows of communes stay", "!TT|Xã|Số hộ\n|1|Xã Một|\n|2|Xã Hai|\n!|Tổng cộng|=SUM(C2:C3)",
			"C2=5", "", "C2=;;chưa có số",
		},
		{"rows of communes without numbers stay", "!Xã|Số hộ\n|Một|\n|Hai|", "B2=5", "", "B2="},
		{"columns of communes stay", "!Loại|Xã Một|Xã Hai\n|Trâu||\n|Bò||", "B2=5", "", "B2="},
		{
			"rows that communes name stay", "!TT|Loại|Số con\n|1|Trâu|\n|2|Bò|\n|3||",
			"B4=Dê|C2=1;2;5", "C2=2;4", "C2=4;8;",
		},
		{"hamlets stay", "!TT|Thôn|Số hộ\n|1||\n|2||", "B2=Nà Một|C2=5", "", "B1=Thôn;|C2="},
		{
			"only a formula's rate is known", "!Loại|Số hộ|Số hộ nghèo|Tỷ lệ (%)\n|Kinh|||=C2/B2*100\n|Tày|||{0.0}",
			"B2=10|C2=1|D3=7", "B2=20|C2=2", "B2=40|D2=10;",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := testkit.Must(form.Read(testkit.Must(stock.Bytes(c.sketch)), nil))
			commune := form.Part{Commune: "Xã Một", Values: testkit.Must(form.Decode(c.answer))}
			province := form.Part{Commune: "Tỉnh A", Values: f.Sums([]form.Part{commune, commune})}
			testkit.Equal(t, "sums", province.Values.Encode(), c.sums)
			book := testkit.Must(f.NationalTotal("Toàn quốc", time.Time{}, []form.Part{province, province}, nil))
			for ref, want := range testkit.Must(form.Decode(c.national)) {
				testkit.Equal(t, ref.String(), book.Text(ref), want)
			}
		})
	}
}

func TestWordsInAProvincesSumsAreNotShown(t *testing.T) {
	f := testkit.Must(form.Read(testkit.Must(stock.Bytes("!Loại|Số hộ|Đạt (có/không)|Ghi chú\n|Kinh|||\n|Tày|||")), nil))
	book := testkit.Must(f.FillSums("Tỉnh A", time.Time{}, testkit.Must(form.Decode("B2=ông A|C2=1/2/3/4;x|D2=ông A"))))
	for ref, want := range testkit.Must(form.Decode("B2=chưa có số|C2=;|D2=")) {
		testkit.Equal(t, ref.String(), book.Text(ref), want)
	}
}
