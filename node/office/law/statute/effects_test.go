package statute

import (
	"slices"
	"strings"
	"testing"
)

func TestEffectsAreProposedByArticle(t *testing.T) {
	const a, b = "1/2020/NĐ-CP", "2/2020/NĐ-CP"
	names := strings.NewReplacer("@A", "Nghị định số "+a, "@B", "Nghị định số "+b, "@", "Nghị định này")
	repeal := func(number, articles string) Effect { return Effect{Number: number, Repeals: true, Articles: articles} }
	amend := func(number, articles string) Effect { return Effect{Number: number, Articles: articles} }
	later := Effect{Number: a, Repeals: true, From: "2040-01-01"}
	for text, want := range map[string][]Effect{
		"Bãi bỏ các Điều 3, 5 và 44 của @A.":                           {repeal(a, "3, 5, 44")},
		"Điều 1 và Điều 3a @A; Điều 9 @B hết hiệu lực.":                {repeal(a, "1, 3a"), repeal(b, "9")},
		"Bãi bỏ khoản 1, khoản 2 Điều 6, Điều 8 @A.":                   {repeal(a, "8"), amend(a, "6")},
		"Bãi bỏ Điều 6 khoản 2 @A.":                                    {amend(a, "6")},
		"Bãi bỏ Điều 6 (khoản 2) @A.":                                  {amend(a, "6")},
		"Bãi bỏ Điều 6 @A, trừ khoản 2.":                               {amend(a, "6")},
		"Bãi bỏ cụm từ “Điều 9” tại Điều 6, Điều 7 @A.":                {amend(a, "6, 7")},
		"Bãi bỏ quy định về sáo tại Điều 6 và Điều 7 @A.":              {amend(a, "6, 7")},
		"Bãi bỏ Điều 6 và Chương V @A.":                                {repeal(a, "6"), amend(a, "")},
		"Bãi bỏ Điều 2 của Luật Diều và Điều 6 @A.":                    {amend(a, "6")},
		"Bãi bỏ Điều 2 Mẫu số 3 kèm theo @A.":                          {amend(a, "2"), amend(a, "")},
		"Thay thế Điều 6 @A bằng Điều 2 @.":                            {amend(a, "6")},
		"Bãi bỏ Điều 6.":                                               nil,
		"Kể từ ngày 01/01/2040, @A hết hiệu lực.":                      {later},
		"1. Từ ngày 01/01/2040, các văn bản sau hết hiệu lực:\na) @A.": {later},
		"2. Bãi bỏ các quy định sau đây:\na) @B;\nb) Từ Mục 1 đến Mục 2 Chương II gồm các điều từ Điều 9 đến Điều 20 " +
			"và Điểm a Khoản 1 Điều 30 của @A.": {repeal(b, ""), repeal(a, "9–20"), amend(a, "30")},
		"Điều 2. Sửa đổi một số điều của @A\n1. Sửa đổi Điều 3 như sau:\na) Bãi bỏ khoản 2;\n2. Khoản 1 Điều 4 được sửa " +
			"đổi như sau:\n“Bãi bỏ Điều 5.”\n3. Bãi bỏ Điều 7.\nĐiều 3. Thi hành\nBãi bỏ Điều 8.": {
			amend(a, "3, 4"), repeal(a, "7")},
		"Điều 2. Sửa đổi một số điều của @A\n1. Bãi bỏ Điều 7.\n2. Thay thế Phụ lục I.": {repeal(a, "7"), amend(a, "")},
	} {
		got := read(t, decreeHead+"Điều 1. Hiệu lực\n"+names.Replace(text)).Effects
		for i := range got {
			if got[i].Sentence == "" {
				t.Errorf("%s: effect %d has no sentence", text, i)
			}
			got[i].Sentence = ""
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s:\n got %+v\nwant %+v", text, got, want)
		}
	}
}

func TestNothingThatMayStayInForceIsProposedAsRepealed(t *testing.T) {
	names := strings.NewReplacer("@A", "Nghị định số 1/2020/NĐ-CP", "@B", "Nghị định số 2/2020/NĐ-CP",
		"@C", "Thông tư số 3/2020/TT-BVH", "@", "Nghị định này")
	// An effect is written as its text's first digit and its articles, after a minus if it repeals.
	for _, c := range [][2]string{
		{"@A hết hiệu lực,trừ Điều 5.", "1[]"},
		{"Trừ Điều 5, @A hết hiệu lực.", "1[]"},
		{"1. Bãi bỏ các văn bản sau:\na) @A;\nb) @B.\nTrừ Điều 5.\n2. Bãi bỏ @C.", "1[] 2[] -3[]"},
		{"Các văn bản sau hết hiệu lực:\n- @A;\n(ngoại trừ quy định về sáo).", "1[]"},
		{"Bãi bỏ từ Điều 5 đến khoản 2 Điều 9 @A.", "-1[5–8] 1[9]"},
		{"Bãi bỏ từ khoản 3 Điều 5 đến hết điểm a khoản 2 Điều 9 @A.", "1[5–8, 9]"},
		{"Bãi bỏ từ khoản 1 Điều 5 đến khoản 3 Điều 5 @A.", "1[5]"},
		{"@A hết hiệu lực một phần.", "1[]"},
		{"@A bị bãi bỏ Điều 5 và Điều 6.", "1[]"},
		{"@A không bị bãi bỏ.", ""},
		{"Điều 5 @A được áp dụng cho đến khi @B hết hiệu lực.", ""},
		{"Điều 5 @A hết hiệu lực sau ngày 31/12/2040.", "1[5]"},
		{"@A hết hiệu lực sau 12 tháng kể từ ngày @ có hiệu lực.", "1[]"},
		{"@A hết hiệu lực kể từ ngày Luật Sáo có hiệu lực.", "1[]"},
		{"@A hết hiệu lực thi hành kể từ ngày @ có hiệu lực.", "-1[]"},
		{"Bãi bỏ @A có hiệu lực từ ngày 01/01/2020.\n@ có hiệu lực từ ngày 01/3/2031.", "-1[]"},
		{"1. Bãi bỏ @A.\n2. Điều 5 của @A tiếp tục được áp dụng đến hết ngày 31/12/2040.", "1[]"},
		{"1. Bãi bỏ @A.\n2. Riêng Điều 5 của @A vẫn có hiệu lực.", "1[]"},
		{"1. Bãi bỏ @A.\n2. Quy định về sáo tại @A tiếp tục có hiệu lực.", "1[]"},
		{"1. Bãi bỏ Điều 4 đến Điều 6 @A.\n2. Khoản 2 Điều 5 của @A tiếp tục có hiệu lực.", "1[4–6]"},
		{"1. Bãi bỏ Điều 5 @A.\n2. Các quy định khác của @A tiếp tục có hiệu lực.", "-1[5]"},
		{"1. Bãi bỏ @A.\n2. Điều 5 @A tiếp tục được áp dụng đối với hồ sơ đã nộp.", "-1[]"},
		{"Bãi bỏ khoản 2 của các Điều 5, Điều 6 và Điều 7 @A.", "1[5, 6, 7]"},
		{"Bãi bỏ Điều 5.2 @A.", "1[5]"},
		{"Bãi bỏ Điều 5 đoạn 2 @A.", "1[5]"},
		{"Bãi bỏ Điều 5 (phần về sáo) @A.", "1[5]"},
		{"Bãi bỏ “sáo diều” tại Điều 5 @A.", "1[5]"},
		{"Bãi bỏ từ “sáo” tại Điều 5, Điều 6 @A.", "1[5, 6]"},
		{"Bãi bỏ cụm từ “sáo” tại Điều 5 @A; Điều 6 @B.", "1[5] 2[6]"},
		{"Bãi bỏ Điều 5 @A đối với hộ nghèo.", "1[5]"},
		{"Bãi bỏ @A ngày 02/01/2020 của Chính phủ tại Điều 5, Điều 6.", "1[]"},
		{"Bãi bỏ Điều 3 và Chương II gồm Điều 5, Điều 6 @A.", "-1[3, 5, 6] 1[]"},
		{"Bãi bỏ Điều 5 @A, Điều 6 @B và Điều 7, Điều 8 @C.", "-1[5] -2[6] -3[7, 8]"},
		{"Bãi bỏ Điều 5 @A và sửa đổi Điều 6 @B; Điều 7 @C.", "-1[5] 2[6] 3[7]"},
		{"Bãi bỏ @C hướng dẫn Điều 7 và Điều 8 @B.", "-3[]"},
		{"Bãi bỏ @C hướng dẫn khoản 1 và khoản 2 Điều 8 @B.", "-3[]"},
		{"Bãi bỏ @C hướng dẫn Luật Diều, Điều 8 @B.", "-3[] 2[8]"},
		{"Bãi bỏ @C về mức, điều kiện thả diều theo @A; @B.", "-3[] -2[]"},
		{"@ thay thế @A; @B sửa đổi, bổ sung Điều 5 của @A; Điều 4 @C.", "-1[] -2[] -3[4]"},
		{"Bãi bỏ Điều 5 Luật Diều đã được sửa đổi theo @B.", "2[]"},
		{"Bãi bỏ Điều 5 của Luật Diều và @B.", "2[]"},
		{"1. Bãi bỏ các thủ tục tại các văn bản sau:\na) @A.", "1[]"},
		{"1. Bãi bỏ các quy định sau:\na) @A:\n- Điều 5;\n- Điều 6.", "1[]"},
		{"1. Bãi bỏ các văn bản sau:\na) @A về diều, gồm Điều 5 và Điều 6.", "1[]"},
	} {
		var got []string
		for _, e := range read(t, decreeHead+"Điều 1. Hiệu lực\n"+names.Replace(c[0])).Effects {
			got = append(got, map[bool]string{true: "-"}[e.Repeals]+e.Number[:1]+"["+e.Articles+"]"+e.From)
		}
		if strings.Join(got, " ") != c[1] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[1])
		}
	}
}

func TestAnAmendingLawProposesTheLawInItsTitle(t *testing.T) {
	got := read(t, `Luật số: 5/2032/QH16
LUẬT
SỬA ĐỔI, BỔ SUNG MỘT SỐ ĐIỀU CỦA LUẬT THẢ DIỀU
Căn cứ Hiến pháp;
Quốc hội ban hành Luật sửa đổi, bổ sung một số điều của Luật Thả diều số 99/2030/QH16.
Điều 1. Sửa đổi, bổ sung một số điều của Luật Thả diều
1. Bãi bỏ Điều 4.
Điều 2. Sửa đổi, bổ sung một số điều của Luật Sáo
1. Bãi bỏ Điều 5.`).Effects
	if want := []Effect{{"99/2030/QH16", true, "4", "", "Bãi bỏ Điều 4."}}; !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestLastDayIsProposedOnlyForTheWholeText(t *testing.T) {
	for sentence, want := range map[string]string{
		"2. Nghị định này hết hiệu lực kể từ ngày 01 tháng 3 năm 2033 trừ các trường hợp sau:":  "2033-02-28",
		"Nghị định này có hiệu lực từ ngày 01/3/2031 đến hết ngày 31/12/2033.":                  "2033-12-31",
		"Nghị định này hết hiệu lực từ ngày 01/3/2033 đối với xã miền núi.":                     "",
		"Nghị định này được áp dụng cho các khoản vay đến hết ngày 31/12/2033.":                 "",
		"Điều 2 của Nghị định này hết hiệu lực kể từ ngày 01 tháng 3 năm 2033.":                 "",
		"Nghị định này có hiệu lực từ ngày 01/3/2031; giấy cũ được dùng đến hết ngày 1/1/2033.": "",
	} {
		got := read(t, decreeHead+"Điều 1. Hiệu lực\n"+sentence)
		if got.LastDay != want || (got.LastDaySentence == "") != (want == "") {
			t.Errorf("%s: got %q from %q, want %q", sentence, got.LastDay, got.LastDaySentence, want)
		}
	}
}

func TestAConsolidatedTextNamesItsLaw(t *testing.T) {
	got := read(t, `LUẬT
THẢ DIỀU
Luật Thả diều số 99/2030/QH16 ngày 18 tháng 01 năm 2030 của Quốc hội, có hiệu lực kể từ ngày 01 tháng 8 năm 2030, `+
		`được sửa đổi, bổ sung bởi:
1. Luật số 5/2032/QH16 ngày 29 tháng 6 năm 2032 của Quốc hội, có hiệu lực kể từ ngày 01 tháng 8 năm 2032.
Điều 1. Phạm vi
Diều được thả ở bãi trống.
Nơi nhận:
Số: 44/VBHN-VPQH`)
	if got.Number != "44/VBHN-VPQH" || got.Consolidates != "99/2030/QH16" || got.InForce != "2030-08-01" ||
		got.Title != "Luật Thả diều" || got.Effects != nil {
		t.Errorf("got %+v", got)
	}
}

func TestArticleListsAreReadAsTheyAreTyped(t *testing.T) {
	for typed, want := range map[string]string{
		"": "", "63; 19-50": "19–50, 63", "Điều 3 và điều 05a": "3, 5a", "từ 2 đến 9, 4, 8 – 12": "2–12",
		"4e, 4đ": "4đ, 4e",
	} {
		if got, ok := ParseArticles(typed); !ok || got.String() != want {
			t.Errorf("%q is read as %q, want %q", typed, got, want)
		}
	}
	for _, typed := range []string{"khoản 2 Điều 5", "50-19", "1-2-3", "0", "Chương II", ",", "3.5", "123456"} {
		if got, ok := ParseArticles(typed); ok {
			t.Errorf("%q is read as %q", typed, got)
		}
	}
	list, _ := ParseArticles("3, 19-50")
	for number, want := range map[string]bool{"3": true, "3a": false, "20a": true, "50": true, "50a": false, "": false} {
		if list.Has(number) != want {
			t.Errorf("Has(%q) is not %v", number, want)
		}
	}
}

func TestEffectsAreProposedForOtherVerbsAndForListsOnOneLine(t *testing.T) {
	names := strings.NewReplacer("@A", "Nghị định số 1/2020/NĐ-CP", "@B", "Nghị định số 2/2020/NĐ-CP",
		"@", "Nghị định này")
	// An effect is written as its text's first digit and its articles, after a minus if it repeals.
	for _, c := range [][2]string{
		{"Hủy bỏ @A.", "-1[]"},
		{"Huỷ bỏ toàn bộ @A và @B.", "-1[] -2[]"},
		{"Hủy bỏ một phần @A.", "1[]"},
		{"Nay hủy bỏ Điều 5 @A.", "-1[5]"},
		{"@ có hiệu lực từ ngày ký và hủy bỏ @A.", "-1[]"},
		{"@A bị hủy bỏ.", "-1[]"},
		{"1. Hủy bỏ các văn bản sau:\na) @A;\nb) @B.", "-1[] -2[]"},
		{"Chấm dứt hiệu lực thi hành của @A.", "-1[]"},
		{"Chấm dứt hiệu lực đối với @A kể từ ngày 01/01/2040.", "-1[]2040-01-01"},
		{"Chấm dứt hiệu lực @A đối với hộ nghèo.", "1[]"},
		{"Kể từ ngày 01/01/2040, chấm dứt hiệu lực của @A.", "-1[]2040-01-01"},
		{"@A chấm dứt hiệu lực kể từ ngày @ có hiệu lực.", "-1[]"},
		{"@A hết hiệu lực, trừ Điều 5 có hiệu lực đến khi bị hủy bỏ.", "1[]"},
		{"Ngưng hiệu lực thi hành @A đến hết ngày 31/12/2040.", "1[]"},
		{"Tạm ngưng hiệu lực thi hành đối với khoản 8 Điều 8 và Điều 9 của @A.", "1[8, 9]"},
		{"Ngưng hiệu lực thi hành từ ngày 24 tháng 4 năm 2040 đối với Điều 4 @A.", "1[4]2040-04-24"},
		{"Điều 5 @A ngưng hiệu lực cho đến khi có văn bản mới.", "1[5]"},
		{"1. Ngưng hiệu lực các văn bản sau:\na) @A;\nb) @B.", "1[] 2[]"},
		{"Kéo dài thời hạn áp dụng @A và @B đến hết ngày 31/12/2040.", "1[] 2[]"},
		{"Kéo dài hiệu lực thi hành của @A.", "1[]"},
		{"Cho phép kéo dài thời gian thực hiện @A đến hết năm 2040.", "1[]"},
		{"@A được kéo dài thời gian áp dụng đến hết ngày 31/12/2040.", "1[]"},
		{"Thời hạn áp dụng của @A được kéo dài đến hết ngày 31/12/2040.", "1[]"},
		{"@ thay thế các văn bản sau: @A; @B.", "-1[] -2[]"},
		{"@ thay thế các Nghị định sau đây: a) @A về diều; b) Điều 5 @B.", "-1[] -2[5]"},
		{"Các văn bản sau hết hiệu lực từ ngày 01/01/2040: @A, @B.", "-1[]2040-01-01 -2[]2040-01-01"},
		{"Bãi bỏ một số điều của các văn bản sau: @A; @B.", "1[] 2[]"},
		{"@ thay thế các văn bản sau: @A; @B, trừ Điều 5.", "1[] 2[]"},
		{"Hủy bỏ đăng ký thả diều theo Điều 5 @A.", ""},
		{"Kéo dài thời hạn giải quyết theo Điều 5 @A.", ""},
		{"Thời hạn tại Điều 5 @A được kéo dài thêm 5 ngày.", ""},
		{"@A không bị hủy bỏ.", ""},
		{"Hồ sơ gồm các giấy tờ sau: tờ khai theo @A.", ""},
	} {
		var got []string
		for _, e := range read(t, decreeHead+"Điều 1. Hiệu lực\n"+names.Replace(c[0])).Effects {
			got = append(got, map[bool]string{true: "-"}[e.Repeals]+e.Number[:1]+"["+e.Articles+"]"+e.From)
		}
		if strings.Join(got, " ") != c[1] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[1])
		}
	}
}
