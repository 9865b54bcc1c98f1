package sheet

import "testing"

// Each of these is well spelled in more than one encoding.
func TestTheModelTellsEncodingsApart(t *testing.T) {
	for _, c := range []struct{ means, bytes, want string }{
		{"Hồ sơ", "Ho\xe0 s\xf4", "VNI"},
		{"công an", "c\xf4ng an", "Windows-1258"},
		{"Hoà", "Ho\xe0", "Windows-1258"},
		{"gia súc", "gia s\xf3c", "TCVN3"},
	} {
		if got, err := bySpelling([]byte(c.bytes + "\r\n\r\n")); err != nil || got.name != c.want {
			t.Errorf("%s: got %s, %v; want %s", c.means, got.name, err, c.want)
		}
	}
}
