package relay

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/testkit"
)

const day = 24 * time.Hour

func TestTheDeclaredFieldsAreInThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, errors.Join(decisions.Check(pack), statuses.Check(pack), templates.Check(pack)))
	for _, s := range sources {
		testkit.Check(t, s.Check(pack))
	}
}

func TestADirectiveAndItsWithdrawalEachWaitForTheProvince(t *testing.T) {
	c := newCountry(t)
	id := c.issueDirective()
	testkit.Equal(t, "before a sync", c.delivery(id), "queued 0/0")
	c.wantAtCentre("waiting 0/0")
	testkit.Equal(t, "copies before a decision", len(c.province.All(directives.OfProvince)), 0)

	c.passOn()
	c.wantAtCentre("passed 1/2")
	d := c.listDirectives(c.near)[0]
	testkit.Equal(t, "at the commune", fmt.Sprint(d.FromCentre, d.Effects[0].Target), "true 95")
	c.Sync(c.province, c.far)
	c.wantAtCentre("passed 2/2")

	c.withdrawDirective(c.centre)
	testkit.Equal(t, "the withdrawal before a sync", c.delivery(id), "queued 2/2")
	c.wantAtCentre("waiting 2/2")
	testkit.Equal(t, "withdrawn before a decision", c.listDirectives(c.province)[0].Withdrawn, "")
	c.passOn()
	c.wantAtCentre("passed 1/2")
	testkit.Equal(t, "withdrawn at the commune", c.listDirectives(c.near)[0].Withdrawn, "2026-11-23")
}

func TestEachLevelSeesItsOwnFigureBeforeAndAfter(t *testing.T) {
	c := newCountry(t)
	resolve := func(office *testkit.Node, earlyMS int64) {
		at := c.Now().Add(-2 * day).UnixMilli()
		office.Create("petitions", values{
			"NoiDung": "Đèn hỏng", "NgayTiepNhan": at - 9, "HanGiaiQuyet": at + earlyMS, "NgayGiaiQuyet": at,
		})
		c.Sync(c.province, office)
		c.sendFigures()
	}
	resolve(c.near, -1)
	resolve(c.far, 1)
	id := c.issueDirective()
	c.passOn()
	testkit.Equal(t, "the commune's baseline", *c.listDirectives(c.near)[0].Effects[0].Baseline, 0.0)
	testkit.Equal(t, "the province's baseline", *c.listDirectives(c.province)[0].Effects[0].Baseline, 50.0)
	c.Advance(29 * day)
	resolve(c.near, 1)
	p := (*testkit.Must(c.directives(c.centre).Get(t.Context(), id)).Effects[0].Provinces)[0]
	testkit.Equal(t, "at the centre", fmt.Sprintln(p.Code, *p.Before.Value, *p.After.Value), "04 50 100\n")
}

func (c *country) sendFigures() {
	post := centre.Post{
		Province: places.Province{Code: "04", Name: "Tỉnh Cao Bằng"}, Pack: c.pack, From: c.province,
		Machines: c.relay.Machines, Envoy: c.uplink.Engine, Now: c.Now,
	}
	testkit.Check(c.t, post.SendFigures(c.t.Context()))
	c.Sync(c.centre, c.uplink)
}

func TestAProvinceThatSendsOnlyFiguresIsUnableUntilItIsUpdated(t *testing.T) {
	c := newCountry(t)
	id := c.issueDirective()
	c.sendFigures()
	testkit.Equal(t, "although it has signed a receipt", c.delivery(id), "unable 0/0")
	c.wantAtCentre("waiting 0/0")
}

func TestAnInterruptedAttemptStillWaitsAndItsRetryDoublesNothing(t *testing.T) {
	c := newCountry(t)
	c.issueDirective()
	c.province.FailAfter(1)
	if err := c.decide(Decision{}); !errors.Is(err, testkit.ErrInterrupted) {
		t.Fatalf("got %v; want the interruption", err)
	}
	c.wantAtCentre("waiting 0/1")
	c.province.FailAfter(-1)
	testkit.Refused(t, "declining what a commune has", c.decide(Decision{Decline: true}), node.Conflict)
	c.passOn()
	c.passOn()
	c.wantAtCentre("passed 1/2")
	testkit.Equal(t, "copies", len(c.province.All(directives.OfProvince)), 2)
}

func TestTwoMembersWithWrongClocksPassOnOneDirective(t *testing.T) {
	c := newCountry(t)
	c.centre.Clock.Shift(200 * day)
	c.centre.Restart()
	c.issueDirective()
	other, m := c.Province(near, far, absent), c.receive()
	other.Clock.Shift(-200 * day)
	other.Restart()
	testkit.Check(t, c.member(other, c.uplink).Decide(t.Context(), "hoa", Decision{ID: m.ID, Edition: m.Edition}))
	c.passOn(near)
	c.Sync(c.province, other)
	c.Sync(c.province, c.near)
	c.wantAtCentre("passed 1/2")
	testkit.Equal(t, "directives at the commune", len(c.listDirectives(c.near)), 1)
}

func TestAProvinceCanDeclineAndCorrectItsChoiceOfCommunes(t *testing.T) {
	c := newCountry(t)
	c.issueDirective()
	testkit.Check(t, c.decide(Decision{Decline: true}))
	c.wantAtCentre("declined 0/0")
	testkit.Refused(t, "a commune that hasn't joined", c.decide(Decision{Communes: []string{absent}}), node.Invalid)
	c.passOn(far)
	testkit.Refused(t, "declining afterwards", c.decide(Decision{Decline: true}), node.Conflict)
	c.withdrawDirective(c.province)
	c.wantAtCentre("ended 0/1")
	c.passOn(near)
	c.wantAtCentre("passed 1/1")
	withdrawn := map[string]bool{}
	for _, d := range c.listDirectives(c.province) {
		withdrawn[d.Copies[0].Commune] = d.Withdrawn != ""
	}
	testkit.Equal(t, "withdrawn by commune", withdrawn, map[string]bool{near: false, far: true})
}

func TestADirectiveThatIsWithdrawnWhileItIsReadGoesNoFurther(t *testing.T) {
	c := newCountry(t)
	c.issueDirective()
	read := c.receive()
	c.withdrawDirective(c.centre)
	c.wantAtCentre("dropped 0/0")
	err := c.relay.Decide(t.Context(), "lan", Decision{ID: read.ID, Edition: read.Edition})
	testkit.Refused(t, "the edition that was read", err, node.Conflict)
	testkit.Equal(t, "copies", len(c.province.All(directives.OfProvince)), 0)
}

func TestAnotherUplinkCannotSendInTheCentresName(t *testing.T) {
	c := newCountry(t)
	c.centre = c.Impostor("04")
	c.issueDirective()
	c.Sync(c.centre, c.uplink)
	testkit.Equal(t, "messages", len(testkit.Must(c.relay.List())), 0)
}

func TestACommuneThatGetsADirectiveAfterItsFirstWeekIsNotTimely(t *testing.T) {
	c := newCountry(t)
	c.issueDirective()
	c.passOn(near, far)
	c.wantAtCentre("passed 1/2")
	c.Advance(8 * 24 * time.Hour)
	c.Sync(c.province, c.far)
	c.wantAtCentre("passed 2/2")
	reported, _, err := (&Centre{Unfiltered: c.centre}).readStatuses(c.receive().ID)
	testkit.Check(t, err)
	if got := reported["c/04"].Timely; got != 1 {
		t.Errorf("%d communes had it in time, want 1", got)
	}
}

func TestStatusesNameNobodyAndAreSavedOnlyWhenTheyChange(t *testing.T) {
	c := newCountry(t)
	c.issueDirective()
	c.passOn(near)
	c.wantAtCentre("passed 1/1")
	position := c.uplink.Position()
	c.wantAtCentre("passed 1/1")
	testkit.Equal(t, "the uplink's position", c.uplink.Position(), position)
	for _, record := range c.centre.All(statuses.Name()) {
		if text := fmt.Sprint(record.Values); strings.Contains(text, near) || strings.Contains(text, "lan") {
			t.Errorf("the centre was told %s", text)
		}
	}
}

func (c *country) requestReport() (id string, template []byte) {
	template = testkit.Must(stock.Bytes("ĐÀN GIA SÚC\n!Loại|Số con\n|Trâu|\n|Bò|"))
	id = testkit.Must(c.reports(c.centre).Request(c.t.Context(), "minh", reports.Order{
		Template: template, Title: "Đàn gia súc", From: "2026-11-01", To: "2026-11-30", Due: c.Now().Add(10 * day),
		Communes: []crdt.Scope{"c/04"},
	}))
	return id, template
}

func TestACommuneThatWasAskedByMistakeNoLongerCounts(t *testing.T) {
	c := newCountry(t)
	id, _ := c.requestReport()
	for _, commune := range []string{far, near} {
		c.passOn(commune)
		testkit.Check(t, c.reports(c.province).Close(t.Context(), "lan", id, true))
		testkit.Equal(t, "communes asked", testkit.Must(c.reports(c.province).List())[0].Communes, 1)
		testkit.Equal(t, "proposed for the next time", c.receive().Chosen, []string{commune})
	}
}

func TestAReportRequestKeepsItsFormAndTheProvincesDeadline(t *testing.T) {
	c := newCountry(t)
	id, template := c.requestReport()
	testkit.Refused(t, "a past deadline", c.decide(Decision{DueMS: c.Now().Add(-day).UnixMilli()}), node.Invalid)
	dueMS := c.Now().Add(7 * day).UnixMilli()
	testkit.Check(t, c.decide(Decision{Communes: []string{near}, DueMS: dueMS}))

	testkit.Check(t, c.reports(c.centre).Remind(t.Context(), "minh", id))
	testkit.Equal(t, "amended by a reminder", c.receive().Amended, true)
	c.passOn()
	c.wantAtCentre("passed 1/1")
	r := testkit.Must(c.reports(c.near).List())[0]
	testkit.Equal(t, "the request", []any{r.ID, r.FromCentre, r.DueMS, r.RemindedMS > 0}, []any{id, true, dueMS, true})
	digest := requestRecords.Template.Get(c.near.All(requestRecords.Name())[0].Values)
	testkit.Equal(t, "the form", testkit.Must(templates.Read(t.Context(), c.near, "c/"+near, digest, 1<<20)), template)

	for _, closed := range []bool{true, false} {
		testkit.Check(t, c.reports(c.centre).Close(t.Context(), "minh", id, closed))
		c.passOn(near)
		testkit.Equal(t, "closed", testkit.Must(c.reports(c.near).List())[0].Closed, closed)
	}
}

// daysOff returns the days of 2028 that a commune has from its province.
func (c *country) daysOff() (days []string) {
	for _, w := range testkit.Must(rules.Words(c.near, c.pack(), "office_days")) {
		if w.Province {
			days = append(days, strings.TrimPrefix(w.From, "2028-"))
		}
	}
	return days
}

func TestACalendarIsOneMessageAndReplacesTheEarlierOne(t *testing.T) {
	c := newCountry(t)
	confirm := func(n *testkit.Node, dates ...string) {
		var days []rules.YearDay
		for _, date := range dates {
			days = append(days, rules.YearDay{Day: "2028-" + date, Name: "Tết"})
		}
		testkit.Check(t, c.rules(n).ConfirmYear(t.Context(), "minh", 2028, days, "Thông báo 1"))
	}
	confirm(c.province, "01-24", "01-25")
	confirm(c.centre, "01-25", "01-26")
	testkit.Refused(t, "for one commune", c.decide(Decision{Communes: []string{near}}), node.Invalid)
	c.passOn()
	testkit.Equal(t, "days off", c.daysOff(), []string{"01-25", "01-26"})
	confirm(c.centre, "01-26", "01-27")
	c.wantAtCentre("waiting 1/2")
	testkit.Equal(t, "days shown", len(c.receive().Rules), 2)
	c.passOn()
	testkit.Equal(t, "days off after the correction", c.daysOff(), []string{"01-26", "01-27"})
	c.wantAtCentre("passed 1/2")
}

func TestARuleReachesLaterCommunesAndCanBeWithdrawn(t *testing.T) {
	c := newCountry(t)
	id := testkit.Must(c.rules(c.centre).Send(t.Context(), "minh", rules.Draft{
		Kind: "office_days", Values: values{"Ten": "Bầu cử"}, From: "2028-03-15", Basis: "Thông báo 2",
	}))
	m := c.receive()
	_, err := c.relay.decide(t.Context(), route.Caller{}, &struct{ Body Decision }{Decision{ID: m.ID, Edition: m.Edition}})
	testkit.Refused(t, "without the right to manage", err, node.Forbidden)
	c.passOn()
	rule := testkit.Must(c.rules(c.province).List())[0]
	testkit.Equal(t, "from the centre, for everyone", rule.FromCentre && rule.Everyone, true)
	testkit.Equal(t, "days off", c.daysOff(), []string{"03-15"})
	testkit.Check(t, c.rules(c.centre).End(t.Context(), "minh", id, ""))
	testkit.Check(t, c.decide(Decision{Decline: true}))
	c.wantAtCentre("declined 1/2")
	c.passOn()
	testkit.Equal(t, "days off after the withdrawal", len(c.daysOff()), 0)
}
