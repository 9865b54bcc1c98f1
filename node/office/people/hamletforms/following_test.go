package hamletforms

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) eraseHousehold(id crdt.RecordID) {
	m.t.Helper()
	target := erasures.Target{Collection: damages.Collection, Record: id, Fields: []string{"ChuHo", "GhiChu"}}
	testkit.Must(m.eraser.Order(m.t.Context(), erasures.Request{Targets: []erasures.Target{target}}))
}

// wantErased checks a form on both machines and at the province.
func (n *network) wantErased(id crdt.RecordID, state string, want bool) {
	n.t.Helper()
	n.meet()
	n.call(n.box, n.laptop)
	for _, m := range []*machine{n.box, n.laptop, n.server} {
		form := m.form(id)
		if slices.ContainsFunc(PersonalFields(), func(name string) bool { return form[name] != nil }) == want {
			n.t.Errorf("the form has %v", form)
		}
		m.wantState(id, state)
	}
}

// older returns a machine of the office whose pack has no forms, as that of 1.2.0 hasn't.
func (n *network) older() *machine {
	pack := *testkit.Pack(n.t)
	pack.Collections = slices.DeleteFunc(slices.Clone(pack.Collections), func(c *schema.Collection) bool {
		return c.KeptBy == keeper
	})
	n.Pack = &pack
	return n.serve(n.Laptop(baoLam))
}

func TestPhotosReachTheRecordAlsoAfterItWasEntered(t *testing.T) {
	n := newNetwork(t)
	id := n.landslide()
	n.addPhoto(id, "early")
	petition := n.box.entered(id)
	wantFiles := func(want ...string) {
		t.Helper()
		n.meet()
		var got []string
		for _, item := range files.Get(n.laptop.view("petitions", petition.ID).Values) {
			got = append(got, testkit.Must(schema.ParseFile(item)).Name)
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("the petition has %v, want %v", got, want)
		}
	}
	wantFiles("early.jpg")
	n.addPhoto(id, "late")
	wantFiles("early.jpg", "late.jpg")

	n.laptop.node.Edit("petitions", petition.ID, values{files.Name(): nil})
	wantFiles()
}

func TestAPhotoStaysWithItsFormIfTheRecordTakesNoMoreFiles(t *testing.T) {
	n := newNetwork(t)
	id := n.landslide()
	petition := n.box.entered(id)
	for round := range byte(4) {
		var items []string
		for i := range byte(schema.MaxItems) {
			items = append(items, schema.File{Hash: [32]byte{round, i}, Size: 1, Type: "image/png", Name: "a.png"}.Item())
		}
		n.box.node.Edit("petitions", petition.ID, values{files.Name(): items})
		n.box.node.Edit("petitions", petition.ID, values{files.Name(): nil})
	}
	n.meet()
	n.addPhoto(id, "late")
	n.meet() // It fails the test if following the forms does.
	attached, ofForm := files.Get(n.box.view("petitions", petition.ID).Values), files.Get(n.box.form(id))
	if len(attached) != 0 || len(ofForm) != 1 {
		t.Errorf("the petition has %d files and the form %d; want only the form's photo", len(attached), len(ofForm))
	}
}

func TestErasingARecordOnAnOlderMachineErasesItsFormEverywhere(t *testing.T) {
	n := newNetwork(t)
	id, other := n.damage("Lý A Chứ"), n.damage("Hờ A Dơ")
	n.addPhoto(id, "roof")
	record := n.box.entered(id)
	n.box.entered(other)
	older := n.older()
	n.call(n.box, older)
	older.eraseHousehold(record.ID)
	n.call(older, n.box)

	n.wantErased(id, stateEntered, true)
	n.wantErased(other, stateEntered, false)
	orders := len(n.box.node.All(erasures.Collection))
	if n.meet(); len(n.box.node.All(erasures.Collection)) != orders {
		t.Error("the form was ordered erased again")
	}
	n.call(older)
	c, _ := testkit.Pack(t).Collection(Collection)
	older.node.RestartWith(testkit.Pack(t))
	if held := testkit.Must(older.node.GetHeld(c, id)); !isErased(held.Values) {
		t.Errorf("the older machine has kept %v", held.Values)
	}
}

func TestAFormThatIsEnteredIntoARecordWhileThatIsErasedIsErased(t *testing.T) {
	n := newNetwork(t)
	listed := n.box.node.Create(damages.Collection, values{"ChuHo": "Lý A Chứ", "Ngay": n.today()})
	id := n.damage("Lý A Chứ")
	n.box.eraseHousehold(listed)
	testkit.Must(n.laptop.enterWith(id, HamletEntry{Into: listed.String(), Values: values{"GhiChu": "Tốc mái"}}))
	n.wantErased(id, stateEntered, true)
}

func TestRestrictingARecordErasesItsFormAndKeepsItsPhotos(t *testing.T) {
	n := newNetwork(t)
	atOnce, later := n.landslide(), n.landslide()
	n.addPhoto(atOnce, "slope")
	outcome := testkit.Must(n.box.enterWith(atOnce, HamletEntry{Values: values{"HanChe": true}}))
	petition := n.box.entered(later)
	n.wantErased(atOnce, stateEntered, true)
	n.wantErased(later, stateEntered, false)
	if got := n.box.view("petitions", testkit.Must(crdt.ParseRecordID(outcome.Record))); !files.Has(got.Values) {
		t.Error("the restricted petition lacks the photo")
	}

	older := n.older()
	n.call(older)
	older.node.Edit("petitions", petition.ID, values{"LinhVuc": "conduct"})
	n.call(older, n.laptop)
	n.wantErased(later, stateEntered, true)
}

func TestAnErasedFormCannotBeFilledAgainByARestoredProvince(t *testing.T) {
	n := newNetwork(t)
	restore := n.server.node.Backup()
	n.server = n.serveProvince(n.server.node)
	id := n.damage("Lý A Chứ")
	n.box.eraseHousehold(n.box.entered(id).ID)
	n.wantErased(id, stateEntered, true)

	n.server, n.delivered = n.serveProvince(restore()), 0
	if again := n.damage("Lý A Chứ"); again != id {
		t.Fatal("the form has another ID")
	}
	n.wantErased(id, stateEntered, true)
}

func TestOnlyAnAdministratorsOrderErasesSettledForms(t *testing.T) {
	n := newNetwork(t)
	entered, returned, waiting := n.damage("Lý A Chứ"), n.damage("Hờ A Dơ"), n.damage("Mùa A Chứ")
	record := n.box.entered(entered)
	testkit.Check(t, n.box.giveFormBack(returned))
	n.Advance(400 * 24 * time.Hour)
	recent := n.damage("Cà Văn Muôn")
	n.box.entered(recent)
	n.wantErased(entered, stateEntered, false)

	errWrong, m := errors.New("wrong password"), n.box
	m.Audit = (&audit.Log{Engine: m.Unfiltered}).Note
	m.caller.Confirm = func(_ context.Context, password string) error { return map[string]error{"": errWrong}[password] }
	_, err := m.eraseSettled(t.Context(), m.caller, &struct{ Body HamletErasure }{})
	wantError(t, err, errWrong)
	counted := testkit.Must(m.count(t.Context(), m.caller, &countInput{n.today()})).Settled
	order := &struct{ Body HamletErasure }{HamletErasure{n.today(), "x"}}
	done := testkit.Must(m.eraseSettled(t.Context(), m.caller, order))
	if counted != 2 || done.Forms != 2 || len(m.auditSentences()) != 1 {
		t.Errorf("it counted %d, erased %d, and noted %q", counted, done.Forms, m.auditSentences())
	}
	n.wantErased(entered, stateEntered, true)
	n.wantErased(returned, stateReturned, true)
	n.wantErased(waiting, stateWaiting, false)
	n.wantErased(recent, stateEntered, false)
	if got := m.view(record.Collection, record.ID).Values["ChuHo"]; got != "Lý A Chứ" {
		t.Errorf("the record's head is %v", got)
	}
	testkit.Check(t, m.reopenForm(returned))
	wantRefusal(t, m.enterTogether("", returned)[0], errErased)
}
