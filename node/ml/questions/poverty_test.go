package questions

import (
	"fmt"
	"testing"
)

func TestOnlyAPlainQuestionForThePoorIsCounted(t *testing.T) {
	for question, want := range map[string]string{
		"Xã có bao nhiêu hộ nghèo":              "map[RaSoat:poor]",
		"so ho can ngheo cua xa la bao nhieu":   "map[RaSoat:near_poor]",
		"Danh sách hộ nghèo, hộ cận nghèo":      "map[RaSoat:poor,near_poor]",
		"Thôn Nà Mẫu có mấy hộ nghèo?":          "map[RaSoat:poor Thon:Thôn Nà Mẫu]",
		"Thôn tôi có bao nhiêu hộ nghèo":        "",
		"Thôn Lạ có bao nhiêu hộ nghèo":         "",
		"Có bao nhiêu hồ sơ của hộ nghèo?":      "",
		"Năm ngoái có bao nhiêu hộ nghèo":       "",
		"Có bao nhiêu hộ thoát nghèo":           "",
		"Có bao nhiêu hộ nghèo có người già":    "",
		"Hộ nghèo có bao nhiêu người":           "",
		"Xã có bao nhiêu hộ nghèo chưa có điện": "",
	} {
		got := ""
		if all := officeOf(t, "@commune").Read(question); len(all) > 0 && all[0].Value.Collection == Households {
			got = fmt.Sprint(all[0].Value.Equal)
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", question, got, want)
		}
	}
	for _, asker := range []string{"@party", "@province"} {
		if all := officeOf(t, asker).readPoverty("Xã có bao nhiêu hộ nghèo"); all != nil {
			t.Errorf("%s gets %v", asker, all)
		}
	}
}
