package saving

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/testkit"
)

const ended = "NgayKetThucXuLy"

func (m counter) step(s Saver, move string, said values) error {
	_, err := s.Move(m.t.Context(), m.c, move, engine.Change{Record: &m.id, Seen: m.view().Version, Values: said})
	return err
}

func (m counter) takeBack(me auth.Officer) error {
	saves := testkit.Must(m.History(m.t.Context(), m.c.ID, m.id, "", engine.MaxPage)).Saves
	last := undo.Last(m.c, m.view(), saves)
	change, err := m.because(me, "Nhầm").TakeBack(m.t.Context(), m.c, m.view(), saves, last.ID)
	if err == nil {
		m.Write(change)
	}
	return err
}

// signedLate returns a dossier that was signed on 4 January after its book was closed, and a time on 30 December.
func signedLate(t *testing.T) (counter, int64) {
	a, b := yearsEnd(t)
	inTime := a.now()
	testkit.Check(t, a.step(a.as(clerk), "submit", nil))
	a.closeYear()
	a.sync(b)
	testkit.Check(t, b.step(b.as(chairman), "sign", nil))
	a.sync(b)
	a.expectPointedOut()
	return a, inTime
}

func TestOnlyALeaderMovesASignatureIntoAClosedYear(t *testing.T) {
	a, inTime := signedLate(t)
	testkit.Equal(t, "what the hand-over offers", testkit.Must(a.desk.Steps(a.view()))[0].May,
		[]string{"NguoiNhan", "NgayTra"})
	expectError(t, a.step(a.because(clerk, "Nhầm"), "hand-over", values{ended: inTime}), closedbooks.ErrClosed)
	expectError(t, a.change(a.because(clerk, "Nhầm"), values{ended: inTime}), closedbooks.ErrClosed)
	expectError(t, a.change(a.as(chairman), values{ended: inTime}), ErrNoReason)
	testkit.Check(t, a.change(a.because(chairman, "Ký giấy"), values{ended: inTime}))
	a.expectPointedOut(ended)
	expectError(t, a.change(a.because(clerk, "Nhầm"), values{ended: a.now()}), closedbooks.ErrClosed)
}

func TestMovingOrClearingADateNeedsAReason(t *testing.T) {
	a, _ := signedLate(t)
	testkit.Check(t, a.step(a.as(clerk), "hand-over", values{ended: a.now()}))
	earlier := a.now() - day.Milliseconds()
	for _, said := range []values{{ended: earlier}, {"NgayTra": earlier}, {"NgayTra": nil}, {ended: nil}} {
		expectError(t, a.change(a.as(clerk), said), ErrNoReason)
		expectError(t, a.change(a.because(clerk, strings.Repeat("a", 501)), said), ErrNoReason)
		testkit.Check(t, a.change(a.because(clerk, "Nhầm"), said))
	}
	a.expectPointedOut()
}

func TestReopeningIsNoWayRoundACorrection(t *testing.T) {
	a, inTime := signedLate(t)
	testkit.Check(t, a.change(a.as(clerk), values{"TrangThaiHoSo": "4"}))
	expectError(t, a.step(a.because(clerk, "Nhầm"), "hand-over", values{ended: inTime}), closedbooks.ErrClosed)
	testkit.Check(t, a.step(a.as(clerk), "hand-over", nil))
}

func TestWorkFromPaperIsEnteredWithItsDate(t *testing.T) {
	a, _ := yearsEnd(t)
	onPaper := a.now()
	a.closeYear()
	testkit.Check(t, a.step(a.as(clerk), "finish", values{ended: onPaper}))
	testkit.Equal(t, "the date", a.view().Values[ended], onPaper)
	a.expectPointedOut(ended)
}

func TestADateThatIsClearedAfterTheClosingIsPointedOut(t *testing.T) {
	a, _ := yearsEnd(t)
	testkit.Check(t, a.step(a.as(clerk), "finish", nil))
	a.closeYear()
	a.Edit(a.c.ID, a.id, values{ended: nil})
	a.expectPointedOut(ended)
}

func TestAProgramOrAnImportMovesADateAndIsPointedOut(t *testing.T) {
	a, inTime := signedLate(t)
	program := a.as(clerk)
	program.Office.Relays = true
	testkit.Check(t, a.step(program, "hand-over", values{ended: inTime}))
	a.expectPointedOut(ended)

	a, inTime = signedLate(t)
	const code = "H15.50-261118-0975"
	testkit.Check(t, a.change(a.as(clerk), values{"MaTrenCong": code}))
	rows := []engine.Row{{Key: code, Values: values{"MaHoSo": code, ended: inTime}}}
	outcome := testkit.Must(a.Upsert(t.Context(), "Hoa", a.c.ID, rows, false))[0]
	testkit.Equal(t, "the row is accepted", outcome.Err == nil, true)
	a.expectPointedOut(ended)
}

func TestAPastDaysCashChangesOnlyByACorrection(t *testing.T) {
	a, _ := yearsEnd(t)
	a.pay(clerk)
	testkit.Check(t, a.change(a.as(clerk), values{"Phi": int64(9000)}))
	testkit.Check(t, a.refund(500))
	a.closeYear()
	testkit.Check(t, a.change(a.as(clerk), values{"SoBienLai": "7"}))
	expectError(t, a.cancel(clerk, december), closedbooks.ErrClosed)
	testkit.Check(t, a.cancel(chairman, december))
	less := values{"Phi": int64(5000)}
	expectError(t, a.change(a.because(clerk, "Nhầm"), less), closedbooks.ErrClosed)
	expectError(t, a.change(a.as(chairman), less), ErrNoReason)
	testkit.Check(t, a.change(a.because(chairman, "Nhầm"), less))
	a.expectCash(december, "payment Hoa 8000", "correction Hoa 1000", "refund Hoa -500", "correction Hoa 500",
		"correction Hoa -4000")
	a.expectCash(january)
	made := a.count(january).OtherDays[1]
	testkit.Equal(t, "who and why", []string{made.SavedBy, made.Reason, made.Receipt}, []string{"Páo", "Nhầm", "7"})
}

func TestAChangeThatPassedNoRuleShowsAsACorrection(t *testing.T) {
	for field, tc := range map[string]struct {
		value any
		want  []string
	}{
		"NgayThuPhi":  {nil, []string{"payment Hoa 8000", "correction Hoa -8000"}},
		"Phi":         {int64(6000), []string{"payment Hoa 8000", "correction Hoa -2000"}},
		"NguoiThuPhi": {"Lan", []string{"payment Hoa 8000", "correction Hoa -8000", "correction Lan 8000"}},
	} {
		a, b := yearsEnd(t)
		a.pay(clerk)
		a.sync(b)
		a.closeYear()
		b.Clock.Shift(-400 * day)
		b.Edit(b.c.ID, b.id, values{field: tc.value})
		a.sync(b)
		a.expectCash(december, tc.want...)
		a.expectPointedOut(field)
	}
}

func TestOnlyALeaderChoosesADateInAClosedYear(t *testing.T) {
	a, b := yearsEnd(t)
	inTime := a.now()
	a.closeYear()
	a.sync(b)
	testkit.Check(t, a.step(a.as(clerk), "finish", nil))
	a.world.Advance(time.Hour)
	testkit.Check(t, b.step(b.as(clerk), "finish", values{ended: inTime}))
	testkit.Check(t, b.step(b.as(clerk), "hand-over", nil))
	a.sync(b)
	expectError(t, b.chooseAs(b.as(clerk), "1"), closedbooks.ErrClosed)
	expectError(t, b.change(b.as(clerk), values{"TrangThaiHoSo": "10"}), closedbooks.ErrClosed)
	b.choose("1")
	testkit.Equal(t, "the date", b.view().Values[ended], inTime)
	b.expectPointedOut(ended)
}

func TestOnlyALeaderChoosesAgainstASignature(t *testing.T) {
	a, b := yearsEnd(t)
	inTime := a.now()
	testkit.Check(t, a.step(a.as(clerk), "submit", nil))
	a.sync(b)
	a.world.Advance(5 * day)
	testkit.Check(t, a.step(a.as(chairman), "sign", nil))
	a.world.Advance(time.Hour)
	testkit.Check(t, b.step(b.as(clerk), "finish", values{ended: inTime}))
	testkit.Check(t, b.step(b.as(clerk), "hand-over", nil))
	a.sync(b)
	testkit.Refused(t, "her own side", b.chooseAs(b.as(clerk), "1"), node.Forbidden)
	testkit.Refused(t, "her own status", b.change(b.as(clerk), values{"TrangThaiHoSo": "10"}), node.Forbidden)
	b.choose("1")
	testkit.Equal(t, "the date", b.view().Values[ended], inTime)
}

func TestACorrectedDateIsTakenBackWithItsStep(t *testing.T) {
	a, _ := yearsEnd(t)
	earlier := a.now() - day.Milliseconds()
	dates := func() []any { return []any{a.view().Values[ended], a.view().Values["NgayTra"]} }
	testkit.Check(t, a.step(a.as(clerk), "finish", nil))
	testkit.Check(t, a.step(a.as(clerk), "hand-over", nil))
	testkit.Check(t, a.change(a.because(clerk, "Nhầm"), values{ended: earlier, "NgayTra": earlier}))
	testkit.Check(t, a.takeBack(clerk))
	testkit.Equal(t, "without the hand-over", dates(), []any{earlier, nil})
	testkit.Check(t, a.takeBack(clerk))
	a.world.Advance(15 * day)
	testkit.Check(t, a.step(a.as(clerk), "finish", nil))
	testkit.Equal(t, "finished again", dates(), []any{a.now(), nil})
}

func TestOnlyALeaderTakesAnEndingOutOfAClosedYear(t *testing.T) {
	a, _ := yearsEnd(t)
	testkit.Check(t, a.step(a.as(clerk), "finish", nil))
	a.closeYear()
	testkit.Check(t, a.step(a.as(clerk), "hand-over", nil))
	testkit.Check(t, a.takeBack(clerk)) // The hand-over was in January.
	a.expectPointedOut()
	expectError(t, a.takeBack(clerk), closedbooks.ErrClosed)
	expectError(t, a.change(a.because(clerk, "Nhầm"), values{"TrangThaiHoSo": "4"}), closedbooks.ErrClosed)
	testkit.Check(t, a.takeBack(chairman))
	a.expectPointedOut(ended)
	testkit.Check(t, a.step(a.as(clerk), "finish", nil))
	a.expectPointedOut(ended)
}

func TestAProgramReopensWorkOfAClosedYearAndIsPointedOut(t *testing.T) {
	a, _ := yearsEnd(t)
	testkit.Check(t, a.step(a.as(clerk), "finish", nil))
	a.closeYear()
	program := a.as(clerk)
	program.Office.Relays = true
	testkit.Check(t, a.change(program, values{"TrangThaiHoSo": "4"}))
	a.expectPointedOut(ended)
}

func TestOnlyALeaderAddsAPaymentToAClosedYear(t *testing.T) {
	a, b := yearsEnd(t)
	paid := values{"NgayThuPhi": a.now(), "NguoiThuPhi": "Hoa"}
	a.closeYear()
	a.sync(b)
	expectError(t, a.change(a.because(clerk, "Quên"), paid), closedbooks.ErrClosed)
	testkit.Check(t, a.change(a.because(chairman, "Quên"), paid))
	a.expectCash(december, "payment Hoa 8000")
	a.expectPointedOut("NgayThuPhi")

	b.pay(clerk) // A payment of January leaves the year alone.
	b.expectPointedOut()
}

func TestOnlyALeaderEndsSubmittedWorkInAClosedYear(t *testing.T) {
	a, b := yearsEnd(t)
	inTime := values{ended: a.now()}
	testkit.Check(t, a.step(a.as(clerk), "submit", nil))
	a.closeYear()
	a.sync(b)
	expectError(t, a.step(a.as(clerk), "hand-over", inTime), closedbooks.ErrClosed)
	testkit.Check(t, a.step(a.as(chairman), "sign", inTime))
	testkit.Check(t, a.step(a.as(clerk), "hand-over", nil))
	a.expectPointedOut(ended)

	testkit.Check(t, b.step(b.as(clerk), "hand-over", nil))
	b.expectPointedOut()
}

func TestAHandOverIsDatedNeitherBeforeItsSignatureNorAfterToday(t *testing.T) {
	a, _ := signedLate(t)
	in := func(days int64) values { return values{"NgayTra": a.now() + days*day.Milliseconds()} }
	a.world.Advance(2 * day)
	testkit.Refused(t, "before the signature", a.step(a.as(clerk), "hand-over", in(-3)), node.Invalid)
	testkit.Refused(t, "tomorrow", a.step(a.as(clerk), "hand-over", in(1)), node.Invalid)
	testkit.Check(t, a.step(a.as(clerk), "hand-over", in(-1)))

	testkit.Check(t, a.takeBack(clerk))
	program := a.as(clerk)
	program.Office.Relays = true
	testkit.Check(t, a.step(program, "hand-over", in(-3)))

	testkit.Check(t, a.takeBack(clerk))
	a.Edit(a.c.ID, a.id, values{ended: a.now() + 9*day.Milliseconds()}) // as a wrong clock leaves it
	testkit.Check(t, a.step(a.as(clerk), "hand-over", in(0)))
}

func TestCorrectingCertifiedCopiesAsksAboutTheFeeThatStays(t *testing.T) {
	o := newOffice(t)
	certify := func(fee int64) *engine.View {
		return testkit.Must(o.create(o.as(clerk), "copies", values{
			"NguoiYeuCau": "Lý Thị Thử", "GiayTo": "Học bạ", "SoTrang": int64(2), "SoBan": int64(3), "Phi": fee,
		}))
	}
	for _, said := range []values{{"SoBan": int64(2)}, {"SoTrang": int64(1)}, {"SoBan": int64(4), "Phi": int64(12000)}} {
		v, s := certify(12000), o.as(clerk)
		_, err := o.edit(s, v, said)
		expectError(t, err, ErrNoReason)
		s.Reason = "Hỏng một bản"
		testkit.Equal(t, "the cash after a reason", testkit.Must(o.edit(s, v, said)).Paid.Total(), 12000)
	}

	both := testkit.Must(o.edit(o.as(clerk), certify(12000), values{"SoBan": int64(2), "Phi": int64(8000)}))
	testkit.Equal(t, "the cash after correcting both", both.Paid.Total(), 8000)
	testkit.Must(o.edit(o.as(clerk), certify(12000), values{"SoBan": int64(3), "GhiChu": "Lấy sau"}))
	testkit.Must(o.edit(o.as(clerk), certify(0), values{"SoBan": int64(2)}))
}
