package portalapi

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) systemRoutes() []route.Route {
	return []route.Route{
		route.New(route.Get("/portal/systems", schema.Read, "list-portal-systems",
			"The official systems whose lists the office imports, and how far those reach."), h.listSystems),
		route.New(route.Put("/portal/systems/{id}", schema.Write, "change-portal-system",
			"Rename a system, end or resume it, correct its reach, or name its usual channel."), h.changeSystem),
	}
}

type portalSystem struct {
	ID         string `json:"id"`
	Name       string `json:"name"`
	From       string `json:"from,omitempty" doc:"The first day that its lists reach, if that was noted."`
	Until      string `json:"until" doc:"The last day that its lists reach. Empty: none of them was complete."`
	Ended      bool   `json:"ended" doc:"It is no longer used, so no report waits for it."`
	ExportFrom string `json:"export_from,omitempty" doc:"The day of receipt from which the next list has to begin."`

	Channel   string `json:"channel,omitempty" doc:"The code of its usual channel, for rows that name none."`
	NoChannel int    `json:"no_channel,omitempty" doc:"How many of its dossiers have no channel."`
	Following int    `json:"following,omitempty" doc:"How many of its dossiers another usual channel would change."`
	Closed    int    `json:"closed,omitempty" doc:"How many others stay as they are, because their year is closed."`
}

type portalSystems struct {
	Systems jsontype.List[portalSystem] `json:"systems"`
}

type systemInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Name  string `json:"name" maxLength:"60"`
		From  string `json:"from,omitempty" maxLength:"10" doc:"As 2026-01-01. Absent: it stays."`
		Until string `json:"until,omitempty" maxLength:"10" doc:"As 2026-12-31. Absent: it stays."`
		Ended bool   `json:"ended,omitempty"`

		Channel *string `json:"channel,omitempty" maxLength:"64" doc:"Its usual one. Empty: none. Absent: it stays."`
	}
}

// listReach says how far a list reaches.
type listReach struct {
	System   portalSystem `json:"system" doc:"The one that the list is taken to be from, as it was before."`
	Exported string       `json:"exported" doc:"The day of the export. Empty: nothing tells it."`

	FurtherSystem  bool `json:"further_system" doc:"The system is new, and the office has others."`
	SeveralSystems bool `json:"several_systems" doc:"The office has more than one."`

	NewFrom  string `json:"new_from" doc:"The first day of receipt of the rows to add, if any."`
	NewUntil string `json:"new_until" doc:"The last one."`

	Lacking jsontype.List[lackingDossier] `json:"lacking" doc:"The system's oldest open dossiers that the list lacks."`
	Lacks   int                           `json:"lacks" doc:"How many of all those keep the reach from advancing."`
	From    string                        `json:"from" doc:"The day from which a list would have those, and no gap."`
	Gone    jsontype.List[lackingDossier] `json:"gone" doc:"Open dossiers that the system is said to have no longer."`

	GapFrom  string `json:"gap_from,omitempty" doc:"The first day that the list skips, so that the reach stays."`
	GapUntil string `json:"gap_until,omitempty" doc:"The last one."`
}

type lackingDossier struct {
	Collection string `json:"collection"`
	ID         string `json:"id"`
	Code       string `json:"code"`
	Day        string `json:"day"`
	Who        string `json:"who"`
	About      string `json:"about"`
}

func (h Handlers) listSystems(ctx context.Context, caller route.Caller, _ *struct{}) (out portalSystems, _ error) {
	all, err := h.importer(ctx, caller).Systems(ctx)
	for _, s := range all {
		out.Systems = append(out.Systems, portalSystem(s))
	}
	return out, err
}

func (h Handlers) changeSystem(ctx context.Context, caller route.Caller, in *systemInput) (portalSystems, error) {
	h.Importing.Lock()
	defer h.Importing.Unlock()
	to := portal.System{ID: in.ID, Name: in.Body.Name, From: in.Body.From, Until: in.Body.Until, Ended: in.Body.Ended}
	if err := h.importer(ctx, caller).ChangeSystem(ctx, to); err != nil {
		return portalSystems{}, err
	}
	if in.Body.Channel != nil {
		if err := h.importer(ctx, caller).SetUsualChannel(ctx, in.ID, *in.Body.Channel); err != nil {
			return portalSystems{}, err
		}
	}
	return h.listSystems(ctx, caller, nil)
}

// reachOf names only the dossiers that the caller may see, and reads them so that the access log knows.
func (h Handlers) reachOf(ctx context.Context, plan *portal.Plan) (listReach, error) {
	out := listReach{
		System: portalSystem(plan.System), Exported: plan.Exported, NewFrom: plan.NewFrom, NewUntil: plan.NewUntil,
		FurtherSystem: plan.NewSystem && plan.OtherSystems > 0, SeveralSystems: plan.OtherSystems > 0,
		GapFrom: plan.Gap.From, GapUntil: plan.Gap.Until, From: plan.Gap.From,
	}
	c, _ := h.Pack().Collection(submit.Collection)
	for _, d := range plan.Lacking {
		named := &out.Gone
		if !d.Gone {
			named, out.Lacks, out.From = &out.Lacking, out.Lacks+1, min(cmp.Or(out.From, d.Day), d.Day)
		}
		if d.Hidden || len(*named) == mostLines {
			continue
		}
		v, err := h.Records.Get(ctx, c.ID, d.ID)
		if err != nil {
			return out, err
		}
		words := h.TaskWords(c, v)
		*named = append(*named, lackingDossier{c.ID, words.ID, d.Code, d.Day, words.Who, words.About})
	}
	return out, nil
}
