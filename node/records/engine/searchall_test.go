package engine

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Whatever is asked for, the pages of a list are the records that a look at each of them
// finds, in order, and their number is told.
func TestSearchIsAFilterOfAllRecords(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, hub := testEngine(t, "box", identity.RoleBox, others), testEngine(t, "hub", identity.RoleHub, others)
	for i := range 200 {
		if i == 180 {
			hub.pull(box)
			if err := box.StoreReceipt(hub.receipt()); err != nil {
				t.Fatal(err)
			}
		}
		id := box.create(rapid.Custom(someCase).Example(i))
		if i%20 == 0 { // two people who don't know of each other
			seen := box.get(id).Version
			box.edit(id, seen, map[string]any{"subject": "khai"})
			box.editAs("b", id, seen, map[string]any{"subject": "sinh"})
		}
	}
	c, _ := box.cfg.Pack.Collection("cases")
	all := everyView(t, box)
	rapid.Check(t, func(t *rapid.T) {
		q := someQuery(t)
		want := slices.DeleteFunc(slices.Clone(all), func(v *View) bool { return !fits(c, box, v, q) })
		slices.SortFunc(want, inOrder(c, q))
		if got, total := pages(t, box, q); !slices.Equal(got, namesOf(want)) || total != len(want) {
			t.Fatalf("%+v finds %v, %d in all; want %v", q, got, total, namesOf(want))
		}
	})
}

func someCase(t *rapid.T) map[string]any {
	values := map[string]any{"subject": strings.Join(rapid.SliceOfN(someWord(), 1, 3).Draw(t, "subject"), " ")}
	for _, name := range []string{"received", "due", "resolved"} {
		if rapid.Bool().Draw(t, name+" is there") {
			values[name] = someDay().Draw(t, name)
		}
	}
	if rapid.Bool().Draw(t, "state is there") {
		values["state"] = rapid.SampledFrom([]string{"open", "done"}).Draw(t, "state")
	}
	return values
}

func someWord() *rapid.Generator[string] {
	return rapid.SampledFrom([]string{"khai", "khai sinh", "Khải", "sinh", "tử", "k", "0902 222 222", "0902222222"})
}

func someDay() *rapid.Generator[int64] {
	return rapid.Custom(func(t *rapid.T) int64 {
		return testNow.AddDate(0, 0, rapid.IntRange(-4, 4).Draw(t, "days")).UnixMilli()
	})
}

func someQuery(t *rapid.T) Query {
	sometimes := func(name string) bool { return rapid.IntRange(0, 3).Draw(t, name) == 0 }
	q := Query{
		SortField: rapid.SampledFrom([]string{"received", "due", "subject"}).Draw(t, "sort"), Desc: rapid.Bool().Draw(t, "desc"),
		Limit:   rapid.SampledFrom([]int{2, 7, MaxPage}).Draw(t, "limit"),
		Flagged: sometimes("flagged"), Conflicted: sometimes("conflicted"), Open: sometimes("open"), Overdue: sometimes("overdue"),
	}
	if sometimes("text") {
		q.Text = strings.Join(rapid.SliceOfN(someWord(), 1, 2).Draw(t, "words"), " ")
	}
	for _, name := range []string{"received", "due"} {
		for _, op := range []Op{From, To} {
			if sometimes(name + string(op)) {
				q.Filters = append(q.Filters, Filter{Field: name, Op: op, Value: someDay().Draw(t, "bound")})
			}
		}
	}
	if sometimes("state") {
		q.Filters = append(q.Filters, rapid.SampledFrom([]Filter{{Field: "state", Op: Equal, Value: "open"}, {Field: "state", Op: Missing, Value: nil}}).Draw(t, "state is"))
	}
	if sometimes("tick") {
		q.Tick = new(rapid.SampledFrom([]Tick{Here, Office, Province}).Draw(t, "is"))
	}
	return q
}

// fits says of one record what Query promises.
func fits(c *schema.Collection, p *peer, v *View, q Query) bool {
	for _, f := range q.Filters {
		field, _ := c.Field(f.Field)
		there, order := v.Values[f.Field] != nil, slices.Compare(field.SortKey(v.Values[f.Field]), field.SortKey(f.Value))
		if ok := map[Op]bool{Missing: !there, Equal: there && order == 0, From: there && order >= 0, To: there && order <= 0}; !ok[f.Op] {
			return false
		}
	}
	_, resolved, due := c.Fact(v.Values)
	open := resolved == nil
	return hasText(c.Tokens(v.Values), q.Text) && (!q.Flagged || len(v.Flags) > 0) && (!q.Conflicted || len(v.Conflicts) > 0) &&
		(!q.Open || open) && (!q.Overdue || open && due != nil && *due < p.nowMS()) && (q.Tick == nil || min(v.Tick, Province) == *q.Tick)
}

func hasText(tokens []string, text string) bool {
	words, all := fold.Words(text), true
	for i, w := range words {
		all = all && slices.ContainsFunc(tokens, func(token string) bool {
			return token == w || i == len(words)-1 && strings.HasPrefix(token, w)
		})
	}
	number := schema.Number(text)
	return all || number != "" && slices.ContainsFunc(tokens, func(token string) bool { return strings.HasPrefix(token, number) })
}

func inOrder(c *schema.Collection, q Query) func(a, b *View) int {
	f, _ := c.Field(q.SortField)
	return func(a, b *View) int {
		x, y := f.SortKey(a.Values[f.Name]), f.SortKey(b.Values[f.Name])
		if order := cmp.Or(slices.Compare(x, y), slices.Compare(a.ID[:], b.ID[:])); !q.Desc || x[0] != y[0] {
			return order // records without a value come last in both directions
		} else {
			return -order
		}
	}
}

func namesOf(views []*View) (names []string) {
	for _, v := range views {
		names = append(names, v.ID.String())
	}
	return names
}

func pages(t *rapid.T, p *peer, q Query) (found []string, total int) {
	for q.Collection = "cases"; ; {
		page, err := p.Search(context.Background(), q)
		if err != nil {
			t.Fatal(err)
		}
		found, total = append(found, namesOf(page.Items)...), page.Total
		if q.Cursor = page.Next; q.Cursor == "" {
			return found, total
		}
	}
}

func everyView(t *testing.T, p *peer) (all []*View) {
	err := p.Store.View(func(tx *store.Tx) error {
		return tx.Records("cases", func(r *crdt.Record) error {
			v, err := p.Get(context.Background(), "cases", r.Ref.ID())
			if node.CodeOf(err) == node.NotFound {
				return nil
			}
			all = append(all, v)
			return err
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}
