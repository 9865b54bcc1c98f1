package questions

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/schema"
)

func office(t testing.TB) Office {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	var items []schema.ListItem
	for _, one := range [][2]string{{"Thon", "Thôn Nà Mẫu"}, {"Thon", "Thôn Đông"}, {"BoPhan", "Phòng Kinh tế"}, {"CanBo", "Lò Thị Lan"}, {"CanBo", "Vi Thị Lan"}} {
		items = append(items, schema.ListItem{List: one[0], Item: schema.Item{Code: one[1], Label: node.Text{VI: one[1], EN: one[1]}}})
	}
	list, err := procedures.All()
	if err != nil {
		t.Fatal(err)
	}
	sectors := slices.Compact(slices.Sorted(maps.Values(list.Fields())))
	now := time.Date(2026, 11, 23, 5, 0, 0, 0, time.UTC)
	return Office{Pack: pack.WithItems(items), Now: now, Sectors: sectors, Procedure: func(words string) (code, name string) {
		return map[string]string{"khai sinh": "1.001193"}[fold.Text(words)], "Khai sinh"
	}}
}

func TestRead(t *testing.T) {
	const birthsOverdue = "Hồ sơ · đang quá hạn · Thôn Nà Mẫu · thủ tục: Khai sinh · có hạn trong tháng 11/2026"
	o := office(t)
	for question, want := range map[string]string{ // readings that aren't sure begin with "?"
		"hồ sơ khai sinh quá hạn tháng này của thôn Nà Mẫu":     birthsOverdue,
		"HS KHAI SINH O BAN NA MAU TRE HAN TRONG THANG 11/2026": birthsOverdue,
		"có bao nhiêu phản ánh về rác tuần trước?":              "Phản ánh · lĩnh vực: Rác thải · nhận từ 16/11/2026 đến 22/11/2026",
		"phản ánh khẩn chưa xử lý":                              "Phản ánh · chưa xong · khẩn",
		"nhiệm vụ của tôi sắp đến hạn":                          "Nhiệm vụ · chưa xong · giao cho tôi · có hạn từ 23/11/2026 đến 26/11/2026",
		"văn bản đã xong từ 1/10 đến 15/10 của phòng kinh tế":   "Văn bản đến · bộ phận: Phòng Kinh tế · đã xong từ 01/10/2026 đến 15/10/2026",
		"hồ sơ chờ bổ sung":                                     "Hồ sơ · trạng thái: Yêu cầu bổ sung giấy tờ",
		"tỷ lệ đúng hạn của hồ sơ quý 3 theo thôn": "Hồ sơ: đúng hạn, tính cả việc đang trễ" +
			" · theo thôn · từ 01/07/2026 đến 30/09/2026",
		"thôn nào có nhiều phản ánh nhất năm nay": "Phản ánh: tiếp nhận · theo thôn · từ 01/01/2026 đến 31/12/2026",
		"nhiệm vụ của chị Lan":                    "?Nhiệm vụ · người thực hiện: Lò Thị Lan\n?Nhiệm vụ · người thực hiện: Vi Thị Lan",
		"hồ sơ của Vàng Văn Mẫu hôm qua":          "?Hồ sơ · nhận ngày 22/11/2026 · có chữ “vàng văn mẫu”",
		"tỷ lệ hài lòng của tôi":                  "?Phản ánh: tỷ lệ hài lòng · tháng này · không xét “của tôi”",
		"khai sinh quá hạn":                       "Hồ sơ · đang quá hạn · thủ tục: Khai sinh",
		"hồ sơ tháng 13":                          "?Hồ sơ · có chữ “tháng 13”",
		"hồ sơ chưa được giải quyết":              "Hồ sơ · chưa xong",
		"hồ sơ không quá hạn":                     "Hồ sơ · chưa xong · có hạn từ 23/11/2026 đến 23/11/2027",
		"hồ sơ không đúng hạn tháng trước":        "Hồ sơ: xong trễ hạn · trong tháng 10/2026",
		"phản ánh không khẩn":                     "?Phản ánh · không xét “không khẩn”",
		"có phản ánh nào khẩn không":              "Phản ánh · khẩn",
		"hồ sơ hết hạn ngày mai":                  "Hồ sơ · chưa xong · có hạn ngày 24/11/2026",
		"hồ sơ khai sinh cho trẻ":                 "?Hồ sơ · có chữ “khai sinh cho trẻ”",
		"hồ sơ của Trần Văn Tôn":                  "?Hồ sơ · có chữ “trần văn tôn”",
		"tỷ lệ hồ sơ đúng hạn 9 tháng đầu năm": "Hồ sơ: đúng hạn, tính cả việc đang trễ" +
			" · từ 01/01/2026 đến 30/09/2026",
		"số hồ sơ của xã từ tháng 9": "Hồ sơ · nhận từ 01/09/2026 đến 23/11/2026",

		"tổng lệ phí chứng thực từ tháng 9 đến tháng 10": "Chứng thực: phí đã thu · từ 01/09/2026 đến 31/10/2026",

		"Hồ sơ đất đai quá hạn": "Hồ sơ: quá hạn (kể cả đã gia hạn) · lĩnh vực: Đất đai · tháng này",

		"hộ nghèo": "", "đất đai": "", "làm sổ đỏ": "",
		"căn cước hết hạn": "", "hộ chiếu của tôi sắp hết hạn": "", "Nguyễn Thị Ái": "",
		"Lò Thị Hoa": "", "con tôi mới sinh": "", "con tôi mới sinh hôm qua": "", "khai sinh": "", "0912 000 118": "", "thôn Đông": "", "hồ sơ": "", "Trần Văn Tồn": "", "": "",
	} {
		var got []string
		for _, r := range o.Read(question) {
			got = append(got, map[bool]string{false: "?"}[r.Score >= Sure]+r.Why.VI)
		}
		if got := strings.Join(got, "\n"); got != want {
			t.Errorf("%s:\n got %s\nwant %s", question, got, want)
		}
	}
	if got := o.Read("quá hạn ở thôn Đông"); len(got) != 5 && len(got) != 4 || got[0].Score >= Sure {
		t.Errorf("without a register it should ask which: %+v", got)
	}
}

func FuzzRead(f *testing.F) {
	o := office(f)
	f.Add("tỷ lệ đúng hạn từ 31/2 đến 1/1/2099 của chị Lan 999 tháng qua")
	f.Fuzz(func(t *testing.T, question string) {
		for _, r := range o.Read(question) {
			if (r.Value.Collection == "") == (r.Value.Figure == "") || r.Value.Dated != "" && r.Value.Period == nil {
				t.Errorf("got %+v", r.Value)
			}
		}
	})
}
