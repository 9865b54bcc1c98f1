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
