package auditlog

import "testing"

func TestSignInCodeNamesItsOfficer(t *testing.T) {
	names := map[string]string{"dia-chinh": "Hồ Thị Linh", "hoa": "Lý Thị Hoa", "hoa2": "Lý Thị Hoa"}
	for about, want := range map[string]string{
		"dia-chinh":      "Hồ Thị Linh",
		"dia-chinh, hoa": "Hồ Thị Linh, hoa",
		"hoa2, Máy 2":    "Lý Thị Hoa (hoa2), Máy 2",
		"la, Máy 2":      "la, Máy 2",
	} {
		if got := withOfficerName(about, names); got != want {
			t.Errorf("the subject %q is shown as %q, want %q", about, got, want)
		}
	}
}
