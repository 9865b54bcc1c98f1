package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/law/statute"
)

// shown is a quotation whose marks are in brackets.
type shown struct {
	lead, clause, number string
	clauses              int
}

func joined(spans []Fragment, open, end string) (text string) {
	for _, s := range spans {
		if s.Marked {
			s.Text = open + s.Text + end
		}
		text += s.Text
	}
	return text
}

func show(q Quotation) shown {
	return shown{joined(q.Lead, "[", "]"), joined(q.Clause, "[", "]"), q.Number, q.Clauses}
}

var lending = statute.Article{Heading: "Mượn đồ", Text: `Thôn mượn đồ như sau:
1. Loa được mượn ba ngày.
2. Bàn ghế được mượn khi:
a) Có đám cưới;
b) Có hội làng.
Bàn ghế hỏng thì phải sửa.
2a. Đèn do UBND giữ.`}

func TestQuoteGivesTheNearestWholeClauseWithItsLeadIn(t *testing.T) {
	const lead, first = "Thôn mượn đồ như sau:", "1. Loa được mượn ba ngày."
	for question, want := range map[string]shown{
		"":          {lead, first, "1", 3},
		"hộ chiếu":  {lead, first, "1", 3},
		"đèn":       {lead, "2a. [Đèn] do UBND giữ.", "2a", 3},
		"ủy ban xã": {lead, "2a. Đèn do [UBND] giữ.", "2a", 3},
		"ban ghe ngoai hoi lang": {lead,
			"2. [Bàn ghế] được mượn khi:\na) Có đám cưới;\nb) Có [hội làng].\nBàn ghế hỏng thì phải sửa.", "2", 3},
	} {
		if got := show(library().Quote(question, lending)); got != want {
			t.Errorf("%q: got %+v, want %+v", question, got, want)
		}
	}
}

func TestQuoteMarksPhrasesAndNotScatteredWords(t *testing.T) {
	a := statute.Article{Text: "Trẻ sinh tại nhà mà không có giấy chứng sinh thì nhờ người làm chứng.\nViết giấy sau."}
	want := shown{clause: "Trẻ [sinh tại nhà] mà [không có giấy chứng sinh] thì nhờ người làm chứng.\nViết giấy sau."}
	if got := show(new(Index).Quote("sinh con o nha khong co giay chung sinh", a)); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestQuoteClauseFindsOnlyAClauseThatExists(t *testing.T) {
	q, ok := QuoteClause(lending, "2a")
	if want := (shown{"Thôn mượn đồ như sau:", "2a. Đèn do UBND giữ.", "2a", 3}); !ok || show(q) != want {
		t.Errorf("got %+v, want %+v", show(q), want)
	}
	for _, number := range []string{"", "3"} {
		if _, ok := QuoteClause(lending, number); ok {
			t.Errorf("there is a clause %q", number)
		}
	}
}

func TestClausesAreOnlyTheArticlesOwn(t *testing.T) {
	for name, want := range map[string][]string{
		"curly quotes":    {"1. Sửa Điều 5:\n“Điều 5. Loa\n1. Một “cái”.\n2. Hai.\n3. Ba.”", "2. Bỏ Điều 6."},
		"straight quotes": {"1. Sửa khoản 2:\n\"2. Hai \"cái\".\n3. Ba.\".", "2. Bỏ Điều 6."},
		"no quotes":       {"1. Sửa đổi Điều 5:\n1. Một.", "2. Sửa đổi Điều 6:\n1. Một.\n2. Hai.\n3. Ba.", "3. Bỏ."},
		"an open quote":   {"1. Gọi là “loa.", "2. Hai."},
		"other numbers":   {"1. Mức:\n2.000 đồng;\n1.1. Loa;\n2026. Hết.", "3.Ba."},
	} {
		_, clauses := clausesOf(strings.Join(want, "\n"))
		var got []string
		for _, c := range clauses {
			got = append(got, c.text)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	const amendment = "Sửa Điều 5 như sau:\n“1. Một.\n2. Hai.”"
	if got := show(new(Index).Quote("", statute.Article{Text: amendment})); got != (shown{clause: amendment}) {
		t.Errorf("an article with only quoted clauses gives %+v", got)
	}
}

func FuzzQuotationsAreWordForWord(f *testing.F) {
	f.Add("bàn ghế ubnd", lending.Text)
	f.Add("uy ban dan khoan 1 dieu 2 luat 0", "1. UBND\xff hoa\u0300 \"\n2.")
	f.Fuzz(func(t *testing.T, question, text string) {
		a := statute.Article{Text: text}
		var x Index
		x.Add(question, []statute.Article{a})
		x.Find(question, nil, 1)
		Cite(question, []Name{{text, text, question}})
		NameTexts(question, []Name{{text, text, question}})
		q := x.Quote(question, a)
		lead, clause := joined(q.Lead, "", ""), joined(q.Clause, "", "")
		if !strings.HasPrefix(strings.TrimSpace(text), lead) || !strings.Contains(text, clause) ||
			clause == "" && strings.TrimSpace(text) != "" {
			t.Errorf("%q is quoted as %q and %q", text, lead, clause)
		}
	})
}

func TestNamesDistrictKnowsItsUnitsAndOffices(t *testing.T) {
	for text, want := range map[string]bool{
		"Gửi UBND cấp huyện.": true, "Các quận, huyện báo cáo.": true, "PHÒNG TƯ PHÁP giữ sổ.": true,
		"Gửi thi\u0323 xa\u0303.": true, "Gửi Sở Tư pháp.": false, "Cơ quan quân sự kể chuyện.": false, "": false,
	} {
		if got := NamesDistrict(statute.Article{Text: text}); got != want {
			t.Errorf("%q: got %v, want %v", text, got, want)
		}
	}
}

func TestAnExcerptIsAShortArticleWholeOrItsTwoBestClauses(t *testing.T) {
	if q := library().Quote("đèn", lending); joined(q.Excerpt, "", "") != lending.Text || q.Shown != nil {
		t.Errorf("a short article is shown as %+v", q)
	}
	long := lending
	long.Text += "\n3. " + strings.Repeat("Sổ được giữ. ", 80)
	for question, want := range map[string]string{
		"đèn và loa": "Thôn mượn đồ như sau:\n1. <Loa> được mượn ba ngày.\n[…]\n2a. <Đèn> do UBND giữ.\n[…]",
		"đèn đám cưới": "Thôn mượn đồ như sau:\n[…]\n2. Bàn ghế được mượn khi:\na) Có <đám cưới>;\nb) Có hội làng.\n" +
			"Bàn ghế hỏng thì phải sửa.\n2a. <Đèn> do UBND giữ.\n[…]",
	} {
		if q := library().Quote(question, long); joined(q.Excerpt, "<", ">") != want || len(q.Shown) != 2 {
			t.Errorf("%q: got %q of the clauses %q, want %q", question, joined(q.Excerpt, "<", ">"), q.Shown, want)
		}
	}
}
