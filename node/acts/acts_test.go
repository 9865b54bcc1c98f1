package acts_test

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestEveryKindOfEventIsInThePacksCodeList(t *testing.T) {
	for _, kind := range []string{
		acts.Found, acts.InviteMachine, acts.CertifyMachine, acts.Join, acts.Invite, acts.Certify, acts.Cut,
		acts.Officer, acts.OfficerCode, acts.Export, acts.Backup, acts.Restore, acts.Keys, acts.Update, acts.Token,
		acts.TokenRevoked, acts.Failed,
	} {
		testkit.Equal(t, kind+" has a label", testkit.Pack(t).CodeLists[acts.Kinds].Has(kind), true)
	}
}

func TestEventsReachTheOfficesOtherMachinesAndAreListedNewestFirst(t *testing.T) {
	w := testkit.NewWorld(t)
	box, laptop := w.Box("00001"), w.Laptop("00001")
	atBox, atLaptop := &acts.Log{Engine: box, Where: "box"}, &acts.Log{Engine: laptop, Where: "laptop"}
	testkit.Check(t, atLaptop.Note(t.Context(), acts.Act{Kind: acts.Backup, By: "Hoa"}))
	w.Advance(time.Minute)
	event := acts.Act{Kind: acts.Cut, By: "Lan", About: "Máy 2", Why: "Bị mất", Device: "abc", Where: "elsewhere"}
	testkit.Check(t, atBox.Note(t.Context(), event))
	w.Sync(box, laptop)

	list := testkit.Must(atLaptop.List())
	// The log, not the caller, says where and when an event happened.
	event.Record, event.Scope, event.AtMS, event.Where = list[0].Record, "c/00001", w.Now().UnixMilli(), "box"
	testkit.Equal(t, "the newest", list[0], event)
	testkit.Equal(t, "the older", list[1].Kind, acts.Backup)
}

func TestAnOrdinarySaveCannotAddChangeOrDeleteAnEvent(t *testing.T) {
	box := testkit.NewWorld(t).Box("00001")
	log := &acts.Log{Engine: box}
	testkit.Check(t, log.Note(t.Context(), acts.Act{Kind: acts.Export, By: "Lan"}))
	id := testkit.Must(log.List())[0].Record
	for name, change := range map[string]engine.Change{
		"adding":   {Values: map[string]any{"Viec": acts.Backup}},
		"changing": {Record: &id, Values: map[string]any{"NguoiLam": "Hoa"}},
		"deleting": {Record: &id, Delete: true},
	} {
		change.Collection = acts.Collection
		_, err := box.Save(t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{change}})
		testkit.Refused(t, name, err, node.Forbidden)
	}
}

func TestAnEventIsKeptForAConsoleUserWhoseNameIsTooLongForAnEntry(t *testing.T) {
	log := &acts.Log{Engine: testkit.NewWorld(t).Box("00001")}
	name := "console:" + strings.Repeat("ễ", 19)
	testkit.Check(t, log.Note(t.Context(), acts.Act{Kind: acts.Backup, By: name}))
	testkit.Equal(t, "by", testkit.Must(log.List())[0].By, name)
}

func TestEventsKeepTheirOrderUnderAWrongClock(t *testing.T) {
	const day = 24 * time.Hour
	w := testkit.NewWorld(t)
	box, laptop := w.Box("00001"), w.Laptop("00001")
	atBox, atLaptop := &acts.Log{Engine: box, Where: "box"}, &acts.Log{Engine: laptop, Where: "laptop"}
	note := func(log *acts.Log, about string) {
		w.Advance(time.Minute)
		testkit.Check(t, log.Note(t.Context(), acts.Act{Kind: acts.Clock, About: about}))
	}
	note(atBox, "first")
	laptop.Clock.Shift(365 * day)
	note(atLaptop, "mistake")
	laptop.Clock.Shift(0)
	note(atLaptop, "correction")
	laptop.Clock.Shift(-3 * day)
	note(atLaptop, "setback")
	note(atBox, "last")
	w.Sync(box, laptop)

	var order []string
	for _, event := range testkit.Must(atBox.List()) {
		order = append(order, event.About)
	}
	testkit.Equal(t, "order", order, []string{"last", "setback", "correction", "mistake", "first"})
}
