package engine

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// rollback is an office whose main machine has been put back to a disk image. The history that it has forgotten wins.
type rollback struct {
	t                  *testing.T
	main, pc, province *peer
	early              crdt.RecordID // from before the image
	forgotten          []crdt.RecordID
	log                crdt.LogID // the one that forks
}

func newRollback(t *testing.T, forgotten int) *rollback {
	others := map[crdt.Device]identity.Role{}
	before := testEngine(t, "main", identity.RoleBox, others)
	r := &rollback{
		t: t, pc: testEngine(t, "pc", identity.RoleLaptop, others), log: before.ownLog(crdt.ClassRecords),
		province: testEngine(t, "province", identity.RoleBox, others),
		early:    before.create(map[string]any{"subject": "early", "note": "first"}),
	}
	r.main = before.twin()
	for range forgotten {
		r.forgotten = append(r.forgotten, before.create(map[string]any{"subject": "forgotten"}))
	}
	r.province.pull(before)
	return r
}

func (r *rollback) giveWay(p *peer) {
	r.t.Helper()
	winning, err := r.province.Segment(r.log, 1, 0)
	if err == nil {
		err = p.GiveWay(winning)
	}
	if err != nil {
		r.t.Fatal(err)
	}
}

// resolve ends the fork, checks that all machines agree, and returns them.
func (r *rollback) resolve() []*peer {
	r.t.Helper()
	r.giveWay(r.main)
	r.giveWay(r.pc)
	r.province.pull(r.pc)
	r.province.pull(r.main)
	all := []*peer{r.main, r.pc, r.province}
	for i, p := range all {
		p.pull(r.province)
		p.sound()
		if p.stateHash() != r.province.stateHash() {
			r.t.Errorf("machine %d shows other records than the province", i)
		}
	}
	return all
}

func TestNewRecordKeepsItsIDAndEditsThroughAFork(t *testing.T) {
	for _, key := range []string{"", "natural key"} {
		for _, forgotten := range []int{1, 2, 3} {
			t.Run(fmt.Sprintf("%d forgotten, %q", forgotten, key), func(t *testing.T) {
				r := newRollback(t, forgotten)
				r.main.change(Change{Key: key, Values: map[string]any{"subject": "new"}})
				id := r.main.search(Query{Text: "new"}).Items[0].ID
				r.main.edit(id, "", map[string]any{"note": "by main"})
				r.pc.pull(r.main)
				r.pc.edit(id, "", map[string]any{"note": "by pc", "state": "done"})
				for _, p := range r.resolve() {
					if v := p.get(id).Values; v["subject"] != "new" || v["note"] != "by pc" || v["state"] != "done" {
						t.Errorf("the new record has %v", v)
					}
					if v := p.get(r.forgotten[0]).Values; v["subject"] != "forgotten" || v["note"] != nil {
						t.Errorf("the forgotten record has %v", v)
					}
					if n, items := p.search(Query{}).Total, p.inbox(); n != forgotten+2 || len(items) > 0 {
						t.Errorf("there are %d records, and the inbox has %+v", n, items)
					}
				}
			})
		}
	}
}

func TestRandomIDsStoreNoAmbiguousMark(t *testing.T) {
	for _, oldIDs := range []bool{false, true} {
		r := newRollback(t, 1)
		r.main.cfg.PositionalIDs = oldIDs
		r.main.create(map[string]any{"subject": "new"})
		for _, p := range r.resolve() {
			marked := false
			err := p.Store.View(func(tx *store.Tx) error {
				return tx.Locals("ambiguous-id", func(string, []byte) error { marked = true; return nil })
			})
			if err != nil || marked != oldIDs {
				t.Errorf("with old ids %v, an id is marked: %v, %v", oldIDs, marked, err)
			}
		}
	}
}

func TestDeletionDuringAForkAsksAPerson(t *testing.T) {
	for _, losingWork := range []string{"creation", "edit", "restore"} {
		r, restore := newRollback(t, 1), losingWork == "edit"
		id, values := r.early, map[string]any{"subject": "mistake"}
		switch losingWork {
		case "creation":
			id = r.main.create(values)
		case "edit":
			r.main.edit(id, "", values)
		case "restore":
			r.main.edit(id, "", values)
			r.main.change(Change{Record: &id, Delete: true})
			r.main.change(Change{Record: &id, Restore: true})
		}
		r.pc.pull(r.main)
		r.pc.change(Change{Record: &id, Delete: true})
		for _, p := range r.resolve() {
			if items := p.inbox(); len(items) != 1 || items[0].Kind != InboxEdited || items[0].Record != id {
				t.Errorf("the inbox has %+v; want the deleted record", items)
			}
		}
		r.pc.change(Change{Record: &id, Delete: !restore, Restore: restore})
		for _, p := range r.resolve() {
			if shown := p.search(Query{Text: "mistake"}).Total == 1; shown != restore || len(p.inbox()) > 0 {
				t.Errorf("restored %v, shown %v, and the inbox has %+v", restore, shown, p.inbox())
			}
		}
	}
}

func TestSavingAgainKeepsANewerEditOfTheSameMachine(t *testing.T) {
	r := newRollback(t, 1)
	id := r.main.create(map[string]any{"subject": "new", "note": "first"})
	r.main.edit(id, "", map[string]any{"note": "second"})
	if _, err := r.main.GoOnElsewhere(r.log); err != nil { // As when another of its logs gives way first.
		t.Fatal(err)
	}
	r.main.edit(id, "", map[string]any{"note": "third"})
	for _, p := range r.resolve() {
		if note := p.get(id).Values["note"]; note != "third" {
			t.Errorf("the note is %v; want the newest", note)
		}
	}
}

func TestSaveOfTwoRecordsReadsTheSameOnAllMachinesAfterAFork(t *testing.T) {
	r := newRollback(t, 1)
	r.main.create(map[string]any{"subject": "makes the losing history the longer one"})
	id := r.main.create(map[string]any{"subject": "new", "note": "first"})
	r.pc.pull(r.main)
	note := map[string]any{"note": "by pc"}
	_, err := r.pc.Save(t.Context(), Save{Officer: "b", Class: crdt.ClassRecords, Changes: []Change{
		{Collection: "cases", Record: &id, Values: note}, {Collection: "cases", Record: &r.early, Values: note},
	}})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range r.resolve() {
		if note := p.get(r.early).Values["note"]; note != "by pc" {
			t.Errorf("the early record's note is %v", note)
		}
	}
}

func TestEditOfARecordThatIsNeverSavedAgainShowsInTheInbox(t *testing.T) {
	r := newRollback(t, 1)
	id := r.main.create(map[string]any{"subject": "new"})
	r.pc.pull(r.main)
	r.pc.editAs("b", id, "", map[string]any{"note": "by pc"})
	r.giveWay(r.pc)
	r.pc.now = testNow.AddDate(0, 0, 8)
	cursor := ""
	for _, officer := range []string{"a", "b"} {
		items, next, err := r.pc.Asides(t.Context(), cursor, 1)
		if err != nil || len(items) != 1 || items[0].Officer != officer || items[0].Record != id {
			t.Fatalf("the inbox has %+v, %v; want the save of %s", items, err, officer)
		}
		cursor = next
	}
	r.resolve()
	if items, _, err := r.pc.Asides(t.Context(), "", 10); err != nil || len(items) > 0 {
		t.Errorf("once it is saved again, the inbox has %+v, %v", items, err)
	}
}

func TestStartMergesAnEditUnderAKeyThatAnEarlierReleaseKeptOut(t *testing.T) {
	r := newRollback(t, 1)
	r.main.change(Change{Key: "key", Values: map[string]any{"subject": "new"}})
	r.pc.pull(r.main)
	r.pc.change(Change{Key: "key", Values: map[string]any{"note": "by pc"}})
	r.resolve()
	err := r.pc.transact(func(b *batch) error {
		l, err := b.log(r.pc.ownLog(crdt.ClassRecords))
		if err != nil {
			return err
		}
		edit, err := ledger.Read(b.tx, *l, 1)
		if err != nil {
			return err
		}
		record, err := b.record(testScope, "cases", edit.Ops[0].Record)
		if err != nil {
			return err
		}
		delete(record.record.Cells, edit.Ops[0].Field)
		record.dirty = true
		return ledger.NoteLate(b.tx, edit, 0)
	})
	if err != nil || len(r.pc.inbox()) != 1 {
		t.Fatalf("the edit wasn't kept out: %v", err)
	}
	r.pc.close()
	r.pc.open()
	if r.pc.stateHash() != r.province.stateHash() || len(r.pc.inbox()) > 0 {
		t.Errorf("the edit is still kept out, and the inbox has %+v", r.pc.inbox())
	}
}

func TestHistoryEndsWithTheCreationWhateverTheClocksSay(t *testing.T) {
	r := newRollback(t, 0)
	r.main.now = testNow.Add(time.Hour)
	id := r.main.create(map[string]any{"subject": "new"})
	r.pc.pull(r.main)
	r.pc.editAs("b", id, "", map[string]any{"note": "into an empty field"})
	r.main.pull(r.pc)
	history, err := r.main.History(t.Context(), "cases", id, "", 10)
	if err != nil || len(history.Saves) != 2 || history.Saves[0].Officer != "b" {
		t.Errorf("the history is %+v, %v; want the edit first", history.Saves, err)
	}
}

func TestRandomWorkDuringAForkKeepsEachRecordsLastEdit(t *testing.T) {
	for seed := range testsize.Of(uint64(12)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			r := newRollback(t, 1+random.IntN(12))
			ids, notes := []crdt.RecordID{r.early}, map[crdt.RecordID]any{r.early: "first"}
			for step := range 20 {
				r.main.pull(r.pc)
				r.pc.pull(r.main)
				p, note := []*peer{r.main, r.pc}[random.IntN(2)], fmt.Sprint("step ", step)
				p.now = testNow.Add(time.Duration(random.IntN(600)) * time.Minute)
				changes := []Change{{Collection: "cases", Values: map[string]any{"subject": "new", "note": note}}}
				for _, i := range random.Perm(len(ids))[:min(len(ids), random.IntN(3))] {
					changes = append(changes, Change{Collection: "cases", Record: &ids[i], Values: changes[0].Values})
				}
				saved, err := p.Save(t.Context(), Save{Officer: "a", Class: crdt.ClassRecords, Changes: changes})
				if err == nil && random.IntN(15) == 0 {
					_, err = r.main.GoOnElsewhere(r.log)
				}
				if err != nil {
					t.Fatal(err)
				}
				for _, id := range saved {
					notes[id] = note
				}
				ids = append(ids, saved[0])
			}
			r.resolve()
			for id, want := range notes {
				if got := r.province.get(id).Values["note"]; got != want {
					t.Errorf("a note is %v; want %v", got, want)
				}
			}
		})
	}
}

func TestEditAfterCompactionFindsItsDeletedRecord(t *testing.T) {
	r := newRollback(t, 0)
	r.pc.pull(r.main)
	r.pc.edit(r.early, "", map[string]any{"note": "by pc"})
	r.main.change(Change{Record: &r.early, Delete: true})
	r.main.checkpoint((&province{}).floor(r.main))
	if dropped := r.main.compact(); dropped != 2 {
		t.Fatalf("%d entries were dropped", dropped)
	}
	r.main.pull(r.pc)
	r.main.change(Change{Record: &r.early, Restore: true})
	if v := r.main.get(r.early).Values; v["subject"] != "early" || v["note"] != "by pc" {
		t.Errorf("the restored record has %v", v)
	}
	r.main.sound()
}

func TestRemovalFromASetDuringAForkTakesOutOnlyWhatWasSeen(t *testing.T) {
	for _, key := range []string{"", "natural key"} {
		r := newRollback(t, 1)
		for _, p := range []*peer{r.main, r.pc, r.province} {
			p.close()
			p.openWith(setPack)
		}
		r.main.change(Change{Key: key, Values: map[string]any{"subject": "new", "tags": []string{"wrong"}}})
		form := r.main.get(r.main.search(Query{Text: "new"}).Items[0].ID)
		r.main.edit(form.ID, "", map[string]any{"tags": []string{"wrong", "unseen"}})
		r.pc.pull(r.main)
		r.pc.edit(form.ID, form.Version, map[string]any{"tags": []string{}})
		for _, p := range r.resolve() {
			if tags := fmt.Sprint(p.get(form.ID).Values["tags"]); tags != "[unseen]" {
				t.Errorf("with the key %q, the set has %v", key, tags)
			}
		}
	}
}

func TestAPresumedEditThatOverrulesALaterValueIsAConflict(t *testing.T) {
	r := newRollback(t, 1)
	r.main.edit(r.early, "", map[string]any{"note": "seen"})
	r.pc.pull(r.main)
	r.pc.edit(r.early, "", map[string]any{"note": "by pc"})
	r.main.now = testNow.Add(time.Minute)
	r.main.edit(r.early, "", map[string]any{"note": "later and unseen"})
	for _, p := range r.resolve() {
		if v := p.get(r.early); fmt.Sprint(v.Conflicts) != "[note]" || len(v.Cells["note"].Siblings) != 2 {
			t.Errorf("the note is %+v, and the conflicts are %v", v.Cells["note"], v.Conflicts)
		}
	}
}
