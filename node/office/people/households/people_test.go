package households

import "testing"

func TestOnlyRealNumbersOfOneLengthDiffer(t *testing.T) {
	for other, want := range map[string]bool{
		"004052000002": true, "004 052 000 001": false, "080123456": false, "111111111111": false, "": false,
	} {
		if NumbersDiffer("004052000001", other) != want || NumbersDiffer(other, "004052000001") != want {
			t.Errorf("%q differs: %v; want %v", other, !want, want)
		}
	}
}

func TestFillersAreDroppedAndOtherNumbersStayAsWritten(t *testing.T) {
	for typed, want := range map[string]string{
		"111 111 111": "", "000000000000": "", "0": "", "không có": "", "-": "",
		"004 052 000 001": "004 052 000 001", "B1111111": "B1111111",
	} {
		if got := WithoutFiller(typed); got != want {
			t.Errorf("%q counts as %q; want %q", typed, got, want)
		}
	}
}
