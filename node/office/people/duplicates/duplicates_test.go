package duplicates

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const commune, number1, number2 = "03646", "099190000001", "099190000002"

var (
	check, equal = testkit.Check, testkit.Equal
	officer      = auth.Officer{ID: "nhung", Name: "Hà Thị Nhung"}
)

type machine struct {
	*Index
	t    *testing.T
	node *testkit.Node
}

func newMachine(t *testing.T, n *testkit.Node) machine {
	return machine{New(n.Engine, func() *schema.Pack { return testkit.Pack(t) }), t, n}
}

func (m machine) resident(number string) Ref {
	values := map[string]any{"HoTen": "Giàng A Sử"}
	if number != "" {
		values["SoDinhDanh"] = number
	}
	return Resident(m.node.Create(Residents, values))
}

func (m machine) dossier(name, phone string) Ref {
	return Ref{"dossiers", m.node.Create("dossiers", map[string]any{
		"ChuHoSo": name, "SoDienThoai": phone, "MaTTHC": "1.001193", "TrangThaiHoSo": "2",
		"NgayTiepNhan": testkit.Start.UnixMilli(),
	})}
}

func (m machine) now() *Groups { return testkit.Must(m.Groups()) }

func (m machine) merge(kept, other Ref) {
	m.t.Helper()
	check(m.t, m.Merge(m.t.Context(), officer, kept, other))
}

func (m machine) keepApart(a, b Ref) {
	m.t.Helper()
	check(m.t, m.KeepApart(m.t.Context(), officer, a, b))
}

func (m machine) undoNewest() {
	m.t.Helper()
	check(m.t, m.Undo(m.t.Context(), officer, m.now().Decisions()[0].ID))
}

// state gives for each record the letter of the kept one, and then the questions about them: "AAC" if B went into A.
func (m machine) state(refs ...Ref) string {
	letter := func(ref Ref) string { return string(rune('A' + slices.Index(refs, ref))) }
	var kept string
	var questions []string
	for _, ref := range refs {
		kept += letter(m.now().Kept(ref))
	}
	for _, q := range m.now().Questions {
		if slices.Contains(refs, q.A) {
			questions = append(questions, " "+min(letter(q.A), letter(q.B))+max(letter(q.A), letter(q.B))+":"+string(q.Doubt))
		}
	}
	slices.Sort(questions)
	return kept + strings.Join(questions, "")
}

func TestUndoRestoresWhatWas(t *testing.T) {
	t.Parallel()
	w := testkit.NewWorld(t)
	m := newMachine(t, w.Box(commune))
	a, b, c := m.resident(number1), m.resident(""), m.resident("")
	stored := m.node.All(Residents)

	m.merge(b, c)
	w.Advance(time.Minute)
	m.merge(a, b)
	equal(t, "after two merges", m.state(a, b, c), "AAA")
	equal(t, "the record that counts", m.now().Whereabouts(c.ID), a.ID)
	m.undoNewest()
	equal(t, "after undoing the second", m.state(a, b, c), "ABB")
	m.undoNewest()
	equal(t, "after undoing the first", m.state(a, b, c), "ABC")
	equal(t, "the records", m.node.All(Residents), stored)

	m.merge(c, b)
	equal(t, "after merging again", m.state(a, b, c), "ACC")
	if text := fmt.Sprint(m.node.All(Collection)); strings.Contains(text, "Giàng") || strings.Contains(text, number1) {
		t.Errorf("the decisions hold a citizen's data: %s", text)
	}
}

func TestWrongDecisionsAreRefused(t *testing.T) {
	t.Parallel()
	w := testkit.NewWorld(t)
	m := newMachine(t, w.Box(commune))
	a, b, c, d := m.resident(number1), m.resident(""), m.resident(number2), m.resident("081234567")
	m.merge(a, b)
	w.Advance(time.Minute)
	m.keepApart(d, b)
	for what, test := range map[string]struct{ got, want error }{
		"itself":              {m.Merge(t.Context(), officer, c, c), ErrAlreadyOne},
		"twice":               {m.Merge(t.Context(), officer, b, a), ErrAlreadyOne},
		"a number by proxy":   {m.Merge(t.Context(), officer, b, c), ErrNumbers},
		"kept apart by proxy": {m.Merge(t.Context(), officer, a, d), ErrKeptApart},
		"apart while merged":  {m.KeepApart(t.Context(), officer, a, b), ErrAlreadyOne},
		"no such decision":    {m.Undo(t.Context(), officer, a.ID), ErrNoDecision},
	} {
		if !errors.Is(test.got, test.want) {
			t.Errorf("%s: got %v, want %v", what, test.got, test.want)
		}
	}
	testkit.Refused(t, "no such record", m.Merge(t.Context(), officer, a, Ref{"dossiers", a.ID}), node.NotFound)

	m.undoNewest()
	m.merge(a, d)
	equal(t, "an old card's number beside a new one", m.state(a, b, c, d), "AACA")
}

func TestGroupsFollowTheirRecords(t *testing.T) {
	t.Parallel()
	m := newMachine(t, testkit.NewWorld(t).Box(commune))
	a, b, applicant := m.resident(number1), m.resident(""), m.dossier("Giàng A Sứ", "0900000001")
	m.merge(a, b)
	m.merge(applicant, a)
	equal(t, "a resident goes before an applicant", m.now().Kept(applicant).IsResident(), true)
	m.merge(a, b) // answers which of the two
	equal(t, "merged", m.state(a, b, applicant), "AAA")

	before := m.now()
	m.resident("")
	equal(t, "the groups stay when another record changes", m.now() == before, true)

	m.node.Edit(Residents, b.ID, map[string]any{"SoDinhDanh": number2})
	equal(t, "with another number", m.state(a, b, applicant), "ABA AB:numbers")
	m.node.Edit(Residents, b.ID, map[string]any{"SoDinhDanh": number1})
	m.node.Write(engine.Change{Collection: Residents, Record: &a.ID, Delete: true})
	equal(t, "once the kept one is deleted", m.state(a, b, applicant), "BBB")
}

func TestMachinesThatDisagreeAskAnOfficer(t *testing.T) {
	t.Parallel()
	w := testkit.NewWorld(t)
	box, laptop := newMachine(t, w.Box(commune)), newMachine(t, w.Laptop(commune))
	sync := func() { w.Advance(time.Minute); w.Sync(box.node, laptop.node) }
	var refs []Ref
	people := func(numbers ...string) (a, b, c Ref) {
		refs = []Ref{box.resident(numbers[0]), box.resident(numbers[1]), box.resident(numbers[2])}
		sync()
		return refs[0], refs[1], refs[2]
	}
	want := func(what, state string) {
		t.Helper()
		sync()
		equal(t, what, []string{box.state(refs...), laptop.state(refs...)}, []string{state, state})
	}

	a, b, _ := people("", "", "")
	box.merge(a, b)
	laptop.keepApart(b, a)
	want("merged here, apart there", "ABC AB:verdict")
	laptop.merge(b, a)
	want("answered", "BBC")

	a, b, c := people(number1, "", number2)
	box.merge(a, b)
	laptop.merge(c, b)
	want("a chain between two numbers", "ABC AB:numbers BC:numbers")
	box.keepApart(b, c)
	want("one link denied", "AAC")

	a, b, c = people("", "", "")
	box.keepApart(a, c)
	sync()
	box.merge(a, b)
	laptop.merge(b, c)
	want("a chain between two who were kept apart", "ABC AB:verdict BC:verdict")
	box.merge(b, c)
	want("one link confirmed", "ABB")

	a, b, _ = people("", "", "")
	box.merge(a, b)
	w.Advance(time.Second)
	laptop.merge(b, a)
	want("each keeps another", "AAC AB:kept")
	box.merge(b, a)
	laptop.undoNewest()
	want("one confirms and one undoes", "ABC AB:verdict")
	box.keepApart(a, b)
	want("answered", "ABC")

	a, b, _ = people("", "", "")
	box.merge(a, b)
	laptop.merge(a, b)
	want("both agree", "AAC")
	box.undoNewest()
	want("undone once", "ABC")

	refs = []Ref{box.dossier("Vàng Thị Mỷ", "0900000001"), box.dossier("Vàng Thị Mỹ", "0900000002")}
	sync()
	box.merge(refs[0], refs[1])
	laptop.keepApart(laptop.dossier("Vàng Thị Mỷ", "0900000001"), refs[1])
	want("one applicant by two dossiers", "AB AB:verdict")
}

// Three machines decide at random and meet at random. A fourth gets their logs in another order.
func TestRandomDecisionsConverge(t *testing.T) {
	t.Parallel()
	w := testkit.NewWorld(t)
	var machines []machine
	for range 4 {
		machines = append(machines, newMachine(t, w.Laptop(commune)))
	}
	first, late, asked := machines[0], machines[3], 0
	for seed := range uint64(12) {
		random := rand.New(rand.NewPCG(seed, 0))
		var refs []Ref
		for _, number := range []string{number1, number2, "", "", ""} {
			refs = append(refs, first.resident(number))
		}
		w.Push(first.node, machines[1].node)
		w.Push(first.node, machines[2].node)
		for range 10 {
			w.Advance(time.Duration(random.IntN(2)) * time.Second)
			m := machines[random.IntN(3)]
			decideAtRandom(m, random, refs)
			if other := machines[random.IntN(3)]; random.IntN(4) == 0 && other != m {
				w.Push(m.node, other.node)
			}
		}
		for _, i := range random.Perm(3) {
			w.Push(machines[i].node, late.node)
			checkNobodyIsWronglyMerged(late)
		}
		for _, m := range machines[:3] {
			w.Push(late.node, m.node)
			equal(t, fmt.Sprint("the state with seed ", seed), m.state(refs...), late.state(refs...))
		}
		for answers := 0; len(first.now().Questions) > 0; answers, asked = answers+1, asked+1 {
			if answers == 10 {
				t.Fatalf("seed %d: the questions don't end: %s", seed, first.state(refs...))
			}
			q := first.now().Questions[0]
			if q.Doubt == DoubtKept || random.IntN(2) == 0 && q.Doubt != DoubtNumbers {
				check(t, ignoreRefusal(first.Merge(t.Context(), officer, q.B, q.A)))
			} else {
				check(t, ignoreRefusal(first.KeepApart(t.Context(), officer, q.A, q.B)))
			}
			checkNobodyIsWronglyMerged(first)
		}
	}
	if asked < 5 {
		t.Errorf("only %d questions came up, so the histories are too tame", asked)
	}
}

func ignoreRefusal(err error) error {
	if node.CodeOf(err) == node.Conflict {
		return nil
	}
	return err
}

// decideAtRandom also checks that a decision takes effect on the machine where it is made.
func decideAtRandom(m machine, random *rand.Rand, refs []Ref) {
	a, b := m.now().Kept(refs[random.IntN(len(refs))]), m.now().Kept(refs[random.IntN(len(refs))])
	undoable := slices.DeleteFunc(m.now().Decisions(), func(d Decision) bool { return !slices.Contains(refs, d.Kept) })
	var err error
	wantOne := false
	switch choice := random.IntN(5); {
	case choice == 0:
		err = m.KeepApart(m.t.Context(), officer, a, b)
	case choice == 1 && len(undoable) > 0:
		d := undoable[random.IntN(len(undoable))]
		a, b, err = d.Kept, d.Other, m.Undo(m.t.Context(), officer, d.ID)
		if d.Verdict == Different {
			a, b, wantOne = d.Kept, d.Kept, true // Taking that back says nothing about the two.
		}
	default:
		wantOne, err = true, m.Merge(m.t.Context(), officer, a, b)
	}
	check(m.t, ignoreRefusal(err))
	if err == nil {
		equal(m.t, "one person after the decision", m.now().Kept(a) == m.now().Kept(b), wantOne)
	}
	checkNobodyIsWronglyMerged(m)
}

func checkNobodyIsWronglyMerged(m machine) {
	g := m.now()
	for _, members := range g.Merged() {
		has := func(number string) bool {
			return slices.ContainsFunc(members, func(p Person) bool { return p.Number == number })
		}
		equal(m.t, "two numbers in one person", has(number1) && has(number2), false)
	}
	for _, l := range g.decisions {
		isOne, asked := g.Kept(l.Kept) == g.Kept(l.Other), g.Doubt(g.people[l.Kept], g.people[l.Other]) != ""
		if l.Verdict == Same {
			equal(m.t, "a merge holds, or an officer is asked", isOne || asked, true)
		} else {
			equal(m.t, "merged in spite of a decision", isOne, false)
		}
	}
}
