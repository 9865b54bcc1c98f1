package reports

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnUnusualNumberIsQuestionedInTheDraftAndMarkedAtTheProvince(t *testing.T) {
	w, codes := testkit.NewWorld(t), []string{"1", "2", "3", "4", "5"}
	pack := func() *schema.Pack { return testkit.Pack(t) }
	server := w.Province(codes...)
	province := &Desk{Engine: server, Pack: pack, Now: w.Now, SaveIn: server.SaveIn}
	var scopes []crdt.Scope
	var offices []*testkit.Node
	for _, code := range codes {
		scopes, offices = append(scopes, downlink.ScopeOf(code)), append(offices, w.Box(code))
	}
	request := func(month, rows string) string {
		return testkit.Must(province.Request(t.Context(), "lan", Order{
			Template: testkit.Must(stock.Bytes("BÁO CÁO ĐÀN GIA SÚC\n!Loại|Số con\n" + rows)), Title: "Đàn gia súc",
			From: month + "-01", To: month + "-30", Due: w.Now().AddDate(0, 0, 9), Communes: scopes,
		}))
	}
	questions := func(page *ReportPage) (all []string) {
		for _, f := range page.Findings {
			all = append(all, fmt.Sprintf("%s %s: %.32s", f.Ref, f.Name, f.Says.EN))
		}
		return all
	}
	answer := func(office *testkit.Node, id, cells string) []string {
		w.Sync(server, office)
		desk := &Desk{Engine: office, Pack: pack, Now: w.Now}
		testkit.Check(t, desk.Type(t.Context(), id, testkit.Must(form.Decode(cells))))
		draft := testkit.Must(desk.Open(t.Context(), id, "", 0))
		testkit.Check(t, desk.Send(t.Context(), "thu", id, draft.Version, false))
		w.Sync(server, office)
		return questions(draft)
	}
	answer(offices[0], request("2026-10", "|Trâu|\n|Bò|"), "B3=40;900")

	id := request("2026-11", "|Bò|\n|Trâu|") // The rows have changed places.
	testkit.Equal(t, "in the draft", answer(offices[0], id, "B3=910;400"),
		[]string{"B4 Trâu, Số con: 400 is far from the last period'"})
	for i, cells := range []string{"B3=800;300", "B3=700;0", "B3=1000;350", "B3=85000;500"} {
		testkit.Equal(t, "questions without a past", len(answer(offices[1+i], id, cells)), 0)
	}
	testkit.Equal(t, "at the province", questions(testkit.Must(province.Open(t.Context(), id, "", 0))), []string{
		"B4 1, Trâu, Số con: 400 is far from the last period'", "B3 5, Bò, Số con: 85000 is far from the other comm",
	})
}
