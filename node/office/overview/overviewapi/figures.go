package overviewapi

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Routes returns the routes of figures and of a leader's lists.
func (h Handlers) Routes() []route.Route {
	return route.Group(route.TagFigures, route.Everywhere,
		route.New(route.Get("/overview/sets/{id}", schema.Figures, "figure-set",
			"A set of figures, each with the period before, its target and its trend.").
			With(route.Policy{Tokens: true}).
			WithExample("/overview/sets/operations?period=2026-Q4", ""), h.figureSet),
		route.New(route.Get("/overview/communes", schema.Figures, "figures-by-commune",
			"Communes side by side, each with what is missing of it.").
			With(route.Policy{Tokens: true}).
			WithExample("/overview/communes?figures=dossiers.received,dossiers.on_time", ""), h.figuresByCommune),
		route.New(route.Get("/overview/findings", schema.Figures, "figure-findings",
			"At most three figures that have changed by much more than usual."), h.figureFindings),
		route.New(route.Get("/overview/tiles", schema.Figures, "unit-tiles",
			"Where each commune of the province, or each province, stands in a diagram of tiles."), h.unitTiles),
		route.New(route.Get("/figures/{id}", schema.Figures, "explain-figure",
			"A figure with its definition and parts, split by one dimension if asked.").
			With(route.Policy{Tokens: true}).
			WithExample("/figures/dossiers.on_time?period=2026-11&by=hamlet", ""), h.explainFigure),
		route.New(route.Get("/figures/{id}/rows", schema.Read, "figure-rows",
			"The records behind a figure that the officer may see, the oldest first."), h.figureRows),
		route.New(route.Get("/overview/overdue", schema.Read, "longest-overdue",
			"What is overdue the longest over all registers, and who holds it."), h.longestOverdue),
		route.New(route.Get("/overview/urgent", schema.Read, "urgent",
			"What is open and marked as urgent, the earliest due first."), h.urgent),
		route.New(route.Get("/overview/approvals", schema.Read, "approvals",
			"What waits for approval, over all registers."), h.approvals),
	)
}

// Overview returns the service that computes figures.
func (h Handlers) Overview() (desk *overview.Desk, err error) {
	var machines []overview.Machine
	if h.Writers != nil {
		if machines, err = h.Writers(); err != nil {
			return nil, err
		}
	}
	if desk, err = overview.Open(h.Unfiltered, h.Pack(), machines); err != nil {
		return nil, err
	}
	desk.Undecided = h.Undecided
	if h.Offices != nil && !desk.Figures.Summed() {
		desk.Contacts, err = h.contacts()
	}
	return desk, err
}

// contacts returns each commune's contact state by code, as the page of offices shows it, so that the overview agrees.
func (h Handlers) contacts() (map[string]overview.Contact, error) {
	all, err := h.Offices.Offices()
	contacts, unheard := map[string]overview.Contact{}, officestatus.Unheard(all)
	for _, o := range all.Offices {
		contacts[o.Code] = overview.Contact{
			State: fleet.State(o.State), LastMS: o.LastMS, Unheard: slices.Contains(unheard, o.Code),
			MachineMissing: slices.ContainsFunc(o.Needs, officestatus.LacksMachine),
		}
	}
	return contacts, err
}

// question turns a request for a figure into a query, and returns the service that answers it. It refuses a split by
// officer to a caller who may see only figures, which name nobody.
func (h Handlers) question(ctx context.Context, ask overview.Question) (desk *overview.Desk, q figures.Query, err error) {
	if ask.By == "officer" && (h.IsProgram(ctx) || !slices.Contains(h.Rights(ctx), schema.Read)) {
		return nil, q, route.ErrNoRight
	}
	if desk, err = h.Overview(); err == nil {
		if h.SeesOnlyFigures(ctx) {
			desk.HideMachineNames()
		}
		q, err = desk.Query(ask)
	}
	return desk, q, err
}

type figureInput struct {
	ID string `path:"id" maxLength:"64" doc:"The id of the set or the figure."`
	overview.Question
}

func (h Handlers) figureSet(ctx context.Context, _ route.Caller, in *figureInput) (overview.Board, error) {
	desk, q, err := h.question(ctx, in.Question)
	if err != nil {
		return overview.Board{}, err
	}
	return desk.Board(ctx, q, in.ID)
}

func (h Handlers) explainFigure(ctx context.Context, _ route.Caller, in *figureInput) (overview.Explanation, error) {
	desk, q, err := h.question(ctx, in.Question)
	if err != nil {
		return overview.Explanation{}, err
	}
	return desk.Explain(ctx, q, in.ID)
}

func (h Handlers) figureFindings(ctx context.Context, _ route.Caller, _ *struct{}) (overview.Findings, error) {
	desk, err := h.Overview()
	if err != nil {
		return overview.Findings{}, err
	}
	return desk.Findings(ctx)
}

type byCommuneInput struct {
	Figures []string `query:"figures" required:"true" minItems:"1" maxItems:"20" doc:"The figures' ids, separated by commas."`
	Period  string   `query:"period" maxLength:"24" doc:"As for one figure. The default is this month."`
	By      string   `query:"by" enum:"hamlet,department,kind,officer,sector" doc:"The dimension of key."`
	Key     string   `query:"key" maxLength:"300" doc:"Only records with this value of the dimension."`
}

func (h Handlers) figuresByCommune(
	ctx context.Context, _ route.Caller, in *byCommuneInput,
) (jsontype.List[overview.Office], error) {
	desk, q, err := h.question(ctx, overview.Question{Period: in.Period, By: in.By, Key: in.Key})
	if err != nil {
		return nil, err
	}
	return desk.OfficesWithin(ctx, q, in.Figures)
}

type figureRowsInput struct {
	ID string `path:"id" maxLength:"64"`
	overview.Question
	Skip  int `query:"skip" minimum:"0"`
	Limit int `query:"limit" minimum:"1" maximum:"5000" doc:"50 if absent."`
}

func (h Handlers) figureRows(ctx context.Context, _ route.Caller, in *figureRowsInput) (leaderRows, error) {
	desk, q, err := h.question(ctx, in.Question)
	if err != nil {
		return leaderRows{}, err
	}
	var out leaderRows
	var hits []figures.Hit
	viewer, rights, skip := h.Viewer(ctx), h.Rights(ctx), in.Skip
	err = desk.Figures.Hits(ctx, q, in.ID, func(hit figures.Hit) bool {
		switch {
		case !h.Permits(rights, schema.Read, hit.Collection) || !viewer.Sees(hit.Collection, hit.Values):
		case hit.Collection.IsSecret(hit.Values) && h.Records.Hides(ctx, hit.Collection.ID, hit.ID):
			// A hit has no decrypted values, so only the record says whom it is about.
		case skip > 0:
			skip--
		case len(hits) == cmp.Or(in.Limit, 50):
			out.More = true
		default:
			hits = append(hits, hit)
		}
		return !out.More
	})
	if err != nil {
		return leaderRows{}, err
	}
	access.NotePage(ctx, in.Skip-skip+len(hits), !out.More)
	for _, hit := range hits {
		row, err := h.rowBehind(ctx, hit)
		if err == nil {
			out.Rows = append(out.Rows, row)
		} else if node.CodeOf(err) != node.NotFound { // it was deleted meanwhile
			return leaderRows{}, err
		}
	}
	return out, nil
}

// rowBehind returns the list row for a record that a figure counts: why it counts, and the fields that can correct it.
func (h Handlers) rowBehind(ctx context.Context, hit figures.Hit) (leaderRow, error) {
	c := hit.Collection
	v, err := h.Records.Get(ctx, c.ID, hit.ID)
	if err != nil {
		return leaderRow{}, err
	}
	row := h.leaderRow(ctx, c, v)
	row.Why, row.DateMS = jsontype.List[jsontype.Label]{jsontype.Label(hit.In.Name)}, hit.DateMS
	if slices.Contains(hit.In.Mend, "flagged") {
		row.Why = nil
		for _, flag := range v.Flags {
			row.Why = append(row.Why, jsontype.Label(flag.Message))
		}
	}
	mendable := overview.Mend(hit)
	if slices.Contains(hit.In.Mend, "unanswered") {
		what := nameEmpty(c, v, mendable)
		if open := facts.LeftUnanswered(c, v.Values); len(open) > 0 { // The record's own page asks for these.
			what, row.Task.Outstanding, mendable = facts.NameQuestions(c, open), nil, nil
		}
		if what.VI != "" {
			row.Why = jsontype.List[jsontype.Label]{jsontype.Label(node.Textf("thiếu %s", "lacks %s", what))}
		}
	}
	if facts.Stored(c, v.Values).Reopened != nil { // Its status may then be that of a later month.
		row.Why = append(row.Why, jsontype.Label{VI: "đã từng mở lại", EN: "has been reopened"})
	}
	if extended := h.firstDeadline(c, v); extended != nil {
		row.Why = append(row.Why, extended...)
		h.markLateness(&row.Task, c, v)
	}
	if len(mendable) > 0 && h.MayStep(ctx) {
		mend := workspace.PossibleMove{Label: jsontype.Label{VI: "Sửa", EN: "Mend"}, Offers: mendable, Values: map[string]any{}}
		for _, name := range mendable {
			f, _ := c.Field(name)
			mend.Values[name] = f.Present(v.Values[name])
		}
		row.Steps = jsontype.List[workspace.PossibleMove]{mend}
	}
	return row, nil
}

// nameEmpty returns the labels, in lower case, of those among some fields that a record has left empty.
func nameEmpty(c *schema.Collection, v *engine.View, names []string) node.Text {
	var empty []*schema.Field
	for _, name := range names {
		if f, ok := c.Field(name); ok && v.Values[name] == nil {
			empty = append(empty, f)
		}
	}
	labels := schema.Labels(empty)
	return node.Text{VI: strings.ToLower(labels.VI), EN: strings.ToLower(labels.EN)}
}
