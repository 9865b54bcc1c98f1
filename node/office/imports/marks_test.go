package imports_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/engine"
)

// erasing answers that every row but the 50th erases a value.
type erasing struct{}

func (erasing) Upsert(_ context.Context, rows []imports.Row) (outcomes []imports.Outcome, _ error) {
	for _, row := range rows {
		o := imports.Outcome{State: imports.Changed}
		if row.Number != 50 {
			o.Concerns = []engine.Concern{{Risk: rowversion.Erases, Field: "DiaChi", Stored: "Thôn Một"}}
		}
		outcomes = append(outcomes, o)
	}
	return outcomes, nil
}

func TestPrintedReportNamesEveryRiskyRowHoweverMany(t *testing.T) {
	file := "Mã hồ sơ,Địa chỉ\n"
	for i := range 2 * imports.MaxListed {
		file += fmt.Sprintf("A%d,\n", i)
	}
	report, err := jobFor(t, file, imports.Choices{}).Run(t.Context(), erasing{})
	var printed strings.Builder
	if err == nil {
		err = report.Print(&printed, true)
	}
	for _, want := range []string{`row 2 ("A0"), column Địa chỉ, in the file "", here "Thôn Một"`, "2-49, 51-201"} {
		if err != nil || !strings.Contains(printed.String(), want) {
			t.Errorf("the report lacks %q: %v\n%s", want, err, &printed)
		}
	}
}
