package centre

import "testing"

func TestRaise(t *testing.T) {
	for said, want := range map[string]string{
		"The province has the request. The office goes on.":            "The centre has the request. The province goes on.",
		"this code leads to Tỉnh Cao Bằng; ask the province's server":  "this code leads to Tỉnh Cao Bằng; ask the centre's server",
		"Tỉnh đã nhận. Văn phòng của Tỉnh Điện Biên, không phải xã":    "Trung ương đã nhận. Tỉnh của Tỉnh Điện Biên, không phải tỉnh",
		"an office joins a province: vungxa province key enter":        "a province joins the centre: vungxa centre key enter",
		`there is no key in /srv/province/office, C:\office or Xã Tân`: `there is no key in /srv/province/office, C:\office or Xã Tân`,
	} {
		if got := Raise(said); got != want {
			t.Errorf("%q; want %q", got, want)
		}
	}
}
