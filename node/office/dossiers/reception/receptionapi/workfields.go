package receptionapi

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) workFieldRoutes() []route.Route {
	return route.Group(route.TagOfficers, route.Everywhere,
		route.New(route.Get("/office/fields", schema.Manage, "work-fields",
			"The fields of work: the items of the list LinhVuc, and the fields of all procedures."), h.workFields),
	)
}

type workField struct {
	Code string `json:"code" doc:"For an officer's fields."`
	Name string `json:"name" doc:"In Vietnamese."`
}

func (h Handlers) workFields(context.Context, route.Caller, *struct{}) (jsontype.List[workField], error) {
	byField, err := h.Desk().ProceduresByField()
	byName := map[string]workField{}
	for _, name := range slices.Sorted(maps.Keys(byField)) {
		byName[fold.Text(name)] = workField{name, name}
	}
	for _, item := range h.Pack().CodeLists[workspace.FieldsOfWork].Items {
		byName[fold.Text(item.Label.VI)] = workField{item.Code, item.Label.VI}
	}
	fields := slices.SortedFunc(maps.Values(byName), func(a, b workField) int {
		return cmp.Compare(fold.Text(a.Name), fold.Text(b.Name))
	})
	return fields, err
}
