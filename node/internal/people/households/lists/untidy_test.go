package lists

import (
	"fmt"
	"os"
	"testing"

	"github.com/vungxa/vungxa/node/internal/people/households"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/internal/testkit/listcases"
)

func TestUntidyLists(t *testing.T) {
	o := newOffice(t)
	for kind, im := range map[households.CopyKind]listcases.Importer{
		households.ResidentList: {
			Headings: "Họ và tên|Ngày sinh|Quan hệ với chủ hộ|Thôn|Số sào", Number: 5,
			Between: func(int) string { return "22/03/1948|Chủ hộ|Thôn Đông" },
		},
		households.PaymentList: {
			Headings: "Họ và tên|Ngày sinh|Loại trợ cấp|Số tiền", Number: 500_000,
			Between: func(int) string { return "22/03/1948|Trợ cấp hưu trí xã hội" },
		},
	} {
		im.Read = func(t *testing.T, file []byte) (names []string, said string, err error) {
			preview, err := o.Preview(t.Context(), ListUpload{Content: file, Choices: ListChoices{Kind: kind}})
			for _, line := range preview.Lines {
				if line.Outcome == outcomeNew {
					names = append(names, line.Name)
				}
			}
			return names, fmt.Sprint(preview.Notes, preview.Account), err
		}
		t.Run(string(kind), func(t *testing.T) { listcases.Run(t, im) })
	}
}

func testFile(name string) ListUpload {
	content := testkit.Must(os.ReadFile("testdata/" + name + ".xlsx"))
	return ListUpload{Content: content, Source: "Công an xã", Choices: ListChoices{Date: "2026-12-01"}}
}

func TestNobodyWhoHasDiedOrLeftIsTakenAsLivingHere(t *testing.T) {
	for name, outcome := range map[string]string{
		"sheet-of-the-dead": "died", "left-in-its-own-column": "held", "born-in-1900": "refused",
	} {
		o := newOffice(t, "Thôn Hạ")
		o.expect(o.take(testFile(name)), "new Lò Văn Thử", "new Lường Thị Mẫu", "new Lò Văn Ví", outcome+" Ma Văn Cụ")
		for _, r := range o.residents() {
			testkit.Equal(t, name+": "+r.Name+" lives here", r.Status == households.Present, r.Name != "Ma Văn Cụ")
		}
	}
}

func TestADoubtfulRowChangesNothingUntilAnOfficerTakesIt(t *testing.T) {
	const heading = "Họ và tên|Ngày sinh|Quan hệ với chủ hộ|Thôn|Ngày chuyển đi\nLò Văn Thử|22/03/1948|Chủ hộ|Thôn Đông|\n"
	o := newOffice(t)
	o.take(list("2026-11-01", heading+"Lò Văn Ví|21/07/1980|Con|Thôn Đông|"))
	later := list("2026-12-01", heading+"Lò Văn Ví|21/07/1980|Con|Thôn Đông|23/11/2026\nLò Văn Út|1990|Con|Thôn Đông|x")
	preview := o.look(later)
	o.expect(preview, "held Lò Văn Ví", "held Lò Văn Út")
	later.Choices.Take = []string{preview.Lines[1].Take}
	o.expect(o.take(later), "held Lò Văn Ví", "held Lò Văn Út", "new Lò Văn Út")
}

func TestASectionSpeaksForItsRowsAndEndsWithTheNext(t *testing.T) {
	o := newOffice(t)
	o.expect(o.take(list("2026-12-01", `STT|Họ và tên|Ngày sinh|Quan hệ với chủ hộ
A|Thôn Đông||
I|Đã chết||
1|Lò Văn Cụ|1930|Chủ hộ
II|Đã chuyển đi||
2|Lò Văn Xa|1960|Chủ hộ
B|Thôn Nà Ca||
3|Lò Văn Thử|1948|Chủ hộ`)), "died Lò Văn Cụ", "refused Lò Văn Xa", "new Lò Văn Thử")
	testkit.Equal(t, "his hamlet", o.resident("Lò Văn Cụ").Hamlet, "Thôn Đông")
}

func TestHouseholdsAreFoundByRelationsWhereSerialsStopOrTheHeadingIsShort(t *testing.T) {
	o := newOffice(t, "Thôn Hạ")
	testkit.Equal(t, "households", o.look(testFile("serials-stop-early")).Counts.Households, 3)
	o.take(testFile("relation-as-mqh"))
	testkit.Equal(t, "her relation", o.resident("Lường Thị Mẫu").Relation, "Vợ")
}

func TestAPaymentListsUnitIsApplied(t *testing.T) {
	o := newOffice(t)
	o.take(list("2026-12-01", `Họ và tên|Năm sinh|Loại trợ cấp|Số tiền (nghìn đồng)
Lò Văn Một|1940|Trợ cấp hưu trí xã hội|500
Lò Văn Hai|1941|Trợ cấp hưu trí xã hội|1.250
Lò Văn Ba|1942|Trợ cấp hưu trí xã hội|750.000`))
	amounts := map[string]int64{}
	for _, p := range o.payments() {
		amounts[p.Name] = p.Amount
	}
	testkit.Equal(t, "amounts", amounts, "map[Lò Văn Ba:750000 Lò Văn Hai:1250000 Lò Văn Một:500000]")
}
