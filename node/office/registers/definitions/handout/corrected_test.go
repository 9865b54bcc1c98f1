package handout

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/registers/dedupe"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	note, hamlet = "tinh_ghi_chu", "tinh_thon"
	wrongList    = "Xã,Chủ hộ,Thôn,Số người\nBảo Lâm,Nông Văn Mẫu,Nà Pồng,4\n"
	rightList    = "Xã,Chủ hộ,Thôn,Số người\nBảo Lâm,Nông Văn Mẫu,,6\n"
)

// crossing is a list that the province has taken back while an office added a note. They haven't synced yet.
type crossing struct {
	*fixture
	office *testkit.Node
	rules  map[*testkit.Node]*dedupe.Service
}

func newCrossing(t *testing.T) *crossing {
	c := &crossing{fixture: newFixture(t), rules: map[*testkit.Node]*dedupe.Service{}}
	c.office = c.handOutTo(wrongList)
	c.wantQuestions()
	c.office.Edit(houses, recordOf(c.office, "Nông Văn Mẫu"), map[string]any{note: "Đã đến thăm"})
	c.withdraw(0)
	return c
}

func (c *crossing) questions(n *testkit.Node) []findings.Finding {
	if c.rules[n] == nil {
		c.rules[n] = &dedupe.Service{Env: part.Env{Unfiltered: n.Engine, Pack: c.Pack}, CountsOnly: n == c.province}
	}
	return testkit.Must(c.rules[n].Findings(c.t.Context()))
}

// wantQuestions syncs, and checks what the office is asked and the province counts as undecided.
func (c *crossing) wantQuestions(kinds ...string) {
	c.t.Helper()
	c.world.Sync(c.province, c.office)
	c.keepEditedAt(c.office)
	c.keepEditedAt(c.province)
	c.world.Sync(c.province, c.office)
	for _, n := range []*testkit.Node{c.office, c.province} {
		var got []string
		for _, f := range c.questions(n) {
			got = append(got, f.Kind)
		}
		testkit.Equal(c.t, "questions", got, kinds)
	}
}

func (c *crossing) choose(n *testkit.Node, choice int) {
	c.t.Helper()
	caller := route.Caller{Officer: auth.Officer{Name: "Lan"}, Records: visibletest.All(n.Engine)}
	caller.Need = func(context.Context, schema.Right) error { return nil }
	open := c.questions(n)
	testkit.Check(c.t, findings.Settle(c.t.Context(), caller, open, open[0].ID(), open[0].Choices[choice].ID))
}

func TestARowThatWasCorrectedWhileItsCommuneEditedItIsAskedAbout(t *testing.T) {
	for choice, want := range []string{"[Nông Văn Mẫu 4]", "[Nông Văn Mẫu 6]", "[Nông Văn Mẫu 4 Nông Văn Mẫu 6]"} {
		c := newCrossing(t)
		c.send(rightList)
		c.wantQuestions("twice")
		c.choose(c.office, choice)
		c.wantQuestions()
		testkit.Equal(t, "rows at the province", owners(c.province), want)
	}
}

func TestTheCorrectedRowGetsTheCommunesEditsButNotTheOldListsValues(t *testing.T) {
	c := newCrossing(t)
	c.office.Edit(houses, recordOf(c.office, "Nông Văn Mẫu"), map[string]any{owner: "Nông Văn Mậu", people: int64(5)})
	c.world.Advance(-time.Hour) // The province's clock was set back.
	c.send(rightList)
	c.wantQuestions("twice")
	c.choose(c.office, 1)
	c.wantQuestions()
	row := c.province.All(houses)[0].Values
	testkit.Equal(t, "row", []any{row[owner], row[people], row[note], row[hamlet]},
		"[Nông Văn Mậu 6 Đã đến thăm <nil>]")
}

func TestACorrectionThatArrivesAfterTheRowWasKeptIsAskedAbout(t *testing.T) {
	c := newCrossing(t)
	c.world.Push(c.province, c.office)
	c.keepEditedAt(c.office)
	testkit.Equal(t, "before the correction", c.questions(c.office)[0].Kind, "withdrawn_row")
	c.choose(c.office, 1)
	testkit.Equal(t, "after keeping it", len(c.questions(c.office)), 0)
	c.send(rightList)
	c.wantQuestions("twice")
}

func TestAReturnedRowIsAskedAboutIfItsCorrectionCannotBeTold(t *testing.T) {
	for corrected, want := range map[string]string{
		strings.Replace(rightList, "Mẫu", "Thử", 1):        "[Nông Văn Thử 6]",
		strings.Replace(rightList, "Bảo Lâm", "Lý Bôn", 1): "[Nông Văn Mẫu 6]",
		rightList + "Bảo Lâm,Nông Văn Mẫu,,7\n":            "[Nông Văn Mẫu 6 Nông Văn Mẫu 7]",
	} {
		c := newCrossing(t)
		c.send(corrected)
		c.wantQuestions("withdrawn_row")
		c.choose(c.office, 0)
		c.wantQuestions()
		testkit.Equal(t, "rows at the province", owners(c.province), want)
	}
}

func TestARowThatTheCorrectedListRepeatsKeepsItsNoteUnasked(t *testing.T) {
	c := newCrossing(t)
	c.world.Push(c.province, c.office)
	c.keepEditedAt(c.office)
	c.send(wrongList + "Bảo Lâm,Vàng A Mẫu,,5\n")
	c.wantQuestions()
	testkit.Equal(t, "rows", owners(c.province), "[Nông Văn Mẫu 4 Vàng A Mẫu 5]")
}

func TestOppositeChoicesAboutACorrectedRowAreAskedAgain(t *testing.T) {
	c := newCrossing(t)
	c.send(rightList)
	c.wantQuestions("twice")
	laptop := c.world.Laptop(baoLam)
	c.world.Sync(c.office, laptop)
	c.choose(c.office, 0)
	c.choose(laptop, 1)
	c.world.Sync(c.office, laptop)
	testkit.Equal(t, "questions", len(c.questions(c.office)), 1)
}

func TestAChoiceBeforeTheProvincesRestorationArrivesLeavesNoSecondRowUnasked(t *testing.T) {
	c := newCrossing(t)
	c.send(rightList)
	c.world.Sync(c.province, c.office)
	c.keepEditedAt(c.office)
	c.keepEditedAt(c.province)
	c.choose(c.office, 1)
	c.wantQuestions("twice")
	c.choose(c.office, 1)
	c.wantQuestions()
	testkit.Equal(t, "rows at the province", owners(c.province), "[Nông Văn Mẫu 6]")
}

func TestACorrectionIsHeldBackIfTheEditHasReachedTheProvinceFirst(t *testing.T) {
	c := newCrossing(t)
	c.wantQuestions("withdrawn_row")
	testkit.Equal(t, "held back", c.send(rightList).Similar, 1)
	testkit.Equal(t, "rows", owners(c.province), "[Nông Văn Mẫu 4]")
}
