package books

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const removed = "was deleted or moved out of the year"

func TestClosedBookRefusesLocalWritesOnEveryMachine(t *testing.T) {
	box, laptop := newOffice(t)
	entry, deleted, newer := box.certify(), box.certify(), box.Create("copies", copyOf(thisYear))
	box.Write(engine.Change{Collection: "copies", Record: &deleted, Delete: true})
	box.closeBook("copies")
	box.Edit("copies", entry, values{"NguoiKy": "Hà", "SoBan": int64(2)}) // a signature that was still due
	box.Edit("copies", newer, values{"SoBan": int64(3)})
	box.expectWaiting("copies")
	box.sync(laptop)
	laptop.Restart()
	for _, m := range []*machine{box, laptop} {
		m.expectRefused("copies",
			engine.Change{Record: &entry, Values: values{"SoBan": int64(3)}},
			engine.Change{Record: &entry, Values: values{"NguoiKy": "Sơn"}},
			engine.Change{Record: &entry, Values: values{"TepDinhKem": []string{m.attach("a.pdf", "a")}}},
			engine.Change{Record: &entry, Values: values{"NgayChungThuc": thisYear}},
			engine.Change{Record: &entry, Values: values{"NgayChungThuc": nil}},
			engine.Change{Record: &newer, Values: values{"NgayChungThuc": lastYear}},
			engine.Change{Record: &entry, Delete: true},
			engine.Change{Record: &deleted, Restore: true},
			engine.Change{Values: copyOf(lastYear)})
	}
}

func TestImportRefusesOnlyRowsOfClosedYear(t *testing.T) {
	box, _ := newOffice(t)
	rows := []engine.Row{
		{Key: "1", Values: copyOf(lastYear)}, {Key: "2", Values: copyOf(lastYear)}, {Key: "3", Values: copyOf(thisYear)},
	}
	testkit.Must(box.Upsert(t.Context(), "lan", "copies", rows[:1], false))
	box.closeBook("copies")
	got := testkit.Must(box.Upsert(t.Context(), "lan", "copies", rows, false))
	if got[0].Err != nil || !errors.Is(got[1].Err, closedbooks.ErrClosed) || !got[2].Created {
		t.Errorf("outcomes: %+v", got)
	}
}

func TestOpenWorkGoesOnButStaysInItsBook(t *testing.T) {
	box, _ := newOffice(t)
	open := box.Create("documents", values{"TrichYeu": "Rà soát", "NgayDen": lastYear, "TrangThai": "new"})
	box.closeBook("documents")
	testkit.Equal(t, "unfinished", box.page("documents").Closings[0].Unfinished, 1)
	box.Edit("documents", open, values{"TrangThai": "done", "NgayXong": thisYear})
	box.Edit("documents", open, values{"YKien": "Đã báo cáo"})
	box.expectRefused("documents", engine.Change{Record: &open, Delete: true})
	box.expectWaiting("documents")
	lock := testkit.Must(box.service.lockOf(t.Context(), box.as("mot-cua"), "documents", open))
	testkit.Equal(t, "its lock", lock, BookLock{Year: 2025, Unfinished: true})
}

func TestBookNamesTheFieldUnderEachHeading(t *testing.T) {
	box, _ := newOffice(t)
	book := box.page("dossiers")
	if want := []string{"", "MaHoSo", "TenTTHC"}; len(book.Fields) != len(book.Headings) ||
		!slices.Equal(book.Fields[:len(want)], want) {
		t.Errorf("the headings %q have the fields %q", book.Headings, book.Fields)
	}
}

func TestOpenWorkKeepsItsNumberDateAndSubject(t *testing.T) {
	box, laptop := newOffice(t)
	open := box.Create("documents", values{"TrichYeu": "Rà soát", "NgayDen": lastYear, "TrangThai": "new"})
	box.sync(laptop)
	box.closeBook("documents")
	box.Edit("documents", open, values{"SoDen": "412"})
	box.expectWaiting("documents")
	for name, value := range (values{"TrichYeu": "Họp", "NgayDen": lastYear - 1e9, "SoDen": "7", "So": "9-1/2025"}) {
		box.expectRefused("documents", engine.Change{Record: &open, Values: values{name: value}})
	}
	laptop.Edit("documents", open, values{"TrichYeu": "Họp", "YKien": "Đã xem"})
	box.sync(laptop)
	box.expectWaiting("documents", "was changed (Summary)")
}

func TestReopeningWaitsForChangesToBeConfirmed(t *testing.T) {
	for _, change := range []engine.Change{{Delete: true}, {Values: values{"SoBan": int64(5)}}} {
		box, laptop := newOffice(t)
		change.Collection, change.Record = "copies", new(box.certify())
		box.sync(laptop)
		box.closeBook("copies")
		laptop.Write(change)
		box.sync(laptop)
		reopen := BookDecision{Action: closedbooks.Reopen, Reason: "Ghi sót"}
		testkit.Refused(t, "reopening", box.decide("copies", reopen), node.Conflict)
		testkit.Equal(t, "notices", len(box.notices), 0)
		box.acceptAll()
		testkit.Check(t, box.decide("copies", reopen))
		testkit.Equal(t, "it is noted", strings.Contains(box.page("copies").Events[1].Reason, "sau khi khóa"), true)
	}
}

func TestChangesAreConfirmedTogetherAsTheLeaderSawThem(t *testing.T) {
	for _, action := range []closedbooks.Action{closedbooks.Accept, closedbooks.Reopen} {
		box, laptop := newOffice(t)
		laptop.forgetBooks()
		entries := []crdt.RecordID{box.certify(), box.certify(), box.certify()}
		box.closeBook("copies")
		var seen []string
		for _, entry := range entries {
			box.sync(laptop)
			laptop.Edit("copies", entry, values{"SoBan": int64(5)})
			box.sync(laptop)
			seen = append(seen, box.page("copies").ChangesSeen)
		}
		decision := BookDecision{Action: action, Reason: "Ghi sót", Seen: seen[1]}
		testkit.Refused(t, "an unseen change", box.decide("copies", decision), node.Conflict)
		decision.Seen = seen[2]
		testkit.Refused(t, "a clerk",
			box.service.decide(t.Context(), box.as("mot-cua"), bookOf("copies"), decision), node.Forbidden)
		testkit.Check(t, box.decide("copies", decision))
		box.expectWaiting("copies")
		book := box.page("copies")
		accepted := slices.DeleteFunc(book.Events, func(e BookEvent) bool { return e.Action != closedbooks.Accept })
		if isOpen := book.Closings == nil; len(accepted) != 3 || isOpen != (action == closedbooks.Reopen) {
			t.Errorf("%s: %d changes are noted, and the closings are %v", action, len(accepted), book.Closings)
		}
	}
}

func TestFieldFilledLaterIsWatchedFromThenOn(t *testing.T) {
	for _, signer := range []any{"Sơn", nil} {
		box, laptop := newOffice(t)
		laptop.forgetBooks()
		entry := box.certify()
		box.closeBook("copies")
		box.Edit("copies", entry, values{"NguoiKy": "Hà"})
		box.sync(laptop)
		box.expectWaiting("copies")
		laptop.Edit("copies", entry, values{"NguoiKy": signer})
		box.sync(laptop)
		testkit.Equal(t, "changes", len(box.page("copies").Changes), 1)
		box.acceptAll()
		box.expectWaiting("copies")
	}
}

func TestDispatchCanBeNotedAfterClosing(t *testing.T) {
	box, _ := newOffice(t)
	id := box.issue("01/QĐ-UBND", nil)
	box.closeBook("outgoing")
	box.Edit("outgoing", id, values{"SoBan": int64(2), "GhiChu": "Gửi bưu điện"})
	box.expectWaiting("outgoing")
}

func TestMeetingGainsFilesAndLosesNone(t *testing.T) {
	box, laptop := newOffice(t)
	laptop.forgetBooks()
	files := []string{box.attach("moi.pdf", "invitation"), box.attach("bien-ban.pdf", "minutes")}
	id := box.Create("meetings", values{"Ten": "Giao ban", "Ngay": "2025-12-30", "TepDinhKem": files[:1]})
	box.closeBook("meetings")
	box.Edit("meetings", id, values{"TepDinhKem": files})
	box.expectWaiting("meetings")
	box.expectRefused("meetings", engine.Change{Record: &id, Values: values{"TepDinhKem": files[:1]}})
	box.sync(laptop)
	laptop.Edit("meetings", id, values{"TepDinhKem": files[:1]})
	box.sync(laptop)
	box.expectWaiting("meetings", "was changed (Files)")
}

func TestResultCanBeCollectedAfterClosing(t *testing.T) {
	box, _ := newOffice(t)
	id := box.Create("dossiers", values{
		"ChuHoSo": "Lý Thị Thử", "MaTTHC": "1.001193", "NgayTiepNhan": lastYear, "NgayKetThucXuLy": lastYear,
		"TrangThaiHoSo": "9",
	})
	box.closeBook("dossiers")
	box.Edit("dossiers", id, values{"TrangThaiHoSo": "10", "NgayTra": thisYear})
	box.expectWaiting("dossiers")
}

func TestSyncedChangesAreKeptAndPointedOutWhateverTheClock(t *testing.T) {
	for _, shift := range []time.Duration{0, -9000 * time.Hour, 9000 * time.Hour} {
		box, laptop := newOffice(t)
		laptop.Clock.Shift(shift)
		edited, deleted, moved, _ := box.certify(), box.certify(), box.certify(), laptop.certify()
		box.sync(laptop)
		laptop.certify()
		laptop.Edit("copies", edited, values{"SoBan": int64(5)})
		laptop.Edit("copies", moved, values{"NgayChungThuc": thisYear})
		laptop.Write(engine.Change{Collection: "copies", Record: &deleted, Delete: true})
		box.closeBook("copies")
		box.expectWaiting("copies")
		box.sync(laptop)
		for _, m := range []*machine{box, laptop} {
			m.expectWaiting("copies", "arrived", "was changed (Copies)", removed, removed)
			testkit.Equal(t, "the total at the closing", m.page("copies").Closings[0].Total, 4)
			testkit.Equal(t, "the total now", m.page("copies").Total, 3)
		}
		testkit.Equal(t, "where the moved one is unlocked",
			testkit.Must(box.service.lockOf(t.Context(), box.leader(), "copies", moved)).Year, 2025)
		box.unlock("copies", deleted)
		box.Write(engine.Change{Collection: "copies", Record: &deleted, Restore: true})
		box.acceptAll()
		box.sync(laptop)
		laptop.expectWaiting("copies")
		laptop.expectRefused("copies", engine.Change{Record: &deleted, Delete: true})
	}
}

func TestChangeFromMachineWithoutBooksIsPointedOut(t *testing.T) {
	box, laptop := newOffice(t)
	laptop.forgetBooks()
	entry := box.certify()
	box.closeBook("copies")
	box.sync(laptop)
	laptop.Write(engine.Change{Collection: "copies", Record: &entry, Delete: true})
	box.sync(laptop)
	box.expectWaiting("copies", removed)
}

func TestUnlockOpensOneEntryUntilItIsAccepted(t *testing.T) {
	box, laptop := newOffice(t)
	entry, other := box.certify(), box.certify()
	box.closeBook("copies")
	box.unlock("copies", entry)
	box.expectWaiting("copies", "is unlocked for a correction")
	box.expectRefused("copies", engine.Change{Record: &other, Delete: true})
	box.Edit("copies", entry, values{"SoBan": int64(3)})
	earlier := testkit.Must(box.service.findings(t.Context()))[0].Choices[0]
	testkit.Refused(t, "a clerk", earlier.Refusal(t.Context(), box.as("mot-cua")), node.Forbidden)
	box.Edit("copies", entry, values{"SoBan": int64(4)})
	if testkit.Must(box.service.findings(t.Context()))[0].Choices[0].ID == earlier.ID {
		t.Error("a further change could be accepted unseen")
	}
	box.sync(laptop)
	box.acceptAll()
	box.expectRefused("copies", engine.Change{Record: &entry, Values: values{"SoBan": int64(5)}})
	laptop.Edit("copies", entry, values{"GhiChu": "Sửa thêm"})
	box.sync(laptop)
	box.expectWaiting("copies", "was changed (Note)")
}

func TestTwoClosingsBothStandAndOneReopeningEndsThem(t *testing.T) {
	box, laptop := newOffice(t)
	box.certify()
	box.sync(laptop)
	laptop.certify()
	box.closeBook("copies")
	laptop.closeBook("copies")
	box.sync(laptop)
	for _, m := range []*machine{box, laptop} {
		testkit.Equal(t, "closings", len(m.page("copies").Closings), 2)
		m.expectWaiting("copies", "arrived")
	}
	laptop.Clock.Shift(-48 * time.Hour)
	testkit.Check(t, laptop.decide("copies", BookDecision{Action: closedbooks.Reopen, Reason: "Khóa nhầm"}))
	testkit.Equal(t, "notices", len(laptop.notices), 1)
	box.sync(laptop)
	box.certify()
	box.closeBook("copies")
	box.expectWaiting("copies")
	testkit.Equal(t, "the new total", box.page("copies").Closings[0].Total, 3)
}

func TestMistakenDecisionsAreRefused(t *testing.T) {
	box, _ := newOffice(t)
	s, closeOne := box.service, BookDecision{Action: closedbooks.Close, Total: 1}
	testkit.Refused(t, "an empty book", box.decide("copies", BookDecision{Action: closedbooks.Close}), node.Conflict)
	box.certify()
	box.Create("copies", copyOf(thisYear))
	testkit.Refused(t, "a clerk", s.decide(t.Context(), box.as("mot-cua"), bookOf("copies"), closeOne), node.Forbidden)
	running := closedbooks.Key{Register: "copies", Year: 2026}
	testkit.Refused(t, "the running year", s.decide(t.Context(), box.leader(), running, closeOne), node.Conflict)
	testkit.Refused(t, "no book", box.decide("hamlets", closeOne), node.NotFound)
	testkit.Refused(t, "another total", box.decide("copies", BookDecision{Action: closedbooks.Close, Total: 2}), node.Conflict)
	s.Doubted = func() bool { return true }
	testkit.Refused(t, "a doubted clock", box.decide("copies", closeOne), node.Conflict)
	s.Doubted = func() bool { return false }
	box.closeBook("copies")
	testkit.Refused(t, "twice", box.decide("copies", closeOne), node.Conflict)
	for _, reason := range []string{"", "  ", strings.Repeat("x", 301)} {
		err := box.decide("copies", BookDecision{Action: closedbooks.Reopen, Reason: reason})
		testkit.Refused(t, "a bad reason", err, node.Invalid)
	}
}

func TestClosingNamesUnheardMachines(t *testing.T) {
	box, _ := newOffice(t)
	box.others = []roster.Colleague{
		{Name: "away", HeardMS: lastYear}, {Name: "here", HeardMS: thisYear}, {Name: "never"},
		{Name: "behind", HeardMS: thisYear, BehindMS: thisYear - lastYear}, // Its contact left saves behind.
	}
	for name, ahead := range map[string]time.Duration{"nearly": time.Minute, "ahead": 24 * time.Hour} {
		box.others = append(box.others, roster.Colleague{Name: name, HeardMS: box.Clock.Now().Add(ahead).UnixMilli()})
	}
	box.certify()
	box.closeBook("copies")
	testkit.Equal(t, "unheard", fmt.Sprint(box.page("copies").Closings[0].Unheard), "[away never behind ahead]")
}

func TestErasureAndRestrictionAreNoChanges(t *testing.T) {
	box, _ := newOffice(t)
	erased, restricted := box.petition("Cầu hỏng", nil), box.petition("Đường sạt", nil)
	box.closeBook("petitions")
	box.unlock("petitions", erased)
	box.acceptAll()
	c, _ := testkit.Pack(t).Collection("petitions")
	text, _ := c.Field("NoiDung")
	testkit.Check(t, box.EraseFields(erasure.Rule{
		Number: "1", Scope: testkit.CommuneScope, Collection: c.ID, Record: erased, Fields: []uint32{text.ID},
	}))
	steps, _ := c.Kept(schema.KeeperSteps)
	box.Edit(c.ID, erased, values{steps.Name: []string{"{}"}}) // The entry now has to be read as it was.
	box.Edit(c.ID, restricted, values{"HanChe": true})
	box.expectWaiting(c.ID)
	got := fmt.Sprint(box.page(c.ID))
	for _, gone := range []string{"Cầu hỏng", "Đường sạt", "Ghi nhầm"} {
		testkit.Equal(t, "the book shows "+gone, strings.Contains(got, gone), false)
	}
}

func BenchmarkSaveBesideClosedBook(b *testing.B) {
	for _, size := range []int{10, 3000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			box, _ := newOffice(b)
			for range size {
				box.certify()
			}
			box.closeBook("copies")
			box.expectWaiting("copies")
			for b.Loop() {
				box.Create("copies", copyOf(thisYear))
				testkit.Must(box.service.findings(b.Context()))
			}
		})
	}
}

func TestClosingAgainWaitsForChangesThatArrivedMeanwhile(t *testing.T) {
	for _, change := range []engine.Change{{Delete: true}, {Values: values{"SoBan": int64(5)}}} {
		box, laptop := newOffice(t)
		change.Collection, change.Record = "copies", new(box.certify())
		box.sync(laptop)
		box.closeBook("copies")
		laptop.Write(change)
		testkit.Check(t, box.decide("copies", BookDecision{Action: closedbooks.Reopen, Reason: "Ghi sót"}))
		box.certify()
		box.expectWaiting("copies")
		box.sync(laptop)
		testkit.Equal(t, "changes", len(box.page("copies").Changes), 1)
		again := BookDecision{Action: closedbooks.Close, Total: box.page("copies").Total}
		testkit.Refused(t, "closing again", box.decide("copies", again), node.Conflict)
		box.acceptAll()
		testkit.Check(t, box.decide("copies", again))
		box.expectWaiting("copies")
		testkit.Equal(t, "it is noted", strings.Contains(box.page("copies").Events[2].Reason, "sau khi khóa"), true)
	}
}

func TestChangesInSeveralClosedYearsAreFoundAfterAStart(t *testing.T) {
	box, laptop := newOffice(t)
	const yearMS = 366 * 24 * 60 * 60 * 1000
	older := func() crdt.RecordID { return box.Create("copies", copyOf(lastYear-2*yearMS)) }
	edited, moved, undated, deleted, _, _ := older(), older(), older(), older(), older(), box.certify()
	box.sync(laptop)
	c, _ := box.service.Pack().Collection("copies")
	testkit.Must(box.CloseBook(t.Context(), c, 2023))
	testkit.Must(box.CloseBook(t.Context(), c, 2025))
	laptop.Edit("copies", edited, values{"SoBan": int64(5)})
	laptop.Edit("copies", moved, values{"NgayChungThuc": lastYear})
	laptop.Edit("copies", undated, values{"NgayChungThuc": nil})
	laptop.Write(engine.Change{Collection: "copies", Record: &deleted, Delete: true})
	box.sync(laptop)

	years := map[crdt.RecordID][]int{}
	for _, ch := range testkit.Must(box.service.changes(c)) {
		years[ch.id] = append(years[ch.id], ch.Year)
	}
	testkit.Equal(t, "the books that have changed", years,
		map[crdt.RecordID][]int{edited: {2023}, moved: {2023, 2025}, undated: {2023}, deleted: {2023}})
	testkit.Equal(t, "the years on offer", box.page("copies").Years, []int{2023, 2025, 2026})
}

func TestAReasonForReopeningCannotNameAComplainant(t *testing.T) {
	box, _ := newOffice(t)
	box.Create("petitions", values{"NguoiGui": "Lò Thị Mẫu", "NoiDung": "Đơn", "NgayTiepNhan": lastYear})
	box.closeBook("petitions")
	reopen := BookDecision{Action: closedbooks.Reopen, Reason: "Sót đơn của bà Lò Thị Mẫu"}
	testkit.Refused(t, "a typed reason", box.decide("petitions", reopen), node.Invalid)
	reopen.Reason = box.page("petitions").Reasons[0].VI
	testkit.Check(t, box.decide("petitions", reopen))
}
