package form

import (
	"os"
	"testing"
)

func firstInputOf(name string) *Input {
	return must(Read(must(os.ReadFile("testdata/"+name+".xlsx")), nil)).Inputs(nil)[0]
}

func TestATypedNumberIsReadByWhatItsCellHolds(t *testing.T) {
	const asked = "?"
	people, billions := firstInputOf("form-people-with-a-comma"), firstInputOf("form-billions-must-be-whole")
	unknown := must(Read(drawn("!Việc|Kết quả\n|Lúa|"), nil)).Inputs(nil)[0]
	millions := must(Read(drawn("ĐVT: triệu đồng\n!Việc|Kết quả\n|Lúa|"), nil)).Inputs(nil)[0]
	for in, cases := range map[*Input]map[string]string{
		people: {"4,250": "4250", "4,251": "4251", "4.250": "4250", "1,234,567": "1234567", "4,250 người": "4250",
			"4,250 hộ": asked},
		billions: {"0,4": "0,4", "0.4 tỷ": "0,4", "1,125": "1,125", "1,250": asked, "2.125": asked, "400 triệu": asked},
		unknown:  {"4.250": "4250", "4,250": asked, "1,234.5": "1234,5"},
		millions: {"0,4": "0,4", "4,250": asked, "2.125": asked},
	} {
		for typed, want := range cases {
			got, fault := in.Clean(typed)
			if (fault != nil) != (want == asked) || fault == nil && got != want {
				t.Errorf("%s: %q became %q, %v", in.Name(), typed, got, fault)
			}
			if again, still := in.Clean(in.AsTyped(got)); again != got || (still == nil) != (fault == nil) {
				t.Errorf("%s: the draft's %q became %q, %v", in.Name(), got, again, still)
			}
		}
	}
	if billions.Type != TypeAmount {
		t.Errorf("billions are proposed as %s", billions.Type)
	}
}

func TestStoredFractionsKeepTheirMeaningAmongPeople(t *testing.T) {
	people := firstInputOf("form-people-with-a-comma")
	for stored, want := range map[string]float64{"4,25": 4.25, "1,125": 1.125, "-1,125": -1.125, "1125": 1125} {
		shown, fault := people.Clean(people.AsTyped(stored))
		if n, _ := ParseNumber(stored); n != want || shown != stored || fault != nil {
			t.Errorf("%q is read as %v, and shown as %q, %v", stored, n, shown, fault)
		}
	}
}
