package ranking

import (
	"reflect"
	"testing"
)

var names = []Name{
	0: {Number: "123/2015/NĐ-CP", Title: "Nghị định quy định chi tiết một số điều của Luật Chợ phiên"},
	1: {Number: "60/2014/QH13", Title: "Luật Chợ phiên"},
	2: {Number: "07/2020/QH14", Title: "Luật sửa đổi, bổ sung một số điều của Luật Chợ phiên"},
	3: {Number: "123/2020/NĐ-CP", Title: "Quy định về loa"},
	4: {Number: "123/2021/TT-BTP", Title: "Thông tư hướng dẫn về loa"},
	5: {Number: "31/2024/QH15", Title: "Bộ luật Ao và hồ năm 2024"},
	6: {Number: "45/2013/QH13", Title: "Luật Ao và hồ"},
	7: {Number: "01/2026", Title: "Quy chế mẫu"},
	8: {Number: "2014/QĐ-UBND", Title: "Giá thóc"},
}

func TestCiteReadsTheArticleAndNamesItsTexts(t *testing.T) {
	for question, want := range map[string]Citation{
		"Điều 16 Luật Chợ phiên":                       {"16", "", []int{1}},
		"khoan 2 dieu 16 luat cho phien":               {"16", "2", []int{1}},
		"luật chợ phiên điều 16a":                      {"16a", "", []int{1}},
		"Điểm b khoản 2, Điều 6 của Luật Chợ phiên":    {"6", "2", []int{1}},
		"Điều 16 Luật Chợ phiên năm 2014 quy định gì?": {"16", "", []int{1}},
		"Điều 16 Luật Chợ phiên số 60/2014/QH13":       {"16", "", []int{1}},
		"điều 16 chợ phiên":                            {"16", "", []int{1, 2, 0}},
		"điều 2 nghị định chợ phiên":                   {"2", "", []int{0}},
		"Đ16 NĐ 123/2015":                              {"16", "", []int{0}},
		"k1 đ.16 nđ123/2015/NĐ-CP của Chính phủ":       {"16", "1", []int{0}},
		"Điều 5 Nghị định 123":                         {"5", "", []int{3, 0}},
		"Điều 5 Nghị định 123 năm 2015":                {"5", "", []int{0}},
		"Điều 5 Nghị định 123 về chợ phiên":            {"5", "", []int{0, 3}},
		"điều 5 TT 123":                                {"5", "", []int{4}},
		"điều 1 luật 7/2020":                           {"1", "", []int{2}},
		"Điều 3 luật ao hồ":                            {"3", "", []int{5, 6}},
		"Điều 3 luật ao hồ 2013":                       {"3", "", []int{6}},
		"Điều 6 Quy chế mẫu số 01/2026":                {"6", "", []int{7}},
		"Điều 2 QĐ 2014":                               {"2", "", []int{8}},
	} {
		if got, ok := Cite(question, names); !ok || !reflect.DeepEqual(got, []Citation{want}) {
			t.Errorf("%q: got %v, want %v", question, got, want)
		}
	}
}

func TestCiteRefusesWhatNamesNoArticleOfTheseTexts(t *testing.T) {
	for _, question := range []string{"", "Điều 16", "Điều 16 luật", "Luật Chợ phiên", "NĐ 123", "Điều 16 Luật Loa",
		"điều kiện mở 2 chợ phiên", "Điều 5 Nghị định 12", "Điều 5 Nghị định 123/2019", "Điều 16 Luật Chợ phiên 1999",
		"Điều 16 Luật Chợ phiên vùng cao", "Điều 5 Quyết định 123"} {
		if got, ok := Cite(question, names); ok {
			t.Errorf("%q is read as %v", question, got)
		}
	}
	if got, ok := Cite("Điều 16 Luật Chợ phiên", []Name{names[0], names[2]}); ok {
		t.Errorf("a text that only mentions the law is taken for it: %v", got)
	}
}

func TestCiteTakesNoLawForOneWithALongerName(t *testing.T) {
	for title, want := range map[string]bool{
		"Luật Giáo dục đại học": false, "Luật Giáo dục nghề nghiệp năm 2014": false, "Luật Giáo dục 2019": true,
		"Luật Giáo dục (sửa đổi)": true, "Luật Giáo dục số 43/2019/QH14": true, "Luật Giáo dục - bản hợp nhất": true,
		"Luật Giáo dục của Quốc hội": true, "Luật Giáo dục, sửa đổi năm 2025": true, "Luật Giáo dục, dạy nghề": false,
	} {
		if _, got := Cite("Điều 5 Luật Giáo dục", []Name{{Number: "43/2019/QH14", Title: title}}); got != want {
			t.Errorf("%q is taken for it: %t, want %t", title, got, want)
		}
	}
}

func TestCiteReadsSeveralArticlesOfOneText(t *testing.T) {
	law := []int{1}
	for question, want := range map[string][]Citation{
		"Điều 16, 17 và 18a Luật Chợ phiên":               {{"16", "", law}, {"17", "", law}, {"18a", "", law}},
		"khoản 1 Điều 2 và khoản 3 Điều 5 Luật Chợ phiên": {{"2", "1", law}, {"5", "3", law}},
		"Luật Chợ phiên, Điều 2, Điều 5":                  {{"2", "", law}, {"5", "", law}},
		"Điều 2, 60/2014/QH13":                            {{"2", "", law}},
		"Điều 2, khoản 3 Luật Chợ phiên":                  {{"2", "3", law}},
	} {
		if got, ok := Cite(question, names); !ok || !reflect.DeepEqual(got, want) {
			t.Errorf("%q: got %v, want %v", question, got, want)
		}
	}
}
