package workflow

import (
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Items returns the items of all code lists that are filled by records, sorted by name.
// Namesakes are told apart by their codes, and what has ended by the day is marked, as is an officer who takes no work.
func Items(records rules.Records, p *schema.Pack, day string) (all []schema.ListItem, err error) {
	for id, list := range p.CodeLists {
		c, ok := p.Collection(list.Records)
		if !ok {
			continue
		}
		var items []schema.Item
		named := map[string]int{}
		err := records.EachRecord(c.ID, func(_ crdt.RecordID, _ int64, values map[string]any) error {
			if item := ItemOf(c, values); item.Code != "" {
				ends := fields.Text(list.Ends).Get(values)
				item.Ended = ends != "" && ends <= day
				roles := fields.List("VaiTro").Get(values)
				item.NoWork = c.ID == "officers" && !slices.Contains(p.Rights(roles), schema.Write)
				items = append(items, item)
				named[item.Label.VI]++
			}
			return nil
		})
		if err != nil {
			return nil, fmt.Errorf("read the list %s: %w", id, err)
		}
		title, _ := c.Field(c.TitleField)
		slices.SortFunc(items, func(a, b schema.Item) int {
			return slices.Compare(title.SortKey(a.Label.VI), title.SortKey(b.Label.VI))
		})
		for _, item := range items {
			if named[item.Label.VI] > 1 && item.Code != item.Label.VI {
				item.Label.VI += " (" + item.Code + ")"
				item.Label.EN = item.Label.VI
			}
			all = append(all, schema.ListItem{List: id, Item: item})
		}
	}
	return all, nil
}

// ItemsRevision returns a number that rises whenever Items may have changed.
func ItemsRevision(revision func(collection string) uint64, p *schema.Pack) (sum uint64) {
	for _, list := range p.CodeLists {
		if list.Records != "" {
			sum += revision(list.Records)
		}
	}
	return sum
}
