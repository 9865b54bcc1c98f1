package receptionapi

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) previewRoutes() []route.Route {
	return route.Group(route.TagRecords, route.Everywhere,
		route.New(route.Post("/collections/{c}/preview", schema.Read, "preview",
			"The warnings and the fee of a record with these values. Nothing is saved.").
			With(route.Policy{Impersonal: true}), h.preview),
	)
}

type preview struct {
	Warnings jsontype.List[workspace.Flag] `json:"warnings" doc:"About what the citizen said. None of them refuses a save."`
	Fee      *int64                        `json:"fee" doc:"In đồng; null if it isn't known, and an officer has to look it up."`
	FeeBasis string                        `json:"fee_basis" doc:"The rule that gives the fee, in Vietnamese."`
}

func (h Handlers) preview(_ context.Context, _ route.Caller, in *workspace.CreateInput) (preview, error) {
	c, err := route.Collection(h.Pack(), in.C)
	if err != nil {
		return preview{}, err
	}
	values, err := route.ParseValues(c, in.Body.Values)
	if err != nil {
		return preview{}, route.At("values.", err)
	}
	fee, err := h.Desk().Fee(c, values)
	out := preview{Fee: fee.Amount, FeeBasis: fee.Basis}
	asked, _ := h.Pack().Successors.AsAsked(c, values)
	for _, f := range c.Flags(asked) {
		if f.Advisory {
			out.Warnings = append(out.Warnings, workspace.FlagOf(f))
		}
	}
	return out, err
}
