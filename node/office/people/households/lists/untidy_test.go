package lists

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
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
		var chosen listrows.Choices
		im.Choose = func(c listrows.Choices) { chosen = c }
		im.Read = func(t *testing.T, file []byte) (names []string, said string, err error) {
			choices := ListChoices{Kind: kind, Sheets: chosen}
			preview, err := o.Preview(t.Context(), ListUpload{Content: file, Choices: choices})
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
		"sheet-of-the-dead": "died", "left-in-its-own-column": "doubtful", "born-in-1900": "refused",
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
	o.expect(preview, "doubtful Lò Văn Ví", "doubtful Lò Văn Út")
	later.Choices.Take = []string{preview.Lines[1].Take}
	o.expect(o.take(later), "doubtful Lò Văn Ví", "doubtful Lò Văn Út", "new Lò Văn Út")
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
	preview := o.take(list("2026-12-01", `Họ và tên|Năm sinh|Loại trợ cấp|Số tiền (nghìn đồng)
Lò Văn Một|1940|Trợ cấp hưu trí xã hội|500
Lò Văn Hai|1941|Trợ cấp hưu trí xã hội|1.250
Lò Văn Ba|1942|Trợ cấp hưu trí xã hội|750.000`))
	o.expect(preview, "new Lò Văn Một", "new Lò Văn Hai", "new Lò Văn Ba", "noted Lò Văn Ba")
	amounts := map[string]int64{}
	for _, p := range o.payments() {
		amounts[p.Name] = p.Amount
	}
	testkit.Equal(t, "amounts", amounts, "map[Lò Văn Ba:750000 Lò Văn Hai:1250000 Lò Văn Một:500000]")
}

func TestANoteThatMayMeanAMoveWaitsForAnOfficer(t *testing.T) {
	o := newOffice(t)
	o.expect(o.look(list("2026-12-01", `Họ và tên|Năm sinh|Q.hệ|Thôn|Ghi chú|Công an đối chiếu
Lò Văn Một|1940|Chủ hộ|Thôn Đông|Vợ đã chuyển đi|
Lò Văn Hai|1971|Con|Thôn Đông|Chuyển vào Đắk Lắk|
Lò Văn Ba|1972|Con|Thôn Đông|Chuyển đi làm ăn xa|
Lò Văn Tư|1973|Con|Thôn Đông||Đã xóa thường trú
Lò Văn Năm|1974|Con|Thôn Đông|Đã nghỉ hưu, thôi hưởng trợ cấp|`)),
		"new Lò Văn Một", "doubtful Lò Văn Hai", "doubtful Lò Văn Ba", "doubtful Lò Văn Tư", "new Lò Văn Năm")
}

func TestAPaymentThatMayHaveStoppedIsNeitherAddedNorEnded(t *testing.T) {
	const heading = "STT|Họ và tên|Năm sinh|Loại trợ cấp|Số tiền|Ngày cắt|Ghi chú\n"
	payee := func(name, rest string) string {
		return "1|Lò Văn " + name + "|1940|Trợ cấp hưu trí xã hội|500000|" + rest + "\n"
	}
	o := newOffice(t)
	o.take(list("2026-11-01", heading+payee("Một", "|")+payee("Hai", "|")))
	o.expect(o.take(list("2026-12-01", "DANH SÁCH CÁN BỘ ĐÃ NGHỈ VIỆC||||||\n"+heading+payee("Một", "|")+
		payee("Hai", "|Tạm dừng chi trả")+payee("Ba", "11/2026|")+"II|Báo giảm|||||\n"+payee("Tư", "|"))),
		"doubtful Lò Văn Hai", "doubtful Lò Văn Ba", "doubtful Lò Văn Tư")
	for _, p := range o.payments() {
		testkit.Equal(t, p.Name+" is paid until", p.Until, "")
	}
}

func TestAFewHiddenRowsAndAStruckNameWaitForAnOfficer(t *testing.T) {
	const heading = "Họ và tên|Năm sinh|Quan hệ|Thôn"
	person := func(name string) string { return "Lò Văn " + name + "|1950|Chủ hộ|Thôn Đông" }
	look := func(rows ...string) ListPreview {
		upload := list("2026-12-01", "")
		upload.Content = listcases.Workbook(t, rows...)
		return newOffice(t).look(upload)
	}
	o := newOffice(t)
	o.expect(look(heading, person("Một"), "?"+person("Hai"), "/"+person("Ba")),
		"new Lò Văn Một", "doubtful Lò Văn Hai", "doubtful Lò Văn Ba")
	o.expect(look(heading, "?"+person("Một")), "new Lò Văn Một", "noted Lò Văn Một")
}

func TestATitlesDateIsNoDateOfDeath(t *testing.T) {
	o := newOffice(t)
	o.take(list("2026-12-01", "DANH SÁCH NGƯỜI CHẾT ĐẾN 30/11/2026|||\nHọ và tên|Năm sinh|Quan hệ|Thôn\n"+
		"Lò Văn Cụ|1930|Chủ hộ|Thôn Đông\nDANH SÁCH THƯỜNG TRÚ|||\nLò Văn Thử|1948|Chủ hộ|Thôn Đông"))
	died, when := households.DeathIn(o.resident("Lò Văn Cụ").Note)
	testkit.Equal(t, "his death and its date", []any{died, when}, "[true ]")
	testkit.Equal(t, "the other's status", o.resident("Lò Văn Thử").Status, households.Present)
}

func TestANameGoesOnInAColumnWithoutAHeading(t *testing.T) {
	o := newOffice(t)
	o.take(notedCouple("2026-11-01", "", ""))
	const heading = "TT|Họ và tên chủ hộ||Năm sinh|Hộ nghèo|Hộ cận nghèo\n"
	preview := o.look(list("2026-12-01", heading+"1|LÝ VĂN|ĐI|1944|x|\n2|Mua Mí|Tủa|1938||x\n|Tổng|||2|1"))
	o.expect(preview, "new Lý Văn Đi", "unmatched Mua Mí Tủa")
	if notes := fmt.Sprint(preview.Notes); !strings.Contains(notes, "column Hộ nghèo as 2, but") {
		t.Errorf("the notes are %s", notes)
	}
	o.expect(o.look(list("2026-12-01", heading+"1|Lý Văn Đi|Nam|1944|x|\n2|Y Tủa|Nữ|1938||x")),
		"new Lý Văn Đi", "unmatched Y Tủa")
}

func TestARemovedRegistrationWaitsAndABareHamletIsAccountedFor(t *testing.T) {
	o := newOffice(t)
	preview := o.look(list("2026-12-01", `STT|Họ và tên|Năm sinh|Quan hệ|Ngày xóa ĐKTT
|Nà Ca|||
1|Lò Văn Một|1950|Chủ hộ|
2|Lò Văn Hai|1975|Con|01/02/2026`))
	o.expect(preview, "new Lò Văn Một", "doubtful Lò Văn Hai")
	if account := fmt.Sprint(preview.Account); !strings.Contains(account, "or signature: row 2") {
		t.Errorf("the account is %s", account)
	}
}
