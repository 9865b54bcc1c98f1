package engine

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// laptops returns a function that makes laptops of one office.
func laptops(t *testing.T) func(name string) *peer {
	others := map[crdt.Device]identity.Role{}
	return func(name string) *peer { return oldIDEngine(t, name, identity.RoleLaptop, others) }
}

// saveAll makes changes to the cases in one save.
func (p *peer) saveAll(changes ...Change) []crdt.RecordID {
	p.t.Helper()
	for i := range changes {
		changes[i].Collection = "cases"
	}
	ids, err := p.Save(p.t.Context(), Save{Officer: "a", Class: crdt.ClassRecords, Changes: changes})
	if err != nil {
		p.t.Fatal(err)
	}
	return ids
}

// pullOwn brings p only what the authors have saved themselves.
func (p *peer) pullOwn(authors ...*peer) {
	p.t.Helper()
	for _, author := range authors {
		foreign := func(s *wire.Segment) bool { return s.Log.Device != author.device }
		if err := errors.Join(p.take(slices.DeleteFunc(must(author.segmentsAll()), foreign)...)...); err != nil {
			p.t.Fatal(err)
		}
	}
}

// takeUntilDiskIsFull interrupts the arrival of segments after some transactions, and starts p again with room.
func (p *peer) takeUntilDiskIsFull(segments []*wire.Segment, transactions int64) {
	p.t.Helper()
	disk := &filling{}
	disk.looks.Store(never)
	p.openOn(disk)
	disk.looks.Store(transactions)
	if errors.Join(p.take(segments...)...) == nil {
		p.t.Fatal("everything has arrived before the disk was full")
	}
	p.close()
	p.open()
}

func setNote(id crdt.RecordID, note string) Change {
	return Change{Record: &id, Values: map[string]any{"note": note}}
}

// Giving a number fills an empty field of a document, which supersedes nothing, and replaces the last number of the
// series. A colleague's edit of the document, on the winning history, waits for the same position of the forked log.
func TestSaveOfSeveralRecordsOnALosingHistoryReadsTheSameEverywhere(t *testing.T) {
	at := laptops(t)
	maker, editor, colleague, before, after := at("maker"), at("editor"), at("colleague"), at("before"), at("after")
	document := maker.create(map[string]any{"subject": "Công văn"})
	series := maker.create(map[string]any{"subject": "Sổ", "note": "04"})
	before.pull(maker)
	putBack := maker.twin()
	maker.edit(document, "", map[string]any{"subject": "Công văn khẩn"})
	colleague.pull(maker)
	colleague.edit(document, "", map[string]any{"subject": "Công văn hỏa tốc"})
	putBack.edit(series, "", map[string]any{"note": "05"})
	editor.pull(putBack)
	editor.saveAll(setNote(document, "06"), setNote(series, "06"))

	after.pull(maker)
	after.pullOwn(editor, colleague)
	before.pullOwn(editor, colleague)
	winning, err := maker.Segment(maker.ownLog(crdt.ClassRecords), 2, 0)
	if err := errors.Join(err, editor.GiveWay(winning)); err != nil {
		t.Fatal(err)
	}
	editor.pullOwn(colleague)
	for name, p := range map[string]*peer{"the save came first": before, "the losing history was held": editor} {
		p.close()
		p.open()
		p.pull(maker)
		if p.stateHash() != after.stateHash() {
			t.Errorf("where %s, the document has %v; elsewhere it has %v",
				name, p.get(document).Values, after.get(document).Values)
		}
		if items := p.inbox(); len(items) != 2 {
			t.Errorf("where %s, %d writes wait for a person; want both", name, len(items))
		}
		if n := p.locals("pin"); n > 0 {
			t.Errorf("where %s, %d pins still wait for entries that have come", name, n)
		}
		p.sound()
	}
}

// forkedKey returns the maker of a record with a key, and an editor who has filled an empty field of it on another
// history of the maker's log.
func forkedKey(at func(string) *peer) (maker, editor *peer, id crdt.RecordID) {
	maker, editor = at("maker"), at("editor")
	maker.create(map[string]any{"subject": "Chung"})
	putBack := maker.twin()
	maker.saveAll(Change{Key: "A1", Values: map[string]any{"subject": "Một"}})
	id = putBack.saveAll(Change{Key: "A1", Values: map[string]any{"subject": "Hai"}})[0]
	editor.pull(putBack)
	editor.saveAll(setNote(id, "ba"))
	return maker, editor, id
}

func TestFillingAnEmptyFieldOnALosingHistoryReadsTheSameInAnyOrder(t *testing.T) {
	at := laptops(t)
	before, after := at("before"), at("after")
	maker, editor, id := forkedKey(at)
	before.pullOwn(editor, maker)
	after.pullOwn(maker, editor)
	if before.stateHash() != after.stateHash() {
		t.Errorf("the record has %v or %v, by the order of arrival", before.get(id).Values, after.get(id).Values)
	}
	before.sound()
}

func TestADamagedRecordOnlyPutsItsRebuildOff(t *testing.T) {
	at := laptops(t)
	before, after := at("before"), at("after")
	maker, editor, id := forkedKey(at)
	before.pullOwn(editor)
	spoil := func(tx *store.Tx) error { return tx.Put(recordKey(id), []byte("hỏng")) }
	if err := before.Store.Update(spoil); err != nil {
		t.Fatal(err)
	}
	before.pullOwn(maker)
	before.close()
	before.open()
	before.create(map[string]any{"subject": "Vẫn lưu được"})

	before.verify() // It notes the damage.
	if err := before.Mend(); err != nil {
		t.Fatal(err)
	}
	after.pullOwn(maker, editor, before)
	before.pullOwn(maker)
	if before.stateHash() != after.stateHash() {
		t.Errorf("the mended record has %v; want %v", before.get(id).Values, after.get(id).Values)
	}
}

// Many saves can pin one entry, and their records may be more than a transaction holds.
func TestAnEntryArrivesForWhichManyRecordsWait(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct {
		name      string
		former    map[string]any
		diskFills bool
	}{
		{"the saves filled empty fields", map[string]any{"subject": "Việc"}, false},
		{"the saves replaced values", map[string]any{"subject": "Việc", "note": "cũ"}, false},
		{"the disk fills meanwhile", map[string]any{"subject": "Việc", "note": "cũ"}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			const saves, each = 110, 6
			at := laptops(t)
			maker, editor, reader := at("maker"), at("editor"), at("reader")
			var ids []crdt.RecordID
			for range saves * each / 30 {
				ids = append(ids, maker.saveAll(slices.Repeat([]Change{{Values: c.former}}, 30)...)...)
			}
			reader.pull(maker)
			last := maker.create(map[string]any{"subject": "Sổ"})
			editor.pull(maker)
			for some := range slices.Chunk(ids, each) {
				changes := []Change{setNote(last, some[0].String())}
				for _, id := range some {
					changes = append(changes, setNote(id, strings.Repeat("b", 1000)))
				}
				editor.saveAll(changes...)
			}

			reader.pullOwn(editor)
			if n := reader.locals("pin"); n != saves {
				t.Errorf("%d pins wait; want one for each of %d saves", n, saves)
			}
			if c.diskFills {
				reader.takeUntilDiskIsFull(must(maker.segmentsAll()), 50)
			}
			reader.pull(maker)
			if reader.stateHash() != editor.stateHash() {
				t.Error("the order of arrival decides what is shown")
			}
			if pins, claims := reader.locals("pin"), reader.waiting(maker.ownLog(crdt.ClassRecords)); pins+claims > 0 {
				t.Errorf("%d pins and %d claims still wait", pins, claims)
			}
		})
	}
}

// A machine that was put back may learn of it, and begin new logs, before its fork is resolved. An edit in between
// isn't part of the losing history, so it isn't saved again with its record.
func TestAnOwnEditFromANewLogOnALosingRecordWaitsForAPerson(t *testing.T) {
	for _, forgotten := range []int{1, 2, 3} {
		at := laptops(t)
		original, colleague := at("maker"), at("colleague")
		putBack := original.twin()
		for range forgotten {
			original.create(map[string]any{"subject": "Forgotten"})
		}
		colleague.pull(original)
		id := putBack.create(map[string]any{"subject": "New"})
		putBack.edit(id, "", map[string]any{"subject": "New, corrected"})
		if begun, err := putBack.GoOnElsewhere(putBack.ownLog(crdt.ClassRecords)); err != nil || !begun {
			t.Fatal(begun, err)
		}
		putBack.saveAll(Change{Record: &id, Values: map[string]any{"subject": "New, finished", "note": "Handed over"}})

		putBack.giveWayTo(original)
		putBack.pull(colleague)
		colleague.pull(putBack)
		for _, p := range []*peer{putBack, colleague} {
			if items := p.inbox(); len(items) != 1 || items[0].Kind != InboxLate || len(items[0].Wrote) != 2 {
				t.Errorf("with %d forgotten saves the inbox has %+v; want the edit", forgotten, items)
			}
			if winner := p.get(id).Values; winner["note"] != nil {
				t.Errorf("with %d forgotten saves the edit went into another record: %v", forgotten, winner)
			}
		}
	}
}
