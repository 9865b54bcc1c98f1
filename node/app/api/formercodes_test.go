package api

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
)

func TestAskingForAProcedureFindsDossiersUnderItsFormerCode(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for _, code := range []string{"1.001776", "1.116909", "1.001193"} {
		b.saved("dossiers", map[string]any{"MaTTHC": code, "ChuHoSo": "Người Mẫu"})
	}
	var bar struct{ Readings []receptionapi.Reading }
	b.ask("POST", "/api/v0/find", fieldValues{"q": "hồ sơ trợ cấp xã hội chưa xong"}).is(200).read(&bar)
	if len(bar.Readings) == 0 || bar.Readings[0].Equal["MaTTHC"] != "1.116909" || *bar.Readings[0].Total != 2 {
		t.Errorf("the question is read as %+v; want both dossiers of the allowance", bar.Readings)
	}
	for code, want := range map[string]float64{"1.116909": 2, "1.001776": 1} {
		query := fieldValues{"filters": []fieldValues{{"field": "MaTTHC", "op": "eq", "value": code}}}
		if got := b.ask("POST", "/api/v0/collections/dossiers/search", query).is(200).json["total"]; got != want {
			t.Errorf("the list of %s has %v dossiers; want %v", code, got, want)
		}
	}
}
