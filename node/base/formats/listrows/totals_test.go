package listrows

import (
	"fmt"
	"strings"
	"testing"
)

func TestNoTotalIsPassedOverInSilence(t *testing.T) {
	const agree, unchecked = "the totals in row 5 agree", "the totals in row 5 couldn't be checked"
	const differ = "row 5 gives the count as 4, but 3 rows"
	const members, heads = "1|An|1950|Chủ hộ|x\n|Bé|1952|Vợ\n2|Ca|1960|Chủ hộ|x\n", "1|An|1950\n2|Bé|1952\n3|Ca|1960\n"
	for rows, want := range map[string]string{
		members + "|Tổng cộng|3":                   agree,
		members + "|Tổng cộng|4":                   differ,
		members + "|Tổng cộng||3":                  agree,
		members + "|Tổng cộng||4":                  differ,
		members + "|Tổng cộng||7.000.000":          unchecked,
		members + "|Tổng cộng|||2":                 agree,
		members + "|Tổng cộng|||3":                 "column Nghèo as 3, but the rows that are taken add up to 2",
		members + "|Tổng cộng: 2 hộ, 3 khẩu":       agree,
		members + "|Tổng cộng: 2 hộ, 4 khẩu":       differ,
		members + "|Cộng thôn 7: 2 hộ với 4 người": differ,
		members + "|Tổng cộng: 9 hộ, 3 khẩu":       unchecked,
		members + "|Tổng cộng: 4 nhiệm vụ":         differ,
		heads + "|Tổng cộng: 3 hộ":                 agree,
		heads + "|Tổng cộng: 3 hộ, 11 khẩu":        unchecked,
	} {
		c := New(Header{Number: 1, Headings: []string{"STT", "Họ và tên", "Năm sinh", "Quan hệ", "Nghèo"}})
		c.ClassifyAll(rowsOf(2, rows))
		if all := c.Summary().All(); len(all) != 2 || !strings.Contains(fmt.Sprint(all), want) {
			t.Errorf("%q: got %v, want %s", rows, all, want)
		}
	}
}

func TestATotalIsComparedWithTheRowsThatComeClosestInAllColumns(t *testing.T) {
	c := New(Header{Number: 1, Headings: []string{"STT", "Họ và tên", "Trực tiếp", "Trực tuyến", "Bưu chính"}})
	c.ClassifyAll(rowsOf(2, "I|Thôn Hạ\n1|An|x\n2|Bé||x\nII|Thôn Thượng\n1|Ca|||x\n2|Dư||x\n|Cộng|1|2|1"))
	c.Omit(6)
	if got, _, _ := c.compareTotals(); len(got) != 1 || !strings.Contains(got[0].EN, "Bưu chính as 1") {
		t.Errorf("got %v, want only the omitted row's column", got)
	}
}
