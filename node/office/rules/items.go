package rules

import (
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Items returns what the province and the office add to the open code lists on a day, in the
// order for [schema.Pack.WithItems]. An item of the province that has ended keeps naming its
// code in old records, unless something else names that code.
func Items(records Records, pack *schema.Pack, day string) ([]schema.ListItem, error) {
	words, err := Words(records, pack, packs.CodeItems)
	var ended, current []schema.ListItem
	for _, w := range words {
		item, ok := packs.ListItem(w.Values)
		list := pack.CodeLists[item.List]
		switch {
		case !ok || list == nil:
		case !w.Province || w.On(day):
			current = append(current, item)
		case w.From <= day && !list.Has(item.Item.Code):
			item.Item.Ended = true
			ended = append(ended, item)
		}
	}
	return append(ended, current...), err
}
