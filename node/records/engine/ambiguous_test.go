package engine

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
)

// currentLog returns the entries of the log that p writes.
func (p *peer) currentLog() *wire.Segment {
	all := must(p.segmentsAll())
	return all[slices.IndexFunc(all, func(s *wire.Segment) bool { return p.writes(s.Log) })]
}

// inEveryOrder gives three segments to a new reader in each order, with restarts between them, and checks the reader.
func inEveryOrder(t *testing.T, at func(string) *peer, segments [3]*wire.Segment, check func(name string, p *peer)) {
	t.Helper()
	for _, order := range [][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
		name := fmt.Sprint("order ", order)
		reader := at(name)
		for _, i := range order {
			reader.close()
			reader.open()
			if err := errors.Join(reader.take(segments[i])...); err != nil {
				t.Fatal(name, err)
			}
		}
		check(name, reader)
		reader.sound()
	}
}

// The winning history has one entry, so the editor's pin is never refuted. With no earlier saves on the losing side,
// the edited record's id is also that of the winner's record. With one, it is nobody's.
func TestAnEditOfALosingRecordWaitsForAPersonIfTheWinningHistoryIsShorter(t *testing.T) {
	for earlier := range 2 {
		t.Run(fmt.Sprint(earlier, " earlier saves"), func(t *testing.T) {
			at := laptops(t)
			original, editor := at("maker"), at("editor")
			putBack := original.twin()
			won := original.create(map[string]any{"subject": "Forgotten"})
			for range earlier {
				putBack.create(map[string]any{"subject": "Earlier"})
			}
			lost := putBack.create(map[string]any{"subject": "New"})
			putBack.edit(lost, "", map[string]any{"subject": "New, corrected"})
			editor.pull(putBack)
			editor.edit(lost, "", map[string]any{"subject": "New, finished", "note": "Handed over"})
			putBack.giveWayTo(original)
			editor.giveWayTo(original)
			segments := [3]*wire.Segment{original.currentLog(), putBack.currentLog(), editor.currentLog()}
			editor.pullOwn(original, putBack)
			putBack.pull(editor)

			check := func(name string, p *peer) {
				if got := p.get(won).Values; got["subject"] != "Forgotten" || got["note"] != nil {
					t.Errorf("%s: the edit went into another record: %v", name, got)
				}
				if items := p.inbox(); len(items) != 1 || items[0].Kind != InboxLate || len(items[0].Wrote) != 2 {
					t.Errorf("%s: the inbox has %+v; want the edit", name, items)
				}
				if p.stateHash() != editor.stateHash() {
					t.Errorf("%s: the records differ from the editor's", name)
				}
			}
			check("the editor", editor)
			check("the machine that was put back", putBack)
			inEveryOrder(t, at, segments, check)
		})
	}
}

// editOfWinner returns the editor of a winning record with an ambiguous id, and all entries but the one that she pins.
func editOfWinner(at func(string) *peer) (editor *peer, segments [3]*wire.Segment) {
	original, editor := at("maker"), at("editor")
	putBack := original.twin()
	won := original.create(map[string]any{"subject": "Old"})
	created := original.currentLog()
	putBack.create(map[string]any{"subject": "New"})
	putBack.giveWayTo(original)
	original.edit(won, "", map[string]any{"subject": "Old, corrected"})
	editor.pullOwn(original, putBack)
	editor.edit(won, "", map[string]any{"subject": "Old, finished"})
	return editor, [3]*wire.Segment{created, putBack.currentLog(), editor.currentLog()}
}

func (p *peer) wantMerged(name string, editor *peer) {
	p.t.Helper()
	if items := p.inbox(); len(items) > 0 || p.stateHash() != editor.stateHash() {
		p.t.Errorf("%s: the records differ from the editor's, or the inbox isn't empty: %+v", name, items)
	}
}

func TestAnEditOfTheWinningRecordIsMergedOnceItsPinIsConfirmed(t *testing.T) {
	at := laptops(t)
	editor, segments := editOfWinner(at)
	inEveryOrder(t, at, segments, func(name string, p *peer) {
		p.pull(editor)
		p.wantMerged(name, editor)
	})
}

// A repair keeps the late marks and drops the awaited pins. An older program drops a confirmed pin without a rebuild.
func TestAnEditWhoseAwaitedPinWasDroppedIsMergedAtTheNextStart(t *testing.T) {
	at := laptops(t)
	reader := at("reader")
	editor, segments := editOfWinner(at)
	err := errors.Join(reader.take(segments[:]...)...)
	err = errors.Join(err, reader.Store.Update(func(tx *store.Tx) error {
		return tx.Locals("pin", func(name string, _ []byte) error { return tx.DeleteLocal("pin", name) })
	}))
	if err != nil {
		t.Fatal(err)
	}
	reader.pull(editor)
	if len(reader.inbox()) != 1 {
		t.Fatal("the edit wasn't kept out")
	}
	reader.close()
	reader.open()
	reader.wantMerged("after a start", editor)
}

func TestAnEditStaysOutIfTheEntryThatRefutedItsPinIsDamaged(t *testing.T) {
	at := laptops(t)
	original, editor, reader := at("maker"), at("editor"), at("reader")
	putBack := original.twin()
	for range 3 {
		original.create(map[string]any{"subject": "Forgotten"})
	}
	id := putBack.create(map[string]any{"subject": "New"})
	putBack.saveAll(setNote(id, "Open"))
	editor.pull(putBack)
	editor.saveAll(setNote(id, "Closed"))
	reader.pullOwn(original, editor)
	reader.spoilEntry(original.ownLog(crdt.ClassRecords), 2)
	reader.close()
	reader.open()
	if got := reader.get(id).Values; got["note"] != nil {
		t.Errorf("the edit went into another record: %v", got)
	}
}

// The pinned entry may never come, for example because the peers refuse it.
func TestAnEditOfAnUnambiguousRecordDoesNotWaitForItsPin(t *testing.T) {
	at := laptops(t)
	original, editor := at("maker"), at("editor")
	putBack := original.twin()
	original.create(map[string]any{"subject": "First"})
	second := original.create(map[string]any{"subject": "Second"})
	created := original.currentLog()
	putBack.create(map[string]any{"subject": "New"})
	putBack.giveWayTo(original)
	original.edit(second, "", map[string]any{"note": "Refused"})
	editor.pull(original)
	editor.saveAll(setNote(second, "Accepted"))

	segments := [3]*wire.Segment{created, putBack.currentLog(), editor.currentLog()}
	inEveryOrder(t, at, segments, func(name string, p *peer) {
		if got := p.get(second).Values["note"]; got != "Accepted" || len(p.inbox()) > 0 {
			t.Errorf("%s: the note is %v, and the inbox has %+v", name, got, p.inbox())
		}
	})
}

// giveWayIn makes p take the winner's history of the log that the winner writes.
func (p *peer) giveWayIn(winner *peer) {
	p.t.Helper()
	if err := p.GiveWay(winner.currentLog()); err != nil {
		p.t.Fatal(err)
	}
	p.pullOwn(winner)
}

func TestAnEditThatLosesASecondForkStaysWithTheWinnerOfTheFirst(t *testing.T) {
	original := laptops(t)("maker")
	once := original.twin()
	won := original.create(map[string]any{"subject": "Forgotten", "note": "Open"})
	once.create(map[string]any{"subject": "New"})
	once.giveWayIn(original)
	twice := once.twin()
	once.create(map[string]any{"subject": "Forgotten too"})
	twice.saveAll(setNote(won, "Closed"))
	twice.giveWayIn(once)
	if got := twice.get(won).Values; got["subject"] != "Forgotten" || got["note"] != "Closed" || len(twice.inbox()) > 0 {
		t.Errorf("the edited record has %v, and the inbox %+v", got, twice.inbox())
	}
	twice.sound()
}

// Both machines of an office were put back, and one edits what the other has created since.
func TestAnEditThatIsSavedAgainStaysOutOfTheWinnerOfAColleaguesFork(t *testing.T) {
	at := laptops(t)
	maker, editor := at("maker"), at("editor")
	makerBack, editorBack := maker.twin(), editor.twin()
	won := maker.create(map[string]any{"subject": "Forgotten"})
	editor.create(map[string]any{"subject": "Forgotten too"})
	lost := makerBack.create(map[string]any{"subject": "New"})
	editorBack.pull(makerBack)
	editorBack.saveAll(setNote(lost, "Closed"))
	editorBack.giveWayIn(maker)
	editorBack.giveWayIn(editor)
	if got, items := editorBack.get(won).Values, editorBack.inbox(); got["note"] != nil || len(items) != 1 {
		t.Errorf("the other record has %v, and the inbox %+v; want the edit there", got, items)
	}
	editorBack.sound()
}
