package postgres

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// This file turns a server's figures into rows. They come from the overview, as the API's do, so no formula is repeated.

// The tables of figures. No collection's name begins with _.
var (
	valuesTable = Table{"_figures", []Column{
		{"id", "text"}, {"level", "text"}, {"unit", "text"}, {"month", "date"}, {"figure", "text"}, {"state", "text"},
		{"value", "double precision"}, {"low", "double precision"}, {"high", "double precision"},
		{"lists_short", "boolean"},
	}}
	coverageTable = Table{"_coverage", []Column{
		{"id", "text"}, {"level", "text"}, {"unit", "text"}, {"name", "text"}, {"as_of", "timestamptz"},
		{"communes", "bigint"}, {"joined", "bigint"}, {"complete", "bigint"}, {"gap", "text"},
		{"silent_since", "timestamptz"}, {"unsent", "bigint"}, {"damaged", "bigint"}, {"differs", "boolean"},
	}}
	namesTable = Table{"_figure_names", []Column{
		{"id", "text"}, {"name_vi", "text"}, {"name_en", "text"}, {"measured_in", "text"}, {"better", "text"},
	}}
)

// hasFigures reports whether a table is computed as a whole, instead of following a collection's changes.
func (t Table) hasFigures() bool { return strings.HasPrefix(t.Name, "_") }

// months is how many months have figures: this one, and the two years before it.
const months = 25

// afterTotal is the position after the first page of figures. It sorts before every unit's code.
const afterTotal = "*"

// unit is a commune, a province or the country.
type unit struct {
	level, code, name string
	query             figures.Query
}

// figuresPage returns the figures of one unit. The first page has the server's total and the figures' names, and each
// further one the unit whose code follows since.
func (r Records) figuresPage(ctx context.Context, since string) (Page, error) {
	desk, err := r.Overview(ctx)
	if err != nil {
		return Page{}, err
	}
	var codes []string
	for _, code := range desk.Communes() {
		codes = append(codes, desk.Pack.Successors.Communes.Successor(code))
	}
	slices.Sort(codes)
	codes = slices.DeleteFunc(slices.Compact(codes), func(code string) bool { return code <= since })

	page := Page{Source: r.Source, Position: afterTotal}
	u, level := unit{level: "province", code: strings.TrimPrefix(r.Source, "p/")}, "commune"
	if desk.Figures.Summed() {
		u.level, u.code, level = "country", places.Country.Code, "province"
	}
	switch {
	case since == "":
		whole, _, _ := places.Members(u.code)
		u.name, u.query, page.Rows = whole.Name, desk.Within(figures.Query{}, nil), nameRows(desk.Pack)
	case len(codes) == 0: // Its last machine was removed since the previous page.
		return page, nil
	default:
		page.Position, codes = codes[0], codes[1:]
		query := desk.Within(figures.Query{}, desk.Pack.Successors.Communes.Members(page.Position))
		u = unit{level, page.Position, overview.SuccessorName(desk.Pack, page.Position), query}
	}
	values, err := valueRows(ctx, desk, u)
	page.Rows, page.More = append(append(page.Rows, values...), coverageRow(desk, u)), len(codes) > 0
	return page, err
}

func nameRows(pack *schema.Pack) (rows []Row) {
	for _, f := range pack.Figures {
		about := overview.AboutOf(f)
		rows = append(rows, Row{namesTable.Name, []*string{
			&about.ID, literal(schema.Text, about.Label.VI), literal(schema.Text, about.Label.EN), &about.Unit,
			unlessEmpty(about.Better),
		}})
	}
	return rows
}

func valueRows(ctx context.Context, desk *overview.Desk, u unit) (rows []Row, err error) {
	var ids []string
	for _, f := range desk.Pack.Figures {
		ids = append(ids, f.ID)
	}
	for n := 1 - months; n <= 0; n++ {
		month := desk.Clock.Today().Month().Shift(n)
		values, err := desk.Values(ctx, u.query, month, ids...)
		if err != nil {
			return nil, err
		}
		for i, v := range values {
			var short any // The centre doesn't know it.
			if !desk.Figures.Summed() {
				short = desk.ListsFallShort(desk.Pack.Figures[i], u.query, month)
			}
			rows = append(rows, valueRow(u, month, ids[i], overview.AmountOf(v), short))
		}
	}
	return rows, nil
}

func valueRow(u unit, month tally.Range, figure string, a overview.Amount, short any) Row {
	first := month.From.String()
	return Row{valuesTable.Name, []*string{
		new(u.code + " " + first + " " + figure), &u.level, &u.code, &first, &figure, &a.State,
		number(a.Value), number(a.Low), number(a.High), literal(schema.Bool, short),
	}}
}

// coverageRow says what a unit's figures lack today. That holds for all months, since a missing save may change any.
func coverageRow(desk *overview.Desk, u unit) Row {
	u.query.Range = desk.Clock.Today().Month()
	reach := desk.Reach(u.query)
	var communes, joined, complete, gap, differs any // A stopped province doesn't know them.
	asOfMS, silentMS := reach.AsOfMS, int64(0)
	if c := reach.Cover; c != nil {
		communes, differs, asOfMS, silentMS = c.Communes, c.Differs, c.AsOfMS, c.SinceMS
		if c.Outdated == 0 {
			joined, complete = c.Joined, c.Complete
		}
	} else if c := reach.Coverage; c != nil {
		communes, joined, complete = c.Communes, c.Communes, c.Communes-len(c.Gaps)
		if i := slices.IndexFunc(c.Gaps, func(g overview.Gap) bool { return g.LastMS != nil }); i >= 0 {
			silentMS = *c.Gaps[i].LastMS
		}
		if u.level == "commune" && len(c.Gaps) > 0 {
			gap = c.Gaps[0].Reason
		}
	}
	damaged := reach.Unread
	if reach.Cover != nil {
		damaged += reach.Cover.Unread
	}
	return Row{coverageTable.Name, []*string{
		&u.code, &u.level, &u.code, literal(schema.Text, u.name), moment(asOfMS), literal(schema.Integer, communes),
		literal(schema.Integer, joined), literal(schema.Integer, complete), literal(schema.Text, gap), moment(silentMS),
		literal(schema.Integer, reach.Unsent), literal(schema.Integer, damaged), literal(schema.Bool, differs),
	}}
}

func number(n *float64) *string {
	if n == nil {
		return nil
	}
	return new(strconv.FormatFloat(*n, 'g', -1, 64))
}

func moment(ms int64) *string {
	if ms == 0 {
		return nil
	}
	return literal(schema.Datetime, ms)
}

func unlessEmpty(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
