package overviewapi

import (
	"context"

	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// KPIHandlers has what the route of a month's figures needs.
type KPIHandlers struct {
	*workspace.Workspace
	// Unfiltered has the figures, which count all records.
	Unfiltered interface {
		fields.Records
		KPIs(kpi.Month) (engine.KPIs, error)
	}
	// Coverage lists the machines whose saves the figures may include.
	Coverage func() (roster.Coverage, error)
}

type kpisInput struct {
	Month string `query:"month" maxLength:"16" doc:"As 2026-11; the current month if absent."`
}

// KpisAnswer has the figures of one month.
type KpisAnswer struct {
	State    string                `json:"state" enum:"ready,computing" doc:"computing: the records are being read, and no figure is known yet."`
	Position uint64                `json:"position" doc:"How many changes of the store are in the figures."`
	Unread   uint64                `json:"unread" doc:"Records that are damaged, and so in none of the figures."`
	AsOfMS   int64                 `json:"as_of_ms" doc:"The moment of the answer, in Unix milliseconds."`
	Month    string                `json:"month" doc:"The month that the figures are about, such as 2026-11."`
	Months   jsontype.List[string] `json:"months" doc:"Months that can be asked for, newest first."`
	Sets     jsontype.List[kpiSet] `json:"sets" doc:"The figures of each register."`
	Coverage roster.Coverage       `json:"coverage" doc:"Which machines' saves are in the figures."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`
}

type kpiSet struct {
	Collection string                `json:"collection" doc:"The id of its register."`
	Label      jsontype.Label        `json:"label" doc:"Its name for people."`
	Figures    jsontype.List[figure] `json:"figures" doc:"The register's figures."`
	DueSource  jsontype.Label        `json:"due_source" doc:"Where the due moment comes from."`
}

type figure struct {
	ID          string         `json:"id" doc:"received, resolved, open, overdue, on_time or undated. resolved includes dropped."`
	Label       jsontype.Label `json:"label" doc:"Its name for people."`
	Unit        string         `json:"unit" enum:"count,share" doc:"A count of records, or a share between 0 and 1."`
	Value       *float64       `json:"value" doc:"null: not known, which is not 0."`
	Numerator   *int64         `json:"numerator,omitempty" doc:"Of a share: how many records meet the condition."`
	Denominator *int64         `json:"denominator,omitempty" doc:"Of a share: how many records were considered."`
}

// figureLabels name the measures of package kpi on screen. kpi.Resolved counts all that has ended, with a result or
// without, so its label differs from that of the pack's figure resolved.
var figureLabels = map[kpi.Measure]jsontype.Label{
	kpi.Received: {VI: "Tiếp nhận trong tháng", EN: "Received in the month"},
	kpi.Resolved: {VI: "Kết thúc trong tháng", EN: "Ended in the month"},
	kpi.Open:     {VI: "Đang giải quyết", EN: "Open"},
	kpi.Overdue:  {VI: "Quá hạn (kể cả đã gia hạn)", EN: "Past the first deadline"},
	kpi.OnTime:   {VI: "Đúng hạn", EN: "On time"},
	kpi.Undated:  {VI: "Thiếu ngày tiếp nhận", EN: "Without a date of receipt"},
}

// Routes returns the route of a month's figures.
func (h KPIHandlers) Routes() []route.Route {
	return route.Group(route.TagFigures, route.Everywhere,
		route.New(route.Get("/kpis", schema.Figures, "kpis", "The figures of a month, and what they cover.").
			With(route.Policy{Tokens: true}).
			WithExample("/kpis?month=2026-11", ""), h.kpis),
	)
}

func (h KPIHandlers) kpis(ctx context.Context, _ route.Caller, in *kpisInput) (KpisAnswer, error) {
	var month kpi.Month
	if in.Month != "" {
		m, err := kpi.ParseMonth(in.Month)
		if err != nil {
			text := node.Text{VI: "viết tháng theo dạng 2026-11", EN: "write the month as 2026-11"}
			return KpisAnswer{}, route.Invalid(node.FieldError{Field: "month", Message: text})
		}
		month = m
	}
	now, err := h.Unfiltered.KPIs(0)
	if err != nil {
		return KpisAnswer{}, err
	}
	k := now
	if month != 0 {
		if k, err = h.Unfiltered.KPIs(month); err != nil {
			return KpisAnswer{}, err
		}
	}
	out := KpisAnswer{State: "computing", Position: k.Position, Unread: k.Unread, AsOfMS: k.AsOfMS, Month: k.Month.String()}
	if k.Ready {
		out.State = "ready"
	}
	for _, set := range k.Sets {
		if c, ok := h.Pack().Collection(set.Collection); ok && c.KPI != nil {
			out.Sets = append(out.Sets, setOf(c, set.Figures))
		}
	}
	if out.Months, err = h.months(ctx, now.Month); err != nil {
		return KpisAnswer{}, err
	}
	reach, err := portallists.ReadReach(h.Unfiltered, h.Pack(), h.Now())
	if err != nil {
		return KpisAnswer{}, err
	}
	days, err := tally.ParseRange(out.Month)
	if err != nil {
		return KpisAnswer{}, err
	}
	out.ShortSources = reach.Short(days.From.String(), days.To.String())
	out.Coverage, err = h.Coverage()
	if h.SeesOnlyFigures(ctx) {
		out.Coverage.Devices = nil
	}
	out.Coverage.Complete = out.Coverage.Complete && k.Unread == 0
	return out, err
}

func setOf(c *schema.Collection, f kpi.Figures) kpiSet {
	out := kpiSet{Collection: c.ID, Label: jsontype.Label(c.Label), DueSource: dueSource(c)}
	for _, d := range kpi.Definitions() {
		out.Figures = append(out.Figures, figureOf(d, f))
	}
	return out
}

func dueSource(c *schema.Collection) jsontype.Label {
	due, ok := c.Field(c.KPI.Due)
	if !ok {
		return jsontype.Label{
			VI: "không có trường nào ghi hạn; không tính quá hạn",
			EN: "no field holds a due date; nothing is overdue",
		}
	}
	if first, ok := c.Field(c.FirstDueField()); ok {
		return jsontype.Label{
			VI: "theo “" + due.Label.VI + "” đã lưu; nếu đã gia hạn thì theo “" + first.Label.VI + "”",
			EN: "by the stored “" + due.Label.EN + "”, or by “" + first.Label.EN + "” if it was extended",
		}
	}
	return jsontype.Label{
		VI: "theo “" + due.Label.VI + "” đã lưu; chưa có bộ tính hạn",
		EN: "by the stored “" + due.Label.EN + "”; there is no calculator of due dates yet",
	}
}

func figureOf(d kpi.Definition, f kpi.Figures) figure {
	out := figure{ID: d.ID, Label: figureLabels[d.Measure], Unit: "count"}
	if d.Kind == kpi.Ratio {
		out.Unit = "share"
	}
	v, known := f.Get(d.Measure)
	if !known {
		return out
	}
	if d.Kind == kpi.Count {
		n := float64(v.Num)
		out.Value = &n
		return out
	}
	out.Numerator, out.Denominator = &v.Num, &v.Den
	if share, ok := v.Share(); ok {
		out.Value = &share
	}
	return out
}

// maxMonths is how far back the months go at most: a mistyped year must not make
// a list of thousands.
const maxMonths = 20 * 12

// months lists the months from the current one back to that of the oldest record.
func (h KPIHandlers) months(ctx context.Context, current kpi.Month) ([]string, error) {
	oldest := current
	for _, c := range h.Pack().Collections {
		if c.KPI == nil {
			continue
		}
		first, err := h.firstMonth(ctx, c)
		if err != nil {
			return nil, err
		}
		if first != 0 {
			oldest = min(oldest, first)
		}
	}
	var out []string
	for m := current; m >= oldest && len(out) < maxMonths; m-- {
		out = append(out, m.String())
	}
	return out, nil
}

// firstMonth returns the month in which a collection's first record was received, or 0 if it has none or can't be
// sorted by that date.
func (h KPIHandlers) firstMonth(ctx context.Context, c *schema.Collection) (kpi.Month, error) {
	f, ok := c.Field(c.KPI.Received)
	if !ok || !f.Sortable {
		return 0, nil
	}
	page, err := h.BeyondToken.Search(ctx, engine.Query{Collection: c.ID, SortField: f.Name, Limit: 1})
	if err != nil || len(page.Items) == 0 {
		return 0, err
	}
	received, _, _ := c.Fact(page.Items[0].Values)
	if received == nil {
		return 0, nil
	}
	m, _ := kpi.Calendar{OffsetMinutes: h.Pack().OffsetMinutes}.Month(kpi.At(*received))
	return m, nil
}
