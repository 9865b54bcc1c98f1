package law

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// machine is a node with its library. The world's clock begins on 23 November 2026.
type machine struct {
	*Service
	t     *testing.T
	world *testkit.World
	node  *testkit.Node
	files *attach.Store
}

func machineOf(t *testing.T, world *testkit.World, n *testkit.Node, scope crdt.Scope, province *Province) machine {
	files := testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	env := part.Env{
		Unfiltered: n.Engine, Pack: func() *schema.Pack { return testkit.Pack(t) }, Scope: scope, Now: world.Now,
		Log: slog.New(slog.DiscardHandler),
	}
	return machine{New(env, files, province), t, world, n, files}
}

func newOffice(t *testing.T, world *testkit.World) machine {
	return machineOf(t, world, world.Laptop(testkit.Commune), testkit.CommuneScope, nil)
}

func newProvince(t *testing.T, world *testkit.World) machine {
	n := world.Province(testkit.Commune, "01290")
	communes := []places.Commune{{Code: "01290"}, {Code: testkit.Commune}}
	return machineOf(t, world, n, testkit.ProvinceScope, &Province{communes, n.SaveIn})
}

// fetch copies the files that it lacks from another machine, as a sync does after the records.
func (m machine) fetch(from machine) {
	for _, text := range m.library() {
		if text.Missing {
			file := testkit.Must(from.files.Open(text.file.Hash))
			_, _, err := m.files.Put(m.t.Context(), bytes.NewReader(testkit.Must(io.ReadAll(file))))
			testkit.Check(m.t, errors.Join(err, file.Close()))
		}
	}
}

func (m machine) library() []LawText { return testkit.Must(m.Library()).Texts }

func (m machine) add(in LawSave) string { return testkit.Must(m.Save(m.t.Context(), "Hoa", in)) }

func (m machine) wantRefusal(what string, in LawSave, want node.Code) {
	m.t.Helper()
	if _, err := m.Save(m.t.Context(), "Hoa", in); node.CodeOf(err) != want {
		m.t.Errorf("%s: got %v, want the code %v", what, err, want)
	}
}

// wantFound compares the numbers of the texts in which a question finds an article.
func (m machine) wantFound(q LawQuestion, want ...string) LawAnswer {
	m.t.Helper()
	answer, got := testkit.Must(m.Search(m.t.Context(), q)), []string(nil)
	for _, hit := range answer.Hits {
		got = append(got, hit.Text.Number)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		m.t.Fatalf("%+v finds %q, want %q", q, got, want)
	}
	return answer
}

const oldNumber, newNumber = "01/2020/QĐ-UBND", "09/2026/QĐ-UBND"

var ferry = LawQuestion{Question: "phi qua do"}

// ferryRules returns a made-up text.
func ferryRules(number, inForce string) LawSave {
	return LawSave{
		LawFacts: LawFacts{Number: number, Title: "Quyết định về bến sông", InForce: inForce},
		Articles: []statute.Article{
			{Text: "Văn bản giả định."},
			{Number: "1", Heading: "Giờ chạy", Text: "Thuyền chạy từ sáng tới tối."},
			{Number: "2", Heading: "Phí qua đò", Text: "Người đi đò nộp như sau:\n1. Trẻ em được miễn.\n" +
				"2. Phí qua đò của xe máy do Ủy ban nhân dân cấp huyện đặt."},
		},
	}
}

func TestAnOfficeSearchesTheProvincesTextOnceItsFileHasArrived(t *testing.T) {
	world := testkit.NewWorld(t)
	province, office := newProvince(t, world), newOffice(t, world)
	rules := ferryRules(oldNumber, "2020-01-01")
	id := province.add(rules)
	province.wantFound(ferry, oldNumber)
	world.Sync(province.node, office.node)
	if texts := office.library(); len(texts) != 1 || !texts[0].Missing || texts[0].Own {
		t.Fatalf("before the file has come, the office has %+v", texts)
	}
	office.wantFound(ferry)

	office.fetch(province)
	hit := office.wantFound(LawQuestion{Question: "xe may qua do nop phi"}, oldNumber).Hits[0]
	if hit.Number != "2" || hit.Part != 2 || hit.Clause != "2" || hit.Clauses != 2 || !hit.District || hit.Lead == nil {
		t.Errorf("the hit is %+v", hit)
	}
	same := func(p LawPart, a statute.Article) bool { return p.Article == a }
	if whole := testkit.Must(office.Whole(id)); !slices.EqualFunc(whole.Parts, rules.Articles, same) {
		t.Errorf("the whole text is %+v", whole.Parts)
	}
	office.wantRefusal("the office's file for the province's text", rules, node.Forbidden)
	if err := office.Withdraw(t.Context(), "Hoa", id); node.CodeOf(err) != node.Forbidden {
		t.Errorf("withdrawing it at the office gives %v", err)
	}

	testkit.Check(t, province.Withdraw(t.Context(), "Lan", id))
	world.Sync(province.node, office.node)
	office.wantFound(ferry)
	province.wantFound(ferry)
}

func TestAReplacedTextIsLeftOutFromItsSuccessorsFirstDay(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	successor := ferryRules(newNumber, "2026-11-24")
	successor.Replaces = []string{"1/2020/QD-UBND"}
	id := office.add(successor) // before the text that it replaces
	office.add(ferryRules(oldNumber, "2020-01-01"))
	for _, hit := range office.wantFound(ferry, oldNumber, newNumber).Hits {
		if isNew := hit.Text.ID == id; hit.Text.Future != isNew || (len(hit.Text.ReplacedBy) == 0) != isNew {
			t.Errorf("on the day before, a text is marked as %+v", hit.Text)
		}
	}
	office.wantFound(LawQuestion{Question: "Điều 2 Quyết định về bến sông"}, oldNumber)

	office.world.Advance(24 * time.Hour)
	office.wantFound(ferry, newNumber)
	office.wantFound(LawQuestion{Question: ferry.Question, Replaced: true}, oldNumber, newNumber)
	office.wantFound(LawQuestion{Question: "Điều 2 Quyết định về bến sông"}, newNumber)
	cited := office.wantFound(LawQuestion{Question: "khoản 1 Điều 2 " + oldNumber}, oldNumber)
	if hit := cited.Hits[0]; !cited.Cited || !hit.Text.Replaced || hit.Clause != "1" {
		t.Errorf("the cited article of the replaced text is %+v", cited)
	}

	amendment := LawSave{ID: id, LawFacts: successor.LawFacts}
	amendment.Replaces, amendment.Amends = nil, successor.Replaces
	office.add(amendment)
	for _, hit := range office.wantFound(ferry, oldNumber, newNumber).Hits {
		want := []LawLink{{ID: id, Name: newNumber, InForce: "2026-11-24"}}
		if hit.Text.ID != id && !slices.Equal(hit.Text.AmendedBy, want) {
			t.Errorf("the amended text names %+v, want %+v", hit.Text.AmendedBy, want)
		}
	}
}

func TestAnotherFileTakesThePlaceOfTheTextWithItsNumber(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	id, corrected := office.add(ferryRules(oldNumber, "2020-01-01")), ferryRules(oldNumber, "2020-01-01")
	office.wantFound(ferry, oldNumber)
	corrected.Articles = corrected.Articles[:2]
	if again := office.add(corrected); again != id || len(testkit.Must(office.Whole(id)).Parts) != 2 {
		t.Errorf("it was saved as %s, want %s with two parts", again, id)
	}
	office.wantFound(ferry)

	office.add(LawSave{ID: id, LawFacts: ferryRules(newNumber, "2020-01-01").LawFacts})
	if other := office.add(ferryRules(oldNumber, "2020-01-01")); other == id || len(office.library()) != 2 {
		t.Errorf("a text with a number that was corrected away gives %+v", office.library())
	}
	office.wantRefusal("another's number", LawSave{ID: id, LawFacts: corrected.LawFacts}, node.Invalid)
}

func TestMachinesApartEndWithTheSameLibrary(t *testing.T) {
	world := testkit.NewWorld(t)
	a, b := newOffice(t, world), newOffice(t, world)
	shorter := ferryRules(oldNumber, "2020-02-02")
	shorter.Articles = shorter.Articles[1:]
	id := a.add(ferryRules(oldNumber, "2020-01-01"))
	b.add(shorter)
	meet := func(want int) {
		world.Sync(a.node, b.node)
		a.fetch(b)
		b.fetch(a)
		if x, y := a.library(), b.library(); len(x) != want || fmt.Sprint(x) != fmt.Sprint(y) {
			t.Fatalf("the machines have %+v and %+v, want the same %d", x, y, want)
		}
	}
	meet(1)
	b.add(LawSave{ID: id, LawFacts: ferryRules(oldNumber, "2020-03-03").LawFacts})
	world.Advance(time.Minute)
	testkit.Check(t, a.Withdraw(t.Context(), "Hoa", id))
	meet(0)
}

func TestRepeatingAnInterruptedSaveOrWithdrawalReachesEveryCommune(t *testing.T) {
	world := testkit.NewWorld(t)
	province, office := newProvince(t, world), newOffice(t, world)
	rules, id := ferryRules(oldNumber, "2020-01-01"), ""
	save := func() (err error) { id, err = province.Save(t.Context(), "Lan", rules); return err }
	withdraw := func() error { return province.Withdraw(t.Context(), "Lan", id) }
	for i, action := range []func() error{save, withdraw} {
		province.node.FailAfter(1)
		if err := action(); !errors.Is(err, testkit.ErrInterrupted) || len(province.library()) != 1 {
			t.Fatalf("action %d gives %v, and leaves %+v", i, err, province.library())
		}
		testkit.Check(t, action())
		if world.Sync(province.node, office.node); len(office.library()) != 1-i {
			t.Errorf("after action %d the office has %+v", i, office.library())
		}
	}
}

func TestBadTextsAreRefused(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	for name, spoil := range map[string]func(*LawSave){
		"no title":        func(s *LawSave) { s.Title = " " },
		"no day":          func(s *LawSave) { s.InForce = "" },
		"no real day":     func(s *LawSave) { s.InForce = "2026-02-30" },
		"no articles":     func(s *LawSave) { s.Articles = nil },
		"replaces itself": func(s *LawSave) { s.Replaces = []string{oldNumber} },
		"both relations":  func(s *LawSave) { s.Replaces, s.Amends = []string{newNumber}, []string{newNumber} },
		"a separator":     func(s *LawSave) { s.Articles[1].Text += "\f" },
		"too long":        func(s *LawSave) { s.Articles[1].Text = strings.Repeat("a", maxTextBytes) },
	} {
		in := ferryRules(oldNumber, "2020-01-01")
		spoil(&in)
		office.wantRefusal(name, in, node.Invalid)
	}
	full := make([]LawText, maxTexts)
	for i := range full {
		full[i] = LawText{ID: fmt.Sprint(i), Own: true}
	}
	for id, want := range map[string]bool{"new": false, "7": true} {
		err := office.storeArticles(t.Context(), full, &LawText{ID: id}, ferryRules("", "").Articles)
		if (err == nil) != want {
			t.Errorf("the text %s in a full library gives %v", id, err)
		}
	}
}

func TestTheIndexExistsOnlyWhileSomebodyAsks(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	office.add(ferryRules(oldNumber, "2020-01-01"))
	office.wantFound(LawQuestion{Question: ferry.Question, OnlyRule: true})
	if office.nextLook() != 0 {
		t.Error("words that ask about no rule have built the index")
	}
	office.wantFound(LawQuestion{Question: "có phải nộp phí qua đò không", OnlyRule: true}, oldNumber)
	for _, want := range []time.Duration{idleAfter, 0} {
		if testkit.Check(t, office.dropIdleIndex(t.Context())); office.nextLook() != want {
			t.Errorf("the next look is in %v, want %v", office.nextLook(), want)
		}
	}
}

func TestAnOfficesOwnNumbersAreNotTheProvinces(t *testing.T) {
	world := testkit.NewWorld(t)
	province, office := newProvince(t, world), newOffice(t, world)
	successor := ferryRules(newNumber, "2026-02-02")
	successor.Replaces = []string{oldNumber}
	office.add(ferryRules(oldNumber, "2020-05-05"))
	office.add(successor)
	office.add(ferryRules("60/2014/QH13", "2016-01-01"))
	province.add(ferryRules("60/2014/QH13", "2016-01-01"))
	province.add(ferryRules(oldNumber, "2020-01-01"))
	province.add(ferryRules("12/KH-UBND", "2025-01-01"))
	province.add(ferryRules("12/KH-UBND", "2026-01-01"))
	world.Sync(province.node, office.node)
	office.fetch(province)
	found := office.wantFound(ferry, oldNumber, newNumber, "12/KH-UBND", "12/KH-UBND", "60/2014/QH13")
	for _, hit := range found.Hits {
		if hit.Text.Own != (hit.Text.Number == newNumber) {
			t.Errorf("the wrong library's text is found: %+v", hit.Text)
		}
	}
}

func TestAReplacementOutlastsABetterFileAndAWithdrawal(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	successor := ferryRules(newNumber, "2026-02-02")
	successor.Replaces = []string{oldNumber}
	older := ferryRules(oldNumber, "2020-01-01")
	older.Replaces = []string{newNumber} // by mistake
	office.add(older)
	id := office.add(successor)
	office.wantFound(ferry, newNumber)
	if facts := testkit.Must(office.confirmed(LawFacts{Number: "9/2026/QD-UBND"})); len(facts.Replaces) != 1 {
		t.Errorf("a better file is proposed with %+v", facts)
	}
	if err := office.Withdraw(t.Context(), "Hoa", id); node.CodeOf(err) != node.Conflict {
		t.Errorf("withdrawing the successor gives %v", err)
	}
}

func TestAnAttachedRegulationsArticlesAreNotTheDecisions(t *testing.T) {
	parts := []statute.Article{
		{Number: "1"}, {Number: "2"}, {Heading: "Nơi nhận"}, {Heading: "QUY CHẾ Bến đò"}, {Heading: "Chương I"},
		{Number: "1"}, {Number: "2"}, {Heading: "Mẫu số 01"}, {},
	}
	want := []string{5: "QUY CHẾ Bến đò", "QUY CHẾ Bến đò", "Phụ lục", "Phụ lục"}
	if got := attachments(parts); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestACitedArticleComesWholeOrIsSaidToBeAbsent(t *testing.T) {
	office, rules := newOffice(t, testkit.NewWorld(t)), ferryRules(oldNumber, "2020-01-01")
	office.add(rules)
	for _, question := range []string{"Điều 2 Quyết định 01/2020", "khoản 9 Điều 2 Quyết định 01/2020"} {
		hit := office.wantFound(LawQuestion{Question: question}, oldNumber).Hits[0]
		if hit.Clause != "" || hit.Quote[0].Text != rules.Articles[2].Text {
			t.Errorf("%q quotes %+v", question, hit)
		}
	}
	for _, question := range []string{"Điều 9 Quyết định 01/2020", "dieu 2 luat ho tich"} {
		if answer := testkit.Must(office.Search(t.Context(), LawQuestion{Question: question})); !answer.Absent {
			t.Errorf("%q gets %+v", question, answer)
		}
	}
}

func TestACitationOfTwoArticlesGivesBoth(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	office.add(ferryRules(oldNumber, "2020-01-01"))
	for articles, want := range map[string][]string{
		"Điều 2 và Điều 1": {"2", "1"}, "Điều 1, 2": {"1", "2"}, "khoản 1 Điều 1 và khoản 1 Điều 2": {"1", "2"},
		"Điều 2 và Điều 2": {"2"}, "Điều 1 và 9": {"1"},
	} {
		answer := testkit.Must(office.Search(t.Context(), LawQuestion{Question: articles + " Quyết định 01/2020"}))
		var got []string
		for _, hit := range answer.Hits {
			got = append(got, hit.Number)
		}
		lacksOne := strings.HasSuffix(articles, "9")
		if !slices.Equal(got, want) || answer.Absent != lacksOne || answer.Cited == lacksOne {
			t.Errorf("%s: got %v, want %v; cited: %t, absent: %t", articles, got, want, answer.Cited, answer.Absent)
		}
	}
}
