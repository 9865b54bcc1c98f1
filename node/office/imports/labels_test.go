package imports_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAbbreviatedProceduresAreRecognised(t *testing.T) {
	for name, want := range map[string]any{
		"ĐK kết hôn": "1.000894", "đk. khai sinh": "1.001193", "ĐKKT": "1.000656", "CT bản sao": "2.000815",
		"CT chữ ký": "2.000884", "ĐK lại khai sinh": "1.004884", "ĐK": nil, "CT": nil, "?": nil,
	} {
		rows := list(t, "dossiers", "Mã hồ sơ;Thủ tục\nA;"+name).rows
		if got := rows[0].Defaults["MaTTHC"]; got != want {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}

func TestAnUnknownProcedureIsReportedByItsCell(t *testing.T) {
	o := newOffice(t)
	const head = "Mã hồ sơ;Họ và tên;Ngày nhận;Tên TTHC\n"
	o.take("dossiers", head+"A;Lò Văn Thử;5/11/2026;Khai sinh", imports.Choices{})
	// A has its code already. B is refused by the engine, and the row without a number before it gets there.
	job, _ := o.job("dossiers", head+"A;Lò Văn Thử;5/11/2026;Giấy lạ\nB;Vi Thị Mẫu;5/11/2026;Giấy lạ\n"+
		";Hà Văn Ba;5/11/2026;Giấy khác\n", imports.Choices{})
	sink := imports.EngineSink{Engine: o.Node, Officer: "lan", Collection: "dossiers"}
	var got []string
	for _, e := range testkit.Must(job.Run(t.Context(), sink)).Faults {
		got = append(got, fmt.Sprintf("%d %s %s: %s", e.Row, e.Kind, e.Column, e.Value.Reveal()))
	}
	want := []string{"3 unknown-name Tên TTHC: Giấy lạ", "4 unknown-name Tên TTHC: Giấy khác"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}
