package form

import (
	"bytes"
	"strings"
	"testing"
)

func TestUntidyTemplatesHaveTheRightTotals(t *testing.T) {
	for _, c := range []struct{ name, sketch, inputs, answers, want string }{
		{"columns numbered from 0", "!TT|Tên|Số tiền\n|0|1|2\n|||\n|||\n|Tổng cộng|<|=SUM(C3:C4)",
			"B3=t;t|C3=n;n", "B3=Xe|C3=60 & B3=Bàn|C3=120", "C5=180"},
		{"only headings, numbered from 0", "!TT|Tên|Số tiền\n|0|1|2",
			"B3=t;t;t|C3=n;n;n", "B3=Xe|C3=60 & B3=Bàn|C3=120", "C5+1=180"},
		{"rows without borders", "!TT|Việc|Số\n1|Sinh|\n2|Tử|\nNgười lập||",
			"C2=n;n", "C2=1;2 & C2=3;4", "C2=4;6"},
		{"a subtotal in small letters", "!TT|Tên|Số\n||Xe|=Sum(C3:C4)\n|1|Tải|\n|2|Con|\n||Tổng cộng|",
			"C3=n;n;n", "C3=1;2;3 & C3=3;4;7", "C2=10"},
		{"nested subtotals in small letters", "!Tên|Số\n|Tải|\n|Xe|=Subtotal(9,B2:B2)\n|Cả|=Subtotal(9,B2:B3)",
			"B2=n", "B2=1 & B2=3", "B4=4"},
		{"an amount before its margin", "!Việc|Chi|Lãi|Thu|Lời\n|Bán||{0%}|=B2/(1-C2)|=D2-B2",
			"B2=n|C2=r", "B2=54|C2=10 & B2=80|C2=20", "D2=160|E2=26"},
		{"units after the numbers", "!Việc|Kết quả|Đơn vị\n|Trâu||Con\n|Che phủ||%",
			"B2=n;r", "B2=1;50 & B2=2;60", "B2=3;" + seeEachCommune},
	} {
		t.Run(c.name, func(t *testing.T) {
			template := must(WithListRows(drawn(c.sketch)))
			if !bytes.Equal(template, must(WithListRows(template))) {
				t.Error("a second upload changes the template again")
			}
			f := asProposed(template)
			if got := kinds(f); got != c.inputs {
				t.Fatalf("got the inputs %s, want %s", got, c.inputs)
			}
			b := total(f, strings.Split(c.answers, " & ")...)
			shows(t, b, c.want)
			if found := b.Findings(); len(found) > 0 {
				t.Errorf("got the findings %v", found)
			}
		})
	}
}

func TestASumThatMissesARowOfItsListIsPointedOut(t *testing.T) {
	f := asProposed(drawn("!TT|Tên|Số tiền\n|||\n|||\n|||\n|Tổng cộng|<|=SUM(C3:C4)"))
	for values, want := range map[string]int{"B2=Xe;Bàn|C2=60;1": 1, "B3=Bàn|C3=1": 0} {
		for _, b := range []*Book{must(f.Fill("", day, must(Decode(values)))), total(f, values)} {
			if got := b.Findings(); len(got) != want {
				t.Errorf("%s: got %v", values, got)
			}
		}
	}
}
