package handout

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
)

func TestUntidyLists(t *testing.T) {
	listcases.Run(t, listcases.Importer{
		Headings: "Chủ hộ|Xã/Phường|Số người", Between: func(int) string { return "Bảo Lâm" }, Number: 4,
		Read: func(t *testing.T, file []byte) (names []string, said string, err error) {
			f := newFixture(t)
			d, err := f.try(houses, string(file), true)
			for _, record := range f.province.All(houses) {
				names = append(names, fmt.Sprint(record.Values[owner]))
			}
			return names, fmt.Sprint(d.Notes), err
		},
	})
}

func TestAFurtherSheetCanBeChosenAndSent(t *testing.T) {
	const headings = "Chủ hộ|Xã|Số người"
	file := listcases.Workbook(t, headings, "Nông Văn Mẫu|Bảo Lâm|4", "#Bổ sung", headings, "Vàng A Mẫu|Bảo Lâm|5")
	f, chosen := newFixture(t), listrows.Choices{{Name: "Bổ sung", Take: new(true)}}
	list := communes.CommuneList{Content: file, Sheets: chosen, Send: true}
	d := testkit.Must(f.Distribute(t.Context(), "An", houses, list))
	testkit.Equal(t, "the first sheet", *d.Layout.Sheets[0].LeftOut, listrows.OneAtATime)
	testkit.Equal(t, "who was sent", f.province.All(houses)[0].Values[owner], "Vàng A Mẫu")
}
