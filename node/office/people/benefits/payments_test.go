package benefits

import (
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
)

const number = "099041000001"

var undo = PaymentDecision{Action: "undo"}

func stopFrom(month string) PaymentDecision { return PaymentDecision{Action: "stop", From: month} }

func answer(action string, about households.ID) PaymentDecision {
	return PaymentDecision{Action: action, Resident: about.String()}
}

func TestAStopRecordsItsMonthAndIsUndoneExactly(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "Khìn", Born: "1941", Number: number, Status: households.Died, Since: "2026-09-06"})
	row := m.add(payment{Name: "KHIN", Number: number, Kind: households.SocialPension, Until: "2030-01-15"})
	before := m.values(households.Payments, row)
	f := m.expectWords(Gone, "Mất ngày 06/09/2026, vẫn có tên trong danh sách chi tháng 12/2026")
	testkit.Equal(t, "the proposed month", f.StopFrom, "2026-10")
	for _, month := range []string{"2026-09", "2027-01", "", "tháng 10"} {
		testkit.Refused(t, "from "+month, m.payment(row, stopFrom(month)), node.Invalid)
	}
	testkit.Check(t, m.payment(row, stopFrom("2026-12")))
	testkit.Equal(t, "paid until", m.values(households.Payments, row)["DenNgay"], "2026-11-30")
	m.expect("stopped Khìn")
	testkit.Refused(t, "a second stop", m.payment(row, stopFrom("2026-10")), node.Conflict)
	testkit.Check(t, m.payment(row, undo))
	testkit.Equal(t, "the row", m.values(households.Payments, row), before)
}

func TestANamesakeKeepsHerPension(t *testing.T) {
	m := newOffice(t)
	dead := m.add(resident{Name: "Nhì", Born: "1938", Hamlet: "Đông", Status: households.Died})
	living := m.add(resident{Name: "Nhì", Born: "1938", Hamlet: "Đông"})
	m.add(resident{Name: "Nhì", Born: "1938", Hamlet: "Tây", Status: households.Died})
	m.add(resident{Name: "Nhì", Born: "1939", Hamlet: "Đông", Status: households.Died})
	row := m.add(payment{Name: "Nhì", Born: "1938", Hamlet: "Đông", Kind: households.SocialPension})
	m.expect("maybe_gone Nhì", "maybe_paid Nhì")
	m.expectWords(MaybeGone, "còn 1 người đang ở xã cũng khớp")
	testkit.Refused(t, "a stop without proof", m.payment(row, stopFrom("2026-12")), node.Conflict)

	testkit.Check(t, m.payment(row, answer("different", dead)))
	m.expect("answered Nhì", "maybe_paid Nhì")
	testkit.Check(t, m.payment(row, answer("same", living)))
	m.expect("answered Nhì")

	// A wrong answer lets the row be stopped, and taking the answer back then warns of the stop.
	testkit.Check(t, m.payment(row, PaymentDecision{Action: "forget"}))
	testkit.Check(t, m.payment(row, answer("same", dead)))
	m.expect("answered Nhì", "gone Nhì", "due Nhì")
	testkit.Check(t, m.payment(row, stopFrom("2026-11")))
	testkit.Check(t, m.payment(row, PaymentDecision{Action: "forget"}))
	m.expect("unfounded Nhì", "due Nhì")
}

func TestAFillerIsNoIdentityNumber(t *testing.T) {
	const filler = "999999999999"
	m := newOffice(t)
	m.add(resident{Name: "Nhì", Born: "1938", Number: filler, Status: households.Died})
	row := m.add(payment{Name: "Nhì", Born: "1938", Number: filler, Kind: households.SocialPension})
	m.expect("maybe_gone Nhì")
	testkit.Refused(t, "a stop without proof", m.payment(row, stopFrom("2026-12")), node.Conflict)
}

func TestARowIsHersHoweverTheApostropheInHerNameIsTyped(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "H'Bia", Born: "1938", Number: number, Status: households.Died})
	m.add(payment{Name: "H’Bia", Born: "1938", Number: number, Kind: households.SocialPension})
	m.expect("gone H'Bia")
}

func TestANumberIsNoProofUnderAnotherNameOrForTwoPeople(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "An", Number: number, Status: households.Died})
	m.add(payment{Name: "Bình", Number: number, Kind: households.Pension})
	for name, status := range map[string]households.Status{"Cúc": households.Died, "Dung": households.Left} {
		shared := map[string]string{"Cúc": "099041000002", "Dung": "099041000003"}[name]
		m.add(resident{Name: name, Number: shared, Status: status})
		m.add(resident{Name: name, Number: shared})
		m.add(payment{Name: name, Number: shared, Kind: households.Pension})
	}
	m.expect("maybe_gone An", "maybe_gone Cúc")
}

func TestKeepingARowLapsesWhenHerStatusChanges(t *testing.T) {
	m := newOffice(t)
	id := m.add(resident{Name: "An", Number: number, Status: households.Left})
	row := m.add(payment{Name: "An", Number: number, Kind: households.Pension})
	testkit.Check(t, m.payment(row, PaymentDecision{Action: "keep", Reason: "vẫn nhận ở xã"}))
	m.expect("kept An")
	m.Edit(households.Residents, id, map[string]any{households.FieldStatus: string(households.Died)})
	m.expect("gone An")
}

func TestOneOfTwoRowsCanBeStoppedAndNeverBothUnnoticed(t *testing.T) {
	box := newOffice(t)
	box.add(resident{Name: "An", Born: "1940", Number: number})
	first := box.add(payment{Name: "An", Number: number, Kind: households.SocialPension})
	second := box.add(payment{Name: "An", Number: number, Kind: households.SocialAllowance})
	box.add(payment{Name: "An", Number: number, Kind: households.Merit})
	for range 2 { // namesakes, for all that anybody knows
		box.add(payment{Name: "Bình", Born: "1940", Kind: households.SocialPension})
	}
	box.expect("twice An", "twice An")
	testkit.Check(t, box.payment(first, PaymentDecision{Action: "keep", Reason: "nuôi cháu"}))
	box.expect("kept An")
	testkit.Check(t, box.payment(first, undo))

	laptop := box.laptop()
	testkit.Check(t, box.payment(first, stopFrom("2026-12")))
	box.expect("stopped An")
	testkit.Refused(t, "the last row", box.payment(second, stopFrom("2026-12")), node.Conflict)
	testkit.Check(t, laptop.payment(second, stopFrom("2026-12")))
	box.sync(laptop)
	box.expect("unfounded An", "unfounded An")
}

func TestAConfirmationLapsesWhenTheRowGetsANamesakesNumber(t *testing.T) {
	m := newOffice(t)
	dead := m.add(resident{Name: "Nhì", Born: "1938", Number: number, Status: households.Died})
	m.add(resident{Name: "Nhì", Born: "1938", Number: "099138000002"})
	row := m.add(payment{Name: "Nhì", Born: "1938", Kind: households.SocialPension})
	testkit.Check(t, m.payment(row, answer("same", dead)))
	m.expect("answered Nhì", "gone Nhì", "due Nhì")
	m.Edit(households.Payments, row, map[string]any{"SoDinhDanh": "099138000002"})
	m.expect("answered Nhì")
}

func TestADeadManWithHisOwnRowIsNotAskedAboutHisNamesakes(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "Nhì", Born: "1938", Number: number, Status: households.Died, Since: "2026-09-06"})
	his := m.add(payment{Name: "Nhì", Number: number, Kind: households.SocialPension})
	m.add(payment{Name: "Nhì", Born: "1938", Kind: households.SocialPension})
	m.expect("gone Nhì", "maybe_gone Nhì") // Nobody else fits the second row.
	m.add(resident{Name: "Nhì", Born: "1938"})
	m.expect("gone Nhì", "maybe_paid Nhì")
	testkit.Check(t, m.payment(his, stopFrom("2026-10")))
	m.expect("stopped Nhì", "maybe_paid Nhì")
	m.add(payment{Name: "Nhì", Born: "1938", Kind: households.Merit})
	m.expect("stopped Nhì", "maybe_paid Nhì", "maybe_gone Nhì")
}

func TestFindingsNameTheHouseholdsHead(t *testing.T) {
	m := newOffice(t)
	home := m.add(households.Household{Head: "Pảo"})
	m.add(resident{Name: "An", Born: "1940", Household: home})
	m.add(resident{Name: "Bình", Number: number, Household: home, Status: households.Died})
	m.add(payment{Name: "Bình", Number: number, Kind: households.Pension})
	testkit.Equal(t, "of a pension", m.expectWords(Due, "").Head, "Pảo")
	m.Edit(households.Households, home, map[string]any{"ChuHo": "Mỷ"})
	testkit.Equal(t, "of a row", m.expectWords(Gone, "").Head, "Mỷ")
}

func TestNobodyIsMissingFromAPaymentListThatDoesNotExist(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "An", Born: "1940-01-09"})
	testkit.Equal(t, "the detail", m.expectWords(Due, "").Detail.VI, "chưa có danh sách chi trả để đối chiếu")
	m.add(payment{Name: "Bình", Kind: households.Pension})
	m.expectWords(Due, "không thấy trong danh sách chi trả")
}
