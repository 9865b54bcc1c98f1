package restricted

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/privacy"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestNothingIsEncryptedUntilAMachineIsMarked(t *testing.T) {
	w, main := newWorld(t)
	id := main.complain("one")
	w.meet(main)
	equal(t, "the log has the name", main.holdsMarker(), true)
	equal(t, "the flag was written", main.get(id).Values["HanChe"], nil)
	equal(t, "the checklist is done", testkit.Must(main.Checklist(t.Context()))[0].Done, false)

	main.mark(main)
	equal(t, "the leaders were told", w.told, []string{"Hoa has let the machine “main” read restricted records."})
}

func TestTheChecklistStaysOpenUntilTheKeyExistsTwice(t *testing.T) {
	w, main := newWorld(t)
	pc := w.laptop("pc")
	var backedUp crdt.Device
	main.Vault.cfg.IsBackedUp = func(device crdt.Device) (bool, error) { return device == backedUp, nil }
	want := func(done bool, detail string) {
		t.Helper()
		item := testkit.Must(main.Checklist(t.Context()))[0]
		if item.Done != done || !strings.Contains(item.Detail.EN, detail) {
			t.Errorf("got %+v; want %t and %q", item, done, detail)
		}
	}
	main.mark(main)
	main.complain("one")
	want(false, "only main holds the key")
	backedUp = pc.Vault.cfg.Self.Claims.Device
	want(false, "only main holds the key")
	backedUp = main.Vault.cfg.Self.Claims.Device
	want(true, "in its backup")
	backedUp = crdt.Device{}
	main.mark(pc)
	w.meet(main, pc)
	want(true, "marked machines: 2")
}

func TestAnUnmarkedMachineTakesAComplaintDownAndCannotReadIt(t *testing.T) {
	w, main := newWorld(t)
	pc := w.laptop("pc")
	main.mark(main)
	main.push(pc)
	id := pc.complain("one " + marker)
	file, _, err := pc.PutFile(t.Context(), schema.File{Name: marker, Type: "text/plain"}, strings.NewReader("scan"))
	check(t, err)
	pc.edit(id, map[string]any{"TepDinhKem": []string{file.Item()}})

	v := pc.get(id)
	equal(t, "at the PC", []any{v.Locked, v.Values["NoiDung"], v.Values["VeCanBo"]}, []any{true, nil, nil})
	equal(t, "its status", v.Values["TrangThai"], "received")
	_, err = pc.readFile(file.Item())
	equal(t, "its file", err, engine.ErrLocked)
	for _, change := range []engine.Change{
		{Values: map[string]any{"HanChe": false}}, {Values: map[string]any{"TepDinhKem": nil}}, {Delete: true},
	} {
		change.Record = &id
		_, err = pc.try(change)
		equal(t, "a change", err, engine.ErrLocked)
	}

	w.meet(main, pc)
	equal(t, "at the marked machine", main.text(id), "one "+marker)
	equal(t, "its file", testkit.Must(main.readFile(file.Item())), marker+": scan")
	equal(t, "a log has the marker", pc.holdsMarker() || main.holdsMarker(), false)
	equal(t, "the state", testkit.Must(pc.engine.StateHash()), testkit.Must(main.engine.StateHash()))
}

func TestNoTaskIsMadeFromALockedComplaint(t *testing.T) {
	w, main := newWorld(t)
	pc, pack := w.laptop("pc"), testkit.Pack(t)
	main.mark(main)
	id := main.complain("one")
	w.meet(main, pc)
	desk := &reception.Desk{Engine: pc.engine, Pack: func() *schema.Pack { return pack }, Now: testkit.Now}
	office := workflow.Office{Engine: pc.engine, Whole: pc.engine, Desk: desk, Me: admin}
	tasks, _ := pack.Collection("tasks")
	values := map[string]any{"NoiDung": "look into it", "TuPhanAnh": id.String()}
	_, err := office.Complete(t.Context(), tasks, engine.Change{Collection: tasks.ID, Values: values})
	equal(t, "the task", err, engine.ErrLocked)
}

func TestALostMachinesReportNamesTheKindsOfEncryptedData(t *testing.T) {
	_, main := newWorld(t)
	main.mark(main)
	main.complain("one")
	reporter := privacy.New(privacy.Config{
		Env: part.Env{
			Unfiltered: main.engine.Engine,
			Pack:       func() *schema.Pack { return testkit.Pack(t) },
			Now:        testkit.Now,
		},
		Erasures: main.eraser,
		Machine: func(crdt.Device) (privacy.MachineFacts, bool) {
			return privacy.MachineFacts{Scopes: []crdt.Scope{scope}, LostMS: math.MaxInt64}, true
		},
	})
	var kinds []string
	for _, kind := range testkit.Must(reporter.Report(t.Context(), main.id)).Registers[0].Kinds {
		kinds = append(kinds, kind.EN)
	}
	equal(t, "the kinds of data", kinds, []string{"Sender", "Content"})
}

func TestListsKeepAnEncryptedComplaintFromTheAccusedLeader(t *testing.T) {
	_, main := newWorld(t)
	main.mark(main)
	main.complain("one")
	for name, want := range map[string]int{"minh": 0, "hoa": 1} {
		viewer := &schema.Viewer{Names: []string{name}, Roles: []string{"lanh-dao"}}
		query := engine.Query{Collection: "petitions", Limit: 5, Viewer: viewer}
		page := testkit.Must(main.engine.Search(t.Context(), query))
		equal(t, name+"'s list", []int{len(page.Items), page.Total}, []int{want, want})
	}
}

func TestAnUnmarkedMachineCannotMarkItself(t *testing.T) {
	w, main := newWorld(t)
	safe, pc := w.laptop("safe"), w.laptop("pc")
	refused(t, "the first mark, without the office's key", pc.Mark(t.Context(), admin, pc.id), node.Conflict)
	main.mark(safe)
	w.meet(main, safe, pc)
	refused(t, "a further mark, at the main machine", main.Mark(t.Context(), admin, main.id), node.Conflict)
	before := safe.complain("one")

	for _, m := range []*machine{pc, main} { // Each saves a list all the same: with its own key, and with the office's.
		claim := list{Scope: string(scope), Version: 2, Machines: []string{m.id, safe.id}, Added: m.id}
		signed := signedList{List: testkit.Must(wire.Marshal(claim)), Signer: m.id}
		if signed.Signature = m.cfg.Self.Sign(append([]byte(listContext), signed.List...)); m == main {
			signed.Signer, signed.Signature = "", testkit.Must(identity.IssueMarking(w.authority.Key, signed.List))
		}
		check(t, m.save(t.Context(), m.own(), "minh", fieldList, testkit.Must(wire.Marshal(signed)), []byte("junk")))
	}
	late := w.laptop("late")
	w.meet(main, safe, pc, late)
	after := late.complain("two")
	w.meet(main, safe, pc, late)
	for _, m := range []*machine{pc, main} {
		granted := slices.ContainsFunc(m.own().grants, func(g grant) bool { return g.reader().String() == m.id })
		equal(t, "it was granted a key", granted, false)
	}
	equal(t, "at the marked machine", []any{safe.text(before), safe.text(after)}, []any{"one", "two"})
}

func TestANewlyMarkedMachineReadsAllAndAnUnmarkedOrLostOneNothingLater(t *testing.T) {
	for _, how := range []string{"unmarked", "lost"} {
		t.Run(how, func(t *testing.T) {
			w, main := newWorld(t)
			second, pc := w.laptop("second"), w.laptop("pc")
			main.mark(main)
			w.meet(main, second, pc)
			first := pc.complain("one") // The PC hears of the second mark only afterwards.
			main.mark(second)
			w.meet(main, second, pc)
			equal(t, "the earlier complaint", second.text(first), "one")

			refused(t, "unmarking itself", main.Unmark(t.Context(), admin, main.id), node.Conflict)
			if how == "lost" {
				w.lose(second)
			} else {
				check(t, main.Unmark(t.Context(), admin, second.id))
			}
			w.meet(main, pc)
			later := pc.complain("two")
			w.meet(main, pc)
			pc.push(second) // It keeps the keys that it had, since its loops don't run.
			equal(t, "with the old keys", []any{second.text(first), second.text(later)}, []any{"one", nil})
			equal(t, "at the marked machine", main.text(later), "two")
			if how == "unmarked" {
				second.runLoops()
				equal(t, "once it has heard", second.get(first).Locked, true)
			}
		})
	}
}

func TestAListFromAMachineThatWasApartUndoesNoUnmarking(t *testing.T) {
	w, a := newWorld(t)
	b, c, d, e := w.laptop("b"), w.laptop("c"), w.laptop("d"), w.laptop("e")
	a.mark(a)
	a.mark(b)
	a.mark(c)
	w.meet(a, b, c, d, e)
	check(t, a.Unmark(t.Context(), admin, c.id))
	b.mark(d)
	b.mark(e)
	w.meet(b, c, d, e)
	w.meet(a, b, c, d, e)
	for _, m := range []*machine{a, b, c, d, e} {
		equal(t, "the marks", m.own().Marks.Machines, a.own().Marks.Machines)
	}
	marks := a.own().Marks
	equal(t, "a, b and c", []bool{marks.has(a.id), marks.has(b.id), marks.has(c.id)}, []bool{true, true, false})
}

func TestConcurrentEditsOnTwoMarkedMachinesBothSurvive(t *testing.T) {
	w, a := newWorld(t)
	b := w.laptop("b")
	a.mark(a)
	a.mark(b)
	id := a.complain("one")
	w.meet(a, b)
	a.edit(id, map[string]any{"NoiDung": "at a"})
	b.edit(id, map[string]any{"NoiDung": "at b", "TraLoi": "answer"})
	w.meet(a, b)
	equal(t, "the texts", a.sortedTexts(id), "[at a at b]")
	equal(t, "the rest", []any{a.get(id).Values["TraLoi"], a.get(id).Conflicts}, "[answer [NoiDung]]")
}

func TestOldValuesAreCopiedWithTheirHistoryAndErasedEverywhere(t *testing.T) {
	w, a := newWorld(t)
	b, away := w.laptop("b"), w.laptop("away")
	file := w.readableFile(marker+".txt", "scan")
	id := testkit.Must(a.try(engine.Change{Values: map[string]any{"NoiDung": marker + " 1", "NguoiGui": marker}}))
	a.edit(id, map[string]any{"NoiDung": marker + " 2", "TepDinhKem": []string{file.Item()}})
	deleted := a.complain(marker)
	testkit.Must(a.try(engine.Change{Record: &deleted, Delete: true}))
	a.push(away)
	a.mark(a)
	a.mark(b)
	a.edit(id, map[string]any{"VeCanBo": "minh", "TraLoi": marker + " answer"})
	w.meet(a, b) // Both make copies at once.
	equal(t, "a log has the marker", a.holdsMarker() || b.holdsMarker(), false)
	v := b.get(id)
	equal(t, "the record", []any{v.Values["NoiDung"], v.Values["TraLoi"], v.Values["VeCanBo"], v.Conflicts},
		"[quagga 2 quagga answer minh []]")
	for _, item := range v.Values["TepDinhKem"].([]string) {
		equal(t, "its file", testkit.Must(b.readFile(item)), marker+".txt: scan")
	}
	gone := testkit.Must(b.engine.DeletedRecord(t.Context(), "petitions", deleted))
	equal(t, "the deleted one", []any{gone.Values["NoiDung"], gone.Edited, gone.Officer}, []any{marker, false, "lan"})

	away.edit(id, map[string]any{"NoiDung": marker + " 3"})
	w.meet(a, away)
	w.meet(a, b, away)
	equal(t, "a log has the marker", a.holdsMarker() || b.holdsMarker() || away.holdsMarker(), false)
	equal(t, "the late edit replaces both copies", b.sortedTexts(id), "[quagga 3]")
	equal(t, "the same on both", a.texts(id), b.texts(id))
	history := func(m *machine) string {
		return fmt.Sprint(testkit.Must(m.engine.History(t.Context(), "petitions", id, "", 50)).Saves)
	}
	for _, text := range []string{"quagga 1", "quagga 2", "quagga 3", "quagga.txt"} {
		equal(t, "the history has "+text, strings.Contains(history(b), text), true)
	}
	equal(t, "the unmarked machine's history", strings.Contains(history(away), marker), false)

	target := erasures.Target{Collection: "petitions", Record: id, Fields: []string{"NoiDung", "NguoiGui", "TraLoi"}}
	testkit.Must(a.eraser.Order(t.Context(), erasures.Request{Officer: "hoa", Targets: []erasures.Target{target}}))
	equal(t, "the history, once erased for good", strings.Contains(history(a), marker), false)
}

func TestALateEditWinsOverTheCopyOfTheValueThatItReplaced(t *testing.T) {
	w, main := newWorld(t)
	away := w.laptop("away")
	id := main.complain("one")
	main.edit(id, map[string]any{"DiaDiem": "old"})
	main.push(away)
	away.edit(id, map[string]any{"DiaDiem": "corrected"})
	main.mark(main)
	w.meet(main)
	w.meet(main, away)
	equal(t, "the place", main.get(id).Values["DiaDiem"], "corrected")
}

func TestAComplaintThatWasErasedForGoodIsEncryptedOnce(t *testing.T) {
	w, main := newWorld(t)
	id := main.complain("one")
	target := erasures.Target{Collection: "petitions", Record: id, Fields: []string{"NoiDung", "NguoiGui"}}
	request := erasures.Request{Officer: "hoa", Targets: []erasures.Target{target}}
	testkit.Must(main.eraser.Order(t.Context(), request))
	main.mark(main)
	w.meet(main) // It fails if the machine keeps writing.
	equal(t, "the officer complained of", main.get(id).Values["VeCanBo"], "minh")
	equal(t, "exposed records", testkit.Must(main.Marking()).Exposed, 0)
}

func TestALostMachineCopiesAndErasesNothing(t *testing.T) {
	w, main := newWorld(t)
	safe := w.laptop("safe")
	main.complain("one")
	main.mark(safe)
	w.lose(safe)
	w.meet(main, safe)
	equal(t, "orders", len(testkit.Must(safe.eraser.Orders())), 0)
}

func TestAnUnmarkedMachineHandsOnAKeyThatNoReaderHas(t *testing.T) {
	for how, want := range map[string]any{"replaced": "one", "begun again": nil} {
		t.Run(how, func(t *testing.T) {
			w, main := newWorld(t)
			old, successor, away := w.laptop("old"), w.laptop("successor"), w.laptop("away")
			main.mark(old)
			w.meet(main, old, successor, away)
			id := away.complain("one")
			if how == "replaced" {
				old.mark(successor)
				w.meet(main, old, successor)
				check(t, successor.Unmark(t.Context(), admin, old.id))
				w.meet(main, old, successor)
			} else {
				w.lose(old)
				main.mark(successor)
				w.meet(main, old, successor)
				clear(w.lost)
			}
			w.meet(main, old, successor, away)
			equal(t, "at the successor", successor.text(id), want)
			equal(t, "locked at the old machine", old.get(id).Locked, true)
		})
	}
}

func TestReadableValuesStayWhileAFileIsMissing(t *testing.T) {
	w, main := newWorld(t)
	missing := schema.File{Hash: [32]byte{7}, Size: 1, Type: "text/plain", Name: "a.txt"}
	id := main.complain("one")
	main.edit(id, map[string]any{"TepDinhKem": []string{missing.Item()}})
	main.mark(main)
	w.meet(main)
	equal(t, "the file", main.get(id).Values["TepDinhKem"], []string{missing.Item()})
	equal(t, "the text is readable", main.holdsMarker(), false)
	equal(t, "exposed records", testkit.Must(main.Marking()).Exposed, 1)
}

func TestLiftingTheRestrictionMakesTheTextReadableAgain(t *testing.T) {
	w, main := newWorld(t)
	pc := w.laptop("pc")
	main.mark(main)
	id := main.complain("one")
	main.edit(id, map[string]any{"VeCanBo": nil, "HanChe": false})
	w.meet(main, pc)
	petitions, _ := testkit.Pack(t).Collection("petitions")
	equal(t, "at the PC", []any{pc.text(id), petitions.IsSecret(pc.get(id).Values)}, []any{"one", false})
}

func TestAnOlderProgramCannotLiftTheRestrictionOfWhatItCannotRead(t *testing.T) {
	w, main := newWorld(t)
	main.mark(main)
	id := main.complain("one")
	old := &machine{w: w}
	pack := testkit.Must(packs.Commune(fstest.MapFS{})) // An overlay makes it a pack of its own.
	petitions, _ := pack.Collection("petitions")
	petitions.Secret = nil // The engine then takes encrypted values for an unknown form, as older ones do.
	self := w.authority.Certify("old", identity.RoleLaptop, scope)
	old.engine = testkit.Engine(t, self.Keys.Seal, engine.Config{
		Pack: pack, Role: identity.RoleLaptop, Scopes: self.Config.Scopes, Rand: main.cfg.Rand,
	})
	main.push(old)
	equal(t, "what it shows", []any{old.text(id), old.get(id).Values["HanChe"]}, []any{nil, true})
	old.edit(id, map[string]any{"HanChe": false})
	old.push(main)
	equal(t, "at the marked machine", []any{main.text(id), main.get(id).Values["HanChe"]}, []any{"one", true})
}

func TestTheProvinceGetsAccessLaterAndGivesItBackOnlyOnConfirmation(t *testing.T) {
	w, main := newWorld(t)
	safe, spare := w.laptop("safe"), w.laptop("spare")
	main.mark(safe)
	w.meet(main, safe, spare)
	id := spare.complain("one")
	w.meet(main, safe, spare)
	province := w.province()
	w.meet(main, safe, spare, province)
	equal(t, "at the province", province.text(id), "one")
	equal(t, "the leaders were told", w.told[len(w.told)-1],
		"The province's server “province” can read restricted records from now on.")
	refused(t, "the province marks unasked", province.Mark(t.Context(), admin, main.id), node.NotFound)

	w.lose(safe)
	meanwhile := spare.complain("two")
	main.mark(spare)
	w.meet(main, spare, province)
	equal(t, "before the confirmation", spare.get(id).Locked, true)
	province.mark(spare)
	w.meet(main, spare, province)
	equal(t, "after it", []any{spare.text(id), spare.text(meanwhile), main.text(id)},
		[]any{"one", "two", nil})
	equal(t, "the office's leaders were told", w.told[len(w.told)-1],
		"The province has let the machine “spare” read restricted records.")
}

func TestACiphertextIsBoundToItsLabelAndHidesShortLengths(t *testing.T) {
	_, main := newWorld(t)
	main.mark(main)
	check(t, main.Prepare(t.Context()))
	short := testkit.Must(main.Encrypt("a", []byte{0}))
	equal(t, "the lengths", len(short), len(testkit.Must(main.Encrypt("a", make([]byte, 100)))))
	plain, ok := main.Decrypt("a", short)
	equal(t, "the value", []any{plain, ok}, []any{[]byte{0}, true})
	for label, ciphertext := range map[string][]byte{"b": short, "a": short[:len(short)-1], "": nil} {
		_, ok := main.Decrypt(label, ciphertext)
		equal(t, "it opens under the label "+label, ok, false)
	}
}

func TestAnUnmarkedHolderNumbersAnEncryptedReplyWithoutReadingIt(t *testing.T) {
	w, main := newWorld(t)
	pc := w.laptop("pc")
	main.mark(main)
	save := func(m *machine, change engine.Change) ([]crdt.RecordID, error) {
		change.Collection = "outgoing"
		return m.engine.Save(t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{change}})
	}
	id := testkit.Must(save(main, engine.Change{Values: map[string]any{
		"Loai": "CV", "KyHieu": "UBND-VP", "TrichYeu": marker, "KinhGui": []string{marker}, "HanChe": true,
	}}))[0]
	w.meet(main, pc)
	number := map[string]any{"SoDi": "01/UBND-VP", "DaySo": "outgoing/2026", "TrangThai": "issued"}
	_, err := save(pc, engine.Change{Record: &id, Values: number})
	check(t, err)
	number["HanChe"] = false
	_, err = save(pc, engine.Change{Record: &id, Values: number})
	equal(t, "anything more", err, engine.ErrLocked)
	v := testkit.Must(pc.engine.Get(t.Context(), "outgoing", id))
	equal(t, "at the PC", []any{v.Locked, v.Values["KyHieu"], v.Values["SoDi"]}, "[true UBND-VP 01/UBND-VP]")
	equal(t, "a log has the marker", pc.holdsMarker(), false)
}
