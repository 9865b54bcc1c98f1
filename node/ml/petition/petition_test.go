package petition

import (
	"slices"
	"strings"
	"testing"
)

func shipped(t *testing.T) *Model {
	m, err := Shipped()
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestSuggest(t *testing.T) {
	for _, c := range []struct {
		text, topic, unit, because string
		urgent                     bool
	}{
		{"Đường vào bản nhiều ổ gà, đề nghị sửa.", "roads", "Kinh tế", "ổ gà", false},
		{"den duong o nga ba khong sang ca thang nay", "electricity", "Kinh tế", "den duong", false},
		{"Có người đang cầm dao đánh nhau ở chợ, công an đến ngay!", "security", "Công an xã", "“", true},
	} {
		s := shipped(t).Suggest(c.text)
		if s.Topic.Value != c.topic || s.Unit.Value != c.unit || s.Urgent.Value != c.urgent || !strings.Contains(s.Topic.Why.VI, c.because) {
			t.Errorf("%s: got %+v", c.text, s)
		}
	}
	for _, text := range []string{"Sạt lở đất vùi nhà dân", "Cầu treo sắp sập, trẻ em đi học rất nguy hiểm"} {
		if s := shipped(t).Suggest(text); !s.Urgent.Value {
			t.Errorf("%s: got %+v", text, s.Urgent)
		}
	}
	if s := shipped(t).Suggest(""); s.Topic.Score > 0.5 || s.Urgent.Value {
		t.Errorf("it is sure of nothing: %+v", s)
	}
}

func TestAnOfficesPetitionsDoNotChangeTheSuggestion(t *testing.T) {
	const formula = "Kính gửi ủy ban, cử tri trân trọng đề nghị các cấp quan tâm xem xét giải quyết việc "
	text := formula + "đường nhiều ổ gà"
	earlier := Case{Text: formula + "mất điện", Topic: "electricity", Unit: "Điện lực", Urgent: new(true)}
	got, same := shipped(t).SuggestIn(Office{Cases: []Case{earlier, earlier, earlier}}, Case{Text: text})
	if got != shipped(t).Suggest(text) || got.Topic.Value != "roads" || len(same) > 0 {
		t.Errorf("got %+v and the earlier reports %v; want roads and none", got, same)
	}
}

func TestRuralPetitionsHaveTopics(t *testing.T) {
	for text, want := range map[string]string{
		"Phai đầu nguồn vỡ rồi, ruộng cả bản không có nước cấy":      "irrigation",
		"Bể nước sinh hoạt của bản đã cạn":                           "water",
		"Hai nhà tranh chấp mảnh nương, mong xã lên đo lại":          "land",
		"Nhà bên xây ba tầng không phép":                             "building",
		"Mẹ tôi 82 tuổi, ba tháng chưa được nhận trợ cấp":            "benefits",
		"Trạm y tế hết thuốc":                                        "health_education",
		"Trâu trong xóm bị lở mồm long móng, chưa thấy thú y đến":    "farming",
		"de nghi kien co hoa kenh muong de co nuoc tuoi cho vu xuan": "irrigation",
	} {
		if got := shipped(t).Suggest(text).Topic.Value; got != want {
			t.Errorf("%s: got %s; want %s", text, got, want)
		}
	}
}

func TestTheSameMatterIsFound(t *testing.T) {
	office := Office{Cases: []Case{
		{Text: "Cầu treo qua suối bị gãy ván, đi lại nguy hiểm", Hamlet: "Thôn Khuổi Mẫu"},
		{Text: "Cầu treo qua suối bị gãy ván, đi lại nguy hiểm", Hamlet: "Đoài"},
		{Text: "Thiếu biển báo ở thôn Khuổi Mẫu", Hamlet: "Thôn Khuổi Mẫu"},
		{Text: "van cau treo gay het roi, de nghi xa sua", Hamlet: "Thôn Khuổi Mẫu"},
		{Text: "Rác vứt đầy chân cầu treo", Hamlet: "Thôn Khuổi Mẫu", Topic: "waste"},
	}}
	if _, same := shipped(t).SuggestIn(office, Case{Text: "Mấy tấm ván cầu treo bị gãy, học sinh thôn Khuổi Mẫu không qua được", Hamlet: "Thôn Khuổi Mẫu"}); !slices.Equal(same, []int{0, 3}) {
		t.Errorf("got %v", same)
	}
}

func TestASuggestionQuotesNoPiecesOfWords(t *testing.T) {
	s := shipped(t).Suggest("Đường vào bản nhiều ổ gà, đề nghị xã cho sửa.")
	if got, want := s.Topic.Why.VI, "vì có “ổ gà”"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	s = shipped(t).Suggest("Giếng làng khô. Lần đầu tiên trong đời tôi thấy đáy giếng.")
	if got := s.Topic.Why.VI + s.Unit.Why.VI; got != "" {
		t.Errorf("got %q, want no reason", got)
	}
}
