package form

import (
	"fmt"
	"strings"
	"testing"
)

func namesOf(f *Form) string {
	var names []string
	for _, in := range f.Inputs(nil) {
		names = append(names, fmt.Sprintf("%s %s (%s)", in.Cell(), strings.Join(in.Labels, "/"), in.Unit))
	}
	return strings.Join(names, "; ")
}

func TestUnitsAreTakenOutOfNamesAndTheInputsStay(t *testing.T) {
	for _, c := range []struct{ name, sketch, want, former string }{
		{"units", "!Chỉ tiêu|Đơn vị|Số liệu\n|Đã nhận|Hồ sơ|\n|- Qua mạng|Hồ sơ|\n|Hài lòng|%|",
			"C2 Đã nhận (Hồ sơ); C3 Đã nhận/Qua mạng (Hồ sơ); C4 Hài lòng (%)",
			"C2 Đã nhận/Hồ sơ (); C3 Đã nhận/Hồ sơ/Qua mạng/Hồ sơ (); C4 Hài lòng/% ()"},
		{"a row without a unit, which under ĐVT would be a heading",
			"!Chỉ tiêu|Đơn vị|Số liệu\n|Cán bộ||\n|- Nữ|Người|",
			"C2 Cán bộ (); C3 Cán bộ/Nữ (Người)", "C2 Cán bộ (); C3 Cán bộ/Nữ/Người ()"},
		{"organisations", "!Việc|Đơn vị|Số liệu\n|Tuần tra|Công an|\n|Tiêm|Trạm y tế|",
			"C2 Tuần tra/Công an (); C3 Tiêm/Trạm y tế ()", "C2 Tuần tra/Công an (); C3 Tiêm/Trạm y tế ()"},
	} {
		f := must(Read(drawn(c.sketch), nil))
		if former, got := namesOf(f.WithFormerNames()), namesOf(f); got != c.want || former != c.former {
			t.Errorf("%s: got %s, and formerly %s", c.name, got, former)
		}
	}
}
