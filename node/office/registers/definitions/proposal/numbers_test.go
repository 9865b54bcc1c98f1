package proposal

import (
	"os"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestThreeDecimalsAndEqualRowsAreAllAddedUp(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"three-decimals-make-a-text.csv": "[decimal [3 3.875]]", "equal-rows-in-the-total.xlsx": "[money [4 5900000]]",
	} {
		content := testkit.Must(os.ReadFile("testdata/" + name))
		d := withSums(proposalOf(t, content))
		testkit.Equal(t, name, []any{d.Fields[len(d.Fields)-1].Type, results(try(t, d, content))}, want)
	}
}

func TestBillionsWithFractionsAreRoundedAmounts(t *testing.T) {
	f := excelize.NewFile()
	testkit.Check(t, f.SetSheetRow("Sheet1", "A1", &[]any{"STT", "Tên", "Nợ"}))
	testkit.Check(t, f.SetSheetRow("Sheet1", "A2", &[]any{1, "Quỹ", 1_200_000_000.75}))
	_, sum := proposeAndTry(t, province(t, smallPacks), testkit.Must(f.WriteToBuffer()).Bytes())
	testkit.Equal(t, "the sum", sum, "1200000001")
}
