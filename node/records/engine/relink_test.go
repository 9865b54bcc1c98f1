package engine

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// createLinked creates a record whose note links to another.
func (p *peer) createLinked(subject string, to crdt.RecordID) {
	p.t.Helper()
	p.create(map[string]any{"subject": subject, "note": to.String()})
}

// wantLinks checks, by their subjects, to which record each record links.
func (p *peer) wantLinks(want map[string]string) {
	p.t.Helper()
	subjects, links := map[any]any{}, map[any]any{}
	for _, v := range p.search(Query{}).Items {
		subjects[v.ID.String()], links[v.Values["subject"]] = v.Values["subject"], p.get(v.ID).Values["note"]
	}
	for from, to := range want {
		if got := subjects[links[from]]; got != to {
			p.t.Errorf("%q links to %v; want %q", from, got, to)
		}
	}
}

// giveWayAndCrash lets a device lose a fork, save only its first entry again, and start once more.
func (p *peer) giveWayAndCrash(winner *peer) {
	p.t.Helper()
	other := must(winner.segmentsAll())[0]
	parting, err := p.ledger.Leaves(other)
	if err != nil {
		p.t.Fatal(err)
	}
	var first *ledger.Aside
	err = errors.Join(
		p.Store.Update(func(tx *store.Tx) error {
			return errors.Join(p.newIncarnation(tx), ledger.PutParting(tx, other.Log, *parting))
		}),
		p.settlePartings(),
		p.Store.View(func(tx *store.Tx) error {
			return ledger.EachAside(tx, func(a *ledger.Aside) error {
				if a.Seq == parting.At+1 {
					first = a
				}
				return nil
			})
		}))
	if err == nil {
		err = p.saveAgain(again{{Log: first.LogID(), Seq: first.Seq}: {first}}, movedIDs{}, first)
	}
	if err != nil {
		p.t.Fatal(err)
	}
	p.close()
	p.open()
}

// giveWayTo lets a device lose a fork.
func (p *peer) giveWayTo(winner *peer) {
	p.t.Helper()
	if err := p.GiveWay(must(winner.segmentsAll())[0]); err != nil {
		p.t.Fatal(err)
	}
}

func TestLinksFollowARecordThatIsSavedAgain(t *testing.T) {
	for name, lose := range map[string]func(loser, winner *peer){
		"at once":        (*peer).giveWayTo,
		"across a crash": (*peer).giveWayAndCrash,
	} {
		t.Run(name, func(t *testing.T) {
			winner := oldIDEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
			before := winner.create(map[string]any{"subject": "Old meeting"})
			loser := winner.twin()
			won := winner.create(map[string]any{"subject": "First meeting"})
			winner.createLinked("First conclusion", won)
			lost := loser.create(map[string]any{"subject": "Second meeting"})
			if lost != won {
				t.Fatal("the two histories must give one id twice")
			}
			loser.createLinked("Second conclusion", lost)
			loser.createLinked("Old conclusion", before)

			lose(loser, winner)
			loser.pull(winner)
			winner.pull(loser)
			for _, p := range []*peer{loser, winner} {
				p.wantLinks(map[string]string{
					"First conclusion":  "First meeting",
					"Second conclusion": "Second meeting",
					"Old conclusion":    "Old meeting",
				})
			}
		})
	}
}

func TestALinkToTheWinnerOfAnEarlierForkStays(t *testing.T) {
	winner := oldIDEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	loser := winner.twin()
	won := winner.create(map[string]any{"subject": "First meeting"})
	loser.create(map[string]any{"subject": "Second meeting"})
	loser.giveWayTo(winner)
	loser.pull(winner)

	secondWinner := loser.twin()
	secondWinner.create(map[string]any{"subject": "Third meeting"})
	loser.createLinked("Conclusion", won)
	for _, segment := range must(secondWinner.segmentsAll()) {
		if err := loser.GiveWay(segment); err != nil {
			t.Fatal(err)
		}
	}
	if loser.Incarnation() == secondWinner.Incarnation() {
		t.Fatal("the second fork wasn't lost")
	}
	loser.wantLinks(map[string]string{"Conclusion": "First meeting"})
}

func TestSavingAgainGoesOnAfterAnEarlierForkWasCompacted(t *testing.T) {
	winner := oldIDEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	loser, oldDisk := winner.twin(), winner.twin()
	winner.create(map[string]any{"subject": "First meeting"})
	loser.create(map[string]any{"subject": "Second meeting"})
	oldDisk.createLinked("Conclusion", oldDisk.create(map[string]any{"subject": "Third meeting"}))
	loser.giveWayTo(winner)
	loser.pull(winner)
	loser.checkpoint((&province{}).floor(loser))
	if n := loser.compact(); n != 2 {
		t.Fatalf("%d entries were dropped; want both", n)
	}

	if err := loser.SetAside(must(oldDisk.segmentsAll())[0]); err != nil {
		t.Fatal(err)
	}
	loser.create(map[string]any{"subject": "Fourth meeting"})
	loser.wantLinks(map[string]string{"Conclusion": "Third meeting"})
}
