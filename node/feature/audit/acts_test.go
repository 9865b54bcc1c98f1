package audit_test

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEveryKindOfEventIsInThePacksCodeList(t *testing.T) {
	for _, kind := range []string{
		audit.Found, audit.InviteMachine, audit.CertifyMachine, audit.Join, audit.Invite, audit.Certify, audit.Cut,
		audit.Officer, audit.OfficerCode, audit.Export, audit.Backup, audit.Restore, audit.Keys, audit.Update, audit.Token,
		audit.TokenRevoked, audit.Failed,
	} {
		testkit.Equal(t, kind+" has a label", testkit.Pack(t).CodeLists[audit.Kinds].Has(kind), true)
	}
}

func TestEventsReachTheOfficesOtherMachinesAndAreListedNewestFirst(t *testing.T) {
	w := testkit.NewWorld(t)
	box, laptop := w.Box("00001"), w.Laptop("00001")
	atBox, atLaptop := &audit.Log{Engine: box, Where: "box"}, &audit.Log{Engine: laptop, Where: "laptop"}
	testkit.Check(t, atLaptop.Note(t.Context(), audit.Act{Kind: audit.Backup, By: "Hoa"}))
	w.Advance(time.Minute)
	event := audit.Act{Kind: audit.Cut, By: "Lan", About: "Máy 2", Why: "Bị mất", Device: "abc", Where: "elsewhere"}
	testkit.Check(t, atBox.Note(t.Context(), event))
	w.Sync(box, laptop)

	list := testkit.Must(atLaptop.List())
	// The log, not the caller, says where and when an event happened.
	event.Record, event.Scope, event.AtMS, event.Where = list[0].Record, "c/00001", w.Now().UnixMilli(), "box"
	testkit.Equal(t, "the newest", list[0], event)
	testkit.Equal(t, "the older", list[1].Kind, audit.Backup)
}

func TestAnOrdinarySaveCannotAddChangeOrDeleteAnEvent(t *testing.T) {
	box := testkit.NewWorld(t).Box("00001")
	log := &audit.Log{Engine: box}
	testkit.Check(t, log.Note(t.Context(), audit.Act{Kind: audit.Export, By: "Lan"}))
	id := testkit.Must(log.List())[0].Record
	for name, change := range map[string]engine.Change{
		"adding":   {Values: map[string]any{"Viec": audit.Backup}},
		"changing": {Record: &id, Values: map[string]any{"NguoiLam": "Hoa"}},
		"deleting": {Record: &id, Delete: true},
	} {
		change.Collection = audit.Collection
		_, err := box.Save(t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{change}})
		testkit.Refused(t, name, err, node.Forbidden)
	}
}

func TestAnEventIsKeptForAConsoleUserWhoseNameIsTooLongForAnEntry(t *testing.T) {
	log := &audit.Log{Engine: testkit.NewWorld(t).Box("00001")}
	name := "console:" + strings.Repeat("ễ", 19)
	testkit.Check(t, log.Note(t.Context(), audit.Act{Kind: audit.Backup, By: name}))
	testkit.Equal(t, "by", testkit.Must(log.List())[0].By, name)
}

func TestEventsKeepTheirOrderUnderAWrongClock(t *testing.T) {
	const day = 24 * time.Hour
	w := testkit.NewWorld(t)
	box, laptop := w.Box("00001"), w.Laptop("00001")
	atBox, atLaptop := &audit.Log{Engine: box, Where: "box"}, &audit.Log{Engine: laptop, Where: "laptop"}
	note := func(log *audit.Log, about string) {
		w.Advance(time.Minute)
		testkit.Check(t, log.Note(t.Context(), audit.Act{Kind: audit.Clock, About: about}))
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
