package suggest

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/petition"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The register of petitions, and those of its fields that the pack names nowhere else.
const (
	Petitions = "petitions"
	Urgent    = "Khan"
	place     = "DiaDiem"

	// Where officers chose otherwise, these keep what the shipped model had said.
	saidTopic, saidUnit, saidUrgent = "GoiYLinhVuc", "GoiYBoPhan", "GoiYKhan"
)

const (
	newest = 200 // petitions are searched for earlier reports
	// A resolved petition is the same matter as a new one for so long after it came.
	sameMatterFor = 14 * 24 * time.Hour
)

// unitWords are the words by which an office's departments are recognised.
var unitWords = map[string][]string{
	"Kinh tế": {"kinh te"}, "Văn hóa - Xã hội": {"van hoa"}, "Văn phòng": {"van phong"},
	"Trung tâm hành chính công": {"hanh chinh cong", "mot cua"}, "Công an xã": {"cong an"},
}

// namesIn returns the pack's codes for the model's topics, and the office's for its units.
func namesIn(p *schema.Pack, c *schema.Collection) map[string]string {
	names := map[string]string{}
	for _, topic := range petition.Topics {
		names[topic] = petition.Code(topic)
	}
	departments := itemsOf(p, c, c.Working().Department)
	for unit, words := range unitWords {
		i := slices.IndexFunc(departments, func(item schema.Item) bool {
			return slices.ContainsFunc(words, func(w string) bool { return mentions(item.Label.VI, w) })
		})
		if i >= 0 {
			names[unit] = departments[i].Code
		}
	}
	return names
}

func itemsOf(p *schema.Pack, c *schema.Collection, field string) []schema.Item {
	if f, has := c.Field(field); has && p.CodeLists[f.List] != nil {
		return p.CodeLists[f.List].Items
	}
	return nil
}

func mentions(text, phrase string) bool {
	spaced := func(s string) string { return " " + strings.Join(fold.Words(s), " ") + " " }
	return strings.Contains(spaced(text), spaced(phrase))
}

// caseOf reads a petition. Its hamlet may be named only in its place or its text.
func caseOf(p *schema.Pack, c *schema.Collection, values map[string]any) petition.Case {
	w := c.Working()
	one := petition.Case{Text: fields.Text(c.TitleField).Get(values), Hamlet: fields.Text(w.Hamlet).Get(values),
		Topic: fields.Text(w.Kind).Get(values)}
	if one.Hamlet == "" {
		where := fields.Text(place).Get(values) + " " + one.Text
		hamlets := itemsOf(p, c, w.Hamlet)
		if i := slices.IndexFunc(hamlets, func(item schema.Item) bool { return mentions(where, item.Label.VI) }); i >= 0 {
			one.Hamlet = hamlets[i].Code
		}
	}
	one.Hamlet = p.Successors.Hamlets.Successor(one.Hamlet)
	return one
}

// Sorting is a petition's suggested classification, in the office's codes, with earlier reports of the same matter.
type Sorting struct {
	petition.Sorted
	Earlier []*engine.View // the newest first
	People  int            // who sent those; each anonymous one counts
}

// Elsewhere reports whether the commune seems not to be competent.
func (s Sorting) Elsewhere() bool { return s.Unit.Value == petition.Elsewhere }

// Sort classifies the petition with these values; self is its ID, once it has one. It refers to only
// the petitions visible through records, so a secret petition leaks nothing.
func Sort(ctx context.Context, records Records, p *schema.Pack, c *schema.Collection, self crdt.RecordID, values map[string]any, now time.Time) (Sorting, error) {
	model, err := petition.Shipped()
	if err != nil {
		return Sorting{}, err
	}
	views, err := newestOthers(ctx, records, c, self)
	if err != nil {
		return Sorting{}, err
	}
	office := petition.Office{Names: namesIn(p, c)}
	for _, v := range views {
		office.Cases = append(office.Cases, caseOf(p, c, v.Values))
	}
	sorted, same := model.SuggestIn(office, caseOf(p, c, values))
	out, senders := Sorting{Sorted: sorted}, map[string]bool{}
	for _, i := range same {
		v := views[i]
		if received, _, _ := c.Fact(v.Values); !c.Done(v.Values) || received != nil && now.Sub(time.UnixMilli(*received)) < sameMatterFor {
			out.Earlier = append(out.Earlier, v)
			senders[cmp.Or(names.Key(fields.Text(c.Person.Name).Get(v.Values)), v.ID.String())] = true
		}
	}
	out.People = len(senders)
	return out, nil
}

// newestOthers returns the newest petitions apart from self, the most recently saved first.
func newestOthers(
	ctx context.Context, records Records, c *schema.Collection, self crdt.RecordID,
) ([]*engine.View, error) {
	byID := map[crdt.RecordID]*engine.View{}
	err := each(ctx, records, engine.Query{Collection: c.ID}, newest, func(v *engine.View) { byID[v.ID] = v })
	delete(byID, self)
	return slices.SortedFunc(maps.Values(byID), func(a, b *engine.View) int {
		return cmp.Or(cmp.Compare(b.UpdatedMS, a.UpdatedMS), slices.Compare(a.ID[:], b.ID[:]))
	}), err
}

// Corrections returns what to save with an officer's change of a petition: the shipped model's
// answers, where hers differ. Figures count them.
func Corrections(records ml.Records, p *schema.Pack, c *schema.Collection, before, said map[string]any) (map[string]any, error) {
	w := c.Working()
	chose := func(field string) bool { return said[field] != nil && said[field] != before[field] }
	if c.ID != Petitions || !chose(w.Kind) && !chose(w.Department) && !chose(Urgent) {
		return nil, nil
	}
	model, err := petition.Shipped()
	if err != nil {
		return nil, nil // a damaged model must not keep anybody from saving; suggestions report it
	}
	if on, err := ml.Petition.On(records); !on || err != nil {
		return nil, err
	}
	title := fields.Text(c.TitleField)
	office, s := petition.Office{Names: namesIn(p, c)}, model.Suggest(cmp.Or(title.Get(said), title.Get(before)))
	noted := map[string]any{}
	note := func(field string, answer, hers any) {
		if answer != hers && before[field] == nil {
			noted[field] = answer
		} else if answer == hers && before[field] != nil {
			noted[field] = nil
		}
	}
	if chose(w.Kind) {
		note(saidTopic, office.Named(s.Topic.Value), said[w.Kind])
	}
	if chose(w.Department) {
		note(saidUnit, office.Named(s.Unit.Value), said[w.Department])
	}
	if chose(Urgent) {
		note(saidUrgent, s.Urgent.Value, said[Urgent])
	}
	return noted, nil
}
