package form

import "testing"

func TestMergedOfficesAreOneCommuneInTheTotal(t *testing.T) {
	for _, c := range []struct{ name, sketch, first, second, want string }{
		{
			"cell by cell", "UBND XÃ ......\n!Việc|Số|Tỷ lệ\n|Lúa||\n|Ngô||",
			"B3=10;Đang thống kê|C3=50", "B3=5;3|C3=70", "A1=TOÀN TỈNH (1/1 XÃ, PHƯỜNG)|B3=15;≥ 3|C3=xem từng xã",
		},
		{
			"one row, whose rate follows from the sums", "!Đơn vị|Nhận|Xong|Tỷ lệ\n|UBND xã ......|||=C2/B2{0%}",
			"B2=1|C2=1", "B2=3|C2=1", "A2=Xã Mới|B2=4|D2=50%25",
		},
		{"yes and no", "!Việc|Xong (có/không)\n|Loa|\n|Chợ|", "B2=Có;Có", "B2=Có;Không",
			"B2=Có: 1/1;Có: 0/1%3B Có / Không: 1"},
		{"hamlets", byHamlet, "B2=A;B|C2=10;20", "B2=A|C2=40", "B2=Xã Mới|C2=70"},
		{
			"lists", "!TT|Công trình|Số tiền\n|1||\n|Tổng cộng|<|",
			"B2=Cầu|B2+1=Kè|C2=5|C2+1=6", "B2=Đập|C2=7", "B2+1=Xã Mới: Kè;Xã Mới: Đập|C3=18",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := must(Read(drawn(c.sketch), nil))
			merged := f.Merge("Xã Mới", []Part{
				{Commune: "Xã 1", At: day, Values: must(Decode(c.first))},
				{Commune: "Xã 2", At: day, Values: must(Decode(c.second))},
			})
			shows(t, must(f.Total(day, []Part{merged}, nil)), c.want)
		})
	}
}

func TestThePartysAndTheFrontsOfficesFindTheirCommunesRow(t *testing.T) {
	for _, office := range []string{"Xã Bảo Lâm", "Đảng ủy xã Bảo Lâm", "MTTQ xã Bảo Lâm"} {
		for row, want := range map[string]bool{"Xã Bảo Lâm": true, "Đảng uỷ xã Bảo Lâm": true, "Xã Bảo Lạc": false} {
			if got := (&Input{Commune: row}).Concerns(office); got != want || !communeName.MatchString(row) {
				t.Errorf("the row %q concerns %q: %t, want %t", row, office, got, want)
			}
		}
	}
}
