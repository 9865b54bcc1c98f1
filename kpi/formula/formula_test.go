package formula_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/kpi/formula"
)

// inputs are the names that the formulas below may use.
var inputs = []struct {
	name  string
	kind  formula.Type
	value formula.Value
}{
	{"empty", formula.Number, formula.Value{}},
	{"about.ten", formula.Number, formula.Between(10, 8, 13)},
	{"maybe_zero", formula.Number, formula.Between(1, 0, 2)},
	{"start", formula.Moment, formula.Exactly(0)},
	{"status", formula.Text, formula.Saying("open")},
	{"no_text", formula.Text, formula.Value{}},
}

func names(name string) (formula.Name, error) {
	for slot, input := range inputs {
		if input.name == name {
			takes := func(code string) bool { return code != "typo" }
			return formula.Name{Slot: slot, Type: input.kind, Takes: takes}, nil
		}
	}
	return formula.Name{}, fmt.Errorf("there is no name %s", name)
}

func evaluate(t *testing.T, source string, kind formula.Type) formula.Value {
	t.Helper()
	compiled, err := formula.Compile(source, kind, names)
	if err != nil {
		t.Fatalf("%s: %v", source, err)
	}
	var slots []formula.Value
	for _, input := range inputs {
		slots = append(slots, input.value)
	}
	return compiled(slots)
}

func TestArithmeticCarriesBoundsAndMissingValues(t *testing.T) {
	unknown, notApplicable := formula.Value{}, formula.Value{State: formula.NotApplicable}
	for source, want := range map[string]formula.Value{
		"1 + 2*3 - -1":                          formula.Exactly(8),
		"7 / 2":                                 formula.Exactly(3.5),
		"20 - about.ten":                        formula.Between(10, 7, 12),
		"about.ten * -2":                        formula.Between(-20, -26, -16),
		"min(about.ten, 11)":                    formula.Between(10, 8, 11),
		"4 / maybe_zero":                        formula.Unbounded(4),
		"share(about.ten, 10)":                  formula.Between(100, 80, 100),
		"1 / 0":                                 notApplicable,
		"share(0, 0) + 1":                       notApplicable,
		"not_applicable + empty":                unknown,
		"1e308 * 10":                            unknown,
		"first(empty, 5)":                       formula.Exactly(5),
		"first(not_applicable, 5)":              notApplicable,
		"otherwise(1/0, 5)":                     formula.Exactly(5),
		"otherwise(empty, 5)":                   unknown,
		"mean(2, not_applicable, 4)":            formula.Exactly(3),
		"total(2, empty)":                       unknown,
		"total(not_applicable)":                 notApplicable,
		"minutes(start, plus_days(start, 0.5))": formula.Exactly(720),
	} {
		if got := evaluate(t, source, formula.Number); got != want {
			t.Errorf("%s: got %+v, want %+v", source, got, want)
		}
	}
}

func TestEveryComparisonWithAMissingValueIsFalse(t *testing.T) {
	for source, want := range map[string]bool{
		"empty == 0": false, "empty != 0": false, "empty < 1": false, "!(empty == 0)": true, "has(empty)": false,
		`no_text != "open"`: false, `matches(no_text, ".*")`: false,
		"has(0) && 1 <= 1 || 1 > 2": true, `in(status, "done", "open")`: true, `in(status, "done")`: false,
		`matches(status, "op.n|x")`: true, `matches(status, "pe|x")`: false, // A pattern must match the whole text.
	} {
		if got := evaluate(t, source, formula.Condition).Holds(); got != want {
			t.Errorf("%s: got %v, want %v", source, got, want)
		}
	}
}

func TestCompileSaysWhatIsWrongWithAFormula(t *testing.T) {
	for source, want := range map[string]string{
		"1 +":                                    "can't be read",
		"1 + 1":                                  "a condition is needed",
		"nobody > 1":                             "no name nobody",
		"start > 1":                              "between a date and a number",
		"!1":                                     "can't stand before",
		"5 % 2 == 1":                             "% can't stand",
		"status == 'o'":                          "double quotes",
		`status == "typo"`:                       "code list",
		`in(status, "typo")`:                     "code list",
		"has()":                                  "has(field)",
		`in(status, 1)`:                          "wrong arguments",
		"sqrt(4) > 1":                            "no function sqrt",
		"matches(status, status)":                "double quotes",
		`matches(status, "(")`:                   "regexp",
		"status[0] > 1":                          "only names",
		strings.Repeat("1", formula.MaxLength+1): "longer than",
	} {
		_, err := formula.Compile(source, formula.Condition, names)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.30s: got the error %v, want one with %q", source, err, want)
		}
	}
}
