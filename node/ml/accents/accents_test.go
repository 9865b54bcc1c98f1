package accents

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func shipped(t testing.TB) *Model {
	t.Helper()
	m, err := Shipped()
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestRestore(t *testing.T) {
	for _, c := range []struct{ want, names string }{
		{"Đề nghị Ủy ban nhân dân xã sửa chữa đường giao thông.", ""},
		{"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", ""},
		{"Nghị định 118/2025/NĐ-CP  áp dụng tại Hà Nội\nvà Cao Bằng", ""},
		{"gửi hồ sơ về ho.so@xa.example hoặc https://xa.example/dang-ky", ""},
		{"Ông Nguyen Van Hung xin cấp lại giấy khai sinh", "Nguyen Van Hung"},
		{"trả kết quả cho bà Hoa ở thôn Na Mau", "Hoa Na Mau"},
		{"hồ sơ của nguyen thi thuy còn thiếu", "nguyen thi thuy"},
		{"Giang A Pao đăng ký kết hôn", "Giang A Pao"},
		{"LO THI HOA", "LO THI HOA"},
		{"tran minh tuan", "tran minh tuan"},
		{"kiểm tra văn bản", ""},
	} {
		got := shipped(t).Restore(Strip(c.want)).Value
		var names []string
		for _, d := range got.Doubts {
			if d.Name {
				names = append(names, d.Word)
			}
		}
		if got.Text != c.want || strings.Join(names, " ") != c.names {
			t.Errorf("got %q with the names %q, want %q", got.Text, names, c)
		}
	}
}

func TestTypedAccentsStay(t *testing.T) {
	for typed, want := range map[string]string{
		"Cháu tôi hay ho và đau tai":  "Cháu tôi hay ho và đau tai",
		"hoà giải tranh chap dat dai": "hoà giải tranh chấp đất đai",
		"ho\u0302\u0300 so":           "ho\u0302\u0300 sơ",
	} {
		if got := shipped(t).Restore(typed).Value.Text; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestDoubtsHaveTheOtherSpellings(t *testing.T) {
	if s := shipped(t).Restore("ban"); len(s.Value.Doubts) != 1 || s.Score >= sure || !slices.Contains(s.Value.Doubts[0].Choices, "bẩn") {
		t.Errorf("a word without context: %+v", s)
	}
	if got := shipped(t).AskName("Hung").Value; got.Text != "Hung" || !slices.Contains(got.Doubts[0].Choices[:2], "Hưng") {
		t.Errorf("a name: %+v", got)
	}
}

func FuzzOnlyAccentsChange(f *testing.F) {
	for _, seed := range []string{"", " \n.", "😀 ban İ K ß", "ong", "a.b_c:// d", strings.Repeat("Ba a ", maxSentence)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		s := shipped(t).Restore(text)
		if utf8.ValidString(text) && Strip(s.Value.Text) != Strip(text) || !(s.Score >= 0 && s.Score <= 1) {
			t.Fatalf("%q became %+v", text, s)
		}
		letters := []rune(s.Value.Text)
		for _, d := range s.Value.Doubts {
			if !strings.HasPrefix(string(letters[d.At:]), d.Word) {
				t.Errorf("%q is not at %d", d.Word, d.At)
			}
		}
	})
}
