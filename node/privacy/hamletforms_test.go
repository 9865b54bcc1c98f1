package privacy

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// hamletForm delivers a form about a household's damage, and returns its reference.
func (o *office) hamletForm(province *testkit.Node, head string) string {
	values := map[string]any{
		"Mau": hamletforms.DamageForm, "VeAi": head, "TraLoi": []string{`{"name":"ChuHo","value":"` + head + `"}`},
	}
	ids := testkit.Must(province.SaveIn(o.t.Context(), []engine.Save{{
		Keeper: "hamletforms", Class: crdt.ClassRecords, Scope: o.cfg.OfficeScope,
		Changes: []engine.Change{{Collection: hamletforms.Collection, Key: compact(head), Values: values}},
	}}))
	o.Sync(o.box, province)
	return hamletforms.Collection + "/" + ids[0][0].String()
}

func TestACitizensRequestFindsAndErasesAFormThatWaits(t *testing.T) {
	o := newOffice(t)
	province := o.Province("00001")
	dossier, form, other := o.dossier(name), o.hamletForm(province, name), o.hamletForm(province, "Hờ A Dơ")
	found := testkit.Must(o.Holdings(t.Context(), dossier, seesAll))
	if len(found) != 2 || found[1].Ref != form || found[1].Sure || found[1].Details != "Chủ hộ: "+name {
		t.Fatalf("her request finds %+v", found)
	}
	if _, err := o.Holdings(t.Context(), dossier, func(r record) bool { return !r.isHamletForm() }); node.CodeOf(err) !=
		node.Forbidden {
		t.Errorf("an officer who may not see the form gets %v", err)
	}
	check(t, o.PassOn(t.Context(), admin, dossier, []string{form}, seesAll))
	check(t, o.erase("Theo đơn đề nghị", form))
	if got := o.record(form).Values; got["VeAi"] != nil || got["TraLoi"] != nil || got["Mau"] == nil {
		t.Errorf("her form has %v", got)
	}
	if left := testkit.Must(o.Requests()); len(left) > 0 || o.record(other).erased() {
		t.Errorf("%+v is left, or the other form was erased", left)
	}
}

func TestErasingAWaitingFormReachesTheRecordThatAnotherMachineMakesOfIt(t *testing.T) {
	o := newOffice(t)
	form, laptop := o.hamletForm(o.Province("00001"), name), o.Laptop("00001")
	made := laptop.Write(engine.Change{
		Collection: "damages", Key: "hamlet/" + o.record(form).ID.String(),
		Values: map[string]any{"ChuHo": name, "Ngay": "2026-11-20", "Chet": int64(1)},
	})
	check(t, o.erase("Theo đơn đề nghị", form))
	testkit.Must(o.Overview(t.Context()))
	o.Sync(o.box, laptop)
	if got := o.record("damages/" + made.String()).Values; got["ChuHo"] != nil || got["Chet"] != int64(1) {
		t.Errorf("the record has %v", got)
	}
}

func TestErasingAFormReachesItsCorrectionsWhateverNameTheyHave(t *testing.T) {
	o := newOffice(t)
	province := o.Province("00001")
	chain := []string{o.hamletForm(province, name), o.hamletForm(province, "Hờ A Dơ"), o.hamletForm(province, "Hờ A Páo")}
	for i, ref := range chain[1:] {
		testkit.Must(province.SaveIn(t.Context(), []engine.Save{{
			Keeper: "hamletforms", Class: crdt.ClassRecords, Scope: o.cfg.OfficeScope, Changes: []engine.Change{{
				Collection: hamletforms.Collection, Record: new(o.record(ref).ID),
				Values: map[string]any{"Sua": o.record(chain[i]).ID.String()},
			}},
		}}))
	}
	o.Sync(o.box, province)
	check(t, o.erase("Theo đơn đề nghị", chain[1], chain[2]))
	for i, ref := range chain {
		if got := o.record(ref).Values; got["TraLoi"] != nil {
			t.Errorf("form %d has %v", i, got)
		}
	}
}

func TestAFormAloneCanBePassedOnForErasure(t *testing.T) {
	o := newOffice(t)
	form := o.record(o.hamletForm(o.Province("00001"), name))
	if err := o.passOnForm(t.Context(), admin, form.ID.String(), func(record) bool { return false }); err == nil {
		t.Error("an officer has passed on a form that she may not see")
	}
	check(t, o.passOnForm(t.Context(), admin, form.ID.String(), seesAll))
	requests := testkit.Must(o.Requests())
	isForm := func(r RecordSummary) bool { return r.Ref == form.ref() }
	if len(requests) != 1 || !slices.ContainsFunc(requests[0].Records, isForm) {
		t.Errorf("the administrator finds %+v", requests)
	}
}

func TestPassingOnAnEnteredFormErasesItsHouseholdToo(t *testing.T) {
	o := newOffice(t)
	form := o.record(o.hamletForm(o.Province("00001"), name))
	entry := o.box.Create("damages", map[string]any{"ChuHo": name, "Ngay": "2026-11-20", "Chet": int64(1)})
	testkit.Must(o.box.Save(t.Context(), engine.Save{
		Keeper: "hamletforms", Class: crdt.ClassRecords, Changes: []engine.Change{{
			Collection: hamletforms.Collection, Record: &form.ID, Values: map[string]any{"BanGhi": entry.String()},
		}},
	}))
	check(t, o.passOnForm(t.Context(), admin, form.ID.String(), seesAll))
	var refs []string
	for _, r := range testkit.Must(o.Requests())[0].Records {
		refs = append(refs, r.Ref)
	}
	slices.Sort(refs)
	if want := []string{"damages/" + entry.String(), form.ref()}; !slices.Equal(refs, want) {
		t.Fatalf("the request has %v, want %v", refs, want)
	}
	check(t, o.erase("Theo đơn đề nghị", refs...))
	if got := o.record(refs[0]).Values; got["ChuHo"] != nil || got["Chet"] != int64(1) {
		t.Errorf("the household has %v", got)
	}
}

func TestACitizensRequestErasesTheWordsOfAQuestionAndAnAnswerThatNameHer(t *testing.T) {
	o := newOffice(t)
	dossier := o.dossier(name)
	question := o.add("hamlet_questions", map[string]any{"TieuDe": "Rét", "NoiDung": "Nhà bà " + name + " thế nào?"})
	answer := o.add("hamlet_answers", map[string]any{"GiaTri": []string{"1: 7"}, "LoiDap": []string{"2: bà " + name}})
	var found []string
	for _, holding := range testkit.Must(o.Holdings(t.Context(), dossier, seesAll)) {
		found = append(found, holding.Ref)
	}
	if !slices.Contains(found, question) || !slices.Contains(found, answer) {
		t.Fatalf("her request finds %v", found)
	}
	check(t, o.erase("Theo đơn đề nghị", question, answer))
	if q, a := o.record(question).Values, o.record(answer).Values; q["NoiDung"] != nil || a["LoiDap"] != nil ||
		a["GiaTri"] == nil {
		t.Errorf("the question has %v, and the answer %v", q, a)
	}
}

// The order is what takes a later correction with it, so it is needed although the form is empty.
func TestARequestForAFormThatWentForBeingSettledIsStillOrdered(t *testing.T) {
	o := newOffice(t)
	form := o.record(o.hamletForm(o.Province("00001"), name))
	check(t, o.cfg.Erasures.OrderAll(t.Context(), admin, hamletforms.SettledReason, hamletforms.Collection,
		[]crdt.RecordID{form.ID}, hamletforms.PersonalFields()))
	check(t, o.passOnForm(t.Context(), admin, form.ID.String(), seesAll))
	if waiting := testkit.Must(o.Requests()); len(waiting) != 1 {
		t.Errorf("the administrator finds %+v", waiting)
	}
	if err := o.erase("Theo đơn đề nghị", form.ref()); err != nil {
		t.Fatal(err)
	}
	ordered, waiting := testkit.Must(o.cfg.Erasures.Ordered(hamletforms.SettledReason)), testkit.Must(o.Requests())
	if !ordered[form.ID] || len(waiting) > 0 || o.erase("Theo đơn đề nghị", form.ref()) == nil {
		t.Errorf("it is ordered: %t, and %+v waits, or it was ordered twice", ordered[form.ID], waiting)
	}
}
