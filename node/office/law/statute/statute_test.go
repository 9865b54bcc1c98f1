package statute

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
)

const decreeHead = `CHÍNH PHỦ
Số: 07/2031/NĐ-CP
Hà Nội, ngày 10 tháng 01 năm 2031
NGHỊ ĐỊNH
QUY ĐỊNH CHI TIẾT LUẬT THẢ DIỀU
Căn cứ Luật Thả diều số 99/2030/QH16;
`

func read(t *testing.T, text string) Draft {
	t.Helper()
	draft, err := FromWord(docxtest.File(t, strings.Split(text, "\n")...))
	if err != nil {
		t.Fatal(err)
	}
	return draft
}

func checkParts(t *testing.T, got []Article, want ...Article) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("the parts are\n%q, want\n%q", got, want)
	}
}

func TestDecreeIsCutIntoArticlesChaptersAndAnnexes(t *testing.T) {
	got := read(t, decreeHead+`Chương I
QUY ĐỊNH CHUNG
Điều 1. Phạm vi
1. Diều được thả ở bãi trống.
Điều 2 của Luật Thả diều được áp dụng.
Mục 2. Dây diều
Điều 1a. Dây
Dây dài dưới 50 mét.
Điều 2. Hiệu lực
Nghị định này có hiệu lực từ ngày 01 tháng 3 năm 2031.
Nơi nhận:
- Như trên.
Mẫu số 01
Điều 1. Cho phép thả diều
Điều 3. Nghị định này có hiệu lực kể từ ngày ký.`)
	want := Draft{Number: "07/2031/NĐ-CP", Title: "Nghị định quy định chi tiết Luật Thả diều", InForce: "2031-03-01",
		Articles: []Article{
			{Text: strings.TrimSpace(decreeHead)},
			{Heading: "Chương I QUY ĐỊNH CHUNG"},
			{"1", "Phạm vi", "1. Diều được thả ở bãi trống.\nĐiều 2 của Luật Thả diều được áp dụng."},
			{Heading: "Mục 2. Dây diều"},
			{"1a", "Dây", "Dây dài dưới 50 mét."},
			{"2", "Hiệu lực", "Nghị định này có hiệu lực từ ngày 01 tháng 3 năm 2031."},
			{Text: "Nơi nhận:\n- Như trên."},
			{Heading: "Mẫu số 01"},
			{Heading: "Điều 1. Cho phép thả diều"},
			{Heading: "Điều 3. Nghị định này có hiệu lực kể từ ngày ký."},
		}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%+v, want\n%+v", got, want)
	}
}

func TestOnlyATextsOwnArticlesAreCut(t *testing.T) {
	for name, c := range map[string]struct {
		text          string
		numbers, gaps []string
	}{
		"gaps":            {"Điều 1. Một\nĐiều 3. Ba\nĐiều 7. Bảy", []string{"1", "3", "7"}, []string{"2", "4–6"}},
		"mistyped number": {"Điều 1. Một\nĐiều 22. Hai\nĐiều 3. Ba", []string{"1", "3"}, []string{"2"}},
		"no full stop":    {"Điều 1. Một\nĐược.\nĐiều 2 Hai\nĐược.\nĐiều 3. Ba", []string{"1", "2", "3"}, nil},
		"reference in a gap": {"Điều 1. Một\nĐiều 2 Luật Thả diều được áp dụng.\nĐiều 3. Ba", []string{"1", "3"},
			[]string{"2"}},
		"quoted": {"Điều 1. Sửa đổi\n“Điều 1a. Dây\nĐiều 2. Sáo\nSáo bằng tre.”\nĐiều 2. Hiệu lực",
			[]string{"1", "2"}, nil},
		"introduced": {"Điều 1. Sửa đổi Điều 9 như sau:\nĐiều 9. Sáo\nSáo bằng tre.", []string{"1"}, nil},
		"unclosed quotation": {"Điều 1. Sửa đổi\n“Điều 8. Dây\nĐiều 2. Bổ sung\n“Điều 9. Sáo\nSáo bằng tre.”",
			[]string{"1", "2"}, nil},
		"contents": {"Điều 1. Một 2\nĐiều 2. Hai 2\nĐiều 3. Ba 3\nĐiều 1. Một\nĐược.\nĐiều 2. Hai\nĐược.",
			[]string{"1", "2"}, nil},
		"title like a signature":       {"Điều 1. Một\nChương II\nCHỦ TỊCH HỘI\nĐiều 2. Hai", []string{"1", "2"}, nil},
		"continued in another gazette": {"Điều 1. Một\nĐược.\n(Xem tiếp Công báo số 12)", []string{"1"}, []string{"2–…"}},
	} {
		draft := read(t, decreeHead+c.text)
		var numbers []string
		for _, a := range draft.Articles {
			if a.Number != "" {
				numbers = append(numbers, a.Number)
			}
			if a.Number != "" && a.Heading == "Sáo" {
				t.Errorf("%s: a quoted article was cut out", name)
			}
		}
		if !slices.Equal(numbers, c.numbers) || !slices.Equal(draft.Gaps, c.gaps) {
			t.Errorf("%s: articles %q and gaps %q, want %q and %q", name, numbers, draft.Gaps, c.numbers, c.gaps)
		}
	}
}

func TestAttachedRegulationCountsItsOwnArticles(t *testing.T) {
	draft := read(t, "Điều 1. Ban hành Quy chế thả diều.\nĐiều 2. Các thôn thi hành.\nTM. ỦY BAN NHÂN DÂN\n"+
		"QUY CHẾ\nTHẢ DIỀU\n(Ban hành kèm theo Quyết định)\nĐiều 1. Bãi thả\nBãi ở đầu làng.")
	checkParts(t, draft.Articles,
		Article{Number: "1", Text: "Ban hành Quy chế thả diều."}, Article{Number: "2", Text: "Các thôn thi hành."},
		Article{Text: "TM. ỦY BAN NHÂN DÂN"}, Article{Heading: "QUY CHẾ THẢ DIỀU", Text: "(Ban hành kèm theo Quyết định)"},
		Article{"1", "Bãi thả", "Bãi ở đầu làng."})
}

func TestTextWithoutArticlesIsCutAtHeadings(t *testing.T) {
	checkParts(t, read(t, "I. MỤC ĐÍCH\nĐể trẻ vui chơi.\n1. Bãi thả\nBãi ở đầu làng.").Articles,
		Article{Heading: "I. MỤC ĐÍCH", Text: "Để trẻ vui chơi."}, Article{Heading: "1. Bãi thả", Text: "Bãi ở đầu làng."})
}

func TestTextWithoutHeadingsIsCutIntoBoundedParts(t *testing.T) {
	text := strings.Repeat("Diều được thả ở bãi trống. ", 1000)
	var joined string
	for _, part := range read(t, text).Articles {
		if joined += part.Text + " "; len(part.Text) > maxPartText {
			t.Errorf("a part has %d bytes", len(part.Text))
		}
	}
	if joined != text {
		t.Error("the parts don't add up to the text")
	}
}

func TestNumberAndTitle(t *testing.T) {
	for head, want := range map[string][2]string{
		"Luật số: 99/2030/QH16\nLUẬT\nTHẢ DIỀU":                      {"99/2030/QH16", "Luật Thả diều"},
		"LUẬT\nThả diều\n(số 99/2030/QH16 ngày 29-6-2030)":           {"99/2030/QH16", "Luật Thả diều"},
		"Số: 5/QĐ- UBND\nQUYẾT ĐỊNH\nVề bãi thả\nCHỦ TỊCH ỦY BAN XÃ": {"5/QĐ-UBND", "Quyết định về bãi thả"},
		"Số: 66.18/2031/NQ-CP\nNGHỊ QUYẾT\nVề bãi thả":               {"66.18/2031/NQ-CP", "Nghị quyết về bãi thả"},
		"Số: /2031/TT-BVH\nTHÔNG TƯ\nHướng dẫn Nghị định số 07/2031/NĐ-CP": {
			"", "Thông tư hướng dẫn Nghị định số 07/2031/NĐ-CP"},
		"THÔNG TƯ\n" + strings.Repeat("diều ", 99): {"", "Thông tư" + strings.Repeat(" diều", 58) + "…"},
	} {
		draft := read(t, head+"\nCăn cứ Luật số 01/2020/QH14;\nĐiều 1. Được thả diều.")
		if got := [2]string{draft.Number, draft.Title}; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestDayOfForceIsEmptyUnlessSure(t *testing.T) {
	const applies = "Nghị định này có hiệu lực "
	for sentence, want := range map[string]string{
		applies + "thi hành kể từ ngày 5/3/2031, trừ khoản 2.":    "2031-03-05",
		applies + "kể từ ngày ký ban hành.":                       "2031-01-10",
		applies + "sau 45 ngày, kể từ ngày ký.":                   "2031-02-24",
		applies + "sau 15 ngày, kể từ ngày đăng Công báo.":        "",
		applies + "từ ngày 31/02/2031.":                           "",
		applies + "đến hết ngày 05/3/2031.":                       "",
		applies + "từ ngày 5/3/2031.\n" + applies + "từ ngày ký.": "",
		"Điều 5 của " + applies + "từ ngày 05 tháng 3 năm 2031.":  "",
		"“2. " + applies + "từ ngày 05 tháng 3 năm 2031.”":        "",
		"Quyết định này có hiệu lực từ ngày 05 tháng 3 năm 2031.": "",
	} {
		if got := read(t, decreeHead+"Điều 1. Hiệu lực\n"+sentence).InForce; got != want {
			t.Errorf("%s: got %q, want %q", sentence, got, want)
		}
	}
}

func TestOnlyAWholeAndImmediateEndIsAReplacement(t *testing.T) {
	names := strings.NewReplacer("@A", "Nghị định số 1/2020/NĐ-CP", "@B", "Nghị định số 2/2020/NĐ-CP",
		"@C", "Nghị định số 3/2020/NĐ-CP", "@T", "Thông tư số 4/2020/TT-BVH", "@", "Nghị định này")
	numbers := func(letters string) (list []string) {
		for _, letter := range letters {
			list = append(list, anyNumber.FindString(names.Replace("@"+string(letter))))
		}
		return list
	}
	for _, c := range []struct{ text, replaces, amends string }{
		{"@ có hiệu lực từ ngày ký và thay thế @A về diều và @B.", "AB", ""},
		{"Kể từ ngày @ có hiệu lực, @A hết hiệu lực.", "A", ""},
		{"2. Các văn bản sau hết hiệu lực:\na) @A;\nb) Điều 3 @B.\n3. @C vẫn áp dụng.", "A", "B"},
		{"2. Bãi bỏ một phần các văn bản sau:\na) @A;", "", "A"},
		{"@A đã được sửa đổi theo @B hết hiệu lực.", "A", ""},
		{"@ thay thế @A sửa đổi @B; @C.", "A", ""},
		{"@ thay thế @T hướng dẫn Luật Thả diều và @A.", "T", ""},
		{"@T hướng dẫn @A; @B; Điều 4 @C hết hiệu lực.", "TB", "C"},
		{"Bãi bỏ Điều 2 @A sửa đổi Luật Thả diều; Điều 3 @B.", "", "AB"},
		{"@ thay thế Chương II của @A và @B.", "", "AB"},
		{"@A hết hiệu lực (trừ Điều 5).", "", "A"},
		{"@A hết hiệu lực từ ngày 01/01/2040.", "", "A"},
		{"Bãi bỏ @A kể từ ngày 01/01/2040.", "", "A"},
		{"1. @ thay thế @A.\n2. Điều 5 @A tiếp tục có hiệu lực.", "", "A"},
		{"Bãi bỏ @A ở các điều sau:", "", "A"},
		{"Sửa đổi Điều 9 của @A như sau:\n“Bãi bỏ @B.”", "", "A"},
		{"Giấy phép cấp theo @A hết hiệu lực.", "", ""},
		{"Khoản 2 Điều 9 có hiệu lực từ ngày @A hết hiệu lực.", "", ""},
	} {
		draft := read(t, decreeHead+"Điều 1. Hiệu lực\n"+names.Replace(c.text))
		replaces, amends := Summarise(draft.Effects)
		if !slices.Equal(replaces, numbers(c.replaces)) || !slices.Equal(amends, numbers(c.amends)) {
			t.Errorf("%s: replaces %q and amends %q, want %q and %q", c.text, replaces, amends, c.replaces, c.amends)
		}
	}
}

func TestNumberKey(t *testing.T) {
	for _, same := range []string{"7/2031/nd-cp", " 007 / 2031 / NĐ – CP ", "07/2031/NÐCP", "07-2031-ND-CP"} {
		if NumberKey(same) != NumberKey("07/2031/NĐ-CP") {
			t.Errorf("%q has another key", same)
		}
	}
	for _, other := range []string{"70/2031/NĐ-CP", "72/031/NĐ-CP", "07/2031/NQ-CP", "0", ""} {
		if NumberKey(other) == NumberKey("07/2031/NĐ-CP") {
			t.Errorf("%q has the same key", other)
		}
	}
}
