package templates

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestFormats(t *testing.T) {
	at := func(month time.Month, hasHour bool) moment {
		return moment{time.Date(2026, month, 5, 9, 5, 0, 0, time.UTC), hasHour}
	}
	for _, c := range []struct {
		value        any
		format, want string
	}{
		{at(1, false), formatWords, "ngày 05 tháng 01 năm 2026"},
		{at(2, false), formatWords, "ngày 05 tháng 02 năm 2026"},
		{at(3, false), formatWords, "ngày 05 tháng 3 năm 2026"},
		{at(3, false), "", "05/3/2026"},
		{at(12, true), "", "09:05 05/12/2026"},
		{at(12, true), formatDay, "05/12/2026"},
		{at(12, true), formatHour, "09 giờ 05 phút"},
		{at(12, false), formatHour, "…… giờ …… phút"},
		{noDay{}, formatWords, "ngày …… tháng …… năm ……"},
		{nil, formatUpper, gap},
		{"Bảo Lâm", formatUpper, "BẢO LÂM"},
		{"Đường bị sạt lở.", formatInline, "đường bị sạt lở"},
		{"Nà Mẫu thiếu nước", formatInline, "Nà Mẫu thiếu nước"},
		{"UBND huyện cũ", formatInline, "UBND huyện cũ"},
		{"Ủy ban họp", formatInline, "Ủy ban họp"},
		{"Về việc họp", formatInline, "họp"},
		{"...", formatInline, gap},
		{"Hết.", formatLast, "Hết./."},
		{"Hết./.", formatLast, "Hết./."},
	} {
		if got, _ := show(c.value, []string{c.format}); got != c.want {
			t.Errorf("%v as %q: got %q, want %q", c.value, c.format, got, c.want)
		}
	}
	for number, want := range map[string]string{"999": "999", "-123456": "-123.456", "1234567,0001": "1.234.567,0001"} {
		testkit.Equal(t, number, grouped(number), want)
	}
}

func TestTheOfficesNameIsWrittenForASentence(t *testing.T) {
	for name, want := range map[string]string{
		"ỦY BAN NHÂN DÂN XÃ EA H'LEO":     "Ủy ban nhân dân xã Ea H'Leo",
		"ỦY BAN NHÂN DÂN ĐẶC KHU CÔN ĐẢO": "Ủy ban nhân dân đặc khu Côn Đảo",
		"UBND PHƯỜNG THỤC PHÁN":           "UBND phường Thục Phán",
		"Ủy ban MTTQ Việt Nam xã Bảo Lâm": "Ủy ban MTTQ Việt Nam xã Bảo Lâm",
	} {
		p := page{job: &job{office: map[string]string{"name": name, "place": "Ea H'Leo"}}}
		testkit.Equal(t, name, p.officeName(), want)
	}
}

func TestASubjectInASentenceLosesEveryOpening(t *testing.T) {
	for _, opening := range []string{"V/v ", "V/v:", "V/V : ", "Vv ", "V.v ", "Về việc ", "về việc v/v "} {
		if got := inline(opening + "Rà soát cầu treo"); got != "rà soát cầu treo" {
			t.Errorf("after %q: %q", opening, got)
		}
	}
}
