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

func TestOneCorrectionTeaches(t *testing.T) {
	office := Office{Cases: []Case{{Text: "Chó thả rông không rọ mõm đuổi cắn người đi đường", Topic: "animals", Unit: "Thú y", Corrected: true}}}
	s, _ := shipped(t).SuggestIn(office, Case{Text: "Xóm tôi nhiều chó thả rông, hôm qua đuổi cắn một cháu"})
	if s.Topic.Value != "animals" || s.Unit.Value != "Thú y" || !strings.Contains(s.Topic.Why.EN, "the office") {
		t.Errorf("a similar petition: got %+v", s)
	}
	if s, _ = shipped(t).SuggestIn(office, Case{Text: "Đường đi vào xóm nhiều ổ gà"}); s.Topic.Value != "roads" || s.Unit.Value != "Kinh tế" {
		t.Errorf("another matter: got %+v", s)
	}
	office = Office{Cases: []Case{{Text: "Xe rác không tới lấy", Topic: "waste", Unit: "Tổ môi trường", Corrected: true}}}
	if s, _ = shipped(t).SuggestIn(office, Case{Text: "Ai đổ xà bần thành đống bên bờ ruộng"}); s.Unit.Value != "Tổ môi trường" {
		t.Errorf("the same topic in other words: got %+v", s)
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
