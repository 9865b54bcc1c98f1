package privacy

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/testkit"
)

func (o *office) sent(collection string, n int64, cells string) crdt.RecordID {
	change := reports.Answer("r1", n, testkit.Must(form.Decode(cells)))
	change.Collection = collection
	save := engine.Save{Officer: "Hoa", Class: crdt.ClassRecords, Keeper: reports.Keeper}
	save.Changes = []engine.Change{change}
	return testkit.Must(o.box.Save(o.t.Context(), save))[0]
}

// mentionsOf returns the references of what a person's request offers besides her dossier.
func (o *office) mentionsOf(dossier string) []string {
	found := matchesOf(testkit.Must(o.Holdings(o.t.Context(), dossier, seesAll)))
	delete(found, dossier)
	return slices.Sorted(maps.Keys(found))
}

func TestAnErasureTakesOnlyHerWordsFromAReportsAnswers(t *testing.T) {
	for _, collection := range []string{"report_answers", "own_form_answers"} {
		t.Run(collection, func(t *testing.T) {
			o := newOffice(t)
			dossier := o.dossier(name, "MaDoiTuong", number)
			cells := "B5=" + name + ";" + name + ";Vi Văn Bên, lo thi mau (ốm)|C5=" + number + "|D5=3;4;120,5"
			ids := []crdt.RecordID{o.sent(collection, 1, cells), o.sent(collection, 2, cells+"|E5=7")}
			offered := o.mentionsOf(dossier)
			if len(offered) != 4 {
				t.Fatalf("offered %q, want her name three times and her number", offered)
			}
			hers := slices.Delete(offered, 1, 2) // B6 is a namesake.
			check(t, o.PassOn(t.Context(), admin, dossier, hers, seesAll))
			if o.erase("theo đơn của "+name, hers...) == nil {
				t.Fatal("her name was taken as a reason")
			}
			for _, ref := range hers { // A later order must keep what an earlier one has left.
				check(t, o.erase("theo đơn", ref))
			}
			for _, id := range ids {
				view := testkit.Must(o.box.Get(t.Context(), collection, id))
				left := strings.Join(fields.List("So").Get(view.Values), "")
				left = regexp.MustCompile(`\*[a-z]{3}`).ReplaceAllString(left, "*")
				want := "B5=* * *;" + name + ";Vi Văn Bên, * * * (ốm)|C5=*|D5=3;4;120,5"
				if strings.TrimSuffix(left, "|E5=7") != want || view.CreatedBy != "Hoa" {
					t.Errorf("%s has sent %q, want Hoa and %q", view.CreatedBy, left, want)
				}
				history := strings.Join(testkit.Must(o.box.EverWritten(collection, id))[3], "")
				if strings.Contains(history, number) || strings.Count(history, name) != 1 {
					t.Errorf("the history has %q", history)
				}
			}
			if left, waiting := o.mentionsOf(dossier), testkit.Must(o.Requests()); len(left) != 1 || len(waiting) != 0 {
				t.Errorf("offered %q with %d requests, want only the namesake", left, len(waiting))
			}
		})
	}
}

func TestTwoMachinesEraseDifferentPeopleInAnAnswerThatTheProvinceHas(t *testing.T) {
	o := newOffice(t)
	id := o.sent("report_answers", 1, "B5="+name+";Vi Văn Bên|D5=3;4")
	hers, his := o.dossier(name), o.dossier("Vi Văn Bên")
	province, laptop := o.Province("00001"), o.on(o.Laptop("00001"))
	o.Sync(o.box, province)
	o.Sync(o.box, laptop.box)
	check(t, o.erase("theo đơn", o.mentionsOf(hers)...))
	check(t, laptop.erase("theo đơn", laptop.mentionsOf(his)...))
	o.Sync(o.box, laptop.box)
	check(t, o.cfg.Erasures.Apply(t.Context()))
	// Each machine's version still has the other's citizen, and a search finds both.
	check(t, o.erase("theo đơn", append(o.mentionsOf(hers), o.mentionsOf(his)...)...))
	o.Sync(o.box, province)
	env := part.Env{Unfiltered: province.Engine, Now: o.Now, Pack: o.cfg.Pack}
	check(t, erasures.New(erasures.Config{Env: env, LoadedPack: o.cfg.Pack()}).Apply(t.Context()))
	history := testkit.Must(province.EverWritten("report_answers", id))[3]
	sent := asJSON(testkit.Must(province.Get(t.Context(), "report_answers", id)).Values)
	if all := sent + strings.Join(history, ""); strings.Contains(all, "Mẫu") || strings.Contains(all, "Bên") ||
		!strings.Contains(sent, "D5=3;4") {
		t.Errorf("the province has %q", all)
	}
}

func TestAnOrderIsIncompleteWhileAnotherMachinesVersionHasHerName(t *testing.T) {
	for _, next := range []string{"what is missed", "a third person"} {
		t.Run(next, func(t *testing.T) {
			o := newOffice(t)
			id := o.sent("report_answers", 1, "B5="+name+";Vi Văn Bên;Hà Văn Xa;Lý A Sử|D5=3;4")
			hers, his, third := o.dossier(name), o.dossier("Vi Văn Bên"), o.dossier("Hà Văn Xa")
			laptop := o.on(o.Laptop("00001"))
			o.Sync(o.box, laptop.box)
			missed := func() (refs []string) {
				for _, order := range testkit.Must(o.Overview(t.Context())).Orders {
					for _, r := range order.Missed {
						refs = append(refs, r.Ref)
					}
				}
				return refs
			}
			check(t, o.erase("theo đơn", o.mentionsOf(hers)...))
			check(t, laptop.erase("theo đơn", laptop.mentionsOf(his)...))
			if refs := missed(); len(refs) > 0 {
				t.Errorf("%q are missed before the machines have met", refs)
			}
			o.Sync(o.box, laptop.box)
			check(t, o.cfg.Erasures.Apply(t.Context()))
			refs := missed()
			if next == "a third person" {
				refs = o.mentionsOf(third)
			} else if len(refs) != 2 {
				t.Fatalf("%q are missed, want her name and his", refs)
			}
			check(t, o.erase("theo đơn", refs...))
			held := strings.Join(testkit.Must(o.box.EverWritten("report_answers", id))[3], "")
			if strings.Contains(held, "Mẫu") || strings.Contains(held, "Bên") || !strings.Contains(held, "Lý A Sử|D5=3;4") {
				t.Errorf("the answer and its history have %q", held)
			}
			if refs := missed(); len(refs) > 0 {
				t.Errorf("%q are still missed", refs)
			}
		})
	}
}

func TestANamesakeWhoHasMovedUpIntoHerRowStays(t *testing.T) {
	o := newOffice(t)
	first := o.sent("report_answers", 1, "B5="+name+";"+name+"|D5=3;4")
	second := o.sent("report_answers", 2, "B5="+name+"|D5=4")
	if offered := o.mentionsOf(o.dossier(name)); len(offered) != 3 {
		t.Errorf("offered %q, want all three places", offered)
	}
	check(t, o.erase("theo đơn", "report_answers/"+first.String()+"/B5/0-3"))
	left := asJSON(testkit.Must(o.box.Get(t.Context(), "report_answers", second)).Values)
	if !strings.Contains(left, name) {
		t.Errorf("the second answer is %s", left)
	}
}

func TestAnErasureTakesHerWordsFromAReportsDraft(t *testing.T) {
	o := newOffice(t)
	o.sent("report_answers", 1, "B5="+name+";Vi Văn Bên")
	typed := form.Values{{Row: 5, Col: 2}: name, {Row: 6, Col: 2}: "Vi Văn Bên"}
	check(t, o.box.PutDraft(":reports", "r1", []byte(asJSON(map[string]any{"Typed": typed, "SentAs": 1}))))
	check(t, o.erase("theo đơn", o.mentionsOf(o.dossier(name))...))
	desk := &reports.Desk{Engine: o.box, Pack: o.cfg.Pack, Now: o.Now}
	check(t, desk.FollowSources(t.Context(), o.box, o.cfg.Erasures))
	draft, _, err := o.box.Draft(":reports", "r1")
	if err != nil || strings.Contains(string(draft), name) || !strings.Contains(string(draft), "Vi Văn Bên") {
		t.Errorf("the draft is %s, %v", draft, err)
	}
}

func TestAnExtractQuotesOnlyHerWordsOfAnAnswer(t *testing.T) {
	o := newOffice(t)
	o.sent("report_answers", 1, "B5="+name+", con ông Hà Văn Xa|C5=Vi Văn Bên")
	dossier := o.dossier(name)
	extract := testkit.Must(o.Extract(t.Context(), dossier, o.mentionsOf(dossier), seesAll))
	if text := asJSON(extract); !strings.Contains(text, name) || strings.Contains(text, "Văn") ||
		len(extract[0].Withheld) == 0 {
		t.Errorf("her extract is %s, want her name, and the rest of the row as withheld", text)
	}
	if offered := asJSON(testkit.Must(o.Holdings(t.Context(), dossier, seesAll))); !strings.Contains(offered, "Bên") {
		t.Errorf("the officer sees %s, want the whole row", offered)
	}
}

func TestAnEarlierValueThatCannotBeDecodedIsSearchedAndErased(t *testing.T) {
	o := newOffice(t)
	id := o.sent("report_answers", 1, "D5=3")
	for _, cells := range []string{"?=" + name, "B5=* * *abc|D5=3"} {
		seen := testkit.Must(o.box.Get(t.Context(), "report_answers", id)).Version
		testkit.Must(o.box.Save(t.Context(), engine.Save{Officer: "Hoa", Keeper: reports.Keeper, Changes: []engine.Change{{
			Collection: "report_answers", Record: &id, Seen: seen, Values: map[string]any{"So": []string{cells}},
		}}}))
	}
	offered := o.mentionsOf(o.dossier(name))
	if len(offered) != 1 {
		t.Fatalf("offered %q, want the earlier value", offered)
	}
	check(t, o.erase("theo đơn", offered...))
	held := testkit.Must(o.box.EverWritten("report_answers", id))[3]
	if len(held) != 1 || !strings.HasSuffix(held[0], "B5=* * *abc|D5=3") {
		t.Errorf("the answer and its history have %q", held)
	}
}
