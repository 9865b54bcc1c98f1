package privacy

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/handouts"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnErasureTakesHerNameFromAHandoutAndKeepsItsTotals(t *testing.T) {
	o := newOffice(t)
	_, resident, home, _ := o.head(number)
	_, neighbour := o.copied(households.Households, households.Household{Head: "Vi Văn Bên", Hamlet: "Hạ"})
	_, stranger := o.copied(households.Households, households.Household{Head: "Hà Văn Xa", Hamlet: "Đoài"})
	env := part.Env{Unfiltered: o.box.Engine, Pack: o.cfg.Pack, Scope: o.cfg.OfficeScope, Now: o.Now, Rand: rand.Reader}
	s := &handouts.Service{Env: env, Roll: benefits.New(benefits.Config{Env: env}).Roll}
	in := handouts.NewHandout{Key: "key", Title: "Quà Tết", From: households.Households, Money: "600000"}
	id := testkit.Must(s.Make(t.Context(), "Hoa", in, []string{home.String(), neighbour.String(), stranger.String()})).ID
	for row, signer := range map[households.ID]string{home: "", neighbour: name, stranger: ""} {
		pay := handouts.HandoutAction{Action: "pay", Rows: map[string]int64{row.String(): 1}, Receiver: signer}
		testkit.Must(s.Act(t.Context(), "Hoa", id, pay))
	}
	sheets := map[string]string{}
	for _, hamlet := range []string{"", "Hạ", "Đoài"} {
		sheet := testkit.Must(s.Act(t.Context(), "Hoa", id, handouts.HandoutAction{Action: "sheet", Hamlet: hamlet})).ID
		sheets[hamlet] = handouts.Sheets + "/" + sheet
		record, file := o.record(sheets[hamlet]).ID, schema.File{Name: "ky.pdf", Type: "application/pdf", Size: 1}
		testkit.Must(o.box.Save(t.Context(), engine.Save{Officer: "Hoa", Keeper: "handouts", Changes: []engine.Change{
			{Collection: handouts.Sheets, Record: &record, Values: map[string]any{"TepDinhKem": []string{file.Item()}}},
		}}))
	}
	before := testkit.Must(s.View(id))
	equal(t, "her names before", strings.Count(asJSON(before), name), 3) // Her typed name is given twice.

	var offered []string
	for _, c := range testkit.Must(o.Holdings(t.Context(), resident, seesAll)) {
		offered = append(offered, c.Ref)
	}
	file := asJSON(testkit.Must(o.Extract(t.Context(), resident, offered, seesAll)))
	equal(t, "her file has the amount", strings.Contains(file, "600.000"), true)
	check(t, o.erase("theo đơn", offered...))
	after := testkit.Must(s.View(id))
	equal(t, "her names after", strings.Count(asJSON(after), name), 0)
	equal(t, "the totals", after.Totals, before.Totals)
	for hamlet, stays := range map[string]bool{"": false, "Hạ": false, "Đoài": true} {
		equal(t, "the sheet of "+hamlet, o.record(sheets[hamlet]).Values["TepDinhKem"] != nil, stays)
	}
}

func TestTheErasureOfARecipientWithoutARecordReachesHerWholeRow(t *testing.T) {
	o := newOffice(t)
	_, neighbour := o.copied(households.Households, households.Household{Head: "Vi Văn Bên", Hamlet: "Hạ"})
	env := part.Env{Unfiltered: o.box.Engine, Pack: o.cfg.Pack, Scope: o.cfg.OfficeScope, Now: o.Now, Rand: rand.Reader}
	s := &handouts.Service{Env: env, Roll: benefits.New(benefits.Config{Env: env}).Roll}
	in := handouts.NewHandout{Key: "key", Title: "Quà Tết", From: households.Households, Money: "600000"}
	id := testkit.Must(s.Make(t.Context(), "Hoa", in, []string{neighbour.String()})).ID
	typed := households.IDOf(o.cfg.OfficeScope, handouts.Entries, "typed").String()
	for _, action := range []handouts.HandoutAction{
		{Action: "add", Rows: map[string]int64{typed: 0}, Receiver: name},
		{Action: "pay", Rows: map[string]int64{typed: 1}, Reason: "đang ốm nặng"},
		{Action: "pay", Rows: map[string]int64{neighbour.String(): 1}, Reason: "nhận muộn"},
	} {
		testkit.Must(s.Act(t.Context(), "Hoa", id, action))
	}
	var offered []string
	for _, c := range testkit.Must(o.Holdings(t.Context(), o.dossier(name), seesAll)) {
		offered = append(offered, c.Ref)
	}
	check(t, o.erase("theo đơn", offered...))
	after := asJSON(testkit.Must(s.View(id)))
	for text, stays := range map[string]bool{name: false, "đang ốm nặng": false, "nhận muộn": true} {
		equal(t, text, strings.Contains(after, text), stays)
	}
}

func TestSomebodyWhoIsOnlyTypedIntoAHandoutCanAskForAnErasure(t *testing.T) {
	o := newOffice(t)
	_, neighbour := o.copied(households.Households, households.Household{Head: "Vi Văn Bên", Hamlet: "Hạ"})
	env := part.Env{Unfiltered: o.box.Engine, Pack: o.cfg.Pack, Scope: o.cfg.OfficeScope, Now: o.Now, Rand: rand.Reader}
	s := &handouts.Service{Env: env, Roll: benefits.New(benefits.Config{Env: env}).Roll}
	in := handouts.NewHandout{Key: "key", Title: "Quà Tết", From: households.Households, Money: "600000"}
	id := testkit.Must(s.Make(t.Context(), "Hoa", in, []string{neighbour.String()})).ID
	typed := households.IDOf(o.cfg.OfficeScope, handouts.Entries, "typed").String()
	for _, action := range []handouts.HandoutAction{
		{Action: "add", Rows: map[string]int64{typed: 0}, Receiver: name},
		{Action: "pay", Rows: map[string]int64{neighbour.String(): 1}, Receiver: "Hà Văn Xa"},
	} {
		testkit.Must(s.Act(t.Context(), "Hoa", id, action))
	}
	before := testkit.Must(s.View(id))
	for _, hamlet := range before.Hamlets {
		for _, row := range hamlet.Rows {
			for _, person := range row.Typed {
				anchor := handouts.Entries + "/" + person.Entry
				check(t, o.erase("theo đơn", append(o.mentionsOf(anchor), anchor)...))
			}
		}
	}
	after := testkit.Must(s.View(id))
	for text, stays := range map[string]bool{name: false, "Hà Văn Xa": false, "Vi Văn Bên": true} {
		if strings.Contains(asJSON(after), text) != stays || after.Totals != before.Totals {
			t.Errorf("%s stays: %t, with the totals %v", text, !stays, after.Totals)
		}
	}
}

func TestAnOfficerDecidesAboutTheSignedSheetThatEachErasureLeaves(t *testing.T) {
	o := newOffice(t)
	_, home := o.copied(households.Households, households.Household{Head: "Lý A Sử", Hamlet: "Hạ"})
	env := part.Env{Unfiltered: o.box.Engine, Pack: o.cfg.Pack, Scope: o.cfg.OfficeScope, Now: o.Now, Rand: rand.Reader}
	s := &handouts.Service{Env: env, Roll: benefits.New(benefits.Config{Env: env}).Roll}
	in := handouts.NewHandout{Key: "key", Title: "Quà Tết", From: households.Households, Money: "600000"}
	id := testkit.Must(s.Make(t.Context(), "Hoa", in, []string{home.String()})).ID
	var sheet string
	for _, hamlet := range []string{"Đoài", "Hạ"} {
		action := handouts.HandoutAction{Action: "sheet", Hamlet: hamlet}
		sheet = handouts.Sheets + "/" + testkit.Must(s.Act(t.Context(), "Hoa", id, action)).ID
		record, file := o.record(sheet).ID, schema.File{Name: "ky.pdf", Type: "application/pdf", Size: 1}
		testkit.Must(o.box.Save(t.Context(), engine.Save{Officer: "Hoa", Keeper: "handouts", Changes: []engine.Change{
			{Collection: handouts.Sheets, Record: &record, Values: map[string]any{"TepDinhKem": []string{file.Item()}}},
		}}))
	}
	eraseTyped := func(person string) {
		row := households.IDOf(o.cfg.OfficeScope, handouts.Entries, person).String()
		add := handouts.HandoutAction{Action: "add", Rows: map[string]int64{row: 0}, Receiver: person, Hamlet: "Hạ"}
		testkit.Must(s.Act(t.Context(), "Hoa", id, add))
		isSheet := func(ref string) bool { return ref == sheet }
		check(t, o.erase("theo đơn", slices.DeleteFunc(o.mentionsOf(o.dossier(person)), isSheet)...))
	}
	eraseTyped(name)
	o.wantMissed(1)
	o.answer(1)
	o.wantMissed(0)
	eraseTyped("Hà Văn Xa") // Keeping it for her has decided nothing for him.
	o.wantMissed(1)
	o.answer(0)
	o.wantMissed(0, sheet)
	check(t, o.erase("theo đơn", sheet))
	o.wantMissed(0)
}

func TestASaveInAHandoutReadsNoSignedSheetAgain(t *testing.T) {
	const hamlets = 30
	o := newOffice(t)
	_, home := o.copied(households.Households, households.Household{Head: "Lý A Sử", Hamlet: "Hạ"})
	env := part.Env{Unfiltered: o.box.Engine, Pack: o.cfg.Pack, Scope: o.cfg.OfficeScope, Now: o.Now, Rand: rand.Reader}
	s := &handouts.Service{Env: env, Roll: benefits.New(benefits.Config{Env: env}).Roll}
	in := handouts.NewHandout{Key: "key", Title: "Quà Tết", From: households.Households, Money: "600000"}
	id := testkit.Must(s.Make(t.Context(), "Hoa", in, []string{home.String()})).ID
	for i := range hamlets {
		action := handouts.HandoutAction{Action: "sheet", Hamlet: fmt.Sprint("Tổ ", i)}
		testkit.Must(s.Act(t.Context(), "Hoa", id, action))
	}
	add := func(person string) {
		row := households.IDOf(o.cfg.OfficeScope, handouts.Entries, person).String()
		action := handouts.HandoutAction{Action: "add", Rows: map[string]int64{row: 0}, Receiver: person, Hamlet: "Hạ"}
		testkit.Must(s.Act(t.Context(), "Hoa", id, action))
	}
	add(name)
	check(t, o.erase("theo đơn", o.mentionsOf(o.dossier(name))...))
	o.questions()
	add("Hà Văn Xa")
	if reads := o.box.Reads(func() { o.questions() }); reads >= hamlets {
		t.Errorf("the inbox takes %d reads after one save, with %d sheets", reads, hamlets)
	}
}
