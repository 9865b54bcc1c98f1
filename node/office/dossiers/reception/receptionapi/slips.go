package receptionapi

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// SlipHandlers has what the routes of slips need.
type SlipHandlers struct {
	*workspace.Workspace
	// RegisterCode returns the changes, if any, that link a slip's look-up code to its dossier. CodeKeeper saves them.
	// It is nil on a server, which registers no codes.
	RegisterCode func(ctx context.Context, code string, dossier *engine.View) ([]engine.Change, error)
	CodeKeeper   string
}

// Routes returns the routes of slips.
func (h SlipHandlers) Routes() []route.Route {
	return route.Group(route.TagReception, route.Everywhere,
		route.New(route.Post("/collections/{c}/records/{id}/slips/{form}", schema.Write, "print",
			"A slip to print: as it was printed the last time, or the first one from the record as it stands.").
			With(route.Policy{Access: access.Download}), h.print),
	)
}

type printInput struct {
	C         string `path:"c" maxLength:"48"`
	ID        string `path:"id" maxLength:"64"`
	Form      string `path:"form" maxLength:"48"`
	Anew      bool   `query:"anew" doc:"Make one from the record as it stands, though the form was printed before."`
	PrintedMS int64  `query:"printed_ms" doc:"Which of those that were printed of the form, by its at_ms; absent: the last."`
}

type slipAnswer struct {
	workspace.PrintedSlip
	HTML     string `json:"html" doc:"A whole document of A5, or of what the office's form says. It asks nobody for anything."`
	Outdated bool   `json:"outdated" doc:"It was printed before, and the record says something else by now: ask with anew=true to print that."`
}

func (h SlipHandlers) print(ctx context.Context, caller route.Caller, in *printInput) (slipAnswer, error) {
	c, v, err := h.View(ctx, in.C, in.ID)
	if err != nil {
		return slipAnswer{}, err
	}
	officer := caller.Officer.Name
	order := reception.Order{Form: in.Form, Officer: officer, Anew: in.Anew, Of: route.Moment(in.PrintedMS)}
	slip, saved, err := h.Desk().Print(v, order)
	if err != nil {
		return slipAnswer{}, err
	}
	html, err := slips.Render(slip)
	if err != nil {
		return slipAnswer{}, err
	}
	out := slipAnswer{PrintedSlip: workspace.SlipOf(slip), HTML: string(html)}
	changes, err := h.registerCode(ctx, v, slip)
	if err != nil {
		return slipAnswer{}, err
	}
	save := engine.Save{Officer: officer, Class: crdt.ClassRecords, Changes: changes}
	if len(changes) > 0 {
		save.Keeper = h.CodeKeeper
	}
	if saved == nil {
		out.Outdated, err = h.Desk().Outdated(v, slip)
	} else {
		save.Changes = append(changes, engine.Change{Collection: c.ID, Record: &v.ID, Seen: v.Version, Values: saved})
	}
	if err == nil && len(save.Changes) > 0 {
		_, err = h.Records.Save(ctx, save)
	}
	return out, err
}

func (h SlipHandlers) registerCode(ctx context.Context, v *engine.View, slip slips.Slip) ([]engine.Change, error) {
	if slip.LookupCode == "" || h.RegisterCode == nil {
		return nil, nil
	}
	return h.RegisterCode(ctx, slip.LookupCode, v)
}
