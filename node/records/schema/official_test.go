package schema

import "testing"

func TestOfficialCode(t *testing.T) {
	for number, want := range map[string]string{
		"H15.50.05.13-261008-0975": "H15.50.05.13-261008-0975", "thu/H53.183-261008-0001": "H53.183-261008-0001",
		"G09.20-20260609-0092637": "G09.20-20260609-0092637", "000.00.12.H18-250910-0001": "000.00.12.H18-250910-0001",
		"BL-261223-1007": "", "TẠM-2B7AXUOQ": "", "12/2026": "", "": "",
	} {
		if got := OfficialCode(number); got != want {
			t.Errorf("%q has the code %q; want %q", number, got, want)
		}
	}
}

func TestTypedOfficialCode(t *testing.T) {
	for typed, want := range map[string]string{
		" h01.23-261223-0001\r\n":       "H01.23-261223-0001",
		"H01.23 – 261223 –\n0001":       "H01.23-261223-0001",
		"\ufeffG09.20-20260609-0092637": "G09.20-20260609-0092637",
		"H01.23-261323-0001":            "", // no such month
		"thu/H53.183-261008-0001":       "",
		"BL-261223-1007":                "",
		"H01.23-261223":                 "",
	} {
		if got := TypedOfficialCode(typed); got != want {
			t.Errorf("%q is read as %q; want %q", typed, got, want)
		}
	}
}
