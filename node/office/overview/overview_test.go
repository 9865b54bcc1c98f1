package overview_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os/exec"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

var (
	seed  = flag.Uint64("seed", 1, "of the random history; 0 draws one")
	saves = flag.Int("saves", 800, "in the two years of the random history")
)

var registers = []string{"dossiers", "petitions", "tasks", "letters", "documents", "copies"}

const hourMS = 3_600_000

// office is a real engine and store, in which things happen at random.
type office struct {
	*engine.Bare
	t      *testing.T
	dir    string
	pack   *schema.Pack
	now    atomic.Int64
	chance *rand.Rand
	made   []*record
}

type record struct {
	c       *schema.Collection
	id      crdt.RecordID
	deleted bool
}

func newOffice(t *testing.T) *office {
	from := *seed
	if from == 0 {
		from = rand.Uint64()
	}
	t.Logf("-seed=%d", from)
	pack, err := packs.Commune()
	o := &office{t: t, dir: t.TempDir(), pack: pack, chance: rand.New(rand.NewPCG(from, 0))}
	o.must(err)
	o.now.Store(time.Date(2025, 1, 1, 0, 0, 0, 0, pack.Zone()).UnixMilli())
	o.restart()
	t.Cleanup(func() { o.must(o.Close()) })
	return o
}

func (o *office) must(err error) {
	o.t.Helper()
	testkit.Check(o.t, err)
}

func (o *office) restart(more ...crdt.Scope) {
	if o.Bare != nil {
		o.must(o.Close())
	}
	o.Bare = testkit.OpenEngine(o.t, o.dir, testkit.Key("box"), engine.Config{
		Pack: o.pack, Scopes: append([]crdt.Scope{"c/03646"}, more...),
		Now:  func() time.Time { return time.UnixMilli(o.now.Load()) },
		Rand: rand.NewChaCha8([32]byte{byte(o.chance.Uint32()), byte(o.chance.Uint32())}),
	})
	o.Figures().Wait()
}

func (o *office) desk(machines ...overview.Machine) *overview.Desk {
	o.Figures().Wait()
	desk, err := overview.Open(o, o.pack, machines)
	o.must(err)
	return desk
}

// value draws dates on and beside the ends of days, from long ago to some days ahead.
func (o *office) value(f *schema.Field) any {
	switch list := o.pack.CodeLists[f.List]; {
	case !f.Required && o.chance.IntN(4) == 0:
		return nil
	case f.Type == schema.Datetime:
		return o.now.Load() + (10-o.chance.Int64N(20<<o.chance.IntN(4)))*12*hourMS - o.chance.Int64N(2)
	case f.Name == "SoBan": // The pack wants at least one copy.
		return 1 + o.chance.Int64N(1<<(1+o.chance.IntN(39)))
	case f.Type == schema.Integer:
		return o.chance.Int64N(1 << (1 + o.chance.IntN(39)))
	case f.Type != schema.Text && f.Type != schema.Multiline && f.Type != schema.Code:
		return nil
	case list != nil && len(list.Items) > 0:
		return list.Items[o.chance.IntN(len(list.Items))].Code
	}
	return []string{"000", "0000123456", "000012345678"}[o.chance.IntN(3)]
}

// happen makes, corrects, deletes or restores one record.
func (o *office) happen() {
	c, _ := o.pack.Collection(registers[max(0, o.chance.IntN(9)-3)])
	r, change := &record{c: c}, engine.Change{}
	if len(o.made) > 0 && o.chance.IntN(2) == 0 {
		r = o.made[o.chance.IntN(len(o.made))]
		change = engine.Change{Record: &r.id, Restore: r.deleted, Delete: !r.deleted && o.chance.IntN(5) == 0}
	} else {
		o.made = append(o.made, r)
	}
	if change.Collection, r.deleted = r.c.ID, change.Delete; !change.Delete && !change.Restore {
		change.Values = map[string]any{}
		for _, f := range r.c.Fields {
			if f.Generated == "" && (f.KeptBy == "" || f.KeptBy == "suggestions") && f.Name != r.c.KeyField && (change.Record == nil || f.Required || o.chance.IntN(6) == 0) {
				change.Values[f.Name] = o.value(f)
			}
		}
		if change.Record != nil { // The engine refuses to exempt a fee that was paid.
			delete(change.Values, "LyDoMienPhi")
		}
	}
	ids, err := o.Save(o.t.Context(), engine.Save{Officer: "thu", Class: crdt.ClassRecords, Changes: []engine.Change{change}})
	o.must(err)
	r.id = ids[0]
}

func TestEveryFigureEqualsSQL(t *testing.T) {
	if _, err := exec.LookPath("sqlite3"); err != nil {
		t.Skip("no sqlite3 to compare with: apt install sqlite3")
	}
	o := newOffice(t)
	start := o.now.Load()
	for i := range *saves {
		o.now.Store(start + int64(i*4*365 / *saves)*12*hourMS)
		if o.happen(); i == *saves/2 {
			o.restart()
		}
	}
	o.wantSQL("after two years", overview.Question{}, overview.Question{Period: "2026-Q3", By: "hamlet", Key: "000"}, overview.Question{Period: "2026", By: "officer", Key: "-"})
	o.restart()
	if state, _ := o.Figures().State(nil); state.Done != 0 {
		t.Errorf("a clean start read %d records", state.Done)
	}
	o.now.Add(72 * hourMS)
	o.wantSQL("after time alone", overview.Question{Period: "2026-W53"}, overview.Question{Period: "2026-10-15..2027-02-14", By: "kind", Key: "1.000894"})
	o.now.Add(-480 * hourMS)
	o.wantSQL("after the clock was set back", overview.Question{Period: "2026-12-09"})
	o.restart("c/01290")
	o.wantSQL("with several communes", overview.Question{Period: "2025-05", By: "department", Key: "000"},
		overview.Question{Period: "2026-Q2", By: "kind", Key: "1.000894"})
}

// wantSQL compares all that the overview shows, graphs and the period before included.
func (o *office) wantSQL(when string, asks ...overview.Question) {
	desk := o.desk()
	for _, ask := range asks {
		q, err := desk.Query(ask)
		o.must(err)
		cards, frame := o.cards(desk, q)
		where := "1"
		if ask.By != "" {
			where = fmt.Sprintf("%s = '%s'", ask.By, ask.Key)
		}
		var questions []question
		for _, p := range append(frame.Periods, frame.Before) {
			r, err := tally.ParseRange(p.From + ".." + p.To)
			o.must(err)
			questions = append(questions, question{r, where})
		}
		answers := o.askSQL(questions)
		for i, answer := range answers {
			// The records begin at their earliest date that a figure counts: with the first receipt at the latest.
			blank := append(cards[0].Trend, cards[0].Before.Value)[i] == nil
			if *answer["dated so far"] == 0 || *answer["received so far"] == 0 && blank {
				clear(answer)
			}
		}
		for _, card := range cards {
			for i, got := range append(card.Trend, card.Before.Value) {
				// A figure that SQL doesn't define must have no value.
				if want := answers[i][card.ID]; (got == nil) != (want == nil) || got != nil && math.Abs(*got-*want) > 1e-9 {
					o.t.Errorf("%s, %s of %v where %s is %v; SQL says %v", when, card.ID, questions[i].Range, where, shown(got), shown(want))
				}
			}
			o.wantRowsAndSplit(desk, q, ask.Key, card)
		}
	}
}

func (o *office) wantRowsAndSplit(desk *overview.Desk, q figures.Query, key string, card overview.Card) {
	if card.Unit != "count" && card.Unit != "dong" {
		return
	}
	var sum int64
	o.must(desk.Figures.Hits(o.t.Context(), q, card.ID, func(hit figures.Hit) bool { sum += hit.Amount; return true }))
	if float64(sum) != *card.Now.Value {
		o.t.Errorf("%s of %v is %v, and its records add up to %d", card.ID, q.Range, *card.Now.Value, sum)
	}
	f, _ := o.pack.Figure(card.ID)
	split, err := desk.Split(o.t.Context(), q, f)
	o.must(err)
	if key != "" && sum != 0 && !slices.ContainsFunc(split, func(s overview.Slice) bool { return s.Key == key && *s.Now.Value == float64(sum) }) {
		o.t.Errorf("%s by %s doesn't have %d for %s", card.ID, q.By, sum, key)
	}
}

func (o *office) cards(desk *overview.Desk, q figures.Query) (cards []overview.Card, frame overview.Frame) {
	for _, set := range o.pack.FigureSets {
		board, err := desk.Board(o.t.Context(), q, set.ID)
		o.must(err)
		cards, frame = append(cards, board.Cards...), board.Frame
		for _, group := range board.Groups {
			cards = append(cards, group.Cards...)
		}
	}
	return cards, frame
}

func shown(n *float64) any {
	if n == nil {
		return nil
	}
	return *n
}

func TestTheTruthLiesBetweenTheBounds(t *testing.T) {
	o := newOffice(t)
	o.now.Add(20 * 24 * hourMS)
	bounded := 0
	for round := range 40 {
		unsent, silent := 1+round%3, overview.Machine{Commune: "03646"}
		silent.Hear(engine.Device{Entries: 10}, fleet.Machine{Last: fleet.Heard{Number: 1, Beat: fleet.Beat{Saves: uint64(10 + unsent), Single: 1}}}, time.Time{})
		desk := o.desk(overview.Machine{Connected: true}, silent)
		q, err := desk.Query(overview.Question{})
		o.must(err)
		before, _ := o.cards(desk, q)
		for range unsent {
			o.happen()
		}
		after, _ := o.cards(desk, q)
		for i, card := range before {
			if said, truth := card.Now, after[i].Now.Value; said.Low != nil && truth != nil {
				if bounded++; *truth < *said.Low-1e-9 || *truth > *said.High+1e-9 || strings.HasSuffix(card.ID, ".received") && *said.High != *said.Value+float64(unsent) {
					t.Errorf("%s was said to lie in %v..%v, and is %v after %d saves", card.ID, *said.Low, *said.High, *truth, unsent)
				}
			}
		}
	}
	if bounded < 1000 {
		t.Errorf("only %d figures had bounds", bounded)
	}
}

func TestAnUnsentImportLeavesCountsWithoutBounds(t *testing.T) {
	o := newOffice(t)
	petition := engine.Change{Collection: "petitions", Values: map[string]any{"NoiDung": "Đèn hỏng", "NgayTiepNhan": o.now.Load()}}
	for _, records := range []int{1, 2} {
		_, err := o.Save(t.Context(), engine.Save{Officer: "thu", Class: crdt.ClassRecords, Changes: slices.Repeat([]engine.Change{petition}, records)})
		o.must(err)
		single, err := o.UnsentAreSingle()
		o.must(err)
		desk := o.desk(overview.Machine{Connected: true, Unsent: new(1), Single: single})
		answers, err := desk.Answer(t.Context(), overview.Order{IDs: []string{"petitions.received", "all.received"}})
		o.must(err)
		for _, a := range answers {
			if (a.Card.Now.High != nil) != (records == 1) {
				t.Errorf("with %d records in a save, %s is at most %v", records, a.Card.ID, shown(a.Card.Now.High))
			}
		}
		q, err := desk.Query(overview.Question{})
		o.must(err)
		cards, _ := o.cards(desk, q)
		_, err = json.Marshal(cards) // no bound is infinite or NaN
		o.must(err)
	}
}

func TestUnknownZeroAndNotApplicableDiffer(t *testing.T) {
	desk := newOffice(t).desk(overview.Machine{Commune: "03646", Connected: true}, overview.Machine{Commune: "01290"})
	for _, c := range []struct{ id, period, commune, want string }{
		{"dossiers.received", "", "03646", "known 0"},
		{"dossiers.received", "2025-02", "", "unknown <nil>"},
		{"dossiers.received", "", "01290", "unknown <nil>"}, // never heard from
		{"dossiers.on_time", "", "", "not_applicable <nil>"},
		{"qd766.published", "", "", "not_applicable <nil>"},
		{"qd766.petitions", "", "", "known 6"},
		{"qd766.total", "", "", "unknown <nil>"},
	} {
		answers, err := desk.Answer(t.Context(), overview.Order{Question: overview.Question{Period: c.period, Commune: c.commune}, IDs: []string{c.id}})
		testkit.Check(t, err)
		if now := answers[0].Card.Now; fmt.Sprint(now.State, " ", shown(now.Value)) != c.want {
			t.Errorf("%+v: %s %v", c, now.State, shown(now.Value))
		}
	}
}

func TestATargetHoldsOnlyForTheCommuneThatSetIt(t *testing.T) {
	o := newOffice(t)
	target := engine.Change{Collection: "targets", Values: map[string]any{"ChiSo": "all.on_time", "MucTieu": int64(50), "TuNgay": "2025-01-01"}}
	_, err := o.Save(t.Context(), engine.Save{Officer: "thu", Class: crdt.ClassRecords, Changes: []engine.Change{target}})
	o.must(err)
	desk := o.desk(overview.Machine{Commune: "03646"}, overview.Machine{Commune: "01290"})
	for commune, want := range map[string]float64{"03646": 50, "01290": 95, "": 95} {
		answers, err := desk.Answer(t.Context(), overview.Order{Question: overview.Question{Commune: commune}, IDs: []string{"all.on_time"}})
		if o.must(err); *answers[0].Card.Target != want {
			t.Errorf("the target of %q is %v", commune, *answers[0].Card.Target)
		}
	}
}

func TestUnsentSavesLowerOnlyTheirOwnCommunesCount(t *testing.T) {
	o := newOffice(t)
	petition := engine.Change{Collection: "petitions", Values: map[string]any{"NoiDung": "Đèn hỏng", "NgayTiepNhan": o.now.Load()}}
	_, err := o.Save(t.Context(), engine.Save{Officer: "thu", Class: crdt.ClassRecords, Changes: slices.Repeat([]engine.Change{petition}, 3)})
	o.must(err)
	for commune, want := range map[string]string{"03646": "1 5", "01290": "3 5"} {
		desk := o.desk(overview.Machine{Commune: commune, Connected: true, Unsent: new(2), Single: true})
		answers, err := desk.Answer(t.Context(), overview.Order{IDs: []string{"all.received"}})
		o.must(err)
		if got := fmt.Sprint(shown(answers[0].Card.Now.Low), shown(answers[0].Card.Now.High)); got != want {
			t.Errorf("with saves unsent in %s the bounds are %s", commune, got)
		}
	}
}

func TestALaptopIsInTouchThroughItsBox(t *testing.T) {
	just, earlier := new(int64(2*hourMS)), new(int64(hourMS))
	all := []overview.Machine{{Commune: "a", Connected: true}, {Commune: "a", HeardMS: just}, {Commune: "a", HeardMS: earlier}, {Commune: "b", HeardMS: just}}
	overview.ConnectRelayed(all, time.UnixMilli(*just))
	for i, want := range []bool{true, true, false, false} {
		if all[i].Connected != want {
			t.Errorf("machine %d: connected is %v", i, !want)
		}
	}
}
