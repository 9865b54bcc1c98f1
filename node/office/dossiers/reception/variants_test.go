package reception_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/ml/procedure"
	"github.com/vungxa/vungxa/node/testkit"
)

const withPermission, withoutPermission = "1.013949", "1.013992"

func TestProceduresThatDifferInALegalConditionAreBothOfferedAndNeitherIsPreselected(t *testing.T) {
	desk, _ := deskOf(t)
	landUse := []string{withPermission, withoutPermission}
	for text, want := range map[string][]string{
		"chuyển mục đích sử dụng đất": landUse,
		"len tho cu": landUse,
		"tôi muốn chuyển đất vườn sang đất ở để làm nhà": landUse,
		"chuyển mục đích đất phải xin phép":              landUse,
		"hỗ trợ chi phí mai táng":                        {"1.014028", "1.116910"},
		"chứng thực chữ ký người dịch":                   {"2.000992", "2.001008"},
	} {
		var got []string
		for _, a := range testkit.Must(desk.Procedures(text, 2)) {
			got = append(got, a.Code)
			if !a.Unsure || a.Guess != nil && a.Guess.Score >= procedure.Sure {
				t.Errorf("%s: %s is presented as sure", text, a.Code)
			}
		}
		slices.Sort(got)
		testkit.Equal(t, text, got, want)
	}
}

func TestACodeOrAStatedConditionChoosesAVariant(t *testing.T) {
	desk, _ := deskOf(t)
	for text, want := range map[string]string{
		withPermission: withPermission,
		"chuyển mục đích không phải xin phép": withoutPermission,
		"mai táng hưu trí":                    "1.014028",
	} {
		if got := testkit.Must(desk.Procedures(text, 3))[0]; got.Code != want || got.Unsure {
			t.Errorf("%s: got %+v; want %s preselected", text, got, want)
		}
	}
}

func TestAFragmentOfANameNamesNoProcedure(t *testing.T) {
	desk, _ := deskOf(t)
	for text, want := range map[string]string{
		"khai sinh": birth, "dang ky khai sinh": birth, "khai tử": "1.000656",
		"khai từ": "", "đặc biệt khó khăn": "", "dân tộc thiểu số": "", "biên giới": "", "nước ngoài": "",
		"doanh nghiệp": "", "chuyển mục đích": "", "đăng ký": "",
	} {
		got, _ := desk.Named(text)
		testkit.Equal(t, text, got, want)
	}
}
