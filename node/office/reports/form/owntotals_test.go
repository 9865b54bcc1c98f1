package form

import (
	"fmt"
	"testing"
)

func TestATotalThatIsTypedIntoAListIsPointedOutAndNotAddedAgain(t *testing.T) {
	const hamlets, people = "!STT|Thôn|Số nhà|Kinh phí", "!STT|Họ và tên|Số nhà|Kinh phí\n|Tổng cộng|<||"
	for name, c := range map[string]struct{ sketch, values, total, pointed string }{
		"under hamlets":                    {hamlets, "B2=Một;Hai;Tổng cộng|C2=3;2;5", "C2=5", "[B4]"},
		"above them":                       {hamlets, "B2=TOÀN XÃ:;Một;Hai|C2=9;3;2", "C2=5", "[B2]"},
		"under people":                     {people, "B2=An;Ba;Cộng|C2=3;2;5", "C5=5", "[B4]"},
		"alone":                            {hamlets, "B2=Một;Hai;Tổng cộng|C4=5", "C2=5", "[]"},
		"under words":                      {hamlets, "B2=Một;Tổng cộng|C2=vài nhà;5", "C2=5", "[]"},
		"with the only number of a column": {hamlets, "B2=Một;Hai;Tổng|C2=3;2;5|D4=70", "C2=5|D2=70", "[B4]"},
		"names like a total's":             {people, "B2=Công;Tòng;Tổng công ty Chè|C2=3;2;5", "C5=10", "[]"},
	} {
		t.Run(name, func(t *testing.T) {
			f := must(Read(must(WithListRows(drawn(c.sketch))), nil))
			shows(t, total(f, c.values), c.total)
			var pointed []Ref
			for _, found := range must(f.Fill("Xã Hai", day, must(Decode(c.values)))).Findings() {
				pointed = append(pointed, found.Ref)
			}
			if got := fmt.Sprint(pointed); got != c.pointed {
				t.Errorf("it points at %s, want %s", got, c.pointed)
			}
		})
	}
}
