package restricted

import (
	"crypto/sha256"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) saveAs(keeper string, changes ...engine.Change) crdt.RecordID {
	save := engine.Save{Officer: "lan", Class: crdt.ClassRecords, Keeper: keeper, Changes: changes}
	return testkit.Must(m.engine.Save(m.w.t.Context(), save))[0]
}

func (m *machine) removeAsDuplicate(collection string, kept, removed crdt.RecordID) {
	key := naturalkey.PairKey(kept, removed)
	m.saveAs(naturalkey.Keeper, engine.Change{Collection: naturalkey.Decisions, Key: key, Values: values{
		naturalkey.FieldDecision: kept.String(), naturalkey.FieldPair: key, naturalkey.FieldRemovedIn: collection,
	}}, engine.Change{Collection: collection, Record: &removed, Delete: true})
}

// marked saves a record of a register that can be restricted, with the marker in its title.
func (m *machine) marked(c *schema.Collection, more values) crdt.RecordID {
	more[c.TitleField] = marker
	for _, f := range c.Fields {
		if list := m.w.pack.CodeLists[f.List]; f.Required && list != nil {
			more[f.Name] = list.Items[0].Code
		}
	}
	return m.create(c.ID, more)
}

func TestRestrictingReachesTheWholeFamilyAndLosesNothing(t *testing.T) {
	w, a, b, pc := twoMarked(t)
	province := w.province()
	roots, deleted := map[*schema.Collection]crdt.RecordID{}, map[crdt.RecordID]string{}
	var reasons []closedbooks.Event
	for _, c := range a.registers() {
		if !c.Erasable() {
			continue
		}
		roots[c] = pc.marked(c, values{})
		duplicate := pc.marked(c, values{})
		for _, link := range w.pack.LinksTo(c.ID) {
			made := pc.marked(link.Collection, values{link.Field.Name: duplicate.String()})
			for _, below := range w.pack.LinksTo(link.Collection.ID) {
				pc.marked(below.Collection, values{below.Field.Name: made.String()})
			}
			deleted[pc.saveAs("", engine.Change{Collection: link.Collection.ID, Record: &made, Delete: true})] =
				link.Collection.ID
		}
		pc.removeAsDuplicate(c.ID, roots[c], duplicate)
		deleted[duplicate] = c.ID
		reason := closedbooks.Event{
			Key: closedbooks.Key{Register: c.ID, Year: 2026}, Action: closedbooks.Unlock, Entry: roots[c], Leader: "Páo",
			Reason: marker,
		}
		reason.ID = pc.saveAs(closedbooks.Keeper,
			engine.Change{Collection: closedbooks.Collection, Values: testkit.Must(reason.Values())})
		reasons = append(reasons, reason)
	}
	w.meet(a, b, pc)
	for c, id := range roots {
		testkit.Must(a.write(c.ID, &id, values{c.Secret.About: "minh"}))
	}
	w.meet(a, b, pc)
	a.push(province)
	for _, m := range []*machine{a, b, pc, province} {
		if m.holdsMarker() {
			t.Errorf("%s holds the text readable", m.cfg.Self.Claims.Name)
		}
	}
	for id, collection := range deleted {
		c, _ := w.pack.Collection(collection)
		got := testkit.Must(b.engine.DeletedRecord(t.Context(), collection, id))
		if got.Edited || got.Officer != "lan" || got.Values[c.TitleField] != marker || got.Values[c.Secret.About] != "minh" {
			t.Errorf("a deleted one of %s is %+v, want it as Lan has deleted it, and about Minh", collection, got)
		}
	}
	for _, reason := range reasons {
		c, _ := w.pack.Collection(reason.Register)
		if got := testkit.Must(b.engine.EncryptedReason(c, reason)); got != marker {
			t.Errorf("a marked machine reads the reason in %s as %q", c.ID, got)
		}
	}
	if asked, exposed := a.asks(), testkit.Must(a.Marking()).Exposed; len(asked) > 0 || exposed > 0 {
		t.Errorf("%d questions and %d readable records are left", len(asked), exposed)
	}
}

func TestADeletedDuplicateIsKeptFromTheAccusedBeforeAMachineIsMarked(t *testing.T) {
	w, a := newWorld(t)
	kept, removed := w.openPetition(a), w.openPetition(a)
	a.removeAsDuplicate("petitions", kept, removed)
	a.edit(kept, values{"VeCanBo": "minh"})
	c, _ := w.pack.Collection("petitions")
	got := testkit.Must(a.engine.DeletedRecord(t.Context(), c.ID, removed)).Values
	for name, sees := range map[string]bool{"minh": false, "hoa": true} {
		if viewer := (&schema.Viewer{Names: []string{name}, Roles: []string{"lanh-dao"}}); viewer.Sees(c, got) != sees {
			t.Errorf("the leader %s sees it: %v, want %v", name, !sees, sees)
		}
	}
	if asked := a.asks(); len(asked) > 0 {
		t.Errorf("the inbox asks %+v", asked)
	}
}

// files returns the contents of a complaint's encrypted attachments, and the names of the others.
func (m *machine) files(id crdt.RecordID) (all []string) {
	items, _ := m.get(id).Values["TepDinhKem"].([]string)
	for _, item := range items {
		if file := testkit.Must(schema.ParseFile(item)); file.Type != schema.EncryptedType {
			all = append(all, file.Name)
		} else {
			all = append(all, testkit.Must(m.readFile(item)))
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func TestAFileThatAnotherMachineTookOffDoesNotComeBack(t *testing.T) {
	for _, remover := range []string{"unmarked", "marked"} {
		t.Run(remover, func(t *testing.T) {
			w, a, b, pc := twoMarked(t)
			id, other := w.openPetition(a, b, pc), map[string]*machine{"unmarked": pc, "marked": b}[remover]
			stays, goes := w.readableFile("stays", "1").Item(), w.readableFile(marker, "2").Item()
			a.edit(id, values{"TepDinhKem": []string{stays, goes}})
			w.meet(a, b, pc)
			other.edit(id, values{"TepDinhKem": []string{stays}})
			other.edit(id, values{"HanChe": true})
			a.edit(id, values{"HanChe": true})
			w.meet(other)
			w.meet(a)
			w.meet(a, b, pc)
			if got := b.files(id); !slices.Equal(got, []string{"stays: 1"}) || pc.holdsMarker() {
				t.Errorf("it has the files %q, and readable text: %v", got, pc.holdsMarker())
			}
		})
	}
}

func TestAFileThatWasAttachedAgainSurvivesItsEarlierRemoval(t *testing.T) {
	w, a := newWorld(t)
	id, file := a.complain("one"), w.readableFile("scan", "1").Item()
	for _, items := range [][]string{{file}, {}, {file}} {
		a.edit(id, values{"TepDinhKem": items})
	}
	a.mark(a)
	w.meet(a)
	if got := a.files(id); !slices.Equal(got, []string{"scan: 1"}) {
		t.Errorf("it has the files %q", got)
	}
}

func TestAFileThatCannotBeCopiedKeepsNoOtherReadable(t *testing.T) {
	w, a, b, pc := twoMarked(t)
	late := schema.File{Hash: sha256.Sum256([]byte("2")), Size: 1, Type: "text/plain", Name: "late"}
	id := w.openPetition(a, b, pc)
	pc.edit(id, values{"TepDinhKem": []string{w.readableFile(marker, "1").Item(), late.Item()}})
	w.meet(a, b, pc)
	a.edit(id, values{"HanChe": true})
	w.meet(a, b, pc)
	for _, m := range []*machine{a, b, pc} {
		if items := m.get(id).Values["TepDinhKem"].([]string); m.holdsMarker() || !slices.Contains(items, late.Item()) {
			t.Errorf("%s has the files %q, and readable text: %v", m.cfg.Self.Claims.Name, items, m.holdsMarker())
		}
	}
	w.readableFile("late", "2")
	w.meet(a, b, pc)
	got, exposed := b.files(id), testkit.Must(a.Marking()).Exposed
	if !slices.Equal(got, []string{"late: 2", marker + ": 1"}) || exposed > 0 {
		t.Errorf("once the file has arrived, it has %q", got)
	}
	_, err := pc.readFile(a.get(id).Values["TepDinhKem"].([]string)[0])
	refused(t, "reading a copy on the PC", err, node.Invalid)
}

func TestRestrictingDoesNotReachAnotherCitizensRestoredRecord(t *testing.T) {
	_, a := newWorld(t)
	hers := a.create("petitions", values{"NguoiGui": "Lò Thị Mai", "NoiDung": "Đường hỏng"})
	other := a.create("petitions", values{"NguoiGui": "Vi Văn Inh", "NoiDung": "Mất điện"})
	a.removeAsDuplicate("petitions", hers, other)
	a.saveAs("", engine.Change{Collection: "petitions", Record: &other, Restore: true})
	a.edit(hers, values{"VeCanBo": "minh"})
	a.runLoops()
	if got := a.get(other).Values; got["HanChe"] == true || got["VeCanBo"] != nil {
		t.Errorf("the other petition has %v", got)
	}
}

func TestErasingKeepsEncryptedStepsForMarkedMachinesOnly(t *testing.T) {
	for _, orderer := range []string{"marked", "unmarked"} {
		t.Run(orderer, func(t *testing.T) {
			w, a, b, pc := twoMarked(t)
			c, _ := w.pack.Collection("petitions")
			f, _ := c.Kept(schema.KeeperSteps)
			id := w.openPetition(a, b, pc)
			a.edit(id, values{"HanChe": true})
			a.edit(id, values{f.Name: []string{`{"n":1,"at":5,"by":"` + marker + `","to":"lan","note":"Okapi"}`}})
			w.meet(a, b, pc)
			target := erasures.Target{Collection: c.ID, Record: id}
			for _, f := range c.PersonalFields() {
				target.Fields = append(target.Fields, f.Name)
			}
			request := erasures.Request{Officer: "hoa", Targets: []erasures.Target{target}}
			testkit.Must(map[string]*machine{"marked": a, "unmarked": pc}[orderer].eraser.Order(t.Context(), request))
			w.meet(a, b, pc)
			got := facts.Steps(c, b.get(id).Values)
			if len(got) != 1 || got[0].To != "lan" || got[0].Note != "" {
				t.Errorf("a marked machine has the steps %+v, want the handover without its note", got)
			}
			if got := facts.Steps(c, pc.get(id).Values); len(got) > 0 || pc.holdsMarker() {
				t.Errorf("the PC has the steps %+v, and readable text: %v", got, pc.holdsMarker())
			}
		})
	}
}

// If it vanished, the leader complained of could type names and see which of them has complained.
func TestAReasonForReopeningDoesNotTellWhoHasComplained(t *testing.T) {
	w, a, b, pc := twoMarked(t)
	c, _ := w.pack.Collection("petitions")
	a.marked(c, values{"NguoiGui": "Lò Thị Mẫu", c.Secret.About: "minh"})
	w.meet(a, b, pc)
	key := closedbooks.Key{Register: c.ID, Year: 2026}
	for _, guess := range []string{"Lò Thị Mẫu", "Vi Văn Bên"} {
		e := closedbooks.Event{Key: key, Action: closedbooks.Reopen, Leader: "Minh", Reason: "Sót đơn của " + guess}
		pc.saveAs(closedbooks.Keeper, engine.Change{Collection: closedbooks.Collection, Values: testkit.Must(e.Values())})
	}
	w.meet(a, b, pc)
	events := testkit.Must(pc.engine.Books())[key].Events
	if len(events) != 2 || (events[0].Reason == "") != (events[1].Reason == "") {
		t.Errorf("the book has %+v, want both guesses treated alike", events)
	}
}
