package imports

import (
	"cmp"

	"github.com/vungxa/vungxa/node/procedures"
	"github.com/vungxa/vungxa/node/schema"
)

// maxLookups bounds the different labels that one import looks up.
const maxLookups = 2000

// defaults are what a form would fill in for a new record: the code of a procedure that the
// list only names, or the name of one that it only has the code of.
func (v *converter) defaults(values map[string]any) (filled map[string]any) {
	for _, label := range v.Collection.Fields {
		code, ok := v.Collection.Field(label.LabelOf)
		if !ok || (values[code.Name] == nil) == (values[label.Name] == nil) {
			continue
		}
		given, _ := cmp.Or(values[code.Name], values[label.Name]).(string)
		item, known := v.items[given]
		if !known && len(v.items) < maxLookups {
			item = v.lookUp(code, given)
			v.items[given] = item
		}
		if name, fault := label.Parse(item.Label.VI); name != nil && fault == nil {
			return map[string]any{code.Name: item.Code, label.Name: name}
		}
	}
	return nil
}

// lookUp finds the one item with a code or a label: in the field's list, or among the procedures.
func (v *converter) lookUp(f *schema.Field, given string) (item schema.Item) {
	if code, ok := v.newCell(f).list.find(given); ok {
		item, _ = v.CodeLists[f.List].Item(code)
		return item
	}
	all, err := procedures.All()
	if clock := v.Collection.Clock; err != nil || clock == nil || clock.Procedure != f.Name {
		return item
	}
	if p, ok, _ := all.Get(given); ok { // an old dossier keeps its code, even if that has been replaced
		item.Code, item.Label.VI = p.Code, p.Name
		return item
	}
	for _, p := range all.Find(given, nil, maxLookups) {
		if schema.Fold(p.Name) == schema.Fold(given) || schema.Fold(p.Short) == schema.Fold(given) {
			if item.Code != "" {
				return schema.Item{}
			}
			item.Code, item.Label.VI = p.Code, p.Name
		}
	}
	return item
}
