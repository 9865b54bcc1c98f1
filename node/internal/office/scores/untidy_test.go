package scores

import (
	"fmt"
	"os"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/internal/testkit/listcases"
)

func TestUntidyCatalogues(t *testing.T) {
	listcases.Run(t, listcases.Importer{
		Headings: "Nhiệm vụ|Mã CV|Hệ số quy đổi", Between: func(n int) string { return fmt.Sprint("GT.", n) }, Number: 5,
		HasNoPreview: true,
		Read: func(_ *testing.T, file []byte) (names []string, _ string, err error) {
			products, err := readProducts(file)
			for _, p := range products {
				names = append(names, p.Name)
			}
			return names, "", err
		},
	})
}

func TestGroupsAndOtherFactorsAreNotTakenForProducts(t *testing.T) {
	for _, name := range []string{"catalogue-group-with-code", "catalogue-two-factors"} {
		var factors []float64
		for _, p := range testkit.Must(readProducts(testkit.Must(os.ReadFile("testdata/" + name + ".xlsx")))) {
			factors = append(factors, p.Factor)
		}
		testkit.Equal(t, name, factors, "[1 2.5 0.2]")
	}
}
