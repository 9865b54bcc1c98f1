package mergers

import "testing"

func TestARenamedOfficeKeepsItsOrganisation(t *testing.T) {
	for _, c := range []struct{ typed, unit, want string }{
		{"Xã Mới", "01290/party", "Đảng ủy xã Mới"},
		{"đảng uỷ Phường Mới", "01290/party", "Đảng ủy phường Mới"},
		{"", "01290/party", ""},
		{"Xã Mới", "01290", "Xã Mới"},
		{"Tổ 3", "Tổ 1/2", "Tổ 3"},
	} {
		if got := withOrganisation(c.typed, c.unit, "Đảng ủy"); got != c.want {
			t.Errorf("%q for %s gives %q, want %q", c.typed, c.unit, got, c.want)
		}
	}
}
