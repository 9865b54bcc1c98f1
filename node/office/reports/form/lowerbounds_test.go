package form

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func readSketch(t *testing.T, sketch string) *Form {
	content, err := stock.Bytes(sketch)
	if err != nil {
		t.Fatal(err)
	}
	f, err := Read(content, nil)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestALowerBoundIsTypedLikeANumberAndIsNoneForOlderReleases(t *testing.T) {
	in := readSketch(t, "!Việc|Số người\n|Ốm|\n|Khỏi|\n").Inputs(nil)[0]
	for typed, want := range map[string]string{">=18": "≥ 18", "≥ 1.250": "≥ 1250", in.AsTyped("≥ 1,125"): "≥ 1,125"} {
		got, fault := in.Clean(typed)
		// Release 1.3.0 has these two functions as they are, and marks a total that has an unknown value.
		if _, isNumber := ParseNumber(got); got != want || fault != nil || isNumber || !unknown(got) {
			t.Errorf("%q became %q, %v", typed, got, fault)
		}
	}
}

func TestLowerBoundsAddUpAcrossMergedOffices(t *testing.T) {
	f := readSketch(t, "!Việc|Số người\n|Ốm|\n|Khỏi|\n!Còn|=B2-B3\n")
	sick := Ref{Row: 2, Col: 2}
	merged := f.Merge("A", []Part{{Values: Values{sick: "≥ 18"}}, {Values: Values{sick: "2"}}})
	total, err := f.Total(time.Time{}, []Part{merged, {Commune: "B", Values: Values{sick: "≥ 5"}}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := total.Text(sick) + "; " + total.Text(Ref{Row: 4, Col: 2}); got != "≥ 25; ≥ 25" {
		t.Errorf("the total has %s", got)
	}
}

func TestALongLowerBoundWaitsForConfirmation(t *testing.T) {
	f, sick := readSketch(t, "!Việc|Số người\n|Ốm|\n|Khỏi|\n"), Ref{Row: 2, Col: 2}
	screened := f.Screen()(Part{Values: Values{sick: "≥ 4195001234"}}, func(*Input, string) bool { return false })
	if got := f.Sums([]Part{screened})[sick]; got != "≥0" {
		t.Errorf("the centre gets %s", got)
	}
}

func TestHamletsAreAskedInAUnitThatConverts(t *testing.T) {
	for sketch, want := range map[string]struct {
		unit   string
		factor float64
	}{
		"!Thôn|Gia cầm chết (nghìn con)\n||\n":                           {"con", 0.001},
		"!Thôn|Lúa hỏng (ha)\n||\n":                                      {"ha", 1},
		"Đơn vị tính: triệu đồng\n!Thôn|Kinh phí\n||\n":                  {"đồng", 1e-6},
		"Đơn vị tính: triệu đồng\n!Thôn|Số hộ\n||\n":                     {"", 1},
		"!Việc|ĐVT|Kết quả\n|Hỗ trợ|nghìn đồng|\n|Cứu đói|nghìn đồng|\n": {"đồng", 0.001},
	} {
		f := readSketch(t, sketch)
		in := f.Inputs(nil)[len(f.Inputs(nil))-1]
		if _, unit := f.Question(in, false); unit != want.unit || f.Factor(in, unit) != want.factor {
			t.Errorf("%q is asked in %q, times %v", sketch, unit, f.Factor(in, unit))
		}
	}
}
