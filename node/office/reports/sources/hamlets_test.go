package sources

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/packs"
)

func TestMergedHamletsAreOneRow(t *testing.T) {
	pack := *must(packs.Commune())
	merger := succession.Change{Merged: []string{"Nà Một", "Pác Hai"}, Into: "Bản Ba", Name: "Đoàn Kết"}
	pack.Successors.Hamlets = succession.On("", []succession.Change{merger}, func(code string) string { return code })
	records := office{"hamlets": {
		{"Ten": "Nà Một", "SoHo": int64(50)}, {"Ten": "Pác Hai"}, {"Ten": "Bản Ba", "SoHo": int64(20)},
	}}
	template := must(form.Read(must(stock.Bytes("!Thôn, bản|Tổng số hộ|Tổng số hộ nghèo\n|||")), nil))
	first, got := time.Date(2026, 11, 1, 0, 0, 0, 0, pack.Zone()), form.Values{}
	month := Period{first, first.AddDate(0, 1, 0)}
	for r, found := range must(must(Understand(template, &pack)).Count(records, month, "Xã Thử", nil)) {
		got[r] = found.Value
	}
	if want := "A2=Đoàn Kết|B2=70"; got.Encode() != want {
		t.Errorf("got %s, want %s", got.Encode(), want)
	}
}

func TestAReportCountsNoRecordsThatTheProgramKeepsForItself(t *testing.T) {
	registers, _, err := loadRegisters(must(packs.Commune()))
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range registers {
		if r.collection.KeptBy == "hamletquestions" {
			t.Errorf("%s is offered, though it has an answer beside its corrections", r.ID)
		}
	}
}
