package engine

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// wantOtherRecord checks that a version of a losing record can neither edit nor delete the record that has its id now.
func (p *peer) wantOtherRecord(stale *View) {
	p.t.Helper()
	before := p.get(stale.ID).Version
	for _, change := range []Change{{Values: map[string]any{"subject": "Corrected"}}, {Delete: true}} {
		change.Collection, change.Record, change.Seen = "cases", &stale.ID, stale.Version
		_, err := p.Save(context.Background(), Save{Officer: "a", Class: crdt.ClassRecords, Changes: []Change{change}})
		if !errors.Is(err, errOtherRecord) {
			p.t.Errorf("the change %+v gave %v; want it refused", change, err)
		}
	}
	if err := CheckVersion(p.get(stale.ID), stale.Version); !errors.Is(err, errOtherRecord) {
		p.t.Errorf("checking the losing record's version gave %v; want it refused", err)
	}
	if p.get(stale.ID).Version != before {
		p.t.Error("the winning record was changed")
	}
}

func TestAFormOfALosingRecordDoesNotChangeTheWinner(t *testing.T) {
	roles := map[crdt.Device]identity.Role{}
	winner, colleague := oldIDEngine(t, "box", identity.RoleBox, roles), oldIDEngine(t, "pc", identity.RoleBox, roles)
	old := winner.get(winner.create(map[string]any{"subject": "Old meeting"}))
	loser := winner.twin()
	won := winner.create(map[string]any{"subject": "First meeting"})
	stale := loser.get(loser.create(map[string]any{"subject": "Second meeting"}))
	if stale.ID != won || stale.Version != winner.get(won).Version {
		t.Fatal("the two histories must give one id and one version twice")
	}
	colleague.pull(loser)

	for _, p := range []*peer{loser, colleague} {
		p.giveWayTo(winner)
		p.pull(winner)
		p.wantOtherRecord(stale)
		fresh := p.get(won)
		p.close()
		p.open()
		p.wantOtherRecord(stale)

		p.edit(old.ID, old.Version, map[string]any{"note": "From before the fork"})
		p.edit(won, fresh.Version, map[string]any{"subject": "First meeting, corrected"})
		if v := p.get(won); v.Values["subject"] != "First meeting, corrected" || len(v.Conflicts) > 0 {
			t.Errorf("an edit of the winning record gave %v, with the conflicts %v", v.Values, v.Conflicts)
		}
	}
}

func TestAVersionFromALosingMachineHoldsOnTheWinner(t *testing.T) {
	winner := oldIDEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	loser := winner.twin()
	won := winner.create(map[string]any{"subject": "First meeting"})
	loser.create(map[string]any{"subject": "Second meeting"})
	loser.giveWayTo(winner)
	loser.pull(winner)

	winner.edit(won, loser.get(won).Version, map[string]any{"subject": "Corrected"})
	if v := winner.get(won); v.Values["subject"] != "Corrected" || len(v.Conflicts) > 0 {
		t.Errorf("the edit gave %v, with the conflicts %v", v.Values, v.Conflicts)
	}
}

// afterLostFork returns a machine whose first record lost a fork, that record as it was read before, and the winning
// record's Ref.
func afterLostFork(t *testing.T) (loser *peer, stale *View, won crdt.Ref) {
	t.Helper()
	winner := oldIDEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	loser = winner.twin()
	winner.create(map[string]any{"subject": "First meeting"})
	stale = loser.get(loser.create(map[string]any{"subject": "Second meeting"}))
	loser.giveWayTo(winner)
	loser.pull(winner)
	return loser, stale, crdt.Ref{Dot: crdt.Dot{Log: winner.ownLog(crdt.ClassRecords), Seq: 1}}
}

func TestAFailedReadKeepsTheLosingHistories(t *testing.T) {
	loser, stale, _ := afterLostFork(t)
	damage := func(tx *store.Tx) error { // Its name sorts first, so the read fails before any sound entry.
		return tx.PutLocal(ledger.KindGivenUp, "!", []byte("damaged"))
	}
	if err := loser.cfg.Store.Update(damage); err != nil {
		t.Fatal(err)
	}
	if err := loser.saveAsideAgain(); node.CodeOf(err) != node.Damaged {
		t.Fatalf("reading the entries that were set aside gave %v; want damage", err)
	}
	loser.wantOtherRecord(stale)
}

// The record is made by hand: in an entry that arrives, a claim on a log that nobody writes would only wait.
func TestAVersionNamesALosingHistoryOnce(t *testing.T) {
	loser, _, won := afterLostFork(t)
	rivals := loser.rivalsOf(won)
	if len(rivals) != 1 {
		t.Fatalf("the record has the rivals %v; want one", rivals)
	}
	r := crdt.NewRecord(testScope, "cases", won)
	r.Cells[crdt.FieldExistence] = crdt.Cell{
		Writes: []crdt.Write{{Dot: won.Dot}},
		Over:   []crdt.Pos{{Log: rivals[0].Log, Seq: rivals[0].Seq + 1}},
	}

	version, err := loser.version(r)
	if err != nil {
		t.Fatal(err)
	}
	seen, err := loser.parseVersionOf(won, version)
	if made := (crdt.Pos{Log: won.Dot.Log, Seq: won.Dot.Seq}); err != nil || !slices.Contains(seen, made) {
		t.Errorf("the version gave %v and the error %v; want it accepted, with %v", seen, err, made)
	}
}
