package hamletforms

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/testkit"
)

const chu = "Lý A Chứ"

// wantLine checks the red line at the office, and then at the province.
func (n *network) wantLine(when, summary string, waiting bool) {
	n.t.Helper()
	n.box.runLoops()
	n.call(n.box, n.laptop)
	n.box.wantDangers(when, dangerRow{summary, waiting})
	n.server.wantDangers(when+", at the province", dangerRow{summary, waiting})
}

func TestAMissingPersonWhoIsFoundDeadCountsOnce(t *testing.T) {
	n, ctx := newNetwork(t), t.Context()
	desk := n.box.reports()
	report := testkit.Must(desk.BeginDisasterOf(ctx, "Hoa", "", n.Now(), nil))
	first := n.reported(chu, people{0, 1, 0})
	n.box.accept(first)
	testkit.Check(t, desk.Type(ctx, report, testkit.Must(form.Decode("D9=1"))))
	testkit.Check(t, desk.Send(ctx, "Hoa", report, testkit.Must(desk.Open(ctx, report, "", 0)).Version, false))
	n.tellProvince()
	n.server.wantDangers("after the report")

	second := n.reported(chu, people{1, 0, 0}, correcting(first))
	n.wantLine("while the correction waits", "1 người chết", true)
	wantRefusal(t, n.box.enterTogether("", second)[0], errListed)
	n.box.accept(second)
	n.wantLine("after it is entered", "1 người chết", false)
	n.box.wantRecords(damages.Collection, 1)
}

func TestTwoFormsAreARangeUntilAnOfficerHasComparedThem(t *testing.T) {
	n := newNetwork(t)
	first, again := n.reported(chu, people{0, 1, 0}), n.reported(chu, people{1, 0, 0})
	other := n.reported("Hờ A Dơ", people{2, 0, 0})
	n.wantLine("while they wait", "2 đến 3 người chết, 0 đến 1 người mất tích", true)
	for id, want := range map[crdt.RecordID]bool{first: true, again: true, other: false} {
		if got := n.box.details(id).Twice; got != want {
			t.Errorf("a form is marked as sent twice: %t, want %t", got, want)
		}
	}
	for _, id := range []crdt.RecordID{first, again, other} {
		n.box.accept(id)
	}
	n.wantLine("after they are entered", "3 người chết", false)
}

func TestOnlyAnOfficerLowersTheDead(t *testing.T) {
	n := newNetwork(t)
	first := n.reported(chu, people{2, 0, 0})
	second := n.reported(chu, people{1, 0, 0}, correcting(first))
	n.wantLine("after the correction", "1 đến 2 người chết", true)
	n.box.wantFound(HamletFormSearch{State: stateWaiting}, second)
	wantRefusal(t, n.box.enterTogether("", first)[0], errReplaced)
	wantRefusal(t, n.box.enterTogether("", second)[0], errFewerDead)

	testkit.Check(t, n.box.giveFormBack(second))
	n.wantLine("after its return", "2 người chết", true)
	n.box.wantFound(HamletFormSearch{State: stateWaiting}, first)
	testkit.Check(t, n.box.reopenForm(second))
	n.box.accept(second)
	n.wantLine("after she has accepted it", "1 người chết", false)
	n.server.wantState(first, stateEntered)
}

func TestACorrectionWithoutCasualtiesTakesNoneBack(t *testing.T) {
	n := newNetwork(t)
	n.arrived(DamageForm, answering("ChuHo", chu), correcting(n.reported(chu, people{0, 1, 0})))
	n.wantLine("after the correction", "0 đến 1 người mất tích", true)
}

func TestACorrectionCountsOnlyInItsHamletAndKindAndNeverInACircle(t *testing.T) {
	n := newNetwork(t)
	first := n.reported(chu, people{0, 1, 0})
	n.reported(chu, people{}, correcting(first), forms.Hamlet.Set("elsewhere"))
	n.arrived(RegisterForm+"tinh_dan", answering("tinh_chu", chu), correcting(first))
	n.wantLine("after foreign corrections", "1 người mất tích", true)

	next := forms.IDOf(officeScope, fmt.Sprintf("%032x", n.delivered+2))
	n.reported("Hờ A Dơ", people{0, 1, 0}, correcting(n.reported("Hờ A Dơ", people{0, 1, 0}, correcting(next))))
	n.wantLine("after two that name each other", "1 đến 2 người mất tích", true)
	if got := n.box.list(HamletFormSearch{State: stateWaiting}).Total; got != 4 {
		t.Errorf("%d forms wait, want 4", got)
	}
}

func TestAnOriginalThatArrivesAfterItsCorrectionChangesNothingAndBringsItsPhoto(t *testing.T) {
	n := newNetwork(t)
	correction := n.reported(chu, people{1, 0, 0}, correcting(forms.IDOf(officeScope, fmt.Sprintf("%032x", 2))))
	n.box.accept(correction)
	photo := n.addPhoto(n.reported(chu, people{0, 1, 0}), "roof")
	n.wantLine("after both", "1 người chết", false)
	n.box.wantFound(HamletFormSearch{State: stateWaiting})
	if got := n.box.details(correction).Photos; !slices.Equal(got, []string{photo}) {
		t.Errorf("the correction has the photos %v", got)
	}
}

func TestACorrectionChangesOnlyWhatTheHeadHasChanged(t *testing.T) {
	n := newNetwork(t)
	first := n.damage("Lý A Chu", HouseText, "Tốc mái", "GiaSuc", "20", "GiaCam", "5", "SoTan", "true")
	record := n.box.entered(first)
	n.box.node.Edit(record.Collection, record.ID, values{"GiaSuc": int64(2), "GhiChu": "Nhà: Tốc mái; Đã thăm"})
	second := n.arrived(DamageForm, answering("ChuHo", chu, HouseText, "Sập", "GiaSuc", "20", "SoTan", "false"),
		correcting(first))
	n.box.accept(second)
	want := values{
		"ChuHo": chu, "Thon": naPong, "Ngay": n.today(), "GiaSuc": int64(2), "SoTan": false, "GhiChu": "Nhà: Sập; Đã thăm",
	}
	if got := n.box.view(record.Collection, record.ID).Values; !maps.Equal(got, want) {
		t.Errorf("the record has %v, want %v", got, want)
	}
}

func TestAFormOfAnEarlierReleaseHasAllThreeNumbersConfirmed(t *testing.T) {
	n := newNetwork(t)
	n.box.accept(n.arrived(DamageForm, answering("ChuHo", chu, "MatTich", "1"), forms.Missing.Set(1)))
	found := n.arrived(DamageForm, answering("ChuHo", chu, "Chet", "1"), forms.Dead.Set(1))
	n.wantLine("while it waits", "1 người chết, 0 đến 1 người mất tích", true)
	n.box.wantDoubt(found, errConfirm)
	n.box.accept(found)
	n.box.accept(n.arrived(DamageForm, answering("ChuHo", chu, "BiThuong", "1"), forms.Injured.Set(1)))
	n.wantLine("after a third form", "1 người chết, 1 người bị thương", false)
}

func (m *machine) wantDoubt(id crdt.RecordID, want error) {
	m.t.Helper()
	if doubts := m.details(id).Doubts; len(doubts) != 1 {
		m.t.Errorf("the doubts are %v, want %v", doubts, want)
	} else {
		wantRefusal(m.t, HamletOutcome{Refused: &doubts[0].Text}, want)
	}
}

func TestACorrectionThatAnEarlierReleaseEntersUnderAnotherNameStaysOneHousehold(t *testing.T) {
	n := newNetwork(t)
	first := n.reported("Lý A Páo", people{0, 1, 0})
	n.box.accept(first)
	n.laptop.acceptAsOrdinary(n.reported(chu, people{1, 0, 0}, correcting(first)))
	n.meet()
	list := testkit.Must(damages.Around(t.Context(), n.box.node, n.box.Pack(), idIn(n.box.details(first).Record)))
	if len(list.Households) != 1 || !list.Totals()["D9"].IsRange() {
		t.Errorf("the list has %d households, and the totals %v", len(list.Households), list.Totals())
	}
}

func TestErasingAHouseholdReachesItsChainAndChangesNoCount(t *testing.T) {
	n := newNetwork(t)
	returned := n.reported(chu, people{0, 2, 0})
	testkit.Check(t, n.box.giveFormBack(returned))
	entered := n.reported(chu, people{0, 1, 0}, correcting(returned))
	record := n.box.entered(entered)
	waiting := n.reported(chu, people{1, 0, 0}, correcting(entered))
	n.wantLine("before", "1 người chết", true)
	if got := n.box.settled(testkit.Must(allForms(n.box.Unfiltered, n.box.Pack())), ""); len(got) > 0 {
		t.Errorf("%d forms count as settled while their correction waits", len(got))
	}
	n.box.eraseHousehold(record.ID)
	n.wantErased(returned, stateReturned, true)
	n.wantErased(entered, stateEntered, true)
	n.wantErased(waiting, stateWaiting, true)
	n.wantLine("after", "1 người chết", true)
}

func TestRestrictingAPetitionErasesItsCorrection(t *testing.T) {
	n := newNetwork(t)
	first := n.landslide()
	petition := n.box.entered(first)
	second := n.arrived(DangerForm, answering(DangerKind, "flood"), forms.Danger.Set("flood"), correcting(first))
	n.wantErased(second, stateWaiting, false)
	n.box.node.Edit("petitions", petition.ID, values{"HanChe": true})
	n.wantErased(second, stateWaiting, true)
}

func TestAColleaguesDraftOnAFormHoldsItsCorrectionBackToo(t *testing.T) {
	n := newNetwork(t)
	first := n.damage(chu)
	testkit.Check(t, n.box.Unfiltered.PutDraft(colleague, "hamlet-form."+first.String()+"~1", []byte(`{}`)))
	second := n.arrived(DamageForm, answering("ChuHo", chu), correcting(first))
	wantRefusal(t, n.box.enterTogether("", second)[0], errCorrected)
}

func TestAFormBelongsToTheDisasterThatItWasWrittenIn(t *testing.T) {
	n := newNetwork(t)
	ago := func(days int) time.Time { return n.Now().AddDate(0, 0, -days) }
	day := func(days int) string { return n.box.dayAt(ago(days).UnixMilli()) }
	testkit.Must(n.box.reports().BeginDisasterOf(t.Context(), "Hoa", "flood", ago(12), nil))
	testkit.Must(n.box.reports().BeginDisasterOf(t.Context(), "Hoa", "hail", ago(1), nil))
	for i, c := range []struct {
		name, said string
		written    int
		want       string
		doubt      error
	}{
		{"he names the day after the flood", day(11), 0, day(12), nil},
		{"he names the night before the hail", day(2), 0, day(1), nil},
		{"he names a day between them", day(6), 0, day(12), errOtherDay},
		{"he names a day to come", day(-9), 0, day(1), errOtherDay},
		{"a form of 1.3.0 has waited since the flood", "", 11, day(12), errTwoDisasters},
		{"a form of 1.3.0 is of today", "", 0, day(1), errTwoDisasters},
	} {
		answers := answering("ChuHo", fmt.Sprint("Ma Văn ", i), "Lua", "0.4", "Ngay", c.said)
		id := n.arrived(DamageForm, slices.DeleteFunc(answers, func(a answer) bool { return a.Value == "" }),
			forms.Written.Set(ago(c.written).UnixMilli()))
		if got := n.box.details(id).Values["Ngay"]; got != c.want {
			t.Errorf("%s: the day is %v, want %s", c.name, got, c.want)
		}
		if got := n.box.enterTogether("", id)[0]; c.doubt != nil {
			wantRefusal(t, got, c.doubt)
		} else if got.Day != c.want {
			t.Errorf("%s: the outcome is %+v", c.name, got)
		}
	}
	wantRefusal(t, n.box.enterTogether(day(1), n.damage(chu, "Ngay", day(12)))[0], errOtherDay)
	for _, got := range n.box.enterTogether("", n.damage(chu, "Ngay", day(12)), n.damage(chu, "Ngay", day(1))) {
		if got.Refused != nil {
			t.Errorf("a household that both have hit is refused: %s", got.Refused.EN)
		}
	}
}

func TestOddNumbersAreNotEnteredUnreadAndNoIsAnAnswer(t *testing.T) {
	t.Parallel()
	herds := herdsDefinition("tinh_dan")
	herds.Fields = append(herds.Fields,
		definitions.Field{ID: 20, Name: "tinh_dt", Label: "Điện thoại", Type: definitions.Phone},
		definitions.Field{ID: 21, Name: "tinh_dd", Label: "Số định danh", Type: definitions.Identity})
	n := &network{World: testkit.NewWorld(t), t: t}
	n.Pack = packDefining(t, herds)
	n.server = n.serveProvince(n.Province(baoLam))
	n.box, n.laptop = n.serve(n.Box(baoLam)), n.serve(n.Laptop(baoLam))
	send := func(more ...string) crdt.RecordID {
		return n.arrived(RegisterForm+"tinh_dan", answering(append([]string{"tinh_chu", chu}, more...)...))
	}
	for want, id := range map[error]crdt.RecordID{
		errOddPhone: send("tinh_dt", "không có"), errOddIdentity: send("tinh_dd", "12345"),
		errOddAmount: send("tinh_gia", "60"),
	} {
		n.box.wantDoubt(id, want)
		wantRefusal(t, n.box.enterTogether("", id)[0], want)
	}
	sound := send("tinh_dt", "0900 000 001", "tinh_dd", "000000000001", "tinh_gia", "60000000", "tinh_chuong", "false")
	if got := n.box.entered(sound).Values["tinh_chuong"]; got != false {
		t.Errorf("his no is stored as %v", got)
	}
}

func TestTheLongestWordsOnAHouseAndTheLongestNoteBothReachTheRecord(t *testing.T) {
	n := newNetwork(t)
	asked, _ := FormOf(n.box.Pack(), DamageForm)
	longest := func(name, end string) string {
		q, _ := received{form: asked}.question(name)
		return strings.Repeat("ư", q.Max-len([]rune(end))) + end
	}
	house, note := longest(HouseText, "cụ gãy chân"), longest("GhiChu", "cần gạo")
	record := n.box.entered(n.damage(chu, HouseText, house, "GhiChu", note))
	if got := damageNote.Get(record.Values); got != "Nhà: "+house+"; "+note {
		t.Errorf("the note has %d letters", len([]rune(got)))
	}
}

func TestACorrectionAboutSomethingElseLeavesTheOfficersCasualties(t *testing.T) {
	n := newNetwork(t)
	first := n.reported(chu, people{0, 1, 0})
	record := n.box.entered(first)
	n.box.node.Edit(record.Collection, record.ID, values{"Chet": int64(1), "MatTich": int64(0)})
	second := n.reported(chu, people{0, 1, 0}, correcting(first))
	n.wantLine("while it waits", "1 người chết", true)
	if got := n.box.details(second); len(got.Update)+len(got.Doubts) > 0 {
		t.Errorf("it proposes %v, and asks %v", got.Update, got.Doubts)
	}
	n.box.accept(second)
	n.wantLine("after it is entered", "1 người chết", false)

	changedBack := n.reported(chu, people{0, 1, 0}, correcting(n.reported(chu, people{1, 0, 0}, correcting(second))))
	n.box.wantDoubt(changedBack, errFewerDead)
}

func TestAFormUpdatesNoHouseholdOfAnotherDisaster(t *testing.T) {
	for _, hasReport := range []bool{true, false} {
		t.Run(fmt.Sprint("the flood has a report: ", hasReport), func(t *testing.T) {
			n := newNetwork(t)
			began := n.Now().AddDate(0, 0, -11)
			if hasReport {
				testkit.Must(n.box.reports().BeginDisasterOf(t.Context(), "Hoa", "flood", began, nil))
			}
			flood := n.box.dayAt(began.UnixMilli())
			record := n.box.entered(n.damage(chu, "Ngay", flood))
			hail := n.damage(chu, "Ngay", n.today())
			if got := n.box.details(hail).Listed; got != "" {
				t.Errorf("the hail's form would update %s", got)
			}
			n.box.wantDoubt(hail, errOtherDay)
			if got := n.box.details(n.damage(chu, "Ngay", daysAfter(flood, 1))).Listed; got != record.ID.String() {
				t.Errorf("another form on the flood would update %q", got)
			}
		})
	}
}

func TestALateCorrectionIsErasedUnlessItsFormWentOnlyForBeingSettled(t *testing.T) {
	n := newNetwork(t)
	waiting, returned, settled := n.damage(chu), n.damage("Hờ A Dơ"), n.damage("Cà Văn Muôn")
	by := n.box.caller.Officer
	testkit.Check(t, n.box.erase(t.Context(), by, "Theo đơn", []crdt.RecordID{waiting, returned}))
	testkit.Check(t, n.box.giveFormBack(returned))
	testkit.Check(t, n.box.giveFormBack(settled))
	testkit.Check(t, n.box.erase(t.Context(), by, SettledReason, []crdt.RecordID{settled}))
	for old, goes := range map[crdt.RecordID]bool{waiting: true, returned: true, settled: false} {
		n.wantErased(n.arrived(DamageForm, answering("ChuHo", chu), correcting(old)), stateWaiting, goes)
	}
}
