package recoverysheet

import (
	"encoding/base64"
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestRecordsAgreeWithThePack(t *testing.T) { testkit.Check(t, records.Check(testkit.Pack(t))) }

func TestCodeOpensOnlyTheChosenMachineAndOnlyOnce(t *testing.T) {
	o, main := newOffice(t)
	pc, other := o.pc("Máy 2"), o.pc("Máy 3")
	if o.sync(); main.Shares() || pc.Shares() || pc.request() != "" {
		t.Fatal("the office shares its access before it has a sheet")
	}
	sheet := main.print()
	o.sync()
	code := testkit.Must(main.answer(pc, sheet, "")).Code
	if !pc.Shares() || !pc.opensWith(code) || other.opensWith(code) || main.opensWith(code) {
		t.Error("the code must open the chosen machine and no other")
	}
	if pc.opensWith(sheet) || !main.opensWith(sheet) || !pc.cfg.Ring.Protection().Has(keyring.Sheet) {
		t.Error("the sheet must open only the main machine, and a PC must keep its own")
	}
	pc.restart(true)
	o.sync()
	if pc.opensWith(code) || !pc.opensWith(testkit.Must(main.answer(pc, sheet, "")).Code) {
		t.Error("the used code must be spent, and the next one work")
	}
	testkit.Equal(t, "events and notices", []int{len(main.events), len(pc.events), len(main.notices)}, "[2 1 0]")
}

func TestAnswerRefusesWhatWouldOpenAnotherMachineOrNone(t *testing.T) {
	o, main := newOffice(t)
	pc, marked, silent := o.pc("Máy 2"), o.pc("Máy 3"), o.pc("Máy 2")
	sheet := main.print()
	o.sync(main, pc, marked)
	foreign, _ := newSheet()
	_, err := main.answer(pc, foreign, "")
	testkit.Refused(t, "another office's sheet", err, node.Invalid)
	_, err = main.answer(pc, sheet, marked.request())
	testkit.Refused(t, "another machine's request", err, node.Invalid)
	_, err = main.answer(silent, sheet, "")
	testkit.Refused(t, "a machine that hasn't synced", err, node.NotFound)
	_, err = main.answer(main, sheet, "")
	testkit.Refused(t, "the main machine", err, node.NotFound)
	_, err = main.Answer(t.Context(), "Hoa", CodeRequest{Machine: "máy 2", Sheet: sheet})
	testkit.Refused(t, "a name that two machines have", err, node.NotFound)
	_, err = pc.answer(marked, sheet, "")
	testkit.Refused(t, "on a PC", err, node.Conflict)
	_, err = main.Answer(route.WithVisit(t.Context()), "Hoa", CodeRequest{Machine: "Máy 3", Sheet: sheet})
	testkit.Refused(t, "from another machine's browser", err, node.Forbidden)

	testkit.Check(t, records.Save(t.Context(), pc.cfg.Unfiltered, "owner",
		records.Put(pc.device().String(), records.Request.Set(marked.request()))))
	o.sync(main, pc)
	_, err = main.answer(pc, sheet, "")
	testkit.Refused(t, "a request that a PC has published as its own", err, node.Invalid)
	testkit.Equal(t, "the audit events", len(main.events), 0)
}

func TestFormerSheetAnswersForAMachineThatHasNotSynced(t *testing.T) {
	o, main := newOffice(t)
	pc, away := o.pc("Máy 2"), o.pc("Máy 3")
	former := main.print()
	o.sync()
	backup := pc.request()
	sheet := main.print()
	o.sync(main, pc)
	for _, m := range main.state().Machines {
		if m.Current != (m.Name == "Máy 2") || m.Day == "" {
			t.Errorf("the main machine says %+v", m)
		}
	}
	_, err := main.answer(away, sheet, "")
	testkit.Refused(t, "the new sheet", err, node.Invalid)
	if !away.opensWith(testkit.Must(main.answer(away, former, "")).Code) || main.opensWith(former) {
		t.Error("the former sheet must open only the machine that hasn't synced")
	}
	if pc.opensWith(testkit.Must(main.answer(pc, former, backup)).Code) || !pc.takes(sheet) {
		t.Error("the former sheet opens a machine that has the new one")
	}
	for _, used := range []string{former, sheet} {
		err = main.Replace(t.Context(), testkit.Must(keyring.SheetSecret(used)), "", func() error { return nil })
		testkit.Refused(t, "a used sheet as the new one", err, node.Invalid)
	}
}

func TestMarkedMachineTakesASheetOnlyWhenThatIsConfirmedAtIt(t *testing.T) {
	o, main := newOffice(t)
	pc := o.pc("Máy lãnh đạo")
	o.marked[pc.device()] = true
	sheet := main.print()
	o.sync()
	shown := pc.state()
	testkit.Refused(t, "a visitor", pc.confirmSheet(route.WithVisit(t.Context()), shown.Key, "right"), node.Forbidden)
	if err := pc.confirmSheet(t.Context(), shown.Key, "wrong"); !errors.Is(err, errPassword) || pc.takes(sheet) {
		t.Fatalf("with a wrong password: %v", err)
	}
	testkit.Check(t, pc.confirmSheet(t.Context(), shown.Key, "right"))
	testkit.Equal(t, "what is to do", []string{shown.Todo, pc.state().Todo}, "[confirm ]")

	main.print()
	o.sync()
	testkit.Refused(t, "a sheet that wasn't shown", pc.confirmSheet(t.Context(), shown.Key, "right"), node.Conflict)
	code := testkit.Must(main.answer(pc, sheet, "")).Code
	if pc.restart(true); pc.opensWith(code) || !pc.takes(sheet) {
		t.Error("spending a code must not let the unconfirmed sheet in")
	}
	if len(main.notices) != 1 || len(pc.notices) != 2 || !main.notices[0].Leaders || !pc.notices[1].Leaders {
		t.Errorf("the leaders are told %v and %v", main.notices, pc.notices)
	}
}

func TestStatementOfAnOrdinaryPCIsIgnored(t *testing.T) {
	o, main := newOffice(t)
	pc, victim := o.pc("Máy 2"), o.pc("Máy 3")
	_, own := newSheet()
	signed := newStatement(pc.cfg.Self, testkit.Must(keyring.OfficeKeyOf(own)), 1<<60, o.now)
	renamed := signed
	copy(renamed[atSigner:], main.cfg.Self.Claims.Device[:])
	for _, raw := range [][]byte{signed[:], renamed[:], signed[:9]} {
		text := base64.StdEncoding.EncodeToString(raw)
		testkit.Check(t, records.Save(t.Context(), pc.cfg.Unfiltered, "owner",
			records.Create(records.Statement.Set(text))))
	}
	if o.sync(); main.Shares() || victim.Shares() || victim.request() != "" {
		t.Error("a PC has published a sheet of its own")
	}
}

func TestErasedStatementsTurnNothingBack(t *testing.T) {
	o, main := newOffice(t)
	pc, unprotected := o.pc("Máy 2"), o.pc("Máy 3")
	unprotected.cfg.Self.Config.Protected = false
	main.print()
	sheet := main.print()
	o.sync()
	for _, p := range testkit.Must(records.Where(pc.cfg.Unfiltered, func(p engine.Placed) bool {
		return records.Statement.Has(p.Values)
	})) {
		erase := records.Update(p.ID, records.Statement.Set(""))
		testkit.Check(t, records.Save(t.Context(), pc.cfg.Unfiltered, "owner", erase))
	}
	o.sync()
	pc.restart(false)
	if unprotected.restart(false); !unprotected.Shares() || unprotected.request() != "" || !pc.takes(sheet) {
		t.Error("a machine has forgotten the sheet, or an unprotected one has a slot")
	}
	if slot := testkit.Must(unprotected.Slot(t.Context())); slot.Kind != keyring.OfficeSheet {
		t.Errorf("it would be protected with %v", slot)
	}
	late := o.pc("Máy 4")
	main.restart(false)
	if o.sync(); !late.takes(sheet) {
		t.Error("the main machine doesn't save its statements again")
	}
}

func TestPowerCutAfterTheKeyFileIsFinishedAtTheNextStart(t *testing.T) {
	o, main := newOffice(t)
	pc := o.pc("Máy 2")
	code, sheet := newSheet()
	testkit.Check(t, main.cfg.Ring.SetOfficeSheet(sheet, ""))
	main.restart(false)
	if o.sync(); !pc.takes(code) || main.state().Todo != "" {
		t.Errorf("the main machine says %+v", main.state())
	}
}

func TestNewPCKeepsTheSheetThatIsAheadOfItsRecords(t *testing.T) {
	o, main := newOffice(t)
	behind, joined := o.pc("Máy 2"), o.pc("Máy 3")
	main.print()
	o.sync(main, behind)
	sheet := main.print()
	key, day, _ := main.Current()
	testkit.Must(joined.cfg.Ring.Add(key.For(subjectOf(joined.device())), day))
	joined.restart(false)
	if o.sync(behind, joined); !joined.takes(sheet) {
		t.Error("it has gone back to a sheet that was replaced")
	}
}

func TestNewPCGivesUpASheetWhoseRecordNeverCameForALaterOne(t *testing.T) {
	o, lost := newOffice(t)
	pc, marked := o.pc("Máy 2"), o.pc("Máy 3")
	o.marked[marked.device()] = true
	lost.print()
	key, day, _ := lost.Current()
	for _, m := range []*machine{pc, marked} {
		testkit.Must(m.cfg.Ring.Add(key.For(subjectOf(m.device())), day))
		m.restart(false)
	}
	main := o.add("Máy thay thế", identity.RoleBox)
	sheet := main.print()
	if o.sync(main, pc, marked); !pc.takes(sheet) {
		t.Error("a PC keeps the sheet that was replaced")
	}
	testkit.Equal(t, "the marked machine's next step", marked.state().Todo, TodoConfirm)
}

func TestRestoredMainMachineAsksForANewSheet(t *testing.T) {
	o, main := newOffice(t)
	pc := o.pc("Máy 2")
	former, sheet := main.print(), main.print()
	o.sync()
	testkit.Check(t, main.cfg.Ring.SetOfficeSheet(testkit.Must(keyring.SheetSecret(former)), ""))
	main.restart(false)
	if o.sync(); !pc.takes(sheet) || main.state().Todo != TodoPrint {
		t.Errorf("the office has gone back to the backup's sheet: %+v", main.state())
	}
	if !pc.opensWith(testkit.Must(main.answer(pc, sheet, "")).Code) {
		t.Error("the restored machine can't answer with the present sheet")
	}
}

func TestSuccessorReplacesTheSheetOfARevokedMainMachine(t *testing.T) {
	o, stolen := newOffice(t)
	pc, away := o.pc("Máy 2"), o.pc("Máy 3")
	former := stolen.print()
	o.sync()
	o.now = o.now.Add(1000 * 24 * time.Hour)
	stolen.print()
	o.now = testkit.Start
	o.sync(stolen, pc)
	o.lost[stolen.device()] = true

	main := o.add("Máy chính", identity.RoleBox)
	o.sync(main, pc)
	if _, _, ok := main.Current(); ok || main.state().Todo != TodoPrint {
		t.Errorf("before it has a sheet, the successor says %+v", main.state())
	}
	if !away.opensWith(testkit.Must(main.answer(away, former, "")).Code) {
		t.Error("the successor can't answer with its predecessor's sheet")
	}
	sheet := main.print()
	if o.sync(main, pc); !pc.takes(sheet) {
		t.Error("a PC keeps the sheet of the revoked machine")
	}
}
