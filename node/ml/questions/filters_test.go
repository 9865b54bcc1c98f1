package questions

import (
	"maps"
	"slices"
	"testing"
)

type choices = map[string]string

func TestFiltersChangeAReading(t *testing.T) {
	const october = "2026-10-01..2026-10-31"
	for _, c := range []struct {
		asker, question string
		chosen          choices
		want            string
	}{
		{"@commune", "hồ sơ quá hạn", choices{"figure": "late", "period": october}, "dossiers.late 10-01..10-31"},
		{"@commune", "hồ sơ tháng 3", choices{"period": ""}, "dossiers.received"},
		{"@commune", "hồ sơ đất đai", choices{"key": "Hộ tịch"}, "dossiers.received sector=Hộ tịch"},
		{"@commune", "hồ sơ đất đai", choices{"by": "hamlet", "key": "Hộ tịch"}, "dossiers.received hamlet"},
		{"@commune", "hồ sơ đất đai quá hạn", choices{"register": "petitions"}, "petitions.overdue"},
		{"@commune", "phản ánh về rác", choices{"key": "irrigation"}, "petitions.received kind=irrigation"},
		{"@commune", "tỷ lệ trực tuyến", choices{"register": "tasks"}, "tasks.received"},
		{"@commune", "tình hình tháng 10", choices{"page": "reports"}, "page reports"},
		{"@commune", "hồ sơ tàu ngầm quá hạn", choices{"figure": "open"}, "unsure"},
		{"@province", "hồ sơ", choices{"commune": "99999", "by": "hamlet"}, "dossiers.received hamlet in Xã Tân Lập"},
		{"@province", "hồ sơ của Tân Lập theo thôn", choices{"commune": ""}, "dossiers.received"},
		{"@province", "xã nào mất liên lạc", choices{"commune": "99999"}, "page silent in Xã Tân Lập"},
		{"@party", "hồ sơ", choices{"by": "officer", "key": "Lò Thị Lan"}, "dossiers.received"},
		{"@party", "tình hình", choices{"page": "households"}, "page overview"},
		{"@centre", "hồ sơ", choices{"by": "sector", "period": "nonsense"}, "dossiers.received"},
	} {
		o := officeOf(t, c.asker)
		all := o.Read(c.question)
		all[0], _ = o.Refine(all[0], c.chosen)
		if got := labelOf(o.Leader, all); got != c.want {
			t.Errorf("%s with %v: got %s; want %s", c.question, c.chosen, got, c.want)
		}
	}
}

func TestFiltersChangeAList(t *testing.T) {
	o := officeOf(t, "@commune")
	first := o.Read("phản ánh khẩn về rác của tôi chưa xử lý")[0]
	got, _ := o.Refine(first, choices{
		"Khan": "", "LinhVuc": "land", "mine": "", "state": "overdue", "period": "2026-10-01..2026-10-31",
	})
	if r := got.Value; !maps.Equal(r.Equal, map[string]any{"LinhVuc": "land"}) || r.Mine || r.Open || !r.Overdue ||
		r.Dated != "NgayTiepNhan" || got.Why.VI != "Phản ánh · đang quá hạn · Đất đai · trong tháng 10/2026" {
		t.Errorf("got %+v", got)
	}
	if len(first.Value.Equal) != 2 {
		t.Errorf("the first reading has become %+v", first)
	}
}

func TestEveryOptionCanBeChosenAndNoChoiceChangesNothing(t *testing.T) {
	for asker := range leaders() {
		o := officeOf(t, asker)
		for _, question := range []string{
			"hồ sơ quá hạn", "việc chưa xong tháng 11", "hồ sơ khai sinh", "phản ánh theo loại", "điểm 766 tháng 3",
			"tỷ lệ thanh toán trực tuyến", "phí chứng thực", "chất lượng dữ liệu theo thôn", "ngân sách",
			"bao nhiêu đăng ký khai sinh",
		} {
			first := o.Read(question)[0]
			same, filters := o.Refine(first, nil)
			if same.Why != first.Why || (len(filters) == 0) != (first.Value.Refusal != "") {
				t.Errorf("%s %s: got %+v with %d filters", asker, question, same, len(filters))
			}
			for _, f := range filters {
				for _, option := range f.Options {
					got, after := o.Refine(first, choices{f.Name: option.Value})
					taken := slices.ContainsFunc(after, func(g ReadingFilter) bool {
						return g.Name == f.Name && g.Value == option.Value
					})
					_, exists := o.Pack.Figure(got.Value.Figure)
					if !taken || option.Label.VI == "" || option.Label.VI == "1.001193" ||
						got.Value.Figure != "" && !exists ||
						asker == "@party" && got.Value.By == "officer" {
						t.Errorf("%s %s with %s=%v: got %+v", asker, question, f.Name, option, got)
					}
				}
			}
		}
	}
}
