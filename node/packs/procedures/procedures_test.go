package procedures

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
)

func all(t *testing.T) *List {
	t.Helper()
	l, err := All()
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// Whatever ships can be read, and its term can be counted.
func TestEveryProcedureIsWhole(t *testing.T) {
	l := all(t)
	if len(l.entries) != 789 || len(l.byCode) != len(l.entries) {
		t.Fatalf("%d procedures under %d codes; want 789", len(l.entries), len(l.byCode))
	}
	calendar := &deadline.Calendar{Zone: deadline.Vietnam, Weeks: []deadline.Week{{Open: map[time.Weekday][]deadline.Span{time.Monday: {{From: 480, To: 1020}}}}}}
	for _, e := range l.entries {
		p, ok, err := l.Get(e.code)
		if err != nil || !ok || p.Name == "" || p.Source["default"] == "" {
			t.Errorf("%s: %+v, %v", e.code, p, err)
			continue
		}
		if p.Term == nil {
			continue
		}
		for _, c := range append(p.Term.If, Condition{Amount: p.Term.Amount, Unit: p.Term.Unit}) {
			term, err := Term{Amount: c.Amount, Unit: c.Unit, CutOff: p.Term.CutOff}.Due()
			if err != nil {
				t.Errorf("%s: %v", e.code, err)
			} else if _, err := deadline.Compute(term, time.Date(2026, 12, 23, 9, 0, 0, 0, deadline.Vietnam), calendar); err != nil {
				t.Errorf("%s: %+v: %v", e.code, c, err)
			}
		}
	}
}

func TestFoundAsPeopleSay(t *testing.T) {
	own := []Own{{Code: "X1", Name: "Cấp giấy phép họp chợ"}, {Code: "1.000656", Ended: true}}
	for text, want := range map[string]string{
		"khai sinh": "1.001193", "KET HON": "1.000894", "chung thuc ban": "2.000815", "1.000894": "1.000894",
		"xac nhan doc than": "1.004873", "ho kinh doanh": "1.001612", "nhap khau": "1.004222", "mat cccd": "1.014064", "lam so do": "1.013978",
		"dang ky dat dai lan dau": "1.013978", "so do lan dau": "1.013978", "cap so lan dau": "1.013978",
		"so do cho to chuc": "1.012753",
		"hop cho":           "X1", "tách thửa": "1.012784", "khai tu": "", "giấy phép trên trời": "",
	} {
		got := all(t).Find(text, own, 5)
		if want == "" {
			for _, f := range got {
				if f.Code == "1.000656" || text != "khai tu" {
					t.Errorf("%q finds %+v", text, f)
				}
			}
			continue
		}
		if len(got) == 0 || got[0].Code != want {
			t.Errorf("%q finds %+v first; want %s", text, got, want)
		}
	}
}

// What people call a procedure leads to one that is there.
func TestEverydayWordsNameKnownProcedures(t *testing.T) {
	l := all(t)
	for code, phrases := range l.said {
		if _, ok := l.byCode[code]; !ok {
			t.Errorf("%v are of %s, which isn't there", phrases, code)
		}
		for _, phrase := range phrases {
			found := l.Find(phrase, nil, 3)
			if !slices.ContainsFunc(found, func(f Found) bool { return f.Code == code }) {
				t.Errorf("%q finds %+v; want %s among the first", phrase, found, code)
			}
		}
	}
}

func TestTheOfficesWordComesFirst(t *testing.T) {
	shipped, _, err := all(t).Get("1.001193")
	if err != nil {
		t.Fatal(err)
	}
	p := Own{Code: "1.001193", Amount: 2, Unit: deadline.WorkingDays}.Over(shipped)
	if p.Name != shipped.Name || p.Term.Amount != 2 || !p.Own || shipped.Own || len(p.Cases) != len(shipped.Cases) {
		t.Errorf("got %+v", p)
	}
	if p := (Own{Code: "X1", Name: "Họp chợ", Papers: []string{"Đơn"}}).Over(nil); p.Name != "Họp chợ" || p.Cases[0].Papers[0].Name != "Đơn" {
		t.Errorf("got %+v", p)
	}
}

func TestSocialProceduresHaveTermsPapersAndQuestions(t *testing.T) {
	for code, words := range map[string]string{
		"1.116909": "tro cap xa hoi", "1.014027": "huu tri xa hoi", "1.116910": "mai tang bao tro",
		"1.014028": "mai tang huu tri", "1.001699": "xac dinh khuyet tat", "1.001653": "cap lai giay khuyet tat",
		"1.010824": "nguoi co cong tu tran", "1.010803": "tho cung liet si", "2.002770": "ban tru",
		"1.001622": "an trua mau giao",
	} {
		p, ok, err := all(t).Get(code)
		if !ok || p.Term == nil || len(p.Cases) == 0 || len(p.Asks) == 0 {
			t.Fatalf("%s: got %+v, %v", code, p, err)
		}
		if found := all(t).Find(words, nil, 1); len(found) == 0 || found[0].Code != code {
			t.Errorf("%q finds %+v; want %s", words, found, code)
		}
		for _, other := range p.SeenWith {
			if _, ok, _ := all(t).Get(other); !ok {
				t.Errorf("%s is seen with %s, which is unknown", code, other)
			}
		}
	}
}

func TestProcedureKnownByNameHasNoTermOrPapers(t *testing.T) {
	p, ok, err := all(t).Get("1.013750")
	if !ok || p.Name != "Thăm viếng mộ liệt sĩ" || p.Term != nil || p.Cases != nil || p.Fees != nil {
		t.Errorf("got %+v, %v", p, err)
	}
}

func TestOldCodeLeadsToSuccessor(t *testing.T) {
	l := all(t)
	for old, next := range l.successors {
		if found := l.Find(old, nil, 5); len(found) != 1 || found[0].Code != next.Code || found[0].Replaces != old {
			t.Errorf("%s finds %+v; want only %s", old, found, next.Code)
		}
		if p, ok, err := l.Get(old); !ok || p.Code != old || p.Name == "" || *p.Replaced != next {
			t.Errorf("a dossier with the code %s gets %+v, %v", old, p, err)
		}
	}
	isOld := func(f Found) bool { return f.Code == "1.001776" }
	if slices.ContainsFunc(l.Find("trợ cấp xã hội", nil, 100), isOld) || slices.ContainsFunc(slices.Collect(l.Each), isOld) {
		t.Error("a replaced procedure is still offered")
	}
	own := []Own{{Code: "1.001776", Amount: 5, Unit: deadline.WorkingDays}}
	if found := l.Find("1.001776", own, 5); len(found) != 2 || found[0].Code != "1.116909" || !isOld(found[1]) {
		t.Errorf("with a version of the office's own, the old code finds %+v; want the successor and itself", found)
	}
}

// fragment matches what scraping leaves behind: a start in mid-sentence, an open end, a file name, a step of the
// process, or an amount in the portal's raw form.
var fragment = regexp.MustCompile(
	`^[^\p{Lu}\d]|([/(,;:+-]| (của|và|theo|số|tại|hoặc|gồm|nộp))$|\.(docx?|pdf)\b|Bước \d|\+\+|VNĐ|Việt Nam Đồng`)

func TestNoScrapedFragmentIsShipped(t *testing.T) {
	l := all(t)
	for f := range l.Each {
		p, _, err := l.Get(f.Code)
		if err != nil {
			t.Fatal(err)
		}
		texts := []string{p.Result}
		for _, fee := range p.Fees {
			texts = append(texts, fee.Text)
		}
		for _, c := range p.Cases {
			texts = append(texts, c.Name)
			for _, paper := range c.Papers {
				texts = append(texts, paper.Name)
			}
		}
		for _, text := range texts {
			if fragment.MatchString(text) || strings.Count(text, "(") != strings.Count(text, ")") {
				t.Errorf("%s shows the fragment %q", p.Code, text)
			}
		}
	}
}

func TestPaperIsOptionalIfItsNameSaysSo(t *testing.T) {
	for name, want := range map[string]bool{
		"Giấy phép xây dựng (nếu có)":                  true,
		"Giấy phép xây dựng":                           false,
		"Hợp đồng bán hàng, phụ lục hợp đồng (nếu có)": false,
		"Biên bản họp và các tài liệu khác (nếu có)":   false,
	} {
		if got := isOptional(name); got != want {
			t.Errorf("isOptional(%q) = %v; want %v", name, got, want)
		}
	}
}

// A shipped fee has no last day, so the counter would go on showing one that has ended. A rule can have one.
func TestNoShippedFeeEndsOnADay(t *testing.T) {
	list, err := All()
	if err != nil {
		t.Fatal(err)
	}
	for found := range list.Each {
		p, _, err := list.Get(found.Code)
		if err != nil || slices.ContainsFunc(p.Fees, func(f Fee) bool { return strings.Contains(f.Text, "đến hết ngày") }) {
			t.Errorf("the fee of %s ends on a day (%v)", found.Code, err)
		}
	}
}
