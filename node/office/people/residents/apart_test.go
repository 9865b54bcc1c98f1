package residents

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) inbox() []findings.Finding {
	return testkit.Must(findings.All(m.t.Context(), m.Part().Findings))
}

// choose settles the only question by the choice that has some English words.
func (m *machine) choose(words string) {
	m.t.Helper()
	caller := route.Caller{
		Officer: nhung, Records: visibletest.All(m.Node), Need: func(context.Context, schema.Right) error { return nil },
	}
	open := m.inbox()
	for _, f := range open {
		for _, choice := range f.Choices {
			if strings.Contains(choice.Text.EN, words) {
				check(m.t, findings.Settle(m.t.Context(), caller, open, f.ID(), choice.ID))
				equal(m.t, "questions after the choice", len(m.inbox()), 0)
				return
			}
		}
	}
	m.t.Fatalf("no choice says %q: %v", words, open)
}

// decideApart has the box accept a dossier for one resident while a laptop decides too, and then syncs them.
func (o *office) decideApart(dossier string, accepted households.ID, verdict Verdict, other households.ID) *machine {
	laptop := machineOn(o.t, o.world, o.world.Laptop(commune))
	o.world.Sync(o.Node, laptop.Node)
	check(o.t, o.decide(dossier, Accepted, accepted))
	o.world.Advance(time.Minute)
	check(o.t, laptop.decide(dossier, verdict, other))
	o.world.Sync(o.Node, laptop.Node)
	o.world.Advance(time.Minute)
	return laptop
}

func TestDeathAcceptedAgainstDismissedIsAskedUntilBothAgree(t *testing.T) {
	o := newOffice(t)
	laptop := o.decideApart(o.finished(deathProcedure, values{"TenNguoiMat": pao}), o.pao, Dismissed, households.ID{})
	o.choose("The deceased is")
	equal(t, "accepted", []any{o.events()[0].Verdict, o.resident(o.pao).Status}, []any{Accepted, households.Died})
	laptop.choose("Dismiss")
	equal(t, "dismissed", laptop.resident(o.pao).Status, households.Present)
	o.world.Sync(o.Node, laptop.Node)
	o.choose("Open the proposal again")
	equal(t, "the verdict", o.events()[0].Verdict, Open)
}

func TestDeathAcceptedForTwoNamesakesRestoresTheOther(t *testing.T) {
	o := newOffice(t)
	o.Edit(households.Residents, o.pao, values{households.FieldStatus: "left", "TuNgay": "2026-01-05"})
	before := o.resident(o.pao)
	o.decideApart(o.finished(deathProcedure, values{"TenNguoiMat": pao}), o.pao, Accepted, o.namesake)
	o.choose("1960")
	equal(t, "the deceased", o.resident(o.namesake).Status, households.Died)
	equal(t, "the other", o.resident(o.pao), before)
}

func TestBirthIsAskedOnlyIfTheVerdictsDiffer(t *testing.T) {
	o := newOffice(t)
	o.decideApart(o.finished(birthProcedure, values{"TenTre": "Nông Thị Bé", "TenMe": my}), o.my, Accepted, o.my)
	equal(t, "questions", len(o.inbox()), 0)
	birth := o.finished(birthProcedure, values{"TenTre": "Nông Văn Út", "TenMe": my})
	laptop := o.decideApart(birth, o.my, Dismissed, o.my)
	o.choose("Add the child")
	laptop.choose("Dismiss")
	equal(t, "residents", []int{len(o.All(households.Residents)), len(laptop.All(households.Residents))}, []int{5, 4})
}

func TestBirthAcceptedIntoTwoHouseholdsIsAsked(t *testing.T) {
	for _, hamlet := range []string{"Nà Mẫu", "Nà Ca"} {
		t.Run(hamlet, func(t *testing.T) {
			o := newOffice(t)
			birth := o.finished(birthProcedure, values{"TenTre": "Nông Thị Bé", "TenMe": my, "TenCha": pao})
			laptop := o.decideApart(birth, o.my, Accepted, o.namesake)
			o.choose(hamlet)
			o.world.Sync(o.Node, laptop.Node)
			want := map[string][]string{
				"Nà Mẫu": {o.home.String(), hamlet, "Cháu"}, "Nà Ca": {o.otherHome.String(), hamlet, ""},
			}[hamlet]
			child := laptop.resident(households.IDOf("c/"+commune, households.Residents, birth))
			equal(t, "the child", []string{child.Household.String(), child.Hamlet, child.Relation}, want)
			equal(t, "questions", len(laptop.inbox()), 0)
		})
	}
}
