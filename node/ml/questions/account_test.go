package questions

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/ml"
)

func officeOf(t testing.TB, asker string) Office {
	o := office(t)
	o.Leader = leaders()[asker]
	if o.Leader.Level == Centre {
		o.Procedure = nil
	}
	return o
}

// Each question takes one phrase from each part. An empty phrase leaves the part out.
var questionParts = map[string][][]string{
	"@commune": {
		{"hồ sơ|số hồ sơ|phản ánh|nhiệm vụ", "|quá hạn|còn tồn đọng|đã giải quyết xong",
			"|ở thôn Nà Mẫu|theo bộ phận", "|tháng trước|trong quý 3|tuần này", "|có bao nhiêu", "|cho tôi hỏi"},
		{"tỷ lệ đúng hạn|thời gian giải quyết", "|của hồ sơ", "|về hộ tịch|từng thôn", "|năm nay|tháng 9", "|em ơi"},
		{"chờ ký|hộ nghèo|thiệt hại do bão|chỉ số 766", "|của xã mình", "|hiện nay", "|cho xem"},
	},
	"@province": {
		{"hồ sơ|đơn thư", "quá hạn|đã tiếp nhận", "|xã nào|của Bảo Lạc", "|tháng trước|năm nay", "|xin cho biết"},
		{"xã nào", "mất liên lạc|chưa nộp báo cáo|đứng đầu|có người chết do bão", "|hiện nay", "|đồng chí cho biết"},
	},
	"@centre": {{"tỷ lệ trực tuyến|hồ sơ quá hạn", "|tỉnh nào|của Cao Bằng", "|quý trước", "|vui lòng cho xem"}},
}

// Each qualifier narrows any of those questions. Most consist of words that the parser knows.
var qualifiers = []string{
	"do sở giao", "bị mất", "của cán bộ xã khác", "trong tháng 3", "qua bưu điện", "của hộ kinh doanh", "của chị Lan",
	"trên 30 triệu", "trừ đất đai", "không phải đất đai", "của người già neo đơn", "ở vùng đặc biệt khó khăn",
	"bị trả lại", "trước hạn", "mỗi tuần", "bị từ chối", "phải gia hạn", "về rác", "do nhập trùng", "cùng kỳ năm ngoái",
}

// meaningOf describes a sure reading, and is empty for any other.
func meaningOf(all []ml.Suggestion[Reading]) string {
	if !isSure(all) {
		return ""
	}
	r := all[0].Value
	period := r.Period
	r.Period = nil
	return fmt.Sprintf("%s %v %+v", all[0].Why.EN, period, r)
}

func TestReorderingKeepsAReadingAndAQualifierDoesNot(t *testing.T) {
	seed := *questionsSeed
	if seed == 0 {
		seed = uint64(time.Now().UnixNano())
	}
	t.Logf("-questions.seed=%d", seed)
	for asker, kinds := range questionParts {
		o, random := officeOf(t, asker), rand.New(rand.NewPCG(seed, 0))
		for i := range *questionsCount {
			var phrases []string
			for _, part := range kinds[i%len(kinds)] {
				choices := strings.Split(part, "|")
				phrases = append(phrases, choices[random.IntN(len(choices))])
			}
			question := strings.Join(phrases, " ")
			want := meaningOf(o.Read(question))
			if want == "" {
				t.Errorf("%s %q has no sure reading: %s", asker, question, explanations(o.Read(question)))
				continue
			}
			random.Shuffle(len(phrases), func(a, b int) { phrases[a], phrases[b] = phrases[b], phrases[a] })
			if got := o.Read(strings.Join(phrases, " ")); meaningOf(got) != want {
				t.Errorf("%s %q is read as %s, unlike %q", asker, phrases, explanations(got), question)
			}
			phrases = slices.Insert(phrases, random.IntN(len(phrases)+1), qualifiers[random.IntN(len(qualifiers))])
			if got := o.Read(strings.Join(phrases, " ")); meaningOf(got) == want {
				t.Errorf("%s %q is still read as %s", asker, phrases, explanations(got))
			}
		}
	}
}

func TestKnownWordsThatAReadingDoesNotUseAreNamed(t *testing.T) {
	o := officeOf(t, "@commune")
	for question, want := range map[string]string{
		"Văn bản nào của tỉnh chưa trả lời":      "tỉnh",
		"Việc sở giao còn việc nào chưa xong?":   "sở",
		"Bao nhiêu hồ sơ bị mất":                 "bị mất",
		"Hồ sơ đất đai nào đang chờ tôi duyệt":   "đất đai",
		"Năm ngoái có bao nhiêu hộ nghèo":        "năm ngoái",
		"Tỷ lệ hồ sơ đã giải quyết":              "tỷ lệ",
		"Hồ sơ quá hạn theo thôn, theo bộ phận":  "theo bộ phận",
		"Cán bộ nào bị dân phản ánh nhiều nhất?": "cán bộ nào",
	} {
		got := o.Read(question)[0]
		if got.Score >= Sure || !got.Value.Partial || !slices.Equal(got.Value.Unused, []string{want}) ||
			!strings.Contains(got.Why.VI, "không xét “"+want+"”") {
			t.Errorf("%s: got %+v; want %q unused", question, got, want)
		}
	}
}

func TestTypedAccentsCount(t *testing.T) {
	o := officeOf(t, "@commune")
	for question, want := range map[string]string{
		"Số hồ sơ tháng trước":    "dossiers.received 10-01..10-31",
		"so ho so thang truoc":    "dossiers.received 10-01..10-31",
		"Số hồ sơ so tháng trước": "dossiers.received 11-01..11-30",
		"hồ sơ ở thôn Đông":       "dossiers.received hamlet=Thôn Đông",
		"hồ sơ ở thôn Đồng":       "unsure",
		"hồ sơ qua han":           "dossiers.overdue",
		"hồ sơ qua Hàn":           "unsure",
		"hồ sơ đến hạn tuần tôi":  "unsure",
		"tỉ lệ số hoá":            "dossiers.scanned_share",
	} {
		if got := labelOf(o.Leader, o.Read(question)); got != want {
			t.Errorf("%s: got %s; want %s", question, got, want)
		}
	}
}

func TestAQuestionWithoutAPeriodTakesTheUsualOne(t *testing.T) {
	o := officeOf(t, "@commune")
	o.Usual = tally.Range{From: o.today() - 29, To: o.today()}
	for _, question := range []string{"tỷ lệ đúng hạn", "tình hình chung", "có bao nhiêu hồ sơ khai sinh"} {
		if got := explanations(o.Read(question)); !strings.HasSuffix(got, "từ 25/10/2026 đến 23/11/2026") {
			t.Errorf("%s: got %s", question, got)
		}
	}
}
