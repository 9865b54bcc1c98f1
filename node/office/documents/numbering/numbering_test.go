package numbering

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
)

const day = 24 * time.Hour

func TestOnlyMachineContinuesThePaperRegisterAfterOneConfirmation(t *testing.T) {
	pc := newOffice(t).add("PC")
	first, second := pc.issue("QĐ"), pc.issue("TB")
	equal(t, "before the confirmation", pc.number(first), nil)
	equal(t, "waiting", len(pc.series(outgoing).Waiting), 2)
	pc.confirm(outgoing, 8)
	equal(t, "numbers", []any{pc.number(first), pc.number(second)}, "[09/QĐ-UBND 10/TB-UBND]")
	issued := pc.view(outgoing, first).Values
	equal(t, "status and date", []any{issued["TrangThai"], issued["NgayBanHanh"]}, "[issued 2026-11-23]")
	refused(t, "a lower last number", pc.tryConfirm(outgoing, NumberConfirmation{Last: 9}), node.Invalid)
	refused(t, "changing a given number", pc.renumber(outgoing, first, "77"), node.Conflict)
}

func TestDeletedAndTypedNumbersAreNotGivenAgain(t *testing.T) {
	pc := newOffice(t).add("PC")
	pc.confirm(incoming, 0)
	deleted := pc.receive()
	pc.node.Write(engine.Change{Collection: incoming, Record: &deleted, Delete: true})
	typed := pc.node.Create(incoming, map[string]any{"TrichYeu": "Thử", "SoDen": "2"})
	equal(t, "the next number", pc.arrival(pc.receive()), "03")
	refused(t, "typing a number that is taken", pc.renumber(incoming, typed, "3"), node.Conflict)
	refused(t, "typing no number", pc.renumber(incoming, typed, "số ba"), node.Invalid)
	check(t, pc.renumber(incoming, typed, "2a"))
}

func TestKindsWithASeriesOfTheirOwnAreCountedApart(t *testing.T) {
	pc := newOffice(t).add("PC")
	pc.confirm(outgoing, 0)
	pc.issue("QĐ")
	check(t, pc.SetKinds(t.Context(), "minh", outgoing, []string{"QĐ", "NQ"}))
	refused(t, "a kind in two series", pc.SetKinds(t.Context(), "minh", outgoing, []string{"NQ"}), node.Conflict)
	refused(t, "an unknown kind", pc.SetKinds(t.Context(), "minh", outgoing, []string{"XX"}), node.Invalid)
	decision := pc.issue("QĐ")
	equal(t, "the new series", pc.series("outgoing-QĐ").State, Appointed)
	pc.confirm("outgoing-QĐ", 0)
	equal(t, "numbers", []any{pc.number(decision), pc.number(pc.issue("TB"))}, "[02/QĐ-UBND 02/TB-UBND]")
	check(t, pc.SetKinds(t.Context(), "minh", "outgoing-QĐ", nil))
	equal(t, "back in the main series", pc.number(pc.issue("QĐ")), "03/QĐ-UBND")
	equal(t, "duplicates", len(pc.status().Duplicates), 0)
}

func TestHandOverWaitsForTheOldHolder(t *testing.T) {
	o := newOffice(t)
	box, laptop := o.add("Hộp"), o.add("Xách tay")
	refused(t, "confirming without an appointment", box.tryConfirm(outgoing, NumberConfirmation{}), node.Conflict)
	box.appoint(outgoing, box)
	box.confirm(outgoing, 0)
	draft := laptop.issue("TB")
	laptop.meet(box)
	equal(t, "the laptop's document after contact", laptop.number(draft), "01/TB-UBND")

	laptop.appoint(outgoing, laptop)
	box.issue("TB") // It hasn't heard yet.
	refused(t, "while the box may go on", laptop.tryConfirm(outgoing, NumberConfirmation{Last: 1}), node.Conflict)
	laptop.meet(box)
	late := box.issue("TB")
	equal(t, "the box has stopped", box.number(late), nil)
	laptop.confirm(outgoing, laptop.series(outgoing).Last)
	laptop.meet(box)
	equal(t, "the new holder continues", box.number(late), "03/TB-UBND")
}

func TestHolderThatOnlySeemedDeadLeavesADuplicateThatAPersonMends(t *testing.T) {
	o := newOffice(t)
	box, laptop := o.add("Hộp"), o.add("Xách tay")
	box.appoint(outgoing, box)
	box.confirm(outgoing, 4)
	box.meet(laptop)
	laptop.appoint(outgoing, laptop)
	check(t, laptop.tryConfirm(outgoing, NumberConfirmation{Last: 4, PreviousStopped: true}))
	first, second := box.issue("QĐ"), laptop.issue("TB")
	box.meet(laptop)
	for _, m := range []*machine{box, laptop} {
		equal(t, "duplicates", len(m.status().Duplicates), 1)
	}
	check(t, box.renumber(outgoing, first, ""))
	box.meet(laptop)
	equal(t, "numbers", []any{box.number(first), box.number(second)}, "[06/QĐ-UBND 05/TB-UBND]")
	equal(t, "duplicates after mending", len(laptop.status().Duplicates), 0)
}

func TestRestoredHolderGivesNothingUntilItIsConfirmed(t *testing.T) {
	pc := newOffice(t).add("PC")
	pc.confirm(incoming, 0)
	restore := pc.backup()
	equal(t, "after a mere restart", pc.arrival(pc.receive()), "01")
	restored := restore()
	document := restored.receive()
	equal(t, "restored", []any{restored.series(incoming).State, restored.arrival(document)}, []any{Restored, nil})
	restored.confirm(incoming, 1)
	equal(t, "confirmed from the paper register", restored.arrival(document), "02")
	pc.meet(restored)
	equal(t, "the original, if it still runs", pc.series(incoming).State, Restored)
}

func TestNewYearAndWrongClocksNeedTodaysDate(t *testing.T) {
	o := newOffice(t)
	pc := o.add("PC")
	pc.confirm(incoming, 40)
	for ahead, want := range map[time.Duration]State{-day: OddClock, 3000 * day: OddClock, 30 * day: Ready} {
		pc.ahead = ahead
		equal(t, "state", pc.series(incoming).State, want)
	}
	pc.ahead = 3000 * day
	refused(t, "the true date", pc.tryConfirm(incoming, NumberConfirmation{Today: "2026-11-23"}), node.Conflict)

	pc.ahead = 0
	december := o.Now().Add(38 * day).UnixMilli()
	o.Advance(40 * day)
	late, fresh := pc.ask(incoming, map[string]any{"NgayDen": december}), pc.receive()
	equal(t, "in January", []any{pc.series(incoming).State, pc.arrival(fresh)}, []any{NewYear, nil})
	refused(t, "without the date", pc.tryConfirm(incoming, NumberConfirmation{}), node.Conflict)
	check(t, pc.tryConfirm(incoming, NumberConfirmation{Today: "2027-01-02"}))
	equal(t, "numbers", []any{pc.arrival(late), pc.arrival(fresh)}, "[41 01]")
}

func TestNumberGivenInAWrongYearIsNeverGivenAgain(t *testing.T) {
	o := newOffice(t)
	pc := o.add("PC")
	pc.confirm(outgoing, 40)
	pc.ahead = 365 * day
	check(t, pc.tryConfirm(outgoing, NumberConfirmation{Today: "2027-11-23"}))
	misdated := pc.issue("TB")
	pc.ahead = 0
	pc.node.Edit(outgoing, misdated, map[string]any{"NgayBanHanh": "2026-11-23"})
	check(t, pc.tryConfirm(outgoing, NumberConfirmation{Last: 40, Today: "2026-11-23"}))
	equal(t, "this year", []any{pc.number(misdated), pc.number(pc.issue("TB"))}, "[01/TB-UBND 41/TB-UBND]")
	o.Advance(40 * day)
	refused(t, "starting at 1", pc.tryConfirm(outgoing, NumberConfirmation{Today: "2027-01-02"}), node.Invalid)
	check(t, pc.tryConfirm(outgoing, NumberConfirmation{Last: 1, Today: "2027-01-02"}))
	equal(t, "next year", pc.number(pc.issue("TB")), "02/TB-UBND")
}

func TestExternalSeriesGivesNothing(t *testing.T) {
	pc := newOffice(t).add("PC")
	pc.confirm(outgoing, 0)
	check(t, pc.Appoint(t.Context(), "minh", outgoing, ExternalHolder))
	equal(t, "number", pc.number(pc.issue("TB")), nil)
	refused(t, "confirming", pc.tryConfirm(outgoing, NumberConfirmation{}), node.Conflict)
	pc.appoint(outgoing, pc)
	equal(t, "state", pc.series(outgoing).State, Appointed)
	pc.confirm(outgoing, 0)
}

func TestLastNumberThatWasTooHighIsCorrectedAndItsDocumentsAreSkipped(t *testing.T) {
	pc := newOffice(t).add("PC")
	pc.confirm(outgoing, 4)
	tooHigh := pc.issue("QĐ")
	refused(t, "without saying so", pc.tryConfirm(outgoing, NumberConfirmation{Last: 2}), node.Invalid)
	refused(t, "going back to a given number", pc.tryConfirm(outgoing, NumberConfirmation{Last: 4, Corrects: true}),
		node.Invalid)
	check(t, pc.tryConfirm(outgoing, NumberConfirmation{Last: 2, Corrects: true}))
	numbers := []any{pc.number(pc.issue("TB")), pc.number(pc.issue("TB")), pc.number(pc.issue("TB"))}
	equal(t, "numbers", numbers, "[03/TB-UBND 04/TB-UBND 06/TB-UBND]")
	equal(t, "the number that was too high", pc.number(tooHigh), "05/QĐ-UBND")
	equal(t, "duplicates", len(pc.status().Duplicates), 0)
}

func TestHolderThatWasRestoredInJanuaryGivesNoNumberOfTheOldYear(t *testing.T) {
	o := newOffice(t)
	pc := o.add("PC")
	pc.confirm(incoming, 40)
	restore := pc.backup()
	equal(t, "the number that the backup lacks", pc.arrival(pc.receive()), "41")
	december := o.Now().Add(38 * day).UnixMilli()
	o.Advance(40 * day)
	restored := restore()
	check(t, restored.tryConfirm(incoming, NumberConfirmation{Last: 2, Today: "2027-01-02"}))
	late := restored.ask(incoming, map[string]any{"NgayDen": december})
	equal(t, "a late document, and a new one", []any{restored.arrival(late), restored.arrival(restored.receive())},
		[]any{nil, "03"})
	check(t, restored.renumber(incoming, late, "42"))
	equal(t, "with the paper register's number", []any{restored.arrival(late), restored.series(incoming).Waiting},
		"[42 []]")
}

func TestDocumentThatArrivesNextYearIsNumberedInThatYear(t *testing.T) {
	o := newOffice(t)
	pc := o.add("PC")
	pc.confirm(incoming, 40)
	early := pc.ask(incoming, map[string]any{"NgayDen": o.Now().Add(40 * day).UnixMilli()})
	equal(t, "this year", []any{pc.arrival(early), pc.arrival(pc.receive())}, []any{nil, "41"})
	o.Advance(40 * day)
	check(t, pc.tryConfirm(incoming, NumberConfirmation{Today: "2027-01-02"}))
	equal(t, "next year", []any{pc.arrival(early), pc.view(incoming, early).Values["DaySo"]}, "[01 documents/2027]")
}

func TestDuplicatesAreFoundWithoutReadingTheOtherDocuments(t *testing.T) {
	pc := newOffice(t).add("PC")
	typed := map[string]any{"TrichYeu": "Thử", "SoDen": "7"}
	pc.node.Create(incoming, typed)
	second := pc.node.Create(incoming, typed)
	equal(t, "duplicates", len(pc.status().Duplicates), 1)
	pc.node.Edit(incoming, second, map[string]any{"SoDen": "8"})
	equal(t, "duplicates after an edit", len(pc.status().Duplicates), 0)

	pc.node.Create(incoming, typed)
	reads := func() int { return pc.node.Reads(func() { pc.status() }) }
	few := reads()
	many := slices.Repeat([]engine.Change{{Collection: incoming, Values: map[string]any{"TrichYeu": "Thử"}}}, 520)
	for some := range slices.Chunk(many, crdt.MaxRecords) {
		check(t, pc.save(t.Context(), "lan", some...))
	}
	equal(t, "reads after many changes", reads(), few)
	equal(t, "duplicates after many changes", len(pc.status().Duplicates), 1)
}

func TestDisputedDocumentGetsNoNumberUntilItIsDecided(t *testing.T) {
	o := newOffice(t)
	box, laptop := o.add("Hộp"), o.add("Xách tay")
	box.appoint(outgoing, box)
	box.confirm(outgoing, 0)
	id := box.node.Create(outgoing, map[string]any{
		"Loai": "TB", "KyHieu": "TB-UBND", "TrichYeu": "Thử", "NguoiKy": "Páo", "TrangThai": "signed",
	})
	box.meet(laptop)
	box.node.Edit(outgoing, id, map[string]any{"TrangThai": "draft"})
	box.Advance(time.Minute)
	issue := map[string]any{"TrangThai": "numbering", "XinSoLuc": box.Now().UnixMilli()}
	laptop.node.Edit(outgoing, id, issue)
	box.meet(laptop)
	equal(t, "its number while it is disputed", box.number(id), nil)
	laptop.node.Edit(outgoing, id, issue)
	box.meet(laptop)
	equal(t, "its number afterwards", box.number(id), "01/TB-UBND")
}
