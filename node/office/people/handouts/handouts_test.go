package handouts

import (
	"context"
	"crypto/rand"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const commune = "03646"

// machine is one of an office's machines, with its officer and the hand-out that she works on.
type machine struct {
	*Service
	t           *testing.T
	world       *testkit.World
	node        *testkit.Node
	merges      *duplicates.Index
	officer, id string
}

func newMachine(t *testing.T, world *testkit.World, n *testkit.Node, officer string) *machine {
	pack := func() *schema.Pack { return testkit.Pack(t) }
	env := part.Env{Unfiltered: n.Engine, Pack: pack, Scope: "c/" + commune, Now: world.Now, Rand: rand.Reader}
	merges := duplicates.New(n.Engine, pack)
	s := &Service{Env: env, Roll: benefits.New(benefits.Config{Env: env, Duplicates: merges}).Roll}
	s.Affected = func(ctx context.Context, day string) (damages.List, damages.Disaster, error) {
		list, err := damages.Read(ctx, n.Engine, pack(), env.Scope, []damages.Disaster{{FirstDay: day, Wanted: true}})
		return list, damages.Disaster{}, err
	}
	return &machine{Service: s, t: t, world: world, node: n, merges: merges, officer: officer}
}

func newOffice(t *testing.T) *machine {
	world := testkit.NewWorld(t)
	return newMachine(t, world, world.Box(commune), "Hoa")
}

func (m *machine) laptop(officer string) *machine {
	other := newMachine(m.t, m.world, m.world.Laptop(commune), officer)
	other.id = m.id
	m.world.Sync(m.node, other.node)
	return other
}

// sync also checks that both machines then show the same.
func (m *machine) sync(other *machine) {
	m.t.Helper()
	m.world.Sync(m.node, other.node)
	if a, b := m.view(), other.view(); !reflect.DeepEqual(a, b) {
		m.t.Fatalf("the machines differ:\n%+v\n%+v", a, b)
	}
}

func (m *machine) add(r households.Record) households.ID {
	return testkit.Must(households.Save(m.t.Context(), m.node, m.Pack(), m.officer, households.Create("", r)))[0]
}

// home adds a household. Its first member is the head.
func (m *machine) home(hamlet string, members ...households.Resident) (home string, head households.ID) {
	id := m.add(households.Household{Head: members[0].Name, Hamlet: hamlet})
	members[0].Relation = households.RelationHead
	for _, p := range slices.Backward(members) {
		p.Household, p.Hamlet = id, hamlet
		head = m.add(p)
	}
	return id.String(), head
}

func born(name string, year int) households.Resident {
	return households.Resident{Name: name, Born: households.Born(fmt.Sprint(year))}
}

var gifts = NewHandout{
	Key: "first key", Title: "Quà Tết", From: households.Households, Money: "600.000",
	Goods: "Gạo", Unit: "kg", Quantity: "22,5", GoodsEach: true,
}

func (m *machine) make(in NewHandout, list ...string) {
	m.id = testkit.Must(m.Make(m.t.Context(), m.officer, in, list)).ID
}

// withOneRow returns two machines that have a hand-out for An's household of two.
func withOneRow(t *testing.T) (a, b *machine) {
	a = newOffice(t)
	home, _ := a.home("Đoài", born("Lò Thị An", 1950), born("Lò Văn Con", 1980))
	a.make(gifts, home)
	return a, a.laptop("Đức")
}

const an = "Lò Thị An"

func (m *machine) view() HandoutView { return testkit.Must(m.View(m.id)) }

func (m *machine) row(name string) HandoutRow {
	m.t.Helper()
	for _, hamlet := range m.view().Hamlets {
		if i := slices.IndexFunc(hamlet.Rows, func(r HandoutRow) bool { return r.Name == name }); i >= 0 {
			return hamlet.Rows[i]
		}
	}
	m.t.Fatalf("no row is for %q", name)
	return HandoutRow{}
}

// request returns an action on the rows with some names, as the page would send it now.
func (m *machine) request(in HandoutAction, names ...string) HandoutAction {
	in.Rows, in.Seen = map[string]int64{}, m.view().Version
	for _, name := range names {
		r := m.row(name)
		in.Rows[r.ID] = int64(r.Version)
	}
	return in
}

func (m *machine) send(in HandoutAction) error {
	_, err := m.Act(m.t.Context(), m.officer, m.id, in)
	return err
}

func (m *machine) act(in HandoutAction, names ...string) {
	m.t.Helper()
	testkit.Check(m.t, m.send(m.request(in, names...)))
}

func (m *machine) do(action string, names ...string) {
	m.t.Helper()
	m.act(HandoutAction{Action: action}, names...)
}

func (m *machine) refuses(code node.Code, in HandoutAction, names ...string) {
	m.t.Helper()
	if err := m.send(m.request(in, names...)); err == nil || node.CodeOf(err) != code {
		m.t.Fatalf("%s: got %v, want %v", in.Action, err, code)
	}
}

func (m *machine) tickOf(officer, name string) string {
	history := m.row(name).History
	return history[slices.IndexFunc(history, func(e HandoutEntry) bool { return e.Tick != "" && e.Officer == officer })].ID
}

func (m *machine) takeBack(officer, name string) {
	m.t.Helper()
	m.act(HandoutAction{Action: "back", Tick: m.tickOf(officer, name)}, name)
}

func (m *machine) expect(name string, low, high int64, warnings ...string) {
	m.t.Helper()
	if r := m.row(name); r.Low.Money != low || r.High.Money != high || !slices.Equal(r.Warnings, warnings) {
		m.t.Fatalf("got %d to %d with %v, want %d to %d with %v", r.Low.Money, r.High.Money, r.Warnings, low, high, warnings)
	}
}

func same[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("%s: got %+v, want %+v", what, got, want)
	}
}

func tickedTwice(t *testing.T) (a, b *machine) {
	a, b = withOneRow(t)
	a.do("pay", an)
	b.do("pay", an)
	a.sync(b)
	a.expect(an, 600_000, 1_200_000, "ticked_twice")
	return a, b
}

func TestTetGiftsAgreeWithTheCashThatWentOut(t *testing.T) {
	a := newOffice(t)
	var list []string
	for _, h := range []struct {
		hamlet, head string
		year, size   int
	}{
		{"Đoài", "Vàng Văn Đại", 1955, 2}, {"Đoài", "Lý A Dơ", 1979, 1}, {"Đoài", "Nông Thị Yến", 1940, 3},
		{"Hạ", "Mùa A Chứ", 1962, 4}, {"Hạ", "Hờ Thị Bình", 1970, 1}, {"Hạ", "Sùng A Vắng", 1990, 1},
	} {
		members := []households.Resident{born(h.head, h.year)}
		for i := 1; i < h.size; i++ {
			members = append(members, born(fmt.Sprint(h.head, " Con ", i), 2000+i))
		}
		home, _ := a.home(h.hamlet, members...)
		list = append(list, home)
	}
	a.make(gifts, list...)
	b, doai := a.laptop("Đức"), []string{"Lý A Dơ", "Vàng Văn Đại", "Nông Thị Yến"}
	for i, r := range a.view().Hamlets[0].Rows {
		same(t, "the order by given name", r.Name, doai[i])
	}
	same(t, "the plan", a.view().Totals.Planned, HandoutAmount{3_600_000, 12 * 22.5})

	a.do("pay", doai...)
	b.do("pay", doai...) // from the same sheet
	a.act(HandoutAction{Action: "pay", Receiver: "Mùa A Chứ Con 1"}, "Mùa A Chứ")
	b.do("pay", "Mùa A Chứ", "Hờ Thị Bình", "Sùng A Vắng")
	b.takeBack("Đức", "Sùng A Vắng")
	a.add(households.Review{Household: idOf(list[0]), Year: 2026, Class: households.NotPoor})
	a.add(households.Resident{Name: "Bé Mới Sinh", Household: idOf(list[0])})
	a.sync(b)
	totals := a.view().Totals
	same(t, "the range", []int64{totals.Low.Money, totals.High.Money}, []int64{3_000_000, 5_400_000})
	a.refuses(node.Invalid, HandoutAction{Action: "close"})

	a.do("one", doai...)
	b.do("two", "Mùa A Chứ")
	a.sync(b)
	a.do("close")
	out := HandoutAmount{6 * 600_000, (2 + 1 + 3 + 4 + 4 + 1) * 22.5}
	same(t, "the totals", a.view().Totals, HandoutTotals{
		Rows: 6, Paid: 5, Unpaid: 1, Members: 12, Planned: HandoutAmount{3_600_000, 270},
		Left: HandoutAmount{600_000, 22.5}, Low: out, High: out,
	})
	same(t, "who signed", slices.ContainsFunc(a.row("Mùa A Chứ").History,
		func(e HandoutEntry) bool { return e.Receiver == "Mùa A Chứ Con 1" }), true)
}

func TestOppositeSettlementsAskAgain(t *testing.T) {
	a, b := tickedTwice(t)
	a.do("one", an)
	b.do("two", an)
	a.sync(b)
	a.expect(an, 600_000, 1_200_000, "ticked_twice")
	a.do("keep", an)
	a.expect(an, 600_000, 1_200_000, "ticked_twice")
	a.do("one", an)
	b.do("one", an)
	a.sync(b)
	a.expect(an, 600_000, 600_000)
}

func TestAThirdTickReopensASettlement(t *testing.T) {
	for _, c := range []struct {
		first, second string
		low, end      int64
	}{{"one", "one", 1, 1}, {"one", "two", 1, 2}, {"two", "one", 2, 2}, {"two", "two", 2, 3}} {
		a, b := withOneRow(t)
		third := a.laptop("Mai")
		for _, m := range []*machine{a, b, third} {
			m.do("pay", an)
		}
		a.sync(b)
		a.do(c.first, an)
		a.sync(third)
		a.expect(an, c.low*600_000, (c.low+1)*600_000, "ticked_twice")
		a.do(c.second, an)
		a.expect(an, c.end*600_000, c.end*600_000)
	}
}

func TestTakingBackWhileTheOtherSettlesLeavesOnePayment(t *testing.T) {
	for _, settlement := range []string{"one", "two"} {
		for _, whose := range []string{"Hoa", "Đức"} {
			a, b := tickedTwice(t)
			a.takeBack(whose, an)
			b.do(settlement, an)
			a.sync(b)
			a.expect(an, 600_000, 600_000)
		}
	}
}

func TestTwoOfficersWhoEachTakeBackOneTickAreAsked(t *testing.T) {
	a, b := tickedTwice(t)
	a.takeBack("Hoa", an)
	b.takeBack("Đức", an)
	a.sync(b)
	a.expect(an, 0, 0, "all_taken_back")
}

func TestATickThatTheOtherMachineTookBackWithoutKnowingItIsAskedAbout(t *testing.T) {
	a, b := withOneRow(t)
	a.do("pay", an)
	b.do("pay", an)
	a.takeBack("Hoa", an)
	a.sync(b)
	a.expect(an, 600_000, 600_000, "back_apart")
	a.takeBack("Đức", an)
	a.expect(an, 0, 0)
	a.do("pay", an)
	a.expect(an, 600_000, 600_000)
}

func TestARepeatedRequestIsOneTick(t *testing.T) {
	a, b := withOneRow(t)
	pay := a.request(HandoutAction{Action: "pay"}, an)
	testkit.Check(t, a.send(pay))
	testkit.Check(t, a.send(pay))
	a.expect(an, 600_000, 600_000)
	a.sync(b)
	same(t, "a colleague's tick on an old page", node.CodeOf(b.send(pay)), node.Conflict)
	a.takeBack("Hoa", an)
	testkit.Check(t, a.send(pay))
	a.expect(an, 0, 0)
}

func TestAPaymentKeepsItsAmount(t *testing.T) {
	a, b := withOneRow(t)
	third := a.laptop("Mai")
	a.do("pay", an)
	a.refuses(node.Invalid, HandoutAction{Action: "change", Money: "900000"}, an)
	b.act(HandoutAction{Action: "change", Money: "900000"}, an) // She doesn't know that paying has begun.
	a.sync(b)
	a.expect(an, 600_000, 600_000, "paid_differs")
	a.do("keep", an)
	a.expect(an, 600_000, 600_000)

	third.do("remove", an)
	a.sync(third)
	a.expect(an, 600_000, 600_000, "changed_apart")
	a.act(HandoutAction{Action: "remove", Reason: "Không thuộc diện"}, an)
	a.expect(an, 600_000, 600_000, "paid_removed")
	same(t, "the plan", a.view().Totals.Planned, HandoutAmount{})
	same(t, "what went out", a.view().Totals.Low, HandoutAmount{600_000, 45})
}

func TestTicksOfDifferentAmountsNeedAChoice(t *testing.T) {
	a, b := withOneRow(t)
	a.do("pay", an)
	b.act(HandoutAction{Action: "change", Money: "900000"}, an)
	b.do("pay", an)
	a.sync(b)
	a.expect(an, 600_000, 1_500_000, "ticked_twice", "paid_differs")
	a.refuses(node.Invalid, HandoutAction{Action: "one"}, an)
	a.act(HandoutAction{Action: "one", Tick: a.tickOf("Đức", an)}, an)
	a.expect(an, 900_000, 900_000)
}

func TestATickThatTheClosingLackedIsCountedAndShown(t *testing.T) {
	a, b := withOneRow(t)
	b.do("pay", an)
	a.world.Advance(48 * time.Hour) // By the clocks, it came before the closing.
	a.do("close")
	a.refuses(node.Conflict, HandoutAction{Action: "pay"}, an)
	a.sync(b)
	a.expect(an, 600_000, 600_000, "late")
	a.refuses(node.Invalid, HandoutAction{Action: "reopen"})
	a.act(HandoutAction{Action: "reopen", Reason: "Tổ 2 về muộn"})
	a.do("close")
	a.sync(b)
	b.expect(an, 600_000, 600_000)
	same(t, "closed", b.view().Closed, true)
}

func TestTwoMachinesThatAddOneHouseholdMakeOneRow(t *testing.T) {
	a, b := withOneRow(t)
	home, _ := a.home("Hạ", born("Lý Văn Mới", 1960))
	a.sync(b)
	for _, m := range []*machine{a, b, b} {
		testkit.Check(t, m.send(HandoutAction{Action: "add", Rows: map[string]int64{home: 0}}))
	}
	a.sync(b)
	a.expect("Lý Văn Mới", 0, 0)
	same(t, "the plan", a.view().Totals.Planned, HandoutAmount{1_200_000, 67.5})
}

func TestWarningsFollowTodaysResidents(t *testing.T) {
	a := newOffice(t)
	numbered := func(name string, year int) households.Resident {
		p := born(name, year)
		p.Number = "004190000001"
		return p
	}
	dead, deadHead := a.home("Hạ", born("Lý Văn Rạng", 1938), born("Lý Văn Con", 1970))
	gone, goneHead := a.home("Hạ", born("Hờ A Đi", 1980))
	first, _ := a.home("Hạ", numbered("Mùa A Một", 1960))
	second, _ := a.home("Đoài", numbered("Mùa A Hai", 1960))
	old, oldHead := a.home("Hạ", born("Nông Văn Đại", 1955))
	young, _ := a.home("Hạ", born("Nông Văn Đại", 1990))
	moved, movedHead := a.home("Đoài", born("Nông Văn Đai", 1955))
	a.make(gifts, dead, gone, first, second, old, young, moved)
	same(t, "the rows to look at", a.view().Totals.Review, 2)
	a.expect("Mùa A Một", 0, 0, "twice")
	a.do("remove", "Mùa A Hai")
	a.expect("Mùa A Một", 0, 0)

	a.node.Edit(households.Residents, deadHead, map[string]any{"TinhTrang": "died"})
	a.node.Edit(households.Residents, goneHead, map[string]any{"TinhTrang": "left"})
	a.expect("Hờ A Đi", 0, 0, "left")
	a.expect("Lý Văn Rạng", 0, 0, "died", "fewer")
	a.act(HandoutAction{Action: "change", Money: "600000", Receiver: "lý văn con"}, "Lý Văn Rạng")
	a.expect("Lý Văn Rạng", 0, 0)
	same(t, "who signs", a.row("Lý Văn Rạng").Receiver, "Lý Văn Con")

	by := auth.Officer{ID: "hoa", Name: "Hoa"}
	testkit.Check(t, a.merges.Merge(t.Context(), by, duplicates.Resident(oldHead), duplicates.Resident(movedHead)))
	a.expect("Nông Văn Đại", 0, 0, "twice")
}

const day = "2026-11-20"

// afterDisaster returns an office whose register of damage has amounts for An, and a request for a hand-out of it.
func afterDisaster(t *testing.T) (a *machine, in NewHandout, damage households.ID) {
	a = newOffice(t)
	a.node.Create(damages.Collection, map[string]any{
		"ChuHo": an, "Ngay": day, "Thon": "Nà Pò", "HoTro": int64(5e6), "Gao": int64(30),
	})
	damage = a.node.All(damages.Collection)[0].ID
	a.node.Create(damages.Collection, map[string]any{
		"ChuHo": "Lò Văn Ba", "Ngay": day, "Thon": "na po", "SoKhau": int64(3), "Chet": int64(1),
	})
	in = gifts
	in.From, in.Report = damages.Collection, day
	return a, in, damage
}

func TestADisastersStoredAmountsConvertOnlyAsSheSays(t *testing.T) {
	for stored, want := range map[string][2]HandoutAmount{
		"paid": {{5_600_000, 97.5}, {5e6, 30}}, "unpaid": {{5_600_000, 97.5}, {}}, "ignored": {{1_200_000, 67.5}, {}},
	} {
		a, in, _ := afterDisaster(t)
		_, err := a.Make(t.Context(), "Hoa", in, nil)
		same(t, "without her word", node.CodeOf(err), node.Invalid)
		in.Stored = stored
		a.make(in)
		same(t, stored, [2]HandoutAmount{a.view().Totals.Planned, a.view().Totals.Low}, want)
		a.expect("Lò Văn Ba", 0, 0, "casualty")
		same(t, "the sheets for two spellings of a hamlet", len(a.view().Hamlets), 1)
	}
}

func TestStoredAmountsAreTakenOnce(t *testing.T) {
	a, in, damage := afterDisaster(t)
	for _, stored := range []string{"ignored", "paid"} {
		in.Stored, in.Key = stored, stored
		a.make(in)
	}
	first := a.id
	for _, stored := range []string{"paid", "unpaid"} {
		in.Stored, in.Key = stored, stored+" again"
		_, err := a.Make(t.Context(), "Hoa", in, nil)
		same(t, in.Key+" is refused", err != nil && node.CodeOf(err) == node.Invalid, true)
	}

	a.node.Create(damages.Collection, map[string]any{"ChuHo": "Vi Văn Sau", "Ngay": day, "HoTro": int64(2e6)})
	in.Stored, in.Key = "paid", "a further household"
	a.make(in)
	same(t, "the rows", a.view().Totals.Rows, 2)
	same(t, in.Key, a.view().Totals.Low, HandoutAmount{Money: 2e6})

	a.node.Edit(damages.Collection, damage, map[string]any{"HoTro": int64(8e6)})
	in.Key = "a raised amount"
	a.make(in)
	same(t, in.Key, a.view().Totals.Low, HandoutAmount{Money: 3e6})
	a.expect(an, 3e6, 3e6)
	a.id = first
	a.expect(an, 5e6, 5e6)
}

func TestStoredAmountsThatTwoMachinesTookGetAWarning(t *testing.T) {
	a, in, _ := afterDisaster(t)
	b := a.laptop("Đức")
	in.Stored = "paid"
	a.make(in)
	in.Stored, in.Key = "unpaid", "another key"
	b.make(in)
	a.world.Sync(a.node, b.node)
	a.expect(an, 5e6, 5e6, "stored_twice")
	b.expect(an, 0, 0, "stored_twice")
	b.do("remove", an)
	a.world.Sync(a.node, b.node)
	a.expect(an, 5e6, 5e6)
	b.expect(an, 0, 0)
}

func TestPayingAgainIsASeparatePayment(t *testing.T) {
	a, b := withOneRow(t)
	a.do("pay", an)
	b.do("pay", an)
	again := a.request(HandoutAction{Action: "again", Reason: "Gạo bị ướt"}, an)
	testkit.Check(t, a.send(again))
	testkit.Check(t, a.send(again))
	a.expect(an, 1_200_000, 1_200_000)
	a.sync(b)
	a.expect(an, 1_200_000, 1_800_000, "ticked_twice")
	a.refuses(node.Invalid, again, an)
	a.do("one", an)
	a.expect(an, 1_200_000, 1_200_000)

	a.sync(b)
	a.act(again, an)
	b.act(again, an)
	a.sync(b)
	a.refuses(node.Invalid, HandoutAction{Action: "one"}, an)
}

func TestTheChosenTickReplacesASettledOne(t *testing.T) {
	for _, first := range []string{"one", "two"} {
		a, b := withOneRow(t)
		third := a.laptop("Mai")
		third.act(HandoutAction{Action: "change", Money: "900000"}, an)
		for _, m := range []*machine{a, b, third} {
			m.do("pay", an)
		}
		a.sync(b)
		a.do(first, an)
		a.sync(third)
		a.refuses(node.Invalid, HandoutAction{Action: "one"}, an)
		if chosen := (HandoutAction{Action: "one", Tick: a.tickOf("Mai", an)}); first == "one" {
			a.act(chosen, an)
			a.expect(an, 900_000, 900_000)
		} else { // Nothing says which of the two payments it would replace.
			a.refuses(node.Invalid, chosen, an)
		}
	}
}

func TestASettlementThatChangesAClosedTotalIsShown(t *testing.T) {
	a, b := tickedTwice(t)
	a.do("one", an)
	a.sync(b)
	b.do("two", an)
	a.do("close")
	a.sync(b)
	a.expect(an, 1_200_000, 1_200_000, "late")
}

func TestTakingBackTheOnlyPaymentTakesItsRepeats(t *testing.T) {
	a, b := tickedTwice(t)
	a.act(HandoutAction{Action: "one", Tick: a.tickOf("Hoa", an)}, an)
	a.sync(b)
	a.takeBack("Hoa", an)
	a.expect(an, 0, 0)
	b.do("two", an)
	a.sync(b)
	a.expect(an, 0, 0, "all_taken_back")
}

const typedName = "Vi Thị Lạ"

func (m *machine) addTyped() {
	id := households.IDOf(m.Scope, Entries, "typed").String()
	testkit.Check(m.t, m.send(HandoutAction{Action: "add", Rows: map[string]int64{id: 0}, Receiver: typedName}))
}

func TestATypedRecipientKeepsHerNameWhenAnotherSigns(t *testing.T) {
	a, _ := withOneRow(t)
	a.addTyped()
	a.act(HandoutAction{Action: "change", Money: "600000", Receiver: "Vi Văn Thay"}, typedName)
	same(t, "who signs", a.row(typedName).Receiver, "Vi Văn Thay")
	a.act(HandoutAction{Action: "change", Money: "600000", Receiver: typedName}, typedName)
	same(t, "who signs", a.row(typedName).Receiver, "")
}

func TestATypedNameIsStoredOnce(t *testing.T) {
	a, _ := withOneRow(t)
	a.addTyped()
	a.do("remove", typedName)
	a.addTyped()
	a.act(HandoutAction{Action: "change", Money: "900000"}, typedName)
	a.do("pay", typedName)
	for _, e := range a.row(typedName).History {
		same(t, "who signs instead, by the entry "+e.Kind, e.Receiver, "")
	}
	copies := 0
	for _, e := range a.node.All(Entries) {
		if e.Values["TenNguoiNhan"] != nil {
			copies++
		}
	}
	same(t, "the entries with her name", copies, 1)
}

func TestNoTickHasADeadManSign(t *testing.T) {
	a := newOffice(t)
	const dead = "Lý Văn Rạng"
	first, head := a.home("Hạ", born(dead, 1938), born("Lý Văn Con", 1970))
	second, _ := a.home("Hạ", born(an, 1950))
	a.make(NewHandout{Key: "key", Title: "Quà", From: households.Households, Money: "600000"}, first, second)
	a.node.Edit(households.Residents, head, map[string]any{"TinhTrang": "died"})
	a.do("pay", dead, an)
	a.expect(an, 600_000, 600_000)
	a.expect(dead, 0, 0, "died")
	a.do("keep", dead)
	a.refuses(node.Invalid, HandoutAction{Action: "pay"}, dead)
	a.act(HandoutAction{Action: "pay", Receiver: "Lý Văn Con"}, dead)
	a.expect(dead, 600_000, 600_000)
}

func TestADeathGetsAWarningWhoeverSigns(t *testing.T) {
	a := newOffice(t)
	home, _ := a.home("Hạ", born(an, 1950))
	member := a.add(households.Resident{Name: "Lò Văn Già", Household: idOf(home), Hamlet: "Hạ"})
	a.make(gifts, home)
	ofHomes := a.id
	a.make(NewHandout{Key: "key", Title: "Mừng thọ", From: households.Residents, Money: "600000"}, member.String())
	a.act(HandoutAction{Action: "change", Money: "600000", Receiver: an}, "Lò Văn Già")
	a.node.Edit(households.Residents, member, map[string]any{"TinhTrang": "died"})
	t.Run("a person with a proxy", func(t *testing.T) {
		same(t, "the warnings", a.row("Lò Văn Già").Warnings, []string{"died"})
	})
	a.id = ofHomes
	a.expect(an, 0, 0, "fewer")
	a.act(HandoutAction{Action: "change", Money: "600000", Quantity: "22,5"}, an)
	a.expect(an, 0, 0)
	same(t, "the members on the sheet", a.row(an).Members, 1)
}

func TestBadAmountsAreRefused(t *testing.T) {
	a, _ := withOneRow(t)
	for _, in := range []HandoutAction{
		{Money: "-1"}, {Money: "1,5"}, {Money: "nhiều"}, {Quantity: "-2"}, {Money: "99000000000"},
	} {
		in.Action = "change"
		a.refuses(node.Invalid, in, an)
	}
}

func TestAnInterruptedHandoutIsInvisibleAndCanBeMadeAgain(t *testing.T) {
	a := newOffice(t)
	var list []string
	for i := range 40 {
		list = append(list, a.add(households.Household{Head: fmt.Sprint("Hộ ", i)}).String())
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err := a.Make(endsOnceSaved{ctx, a.node.Engine}, "Hoa", gifts, list)
	same(t, "interrupted", err != nil && len(a.node.All(Entries)) > 0, true)
	same(t, "hand-outs", len(testkit.Must(a.List()).Items), 0)
	a.make(gifts, list...)
	a.make(gifts, list[:3]...)
	same(t, "hand-outs", len(testkit.Must(a.List()).Items), 1)
	same(t, "entries", len(a.node.All(Entries)), 40)
}

// endsOnceSaved is a context that ends with the first entries of a hand-out.
type endsOnceSaved struct {
	context.Context
	engine *engine.Engine
}

func (c endsOnceSaved) Err() error {
	if changed, _, _ := c.engine.ChangedSince(Entries, 0); len(changed) > 0 {
		return context.Canceled
	}
	return nil
}

func TestHandoutsStayInTheirOffice(t *testing.T) {
	pack := testkit.Pack(t)
	for _, id := range []string{Collection, Entries, Sheets} {
		same(t, id+" is only a safe copy", pack.ForProvince().IsSafeCopy(id), true)
		_, hasForm := hamletforms.FormOf(pack, hamletforms.RegisterForm+id)
		same(t, id+" has a form for phones", hasForm, false)
	}
}

func BenchmarkTwelveThousandPeople(b *testing.B) {
	world := testkit.NewWorld(b)
	n, roll := world.Box(commune), &households.Roll{People: map[households.ID]*households.Person{}}
	env := part.Env{Unfiltered: n.Engine, Scope: "c/" + commune, Now: world.Now, Rand: rand.Reader}
	env.Pack = func() *schema.Pack { return testkit.Pack(b) }
	s := &Service{Env: env, Roll: func() (*households.Roll, error) { return roll, nil }}
	var list []string
	for i := range 12_000 {
		id := households.IDOf(env.Scope, households.Residents, fmt.Sprint(i))
		roll.People[id] = &households.Person{
			ID: id, Name: fmt.Sprint("Lò Văn ", i), Hamlet: fmt.Sprint(i % 20), Status: households.Present,
		}
		list = append(list, id.String())
	}
	timed := func(unit string, f func()) {
		start := time.Now()
		f()
		b.ReportMetric(time.Since(start).Seconds(), unit)
	}
	for i := 0; b.Loop(); i++ {
		in, pay := gifts, HandoutAction{Action: "pay", Rows: map[string]int64{}}
		in.From, in.Key = households.Residents, fmt.Sprint(i)
		var view HandoutView
		timed("s/make", func() { view.ID = testkit.Must(s.Make(b.Context(), "Hoa", in, list)).ID })
		timed("s/view", func() { view = testkit.Must(s.View(view.ID)) })
		for _, r := range view.Hamlets[0].Rows {
			pay.Rows[r.ID] = int64(r.Version)
		}
		timed("s/hamlet", func() { testkit.Must(s.Act(b.Context(), "Hoa", view.ID, pay)) })
	}
}

func TestATickReadsNoMoreInALongerHandout(t *testing.T) {
	reads := func(homes int) int {
		m := newOffice(t)
		var list []string
		for i := range homes {
			home, _ := m.home("Đoài", born(fmt.Sprint("Lò Văn ", i), 1950))
			list = append(list, home)
		}
		m.make(gifts, list...)
		m.view()
		return m.node.Reads(func() { m.do("pay", "Lò Văn 1"); m.view() })
	}
	if few, many := reads(10), reads(40); many > few+few/10 {
		t.Errorf("a tick takes %d reads, and %d among four times as many rows", few, many)
	}
}

func TestAHandoutKeepsWhatItsListLacked(t *testing.T) {
	a := newOffice(t)
	home, _ := a.home("Đoài", born(an, 1950))
	roll := *testkit.Must(a.Roll())
	roll.Unlisted, roll.Unplaced = []string{"Hạ"}, []string{"Đoài", ""}
	whole := a.Roll
	a.Roll = func() (*households.Roll, error) { return &roll, nil }
	needy := engine.Filter{Field: listing.Poverty, Op: engine.Equal, Value: string(households.Poor)}
	caller := route.Caller{Query: func(context.Context, string, route.SearchBody) (engine.Query, error) {
		return engine.Query{Collection: households.Households, Filters: []engine.Filter{needy}}, nil
	}}
	in := gifts
	in.Only = []string{home}
	list := testkit.Must(a.search(t.Context(), caller, &in))
	a.make(in, list...)
	a.Roll = whole
	v := a.laptop("Đức").view()
	if v.Gaps == nil || v.Gaps.Unlisted != 1 || v.Gaps.Unplaced != 2 || v.Totals.Rows != 1 || len(v.History) > 0 {
		t.Errorf("the hand-out is %+v with the gaps %+v, want one hamlet and two poverty rows", v, v.Gaps)
	}
}
