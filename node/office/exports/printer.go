package exports

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// mostRows is as many as an old PC's browser lays out in reasonable time.
const mostRows = 3000

// Printer gives the page a register's rows and cells, to show or to print.
type Printer struct {
	Pack func() *schema.Pack
	Cash *cash.Service
	// CommuneOf names a record's commune on a server, and is nil in an office.
	CommuneOf func(*engine.View) string
	// Roll is nil on a server.
	Roll func() (*households.Roll, error)
}

// PrintRequest chooses the rows of a register.
type PrintRequest struct {
	Search     route.SearchBody `json:"search,omitempty"`
	Whole      bool             `json:"whole,omitempty" doc:"All pages of the search, up to 3,000 rows."`
	Skipped    int              `json:"skipped,omitempty" minimum:"0" doc:"The rows on earlier pages."`
	English    bool             `json:"english,omitempty"`
	Restricted bool             `json:"restricted,omitempty" doc:"Show the content of restricted records."`

	From string `json:"from,omitempty" doc:"Instead of a search: the first day of a book of certification."`
	To   string `json:"to,omitempty" doc:"The last of at most 31 days."`
}

// Printout is a register as it is printed.
type Printout struct {
	Title   string                        `json:"title"`
	Columns jsontype.List[PrintoutColumn] `json:"columns"`
	Rows    jsontype.List[PrintoutRow]    `json:"rows"`
	Drafts  int                           `json:"drafts,omitempty" doc:"Records of one page that have no row yet."`
	Totals  jsontype.List[PrintoutTotal]  `json:"totals" doc:"Of each volume, if days were asked for."`
	AsOfMS  int64                         `json:"as_of_ms"`
}

// PrintoutColumn is a column of a [Printout].
type PrintoutColumn struct {
	Heading string `json:"heading"`
	Field   string `json:"field" doc:"Empty if it shows no field."`
}

// PrintoutRow is a record, or its money on another day than its own.
type PrintoutRow struct {
	ID     string   `json:"id"`
	Volume string   `json:"volume"`
	Cells  []string `json:"cells" nullable:"false"`
}

type printInput struct {
	C    string `path:"c" maxLength:"48"`
	Body PrintRequest
}

// Routes returns the printer's route.
func (p *Printer) Routes() []route.Route {
	return route.Group(route.TagTransfers, route.Everywhere, route.New(route.Post("/collections/{c}/printed",
		schema.Read, "printed-list", "A list in the columns of its book, with each cell as it is printed."), p.print))
}

func (p *Printer) print(ctx context.Context, caller route.Caller, in *printInput) (out Printout, err error) {
	pack, asked := p.Pack(), in.Body
	c, err := route.Collection(pack, in.C)
	if err != nil {
		return out, err
	}
	l := &printed.Layout{
		Pack: pack, Register: c, Columns: c.PaperColumns(), English: asked.English, Restricted: asked.Restricted,
	}
	out.Title = l.Say(cmp.Or(c.Printed, &schema.Printed{Title: c.Label}).Title)
	if asked.From != "" || asked.To != "" {
		out.addHeadings(l)
		err = p.addDays(ctx, caller, l, &cash.Period{From: asked.From, To: asked.To}, &out)
	} else {
		err = p.addList(ctx, caller, l, asked, &out)
	}
	return out, err
}

func (p *Printer) addList(
	ctx context.Context, caller route.Caller, l *printed.Layout, asked PrintRequest, out *Printout,
) error {
	q, err := caller.Query(ctx, l.Register.ID, asked.Search)
	if err != nil {
		return err
	}
	var page engine.Page
	if asked.Whole {
		page, err = readAll(ctx, caller, l, q, mostRows)
	} else {
		page, err = caller.Records.Search(ctx, q)
		access.NotePage(ctx, page.Total, page.Next == "")
	}
	if err != nil {
		return err
	}
	records := slices.DeleteFunc(page.Items, l.IsDraft)
	out.AsOfMS, out.Drafts = page.AsOfMS, len(page.Items)-len(records)
	if err := l.ReadLinks(ctx, caller.Records, records); err != nil {
		return err
	}
	if err := p.addDerived(l, q, records); err != nil {
		return err
	}
	out.addHeadings(l)
	for i, v := range records {
		out.add(l, v, l.Row(v, asked.Skipped+i+1))
	}
	prepend := func(heading node.Text, cell func(*engine.View) string) {
		out.Columns = slices.Insert(out.Columns, 0, PrintoutColumn{Heading: l.Say(heading)})
		for i, v := range records {
			out.Rows[i].Cells = slices.Insert(out.Rows[i].Cells, 0, cell(v))
		}
	}
	if l.NeedsOrigin() && !l.HasLinks() {
		prepend(l.OriginHeading(), l.Origin)
	}
	if p.CommuneOf != nil && slices.ContainsFunc(records, func(v *engine.View) bool { return p.CommuneOf(v) != "" }) {
		prepend(node.Text{VI: "Xã", EN: "Commune"}, p.CommuneOf)
	}
	return nil
}

// addDerived gives a list of households or residents the columns that it has on the screen.
func (p *Printer) addDerived(l *printed.Layout, q engine.Query, records []*engine.View) error {
	c := l.Register
	roll, err := RollFor(c, p.Roll)
	if roll == nil {
		return err
	}
	l.Register, l.Columns = c.WithFields(slices.Concat(c.Fields, listing.Fields(c.ID, roll.Round))), nil
	for _, name := range listing.Columns(c, q.Filters) {
		l.Columns = append(l.Columns, schema.PrintedColumn{Field: name})
	}
	for _, v := range records {
		values := derivedValues(roll, l, v)
		maps.Copy(values, v.Values)
		v.Values = values
	}
	return nil
}

func (out *Printout) addHeadings(l *printed.Layout) {
	for i, heading := range l.Headings() {
		out.Columns = append(out.Columns, PrintoutColumn{heading, l.Columns[i].Field})
	}
}

func readAll(
	ctx context.Context, caller route.Caller, l *printed.Layout, q engine.Query, most int,
) (all engine.Page, err error) {
	access.NoteWhole(ctx)
	err = l.EachPage(ctx, caller.Records, q, most, func(page engine.Page) error {
		all.Items, all.AsOfMS = append(all.Items, page.Items...), page.AsOfMS
		return nil
	})
	return all, err
}

func (out *Printout) add(l *printed.Layout, v *engine.View, cells []any) {
	volume := printed.PlaceOf(l.Register, v.Values).Volume
	texts := l.Texts(cells)
	for i, column := range l.Columns {
		if l.ToMS != 0 && volume != "" && column.Field == l.Register.CodeField { // Signed pages name their volume once.
			texts[i] = strings.TrimSuffix(texts[i], "-"+volume)
		}
	}
	out.Rows = append(out.Rows, PrintoutRow{v.ID.String(), volume, texts})
}
