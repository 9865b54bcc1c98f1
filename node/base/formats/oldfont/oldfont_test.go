package oldfont

import "testing"

func TestANamedFontIsDecoded(t *testing.T) {
	for _, c := range []struct{ font, text, want string }{
		{".VnTime", "Vò Tó", "Vũ Tú"},
		{".VnTimeH", "ñy ban nh©n d©n", "ỦY BAN NHÂN DÂN"},
		{".VnTime", "Nguyễn Văn Bình", "Nguyễn Văn Bình"},
		{"VNI-Times", "Hoà", "Hồ"},
		{"Arial", "Hoà", "Hoà"},
	} {
		if got := OfFont(c.font).Decode(c.text); got != c.want {
			t.Errorf("%q in %s: got %q, want %q", c.text, c.font, got, c.want)
		}
	}
}

func TestSpellingTellsTheFont(t *testing.T) {
	for text, want := range map[string]string{
		"NguyÔn V¨n ¸nh": "Nguyễn Văn Ánh", "§\u00adêng liªn th«n bÞ háng": "Đường liên thôn bị hỏng", "TRÇN THÞ B×NH": "TRẦN THỊ BÌNH",
		"Nguyeãn Vaên AÙnh": "Nguyễn Văn Ánh", "Ñöôøng lieân thoân bò hoûng": "Đường liên thôn bị hỏng", "TRAÀN THÒ BÌNH": "TRẦN THỊ BÌNH",
	} {
		if got := Guess(text).Decode(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
	for _, text := range []string{"Thôn 1", "Lê Hoà", "Lò Thanh Tùng", "José Müller", "22 µm, 3×4, ½ m²", "H'Hen Niê", "Nguy?n Bình", "Y Blô Êban"} {
		if f := Guess(text); f != Unicode {
			t.Errorf("%q would become %q", text, f.Decode(text))
		}
	}
}
