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

func TestAStatedUnitBeatsAWordInAName(t *testing.T) {
	const row = "!Việc|ĐVT|Kết quả\n|"
	for _, c := range []struct{ sketch, typed, want string }{
		{row + "Kênh mương nội đồng|km|", "2,125", "2,125"},
		{row + "Kênh mương nội đồng|km|", "2 km", "2"},
		{"!Việc|Đường nội đồng (km)\n|Làm mới|", "2,125 km", "2,125"},
		{"!Việc|ĐVT|Nội đồng\n|Kênh|km|", "2,125 km", "2,125"},
		{"!Việc|Diện tích cánh đồng\n|Lúa|", "2,125", "2,125"},
		{"ĐVT: triệu đồng\n!Việc|Kết quả\n|Kênh nội đồng|", "2,125", "2,125"},
		{row + "Gà, vịt, ngan|con|", "1,255 con", "1255"},
		{"!Việc|Gà, vịt, ngan (con)\n|Tiêm|", "1,255 con", "1255"},
		{row + "Được vay vốn|hộ|", "1,255", "1255"},
		{"!Việc|Kết quả|Đơn vị\n|Trâu||Con", "4,250", "4250"},
		{"!Việc|Số người|<\n!^|Nam|Nữ\n|Khám||", "4,255", "4255"},
		{"!Việc|ĐVT|Kinh phí\n|Được vay|hộ|", "1,255", "1,255"},
		{"!Việc|ĐVT|Thành tiền (nghìn)\n|Gà|con|", "1,255 nghìn", "1,255"},
		{"!Việc|ĐVT|Thành tiền tr.đ\n|Gà|con|", "1,255 triệu", "1,255"},
		{"!Việc|ĐVT|Thành tiền VNĐ\n|Kênh|km|", "1,255 đồng", "1255"},
	} {
		got, fault := must(Read(drawn(c.sketch), nil)).Inputs(nil)[0].Clean(c.typed)
		if got != c.want || fault != nil {
			t.Errorf("%q: %q became %q, %v", c.sketch, c.typed, got, fault)
		}
	}
}

func TestALargeUnitDoesNotLetATelephoneNumberThrough(t *testing.T) {
	for sketch, want := range map[string]bool{
		"Đơn vị tính: triệu đồng\n!Việc|Thực hiện\n|Thu|": true,
		"Đơn vị tính: ha\n!Việc|Thực hiện\n|Lúa|":         true,
		"!Việc|Thực hiện (tr.đ)\n|Thu|":                   true,
		"!Việc|Thực hiện (đồng)\n|Thu|":                   false,
	} {
		if got := asProposed(drawn(sketch)).Inputs(nil)[0].isLong("900000001"); got != want {
			t.Errorf("%q: got %v", sketch, got)
		}
	}
}
