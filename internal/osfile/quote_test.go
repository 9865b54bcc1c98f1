package osfile

import "testing"

func TestQuote(t *testing.T) {
	for _, c := range []struct {
		path, want string
		windows    bool
	}{
		{"/var/lib/xã-1", "/var/lib/xã-1", false},
		{"/mnt/Dữ liệu [xã]", "'/mnt/Dữ liệu [xã]'", false},
		{"/mnt/Ea H'leo/$x", `'/mnt/Ea H'\''leo/$x'`, false},
		{`/mnt/a\b`, `'/mnt/a\b'`, false},
		{`D:\xã`, `D:\xã`, true},
		{`D:\Dữ liệu [xã]`, `"D:\Dữ liệu [xã]"`, true},
		{`D:\a b\`, `"D:\a b\\"`, true},
	} {
		if got := quote(c.path, c.windows); got != c.want {
			t.Errorf("%s: got %s, want %s", c.path, got, c.want)
		}
	}
}
