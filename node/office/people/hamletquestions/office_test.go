package hamletquestions

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// desk is one of an office's machines.
type desk struct {
	*Service
	node *testkit.Node
}

// coldWeek is a province, and two machines of an office with the hamlets coldHamlets.
type coldWeek struct {
	*testkit.World
	t           *testing.T
	pack        *schema.Pack
	province    *testkit.Node
	box, laptop desk
	sent        int
}

var (
	coldScope     = downlink.ScopeOf("01290")
	coldHamlets   = []string{"Hạ", "Đoài", "Thượng"}
	coldQuestions = []HamletQuestion{
		{Label: "Trâu chết", Kind: Number, Unit: "con"}, {Label: "Cần rơm", Kind: YesNo}, {Label: "Ghi chú", Kind: Text},
	}
)

func newColdWeek(t *testing.T) *coldWeek {
	t.Parallel()
	pack := *testkit.Pack(t)
	pack.CodeLists = maps.Clone(pack.CodeLists)
	list := *pack.CodeLists[schema.HamletList]
	for _, name := range coldHamlets {
		list.Items = append(list.Items, schema.Item{Code: name, Label: node.Text{VI: name}})
	}
	pack.CodeLists[schema.HamletList] = &list
	w := &coldWeek{World: testkit.NewWorld(t), t: t, pack: &pack}
	w.province, w.box, w.laptop = w.Province("01290"), w.deskAt(w.Box("01290")), w.deskAt(w.Laptop("01290"))
	return w
}

func (w *coldWeek) deskAt(at *testkit.Node) desk {
	return desk{New(part.Env{
		Unfiltered: at.Engine, Pack: func() *schema.Pack { return w.pack }, Scope: coldScope, Now: at.Clock.Now,
		Rand: rand.NewChaCha8([32]byte{0: at.ID[0]}),
	}), at}
}

func (w *coldWeek) request() NewHamletRequest {
	return NewHamletRequest{
		Title: "Gia súc chết rét", DueMS: w.Now().Add(48 * time.Hour).UnixMilli(), Hamlets: coldHamlets,
		Questions: slices.Clone(coldQuestions),
	}
}

func (w *coldWeek) ask() string {
	id := testkit.Must(w.box.Ask(w.t.Context(), "Hoa", w.request()))
	w.syncAll()
	return id
}

func (w *coldWeek) syncAll() {
	for _, d := range []desk{w.box, w.laptop, w.box} {
		w.Sync(d.node, w.province)
	}
}

func (w *coldWeek) atProvince(c fields.Collection, change engine.Change) string {
	save := c.NewSave(program, change)
	save.Scope = coldScope
	return testkit.Must(w.province.SaveIn(w.t.Context(), []engine.Save{save}))[0][0].String()
}

// phone leaves an answer at the province, and returns the ID of its record.
func (w *coldWeek) phone(id, hamlet string, values map[string]string, replaces ...string) string {
	w.sent++
	a := HamletAnswer{Values: values, ReceivedMS: w.Now().UnixMilli(), hamlet: hamlet, replaces: replaces}
	stored := testkit.Must(w.grid(w.box, id).Request.answerValues(a))
	return w.atProvince(answers.Collection, answers.Put(fmt.Sprint(w.sent), stored...))
}

func (w *coldWeek) grid(d desk, id string) HamletGrid {
	return testkit.Must(ReadGrid(d.Unfiltered, w.pack, id))
}

// typeIn saves an answer after a look at the grid, and returns the ID of its record.
func (w *coldWeek) typeIn(d desk, id, hamlet string, values map[string]string) string {
	seen := idsIn(w.grid(d, id).Rows...)
	testkit.Check(w.t, d.TypeIn(w.t.Context(), "Hoa", id, HamletAnswerEntry{hamlet, values, seen}))
	return slices.DeleteFunc(idsIn(w.grid(d, id).Rows...), func(id string) bool { return slices.Contains(seen, id) })[0]
}

func buffaloes(n string) map[string]string { return map[string]string{"1": n} }

// said is an answer in the model of TestTheGridAgreesWithAModel.
type said struct {
	id, hamlet string
	tenths     int // of buffaloes, or -1 if he left that out
	straw      bool
	byPhone    bool
	knew       []string
}

// heard is what one machine of the model knows: "ID" of an answer, "back ID", "closed" and "in time ID".
type heard map[string]bool

// outcome is what the model and the grid are compared in.
type outcome struct {
	Cells    map[string]string
	Late     map[string]bool
	Answered int
	Totals   []HamletTotal
}

func (h heard) outcome(all []said) outcome {
	o := outcome{Cells: map[string]string{}, Late: map[string]bool{}, Totals: make([]HamletTotal, 2)}
	live := slices.DeleteFunc(slices.Clone(all), func(a said) bool { return !h[a.id] || h["back "+a.id] })
	tenths := 0
	for _, hamlet := range coldHamlets {
		counts, straw := map[int]bool{}, map[bool]bool{}
		for _, a := range live {
			o.Late[a.id] = h["closed"] && !h["in time "+a.id]
			if a.hamlet == hamlet && !slices.ContainsFunc(live, func(b said) bool { return slices.Contains(b.knew, a.id) }) {
				counts[a.tenths], straw[a.straw] = true, true
			}
		}
		delete(counts, -1)
		o.Answered += min(len(straw), 1)
		o.Cells[hamlet] = []string{"blank", "one", "differs"}[min(len(counts), 2)]
		if len(counts) == 1 {
			tenths, o.Totals[0].Hamlets = tenths+slices.Collect(maps.Keys(counts))[0], o.Totals[0].Hamlets+1
		}
		if len(straw) == 1 {
			o.Totals[1].Hamlets++
			if straw[true] {
				o.Totals[1].Sum++
			}
		}
	}
	o.Totals[0].Sum = float64(tenths) / 10
	for i, total := range o.Totals {
		o.Totals[i].AtLeast = total.Hamlets < len(coldHamlets)
	}
	return o
}

func outcomeOf(grid HamletGrid) outcome {
	o := outcome{map[string]string{}, map[string]bool{}, grid.Answered, grid.Totals[:2]}
	for _, row := range grid.Rows {
		o.Cells[row.Hamlet] = "blank"
		if row.Cells[0].Differs {
			o.Cells[row.Hamlet] = "differs"
		} else if row.Cells[0].Number != nil {
			o.Cells[row.Hamlet] = "one"
		}
		for _, a := range slices.Concat(row.Answers, row.Replaced) {
			o.Late[a.ID] = a.Late
		}
	}
	return o
}

func TestTheGridAgreesWithAModel(t *testing.T) {
	w, seed := newColdWeek(t), rand.Uint64()
	t.Log("seed", seed)
	random := rand.New(rand.NewPCG(seed, 0))
	desks := []desk{w.box, w.laptop, w.deskAt(w.Laptop("01290"))}
	nodes := []*testkit.Node{desks[0].node, desks[1].node, desks[2].node, w.province}
	desks[1].node.Clock.Shift(-72 * time.Hour)
	for range 8 {
		in := w.request()
		in.Questions[0] = HamletQuestion{Label: "Mạ chết", Kind: Number, Unit: "ha"} // It takes tenths.
		id, knows := testkit.Must(w.box.Ask(t.Context(), "Hoa", in)), []heard{{}, {}, {}, {}}
		w.syncAll()
		w.Sync(nodes[2], w.province)
		var all []said
		for step := range 40 {
			w.Advance(time.Minute)
			at, other := random.IntN(3), random.IntN(4)
			a := said{hamlet: coldHamlets[random.IntN(3)], tenths: random.IntN(5) - 1, straw: random.IntN(2) == 0}
			values := map[string]string{"2": fmt.Sprint(a.straw)}
			if a.tenths >= 0 {
				values["1"] = fmt.Sprint("0.", a.tenths, strings.Repeat("0", random.IntN(2)))
			}
			visible := slices.DeleteFunc(slices.Clone(all), func(b said) bool {
				return !knows[at][b.id] || knows[at]["back "+b.id]
			})
			switch action := random.IntN(20); {
			case action < 5:
				isNewPhone := random.IntN(4) == 0
				for _, b := range all {
					if b.byPhone && b.hamlet == a.hamlet && !isNewPhone {
						a.knew = append(a.knew, b.id)
					}
				}
				a.id, a.byPhone = w.phone(id, a.hamlet, values, a.knew...), true
				all, knows[3][a.id] = append(all, a), true
			case action < 9:
				for _, b := range visible {
					if b.hamlet == a.hamlet {
						a.knew = append(a.knew, b.id)
					}
				}
				a.id = w.typeIn(desks[at], id, a.hamlet, values)
				all, knows[at][a.id] = append(all, a), true
			case action == 9:
				if i := slices.IndexFunc(visible, func(b said) bool { return !b.byPhone }); i >= 0 {
					testkit.Check(t, desks[at].TakeBack(t.Context(), "Hoa", id, visible[i].id))
					knows[at]["back "+visible[i].id] = true
				}
			case action == 10:
				testkit.Check(t, desks[at].Close(t.Context(), "Hoa", id, false))
				for _, b := range visible {
					if !knows[at]["closed"] {
						knows[at]["in time "+b.id] = true
					}
				}
				knows[at]["closed"] = true
			case at != other:
				w.Sync(nodes[at], nodes[other])
				maps.Copy(knows[at], knows[other])
				maps.Copy(knows[other], knows[at])
			}
			for i, d := range desks {
				if got, want := outcomeOf(w.grid(d, id)), knows[i].outcome(all); !reflect.DeepEqual(got, want) {
					t.Fatalf("after step %d, machine %d has\n%+v, want\n%+v", step, i, got, want)
				}
			}
		}
	}
}

func TestAnAnswerThatArrivesWhileSheTypesIsAQuestion(t *testing.T) {
	w := newColdWeek(t)
	id := w.ask()
	w.phone(id, "Hạ", buffaloes("7"))
	w.syncAll()
	testkit.Check(t, w.box.TypeIn(t.Context(), "Hoa", id, HamletAnswerEntry{Hamlet: "Hạ", Values: buffaloes("5")}))
	if waiting := testkit.Must(w.box.Waiting()); len(waiting) != 1 || !waiting[0].Differs {
		t.Errorf("her first page has %+v", waiting)
	}
	parttest.WantWaiting(t, w.box.Part(), 1)
	w.typeIn(w.box, id, "Hạ", buffaloes("0"))
	parttest.WantWaiting(t, w.box.Part(), 0)
	if got, want := w.grid(w.box, id).Totals[0], (HamletTotal{Hamlets: 1, AtLeast: true}); got != want {
		t.Errorf("once she has settled it, the total is %+v, want %+v", got, want)
	}
}

func TestARequestWaitsFromTheDayBeforeItsDeadlineUntilItIsClosed(t *testing.T) {
	w := newColdWeek(t)
	id := w.ask()
	waiting := func() int { return len(testkit.Must(w.box.Waiting())) }
	early := waiting()
	w.Advance(25 * time.Hour)
	due := waiting()
	testkit.Check(t, w.box.Close(t.Context(), "Hoa", id, false))
	if got, want := []int{early, due, waiting()}, []int{0, 1, 0}; !slices.Equal(got, want) {
		t.Errorf("it waits %v times, want %v", got, want)
	}
}

func TestTheGridSaysWhyAPhoneCannotHaveARequest(t *testing.T) {
	w := newColdWeek(t)
	id := w.ask()
	want := func(obstacle string) {
		t.Helper()
		rows := testkit.Must(w.box.View(t.Context(), id)).Rows
		i := slices.IndexFunc(rows, func(r HamletRow) bool { return r.Hamlet == "Hạ" })
		if got := rows[i].Obstacle; got != obstacle {
			t.Errorf("the obstacle is %q, want %q", got, obstacle)
		}
	}
	province := Intake{&hamletforms.Intake{
		Env: part.Env{Unfiltered: w.province.Engine, Now: w.Now}, SaveIn: w.province.SaveIn,
	}}
	show := func() {
		w.syncAll()
		testkit.Check(t, province.NoteShown(t.Context()))
		w.syncAll()
	}
	want(noPhones)
	w.atProvince(slipcode.Addresses.Collection, slipcode.Addresses.Put(slipcode.AddressKey,
		slipcode.Addresses.Address.Set("https://thon.example.org"), slipcode.Addresses.Phones.Set(true)))
	show()
	want(noSlip)
	testkit.Must(w.box.node.Save(t.Context(), engine.Save{
		Officer: "Hoa", Keeper: "hamletforms", Class: crdt.ClassRecords, Changes: []engine.Change{{
			Collection: "hamlet_slips", Values: map[string]any{"Thon": "Hạ", "Mau": []string{hamletforms.DangerForm}},
		}},
	}))
	want(notSent)
	w.syncAll()
	want("")
	id = testkit.Must(w.box.Ask(t.Context(), "Hoa", w.request()))
	w.Sync(w.box.node, w.laptop.node)
	want(notSent)
	w.syncAll()
	want(unconfirmed) // The province has gone back to a program that only stores the request.
	show()
	want("")
	for range mostOffers {
		w.Advance(time.Minute)
		testkit.Must(w.box.Ask(t.Context(), "Hoa", w.request()))
	}
	show()
	want(notShown)
}

func TestSilentHamletsComeFirstWithTheirTelephones(t *testing.T) {
	w := newColdWeek(t)
	w.box.node.Create("hamlets", map[string]any{"Ten": "Thượng", "SoDienThoai": "0000 771 527"})
	id := w.ask()
	w.phone(id, "Đoài", buffaloes("0"))
	w.atProvince(openings.Collection, openings.Put(openingKey(id, "Hạ"),
		openings.Request.Set(id), openings.Hamlet.Set("Hạ"), openings.Opened.Set(w.Now().UnixMilli())))
	w.syncAll()
	var got []string
	for _, row := range testkit.Must(w.box.View(t.Context(), id)).Rows {
		got = append(got, fmt.Sprint(row.Name, "|", row.Telephone, "|", row.OpenedMS != 0))
	}
	if want := []string{"Thượng|0000 771 527|false", "Hạ||true", "Đoài||false"}; !slices.Equal(got, want) {
		t.Errorf("the rows are %q, want %q", got, want)
	}
}

func TestAMergerNeitherLosesNorDoublesAnAnswer(t *testing.T) {
	w := newColdWeek(t)
	before := w.ask()
	w.phone(before, "Hạ", buffaloes("2"))
	w.phone(before, "Thượng", buffaloes("2"))
	merger := succession.Change{From: "2026-01-01", Merged: []string{"Hạ"}, Into: "Thượng"}
	w.pack.Successors.Hamlets = succession.On(succession.Forever, []succession.Change{merger}, strings.Clone)
	after := w.ask()
	w.phone(after, "Hạ", buffaloes("4"))
	w.phone(after, "Thượng", buffaloes("4"))
	w.syncAll()
	for id, want := range map[string]HamletTotal{before: {4, 2, true}, after: {4, 1, true}} {
		if got := w.grid(w.box, id).Totals[0]; got != want {
			t.Errorf("the total is %+v, want %+v", got, want)
		}
	}
}

func TestTheOfficeAcknowledgesEachAnswerOnce(t *testing.T) {
	w := newColdWeek(t)
	w.phone(w.ask(), "Hạ", buffaloes("1"))
	w.syncAll()
	testkit.Check(t, w.box.Acknowledge(t.Context()))
	revision := w.box.node.Revision(answers.Name())
	testkit.Check(t, w.box.Acknowledge(t.Context()))
	if w.box.node.Revision(answers.Name()) != revision {
		t.Error("a second pass has saved something")
	}
	w.syncAll()
	if a := w.province.All(answers.Name())[0]; !answers.Held.Get(a.Values) || a.Forged {
		t.Errorf("the province has %+v", a)
	}
}

func TestErasingTheWordsLeavesTheNumbers(t *testing.T) {
	w := newColdWeek(t)
	id := w.ask()
	answer := w.phone(id, "Hạ", map[string]string{"1": "7", "3": "Nhà ông Lý A Mẫu"})
	w.syncAll()
	eraser := erasures.New(erasures.Config{Env: w.box.Env, LoadedPack: w.pack, SaveIn: w.box.node.SaveIn})
	for collection, record := range map[string]string{Collection: id, answers.Name(): answer} {
		c, _ := w.pack.Collection(collection)
		var names []string
		for _, f := range c.PersonalFields() {
			names = append(names, f.Name)
		}
		ids := []crdt.RecordID{testkit.Must(crdt.ParseRecordID(record))}
		testkit.Check(t, eraser.OrderAll(t.Context(), auth.Officer{Name: "Hoa"}, "Theo đơn", collection, ids, names))
	}
	testkit.Check(t, eraser.Apply(t.Context()))
	grid := w.grid(w.box, id)
	if grid.Request.Title != "" || grid.Rows[0].Cells[2].Value != "" || grid.Totals[0].Sum != 7 {
		t.Errorf("the grid is %+v", grid)
	}
}

func TestRequestsLoseTheirWordsWithTheFormThatTheyWereAskedFor(t *testing.T) {
	w := newColdWeek(t)
	eraser := erasures.New(erasures.Config{Env: w.box.Env, LoadedPack: w.pack})
	w.box.Erasures = eraser
	forms := &reports.Desk{Engine: w.box.node, Pack: w.box.Pack, Now: w.Now}
	document := w.box.node.Create("documents", map[string]any{"TrichYeu": "V/v xác minh"})
	order := reports.Order{
		Template: testkit.Must(stock.Bytes("BIỂU\n!Chỉ tiêu|Số lượng\n|Trâu|\n|Bò|")),
		Title:    "Biểu", From: "2026-11-01", To: "2026-11-30",
	}
	source := reports.FormSource{Collection: "documents", Record: document.String(), File: "f1"}
	asked := w.request()
	asked.Report = testkit.Must(forms.AddOwn(t.Context(), "Hoa", order, source))
	early, other := testkit.Must(w.box.Ask(t.Context(), "Hoa", asked)), w.ask()
	w.phone(early, "Hạ", map[string]string{"1": "7"})
	late := testkit.Must(w.laptop.Ask(t.Context(), "Đức", asked))
	testkit.Check(t, w.box.FollowForms(t.Context()))
	testkit.Check(t, eraser.OrderAll(t.Context(), auth.Officer{Name: "Hoa"}, "Theo đơn", "documents",
		[]crdt.RecordID{document}, []string{"TrichYeu"}))
	testkit.Check(t, forms.FollowSources(t.Context(), w.box.node, eraser))
	for range 2 {
		testkit.Check(t, w.box.FollowForms(t.Context()))
		w.Sync(w.box.node, w.laptop.node)
	}
	w.Sync(w.box.node, w.province)
	for id, stays := range map[string]bool{early: false, late: false, other: true} {
		if r := w.grid(w.box, id).Request; (r.Title != "") != stays || (r.Questions[0].Label != "") != stays {
			t.Errorf("a request is %+v, want its words: %t", r, stays)
		}
	}
	if sum := w.grid(w.box, early).Totals[0].Sum; sum != 7 {
		t.Errorf("the total is %v, want 7", sum)
	}
}

func TestAFormWithoutAnIDErasesNoRequest(t *testing.T) {
	w := newColdWeek(t)
	w.box.Erasures = erasures.New(erasures.Config{Env: w.box.Env, LoadedPack: w.pack})
	id := w.ask()
	testkit.Must(w.box.node.Save(t.Context(), engine.Save{
		Officer: "Hoa", Class: crdt.ClassRecords, Keeper: reports.Keeper,
		Changes: []engine.Change{{Collection: "own_forms", Values: map[string]any{"DaBo": true}}},
	}))
	testkit.Check(t, w.box.FollowForms(t.Context()))
	if w.grid(w.box, id).Request.Title == "" {
		t.Error("a request that was asked for no form has lost its words")
	}
}

func TestARequestWithManyAnswersCanBeSettledAndClosed(t *testing.T) {
	w := newColdWeek(t)
	id := w.ask()
	request := w.grid(w.box, id).Request
	var changes []engine.Change
	for i := range 1200 {
		a := HamletAnswer{Values: buffaloes(fmt.Sprint(i)), hamlet: coldHamlets[i%3], ReceivedMS: request.AskedMS}
		changes = append(changes, typed.Create(testkit.Must(request.answerValues(a))...))
	}
	testkit.Check(t, typed.Save(t.Context(), w.box.Unfiltered, "Hoa", changes...))
	w.typeIn(w.box, id, "Hạ", buffaloes("7"))
	testkit.Check(t, w.box.Close(t.Context(), "Hoa", id, false))
	row := w.grid(w.box, id).Rows[0]
	if row.Cells[0].Value != "7" || slices.ContainsFunc(row.Replaced, func(a HamletAnswer) bool { return a.Late }) {
		t.Errorf("the cell is %+v, or an answer is late", row.Cells[0])
	}
}

func TestBadRequestsAreRefused(t *testing.T) {
	w := newColdWeek(t)
	for name, spoil := range map[string]func(*NewHamletRequest){
		"no title":          func(r *NewHamletRequest) { r.Title = " \n" },
		"a long title":      func(r *NewHamletRequest) { r.Title = strings.Repeat("ê", 101) },
		"a long text":       func(r *NewHamletRequest) { r.Text = strings.Repeat("ê", 1001) },
		"no hamlet":         func(r *NewHamletRequest) { r.Hamlets = nil },
		"an unknown hamlet": func(r *NewHamletRequest) { r.Hamlets = []string{"Lạ"} },
		"no deadline":       func(r *NewHamletRequest) { r.DueMS = 0 },
		"a past deadline":   func(r *NewHamletRequest) { r.DueMS = w.Now().UnixMilli() - 1 },
		"no label":          func(r *NewHamletRequest) { r.Questions[1].Label = "" },
		"an unknown kind":   func(r *NewHamletRequest) { r.Questions[1].Kind = "photo" },
		"nine questions":    func(r *NewHamletRequest) { r.Questions = slices.Repeat(r.Questions, 3) },
	} {
		r := w.request()
		spoil(&r)
		if _, err := w.box.Ask(t.Context(), "Hoa", r); node.CodeOf(err) != node.Invalid {
			t.Errorf("%s: got %v", name, err)
		}
	}
	testkit.Must(w.box.Ask(t.Context(), "Hoa", NewHamletRequest{Title: "Rét hại", Hamlets: coldHamlets}))
	if list := testkit.Must(w.box.List(t.Context(), "")).Items; len(list) != 1 || !list[0].Notice {
		t.Errorf("the list has %+v, want only the notice", list)
	}
}

func TestBadAnswersAreRefused(t *testing.T) {
	w := newColdWeek(t)
	id := w.ask()
	for _, values := range []map[string]string{
		nil, {"1": " "}, {"1": "-1"}, {"1": "1,5"}, {"1": "1e3"}, {"1": "0.12345"}, {"1": "1234567890123"}, {"2": "có"},
		{"3": strings.Repeat("ê", MaxText+1)}, {"9": "1"},
	} {
		err := w.box.TypeIn(t.Context(), "Hoa", id, HamletAnswerEntry{Hamlet: "Hạ", Values: values})
		if node.CodeOf(err) != node.Invalid {
			t.Errorf("%v: got %v", values, err)
		}
	}
	fromPhone := w.phone(id, "Hạ", buffaloes("1"))
	w.syncAll()
	if err := w.box.TakeBack(t.Context(), "Hoa", id, fromPhone); node.CodeOf(err) != node.Invalid {
		t.Errorf("taking back a phone's answer: got %v", err)
	}
	err := w.box.TypeIn(t.Context(), "Hoa", id, HamletAnswerEntry{Hamlet: "Lạ", Values: buffaloes("1")})
	if node.CodeOf(err) != node.Invalid {
		t.Errorf("for a hamlet that wasn't asked: got %v", err)
	}
}

func TestCountedThingsAreWholeButAPhonesFractionIsKept(t *testing.T) {
	w := newColdWeek(t)
	in := w.request()
	in.Questions = []HamletQuestion{
		{Label: "Trâu chết", Kind: Number, Unit: "Con"}, {Label: "Số người trên 80 tuổi", Kind: Number},
		{Label: "Mạ chết", Kind: Number, Unit: "ha"}, {Label: "Gà chết", Kind: Number, Unit: "nghìn con"},
		{Label: "Nhiệt độ", Kind: Number},
	}
	id := testkit.Must(w.box.Ask(t.Context(), "Hoa", in))
	var types []string
	for _, field := range offerOf(w.grid(w.box, id).Request).Fields {
		types = append(types, field.Type)
	}
	if want := []string{"count", "count", "number", "number", "number"}; !slices.Equal(types, want) {
		t.Errorf("the phone's fields are %q, want %q", types, want)
	}
	entry := HamletAnswerEntry{Hamlet: "Hạ", Values: buffaloes("2.5")}
	if err := w.box.TypeIn(t.Context(), "Hoa", id, entry); node.CodeOf(err) != node.Invalid {
		t.Errorf("typing in 2.5 buffaloes returned %v, want a refusal", err)
	}
	w.syncAll()
	w.phone(id, "Hạ", buffaloes("2.5"))
	w.syncAll()
	if got := w.grid(w.box, id).Rows[0].Cells[0].Value; got != "2.5" {
		t.Errorf("the answer that was on its way is %q, want 2.5", got)
	}
}

func TestAHamletThatLeftAQuestionOutFollowsTheSilentOnes(t *testing.T) {
	w := newColdWeek(t)
	id := w.ask()
	w.phone(id, "Đoài", map[string]string{"1": "0", "2": "false", "3": "Không"})
	w.phone(id, "Hạ", buffaloes("3"))
	w.syncAll()
	var got []string
	for _, row := range testkit.Must(w.box.View(t.Context(), id)).Rows {
		got = append(got, row.Name)
	}
	if want := []string{"Thượng", "Hạ", "Đoài"}; !slices.Equal(got, want) {
		t.Errorf("the rows are %q, want %q", got, want)
	}
}
