package lists

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
)

const notedHeading = "Họ và tên|Năm sinh|Quan hệ|Thôn|Ghi chú"

// notedCouple returns a list in which only years of birth tell who is who.
func notedCouple(date, his, hers string) ListUpload {
	return list(date, notedHeading+"\nLý Văn Đi|1944|Chủ hộ|Thôn Đông|"+his+"\nMa Thị Theo|1946|Vợ|Thôn Đông|"+hers)
}

func sheets(t *testing.T, rows ...string) ListUpload {
	upload := list("2026-12-01", "")
	upload.Content = listcases.Workbook(t, rows...)
	return upload
}

func (o *office) countHouseholds() (n int) {
	testkit.Check(o.t, households.EachHousehold(o.Node, func(households.Household) { n++ }))
	return n
}

func TestAMemberIsFoundAgainWhileHerHeadIsHeldBack(t *testing.T) {
	const left = "Chuyển vào Lâm Đồng"
	for _, notes := range [][]string{{left, left + " 2025", ""}, {"", left}, {"", "Đã chuyển đi"}} {
		o := newOffice(t)
		for i, note := range notes {
			o.take(notedCouple([]string{"2026-10-01", "2026-11-01", "2026-12-01"}[i], note, ""))
			testkit.Equal(t, "her status", o.resident("Ma Thị Theo").Status, households.Present)
			testkit.Equal(t, "households", o.countHouseholds(), 1)
		}
		testkit.Equal(t, "his household", o.resident("Lý Văn Đi").Household, o.resident("Ma Thị Theo").Household)
	}
}

func TestAMemberIsFoundAgainAfterHerHeadWasErased(t *testing.T) {
	o := newOffice(t)
	o.take(notedCouple("2026-11-01", "", ""))
	id := o.resident("Lý Văn Đi").ID
	testkit.Check(t, o.Erase(testkit.Must(
		o.ErasureOf(t.Context(), "1", households.Residents, id, "HoTen", "NamSinh", "Ho", "QuanHe"))))
	o.expect(o.take(notedCouple("2026-12-01", "Đi làm ăn xa", "")), "held Lý Văn Đi")
	testkit.Equal(t, "her status", o.resident("Ma Thị Theo").Status, households.Present)
}

func TestANoteAboutTheWholeHouseholdHoldsBackEveryMember(t *testing.T) {
	o := newOffice(t)
	for _, note := range []string{"Cả hộ đã chuyển đi Lâm Đồng", "Gia đình đã chuyển vào Nam", "Cả nhà bỏ đi"} {
		o.expect(o.look(notedCouple("2026-12-01", note, "")), "doubtful Lý Văn Đi", "doubtful Ma Thị Theo")
		o.expect(o.look(notedCouple("2026-12-01", "", note)), "doubtful Lý Văn Đi", "doubtful Ma Thị Theo")
	}
	o.expect(o.look(notedCouple("2026-12-01", "Chuyển đi cả hộ", "")), "refused Lý Văn Đi", "doubtful Ma Thị Theo")
	o.expect(o.look(notedCouple("2026-12-01", "Cả hộ mới chuyển đến", "")), "new Lý Văn Đi", "new Ma Thị Theo")
}

func TestASheetOfTheAbsentNeedsNoHouseholds(t *testing.T) {
	withSheet := func(name string) ListUpload {
		return sheets(t, notedHeading, "Lý Văn Đi|1944|Chủ hộ|Thôn Đông", "Ma Thị Theo|1946|Vợ|Thôn Đông",
			"#"+name, "STT|Họ và tên|Năm sinh|Thôn", "1|Mua Mí Tủa|1938|Thôn Đông", "2|Ma Thị Theo|1946|Thôn Đông")
	}
	o := newOffice(t)
	o.expect(o.look(withSheet("Chuyển đi")),
		"new Lý Văn Đi", "doubtful Ma Thị Theo", "refused Mua Mí Tủa", "refused Ma Thị Theo")
	if problem := o.look(withSheet("Bổ sung")).Problem; problem == nil || !strings.Contains(problem.EN, "“Bổ sung”") {
		t.Errorf("the problem is %v", problem)
	}
	o.expect(o.take(withSheet("Khai tử 2026")),
		"new Lý Văn Đi", "died Ma Thị Theo", "refused Ma Thị Theo", "refused Mua Mí Tủa", "died Mua Mí Tủa")
	testkit.Equal(t, "her status until it is confirmed", o.resident("Ma Thị Theo").Status, households.Unlisted)
	testkit.Equal(t, "households", o.countHouseholds(), 1)
}

func TestAListOfOnlyTheDeadFindsThemInTheirHouseholds(t *testing.T) {
	o := newOffice(t)
	o.take(notedCouple("2026-11-01", "", ""))
	upload := list("2026-12-01", "DANH SÁCH KHAI TỬ NĂM 2026||\nHọ và tên|Năm sinh|Thôn\nMa Thị Theo|1946|Thôn Đông")
	preview := o.look(upload)
	o.expect(preview, "died Ma Thị Theo")
	upload.Choices.Take = []string{preview.Lines[0].Take}
	o.take(upload)
	her := o.resident("Ma Thị Theo")
	testkit.Equal(t, "she", []any{her.Status, her.Relation}, []any{households.Died, "Vợ"})
	testkit.Equal(t, "his status", o.resident("Lý Văn Đi").Status, households.Present)
	testkit.Equal(t, "households", o.countHouseholds(), 1)
}

func TestARowWithBothTicksIsAskedAboutByItsNumber(t *testing.T) {
	o := newOffice(t)
	o.take(notedCouple("2026-11-01", "", ""))
	upload := list("2026-12-01", "Chủ hộ|Năm sinh|Hộ nghèo|Hộ cận nghèo\nLý Văn Đi|1944|x|x")
	const word = "Đánh dấu cả nghèo và cận nghèo ở dòng 2"
	testkit.Equal(t, "questions", o.look(upload).Words, []ListWord{{Topic: topicClass, Word: word, Rows: 1}})
	upload.Choices.Words = map[string]map[string]string{topicClass: {word: string(households.NearPoor)}}
	o.expect(o.take(upload), "new Lý Văn Đi")
}

func TestADeadNamesakeInAnotherHouseholdOnlyRaisesADoubt(t *testing.T) {
	o := newOffice(t)
	o.expect(o.look(sheets(t, notedHeading, "Lý Văn Đi|1944|Chủ hộ|Thôn Đông", "Ma Thị Theo|1946|Vợ|Thôn Đông",
		"#Đã chết", notedHeading, "Ma Thị Theo|1946|Chủ hộ|Thôn Đông")),
		"new Lý Văn Đi", "doubtful Ma Thị Theo", "died Ma Thị Theo")
}
