package handout

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/listcases"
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

func TestThePreviewSaysHowToSendAFurtherSheet(t *testing.T) {
	const headings = "Chủ hộ|Xã|Số người"
	file := listcases.Workbook(t, headings, "Nông Văn Mẫu|Bảo Lâm|4", "#Bổ sung", headings, "Vàng A Mẫu|Bảo Lâm|5")
	if d, err := newFixture(t).try(houses, string(file), false); err != nil || !slices.Contains(d.Notes, oneSheet) {
		t.Errorf("the notes are %v; %v", d.Notes, err)
	}
}
