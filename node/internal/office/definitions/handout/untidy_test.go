package handout

import (
	"fmt"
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
