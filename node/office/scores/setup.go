package scores

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// ScoreChoice is a question to the administrator: the product of a kind of work, or how an officer is scored.
type ScoreChoice struct {
	Key      string    `json:"key"`
	Label    node.Text `json:"label"`
	Chosen   string    `json:"chosen" doc:"Empty until it is confirmed."`
	Proposed string    `json:"proposed"`
}

// ScoreSetup is what an administrator decides once.
type ScoreSetup struct {
	Catalogue ScoreCatalogue `json:"catalogue" doc:"The newest."`
	Officers  []ScoreChoice  `json:"officers" nullable:"false" doc:"none, officer, head or head_outside."`
	Ties      []ScoreChoice  `json:"ties" nullable:"false" doc:"A product's code, or none."`
}

// ScoreChoices are answers, by the keys of a [ScoreSetup].
type ScoreChoices struct {
	Choices map[string]string `json:"choices"`
	From    string            `json:"from,omitempty" maxLength:"7" doc:"The month of officers' changes; absent: now."`
}

const monthLayout = "2006-01"

// usualNames has the words by which a catalogue usually names the work of a register.
var usualNames = map[string]string{
	"dossiers" + reception:  "Tiếp nhận hồ sơ trực tiếp",
	"copies":                "Chứng thực bản sao",
	"signatures":            "Chứng thực chữ ký",
	"transactions":          "Chứng thực giao dịch",
	"petitions":             "Xử lý phản ánh kiến nghị đơn thư",
	"letters":               "Xử lý đơn thư",
	"documents":             "Xử lý văn bản đến",
	"outgoing":              "Soạn thảo văn bản hành chính",
	"documents" + reception: "Quản lý văn bản đến",
	"outgoing" + issuing:    "Phát hành văn bản đi",
}

// Setup returns the administrator's questions, with a proposal for each that the program can make one for.
func (o *Office) Setup(context.Context, route.Caller, *struct{}) (ScoreSetup, error) {
	setup := ScoreSetup{Officers: []ScoreChoice{}, Ties: []ScoreChoice{}}
	s, err := o.staff(lastDay)
	if err != nil {
		return setup, err
	}
	if setup.Catalogue, err = catalogueOn(o.Unfiltered, lastDay); err != nil {
		return setup, err
	}
	for _, officer := range s.officers {
		if key := officerKey + officer.ID; officer.Left == "" || officer.Left > dayOf(o.nowMS(), s.pack.Zone()) {
			label := node.Text{VI: officer.Name, EN: officer.Name}
			setup.Officers = append(setup.Officers, ScoreChoice{key, label, s.choices[key], s.propose(officer)})
		}
	}
	words := make([][]string, len(setup.Catalogue.Products))
	for i, p := range setup.Catalogue.Products {
		words[i] = fold.Words(p.Name)
	}
	tie := func(key string, label node.Text, name string) {
		choice := ScoreChoice{Key: key, Label: label, Chosen: s.choices[key], Proposed: notScored}
		if _, listed := setup.Catalogue.product(choice.Chosen); !listed && choice.Chosen != notScored {
			choice.Chosen = "" // A new catalogue has dropped it.
		}
		if i := closest(words, fold.Words(name)); i >= 0 {
			choice.Proposed = setup.Catalogue.Products[i].Code
		}
		setup.Ties = append(setup.Ties, choice)
	}
	for _, c := range registersOf(s.pack) {
		tie(c.ID, c.Label, usualNames[c.ID])
		if kind, label, ok := clericalKind(c); ok {
			tie(kind, label, usualNames[kind])
		}
		if c.Clock == nil {
			continue
		}
		used, err := o.proceduresOf(c)
		if err != nil {
			return setup, err
		}
		for _, code := range slices.Sorted(maps.Keys(used)) {
			tie(c.ID+"/"+code, used[code], used[code].VI)
		}
	}
	return setup, nil
}

func (s staff) propose(officer Officer) string {
	switch {
	case s.leads(officer.ID) || !slices.Contains(s.pack.Rights(officer.Roles), schema.Write):
		return notScored // Leaders are mostly elected.
	case departments.Head.Get(s.departmentOf(officer.ID)) == officer.ID:
		return asHead
	}
	return asOfficer
}

// proceduresOf returns the names of the procedures that a register has records of, by their codes.
func (o *Office) proceduresOf(c *schema.Collection) (map[string]node.Text, error) {
	used := map[string]node.Text{}
	samples := []subset.Subset{subset.OnePerValue{Field: c.Clock.Procedure}}
	err := o.Unfiltered.EachCandidate(c, samples, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		if code, _ := values[c.Clock.Procedure].(string); code != "" {
			name, _ := values[c.Slips["procedure"]].(string)
			name = max(name, used[code].VI)
			used[code] = node.Text{VI: name, EN: name}
		}
		return nil
	})
	f, _ := c.Field(c.Clock.Procedure)
	if list := o.Pack().CodeLists[f.List]; list != nil {
		for _, item := range list.Items {
			if _, ok := used[item.Code]; ok {
				used[item.Code] = item.Label
			}
		}
	}
	for code, name := range used {
		used[code] = node.Text{VI: cmp.Or(name.VI, code), EN: cmp.Or(name.EN, code)}
	}
	return used, err
}

// closest returns the index of the shortest name that has all the wanted words, or -1. A wrong proposal is worse than
// none, so a partial match doesn't count.
func closest(names [][]string, wanted []string) int {
	best := -1
	for i, name := range names {
		lacks := slices.ContainsFunc(wanted, func(word string) bool { return !slices.Contains(name, word) })
		if len(wanted) > 0 && !lacks && (best < 0 || len(name) < len(names[best])) {
			best = i
		}
	}
	return best
}

// Choose stores an administrator's answers. It stores none if one of them is wrong.
func (o *Office) Choose(ctx context.Context, caller route.Caller, in ScoreChoices) (ScoreSetup, error) {
	setup, err := o.Setup(ctx, caller, nil)
	if err != nil {
		return setup, err
	}
	changes, err := o.listProducts(setup.Catalogue)
	if err != nil {
		return setup, err
	}
	thisMonth := o.today()[:len(monthLayout)]
	month := cmp.Or(in.From, thisMonth)
	if _, notAMonth := time.Parse(monthLayout, month); notAMonth != nil || month > thisMonth {
		return setup, invalid("Hãy chọn tháng này hoặc một tháng trước đó.", "choose this month or an earlier one")
	}
	c := storedChoices
	stored, err := c.List(o.Unfiltered)
	if err != nil {
		return setup, err
	}
	questions := slices.Concat(setup.Officers, setup.Ties)
	for _, key := range slices.Sorted(maps.Keys(in.Choices)) {
		choice, from := in.Choices[key], setup.Catalogue.From
		_, valid := setup.Catalogue.product(choice)
		if strings.HasPrefix(key, officerKey) {
			from, valid = "", slices.Contains([]string{asOfficer, asHead, asOutsideHead}, choice)
		}
		asked := slices.IndexFunc(questions, func(q ScoreChoice) bool { return q.Key == key })
		if asked < 0 || !valid && choice != notScored {
			return setup, invalid("Có lựa chọn không còn trong danh sách. Hãy mở lại trang.",
				"one of the choices isn't on offer; open the page again")
		}
		if before := questions[asked].Chosen; strings.HasPrefix(key, officerKey) && before != "" {
			if choice == before {
				continue
			}
			from = month + "-01" // Her earlier months stay as they were, and it replaces the choices for later ones.
			for _, later := range stored {
				if c.About.Get(later.Values) == key && c.From.Get(later.Values) > from {
					changes = append(changes, c.Update(later.ID, c.Choice.Set(choice)))
				}
			}
		}
		changes = append(changes, c.Put(key+"@"+from, c.About.Set(key), c.Choice.Set(choice), c.From.Set(from)))
	}
	if err := storedChoices.Save(ctx, o.Unfiltered, caller.Officer.Name, changes...); err != nil {
		return setup, err
	}
	return o.Setup(ctx, caller, nil)
}

// Import stores the office's own catalogue. Repeating it finishes an interrupted attempt.
func (o *Office) Import(ctx context.Context, caller route.Caller, file ScoreCatalogueFile) (ScoreSetup, error) {
	_, change, err := ownCatalogues.read(o.Pack(), file)
	if err == nil {
		err = ownCatalogues.Save(ctx, o.Unfiltered, caller.Officer.Name, change)
	}
	if err != nil {
		return ScoreSetup{}, err
	}
	return o.Choose(ctx, caller, ScoreChoices{})
}

// listProducts returns the changes after which tasks are offered a catalogue's products, and no others.
func (o *Office) listProducts(catalogue ScoreCatalogue) (changes []engine.Change, err error) {
	c := storedProducts
	listed, err := c.List(o.Unfiltered)
	for _, record := range listed {
		if _, stays := catalogue.product(c.Code.Get(record.Values)); !stays && !c.Ends.Has(record.Values) {
			changes = append(changes, c.Update(record.ID, c.Ends.Set(catalogue.From)))
		}
	}
	for _, p := range catalogue.Products {
		changes = append(changes, c.Put(p.Code, c.Code.Set(p.Code), c.Title.Set(p.Code+" "+p.Name), c.Ends.Set("")))
	}
	return changes, err
}
