package api

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
)

func TestCorrectionsAreCountedAndDoNotChangeTheSorting(t *testing.T) {
	b := newOffice(t).signIn("lan")
	sort := func() *answer {
		return b.ask("POST", "/api/v0/suggestions/petition", map[string]any{"values": map[string]string{"NoiDung": "Đèn đường đầu ngõ không sáng mấy hôm nay"}})
	}
	said := func() string {
		got := sort().is(200).json
		var values []any
		for _, f := range got["fields"].([]any) {
			values = append(values, f.(map[string]any)["value"])
		}
		return fmt.Sprint(values, got["people"])
	}
	if got := said(); got != "[electricity Kinh tế false] 0" {
		t.Errorf("at first: %s", got)
	}
	b.saved("petitions", map[string]any{"NoiDung": "Rác đổ đầy bờ suối", "LinhVuc": "waste"})
	for _, sender := range []string{"Lò Thị Mẫu", "lo thi mau", "Vi Văn Mẫu"} {
		b.saved("petitions", map[string]any{"NoiDung": "Đèn đường đầu ngõ bị hỏng, không sáng", "NguoiGui": sender, "LinhVuc": "roads", "BoPhan": "Tổ hạ tầng"})
		if got := said(); !strings.HasPrefix(got, "[electricity Kinh tế false]") {
			t.Errorf("after a correction: %s", got)
		}
	}
	if got := said(); !strings.HasSuffix(got, " 2") {
		t.Errorf("two people have reported it: %s", got)
	}
	card := b.ask("GET", "/api/v0/figures/petitions.topic_corrected", nil).is(200).json["card"].(map[string]any)
	if got := card["now"].(map[string]any)["value"]; got != 3.0 {
		t.Errorf("%v corrections are counted", got)
	}
	b.saved(ml.Switches, map[string]any{string(ml.Petition): false, string(ml.Extract): false, string(ml.Late): false})
	sort().is(409).problem(node.Conflict)
	b.ask("POST", "/api/v0/suggestions/paper", map[string]any{"text": "Họ tên: Lò Thị Mẫu"}).is(409).problem(node.Conflict)
	b.ask("POST", "/api/v0/suggestions/late", map[string]any{"records": []any{}}).is(409).problem(node.Conflict)
}

func TestAQuestionIsReadAndCounted(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for _, code := range []string{"1.001193", "1.000656"} {
		b.saved("dossiers", map[string]any{"MaTTHC": code, "ChuHoSo": "Lò Thị Mẫu"})
	}
	readings := func(words string) []receptionapi.Reading {
		var got struct{ Readings []receptionapi.Reading }
		b.ask("POST", "/api/v0/find", fieldValues{"q": words}).is(200).read(&got)
		return got.Readings
	}
	const question = "ho so khai sinh chua xong hom nay"
	if got := readings(question); len(got) != 1 || !got[0].Sure || *got[0].Total != 1 || got[0].Equal["MaTTHC"] != "1.001193" {
		t.Errorf("got %+v", got)
	}
	if got := readings("hồ sơ xin việc"); len(got) > 0 {
		t.Errorf("a request is taken for a question: %+v", got)
	}
	b.saved(ml.Switches, map[string]any{string(ml.Ask): false})
	if got := readings(question); len(got) > 0 {
		t.Errorf("switched off, it answers %+v", got)
	}
}
