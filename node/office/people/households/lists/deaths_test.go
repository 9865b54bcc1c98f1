package lists

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
)

// couple returns a list of a man and his wife, in which she has a cell in a further column.
func couple(date, heading, cell string) ListUpload {
	return list(date, fmt.Sprintf(`
Họ và tên|Năm sinh|Quan hệ|Thôn|Ghi chú|%s
Lò Văn Inh|1950|Chủ hộ|Đông||
Vi Thị Lả|1952|Vợ|Đông|Hưu trí|%s`, heading, cell))
}

// confirmDeaths ticks all deaths that a list proposes.
func (o *office) confirmDeaths(upload ListUpload) ListUpload {
	for _, line := range o.look(upload).Lines {
		if line.Outcome == outcomeDied {
			upload.Choices.Take = append(upload.Choices.Take, line.Take)
		}
	}
	return upload
}

func (o *office) expectStatus(name string, status households.Status, since, note string) {
	o.t.Helper()
	r := o.resident(name)
	testkit.Equal(o.t, name, []string{string(r.Status), r.Since, r.Note}, []string{string(status), since, note})
}

func TestDeathIsProposedAndRecordedOnlyOnceItIsConfirmed(t *testing.T) {
	t.Parallel()
	o, upload := newOffice(t, "Thôn Thượng"), sampleFile(t, "death-in-its-own-column")
	o.expect(o.take(upload), "new Lò Văn Thử", "new Lò Văn Ví", "died Lường Thị Mẫu")
	o.expectStatus("Lường Thị Mẫu", households.Unlisted, "2026-12-01", "Đã chết")
	testkit.Equal(t, "saves of the same file", o.look(upload).Saves, 0)

	o.take(o.confirmDeaths(upload))
	o.expectStatus("Lường Thị Mẫu", households.Died, "", "Đã chết")
	o.expect(o.look(upload))
}

func TestDeathIsReadFromEveryColumnThatCanHoldOne(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	for _, c := range [][2]string{
		{"Trạng thái", "Đã mất"}, {"Ngày chết", "5/10/2026"}, {"Năm mất", "2025"}, {"Đã chết", "x"},
		{"Ghi chú khác", "Hộ nghèo, đã chết"}, {"Nghề nghiệp", "Đã chết"}, {"Ý kiến của thôn", "từ trần 10/2026"},
		{"Ghi chú của thôn", "Đã mất"}, {"Ghi chú/Lý do", "Đã mất"}, {"Nhận xét", "Đã mất"}, {"Còn sống", "Không"},
		{"Ngày báo tử", "5/10/2026"},
	} {
		o.expect(o.look(couple("2026-12-01", c[0], c[1])), "new Lò Văn Inh", "died Vi Thị Lả")
	}
	for _, c := range [][2]string{
		{"Trạng thái", "Còn sống"}, {"Ngày chết", "không"}, {"Đã chết", "0"}, {"Còn sống", "Có"},
		{"Trạng thái", "Không"}, {"Ghi chú khác", "Mất sức"},
	} {
		o.expect(o.look(couple("2026-12-01", c[0], c[1])), "new Lò Văn Inh", "new Vi Thị Lả")
	}
	o.expect(o.look(list("2026-12-01", `
Họ và tên|Năm sinh|Quan hệ|Thôn
Lò Văn Mất|1950|Chủ hộ|Đông
Vi Thị Lả (đã chết)|1952|Vợ|Đông
Lò Văn Pánh - đã mất|1975|Con|Đông
Lò Văn Xôm|1977|Con (chết 2020)|Đông
Lò Thị Ón|1978|Con dâu (chồng đã chết)|Đông`)),
		"new Lò Văn Mất", "died Vi Thị Lả", "died Lò Văn Pánh", "died Lò Văn Xôm", "new Lò Thị Ón",
		"noted Lò Thị Ón")

	ignored := couple("2026-12-01", "Nghề nghiệp", "Đã chết")
	ignored.Choices.Columns = map[string]Role{"Nghề nghiệp": ""}
	o.expect(o.look(ignored), "new Lò Văn Inh", "new Vi Thị Lả")
}

func TestAWordForDeathThatIsNotHersIsPointedOutAndLeavesHerPresent(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	for _, c := range [][2]string{
		{"Ghi chú khác", "Chồng đã chết"}, {"Tình trạng của mẹ", "Đã chết"}, {"Tình trạng hôn nhân", "Chết"},
		{"Thẻ BHYT", "Đã mất"}, {"Ý kiến của thôn", "Đã mất"}, {"Ghi chú về chồng", "Đã mất"},
	} {
		o.expect(o.look(couple("2026-12-01", c[0], c[1])), "new Lò Văn Inh", "new Vi Thị Lả", "noted Vi Thị Lả")
	}
	const note = "Chồng là thương binh, đã mất năm 2020"
	o.take(couple("2026-12-01", "Ghi chú khác", note))
	o.expectStatus("Vi Thị Lả", households.Present, "", "Hưu trí; "+note)
}

func TestANamesakeByLettersAloneDoesNotOverwriteAResident(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	const family = "Họ và tên|Năm sinh|Quan hệ|Thôn\nLê Văn Inh|1960|Chủ hộ|Đông\n"
	o.take(list("2026-09-01", family+"Lê Thuận|1990|Con|Đông"))
	o.take(list("2026-12-01", family+"Lê Thu An|1990|Con dâu|Đông"))
	if o.resident("Lê Thuận").ID == o.resident("Lê Thu An").ID {
		t.Error("they share a record")
	}
}

func TestKnownResidentsDeathGetsTheListsDate(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(couple("2026-09-01", "Ngày chết", ""))
	o.expectStatus("Vi Thị Lả", households.Present, "", "Hưu trí")
	o.take(o.confirmDeaths(couple("2026-12-01", "Ngày chết", "5/10/2026")))
	o.expectStatus("Vi Thị Lả", households.Died, "2026-10-05", "Đã chết 05/10/2026; Hưu trí")
}

func TestUnconfirmedDeathGivesWayToALaterListAndToAnOfficer(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(couple("2026-09-01", "Trạng thái", "Đã chết"))
	o.take(couple("2026-10-01", "Trạng thái", ""))
	o.expectStatus("Vi Thị Lả", households.Present, "", "Hưu trí")

	o.take(couple("2026-11-01", "Trạng thái", "Chết"))
	o.Edit(households.Residents, o.resident("Vi Thị Lả").ID,
		map[string]any{households.FieldStatus: "present", "TuNgay": nil, fieldNote: "Còn sống"})
	o.expect(o.take(couple("2026-12-01", "Trạng thái", "Đã mất")), "died Vi Thị Lả")
	o.expectStatus("Vi Thị Lả", households.Present, "", "Còn sống")
}

func TestListOfOnlyTheDeadMakesNobodyElseGone(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(couple("2026-09-01", "Ngày chết", ""))
	o.expect(o.take(list("2026-12-01", "Họ và tên|Năm sinh|Thôn|Ngày chết\nLò Văn Inh|1950|Đông|5/10/2026")),
		"died Lò Văn Inh")
	testkit.Equal(t, "his wife", o.resident("Vi Thị Lả").Status, households.Present)
}

func TestDeathInAPovertyListKeepsTheHouseholdPoor(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(couple("2026-09-01", "Ngày chết", ""))
	poor := list("2026-12-01", "Chủ hộ|Năm sinh|Phân loại|Ghi chú\nLò Văn Inh|1950|Nghèo|Đã chết 5/10/2026")
	o.expect(o.take(o.confirmDeaths(poor)), "new Lò Văn Inh", "died Lò Văn Inh")
	o.expectStatus("Lò Văn Inh", households.Died, "2026-10-05", "Đã chết 5/10/2026 (theo danh sách hộ nghèo)")
}

func TestOneListsNoteDoesNotEraseAnothers(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	const widower = "Họ và tên|Năm sinh|Quan hệ|Thôn|Ghi chú\nLò Văn Inh|1950|Chủ hộ|Đông|"
	const reported = "chết 12/2026 (theo danh sách hộ nghèo); "
	o.take(list("2026-09-01", widower+"vợ mất, ở một mình"))
	poor := list("2026-12-01", "Chủ hộ|Năm sinh|Phân loại|Ghi chú\nLò Văn Inh|1950|Nghèo|chết 12/2026")
	o.take(poor)
	o.expectStatus("Lò Văn Inh", households.Present, "", reported+"vợ mất, ở một mình")
	testkit.Equal(t, "saves of the same file", o.look(poor).Saves, 0)
	o.take(list("2026-12-02", widower+"ở với cháu"))
	o.expectStatus("Lò Văn Inh", households.Present, "", reported+"ở với cháu")
}

func TestDoubtfulNotesOfADeathAreNeverPassedOver(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	const woman = "Họ và tên|Năm sinh|Quan hệ|Thôn|Ghi chú\nLò Văn Inh|1950|Chủ hộ|Đông|\nLò Thị Mai|1940|Mẹ|Đông|"
	for _, note := range []string{`"Chồng chết 2019; bà mất 11/2026"`, "Mẹ liệt sĩ đã mất 10/2026"} {
		o.expect(o.look(list("2026-12-01", woman+note)), "new Lò Văn Inh", "new Lò Thị Mai", "noted Lò Thị Mai")
	}
	o.expect(o.look(list("2026-12-01", woman+"† 2026")), "new Lò Văn Inh", "died Lò Thị Mai")
}

func TestPaymentOfADeadPayeeIsImportedWithTheNote(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	paid := list("2026-12-01", "Họ và tên|Năm sinh|Loại trợ cấp|Trạng thái\nVi Thị Lả|1950|Hưu trí xã hội|Đã chết")
	o.expect(o.take(paid), "new Vi Thị Lả", "died Vi Thị Lả")
	testkit.Equal(t, "note", o.payments()[0].Note, "Đã chết")
}

func TestDeathInARefusedRowIsStillShown(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.expect(o.look(list("2026-12-01", `
Họ và tên|Ngày sinh|Quan hệ|Thôn|Trạng thái
Lò Văn Inh|1950|Chủ hộ|Đông|
Vi Thị Lả|31/02/1952|Vợ|Đông|Đã chết`)), "new Lò Văn Inh", "refused Vi Thị Lả", "died Vi Thị Lả")
}
