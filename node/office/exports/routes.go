package exports

import (
	"context"
	"errors"
	"fmt"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file serves the export and the printing of lists.
//
// An export is noted in the audit log before its first byte is sent.

// Handlers has what the routes of exports need.
type Handlers struct {
	*workspace.Workspace
	// Acts is the audit log. It may be nil.
	Acts *audit.Log
	// Sources is that of a [List].
	Sources fields.Records
}

// Routes returns the routes of exports.
func (h Handlers) Routes() []route.Route {
	op := route.Post("/export", route.Anyone, "export-table",
		"A table that the page already has, as the pieces of a file. It is noted too.").
		With(route.Policy{Also: []schema.Right{schema.Export}, Access: access.Export})
	op.MaxBodyBytes = 8 << 20 // 10,000 rows of work
	return route.Group(route.TagTransfers, route.Everywhere,
		route.Streamed[Written](route.Raw(route.Post("/collections/{c}/export", schema.Read, "export-list",
			"All pages of a list, as the pieces of a file. It is noted in the log of administration.").
			With(route.Policy{Also: []schema.Right{schema.Export}, Access: access.Export}), h.exportList)),
		route.Streamed[Written](route.Raw(op, h.exportTable)),
	)
}

type exportListInput struct {
	C    string `path:"c" maxLength:"48"`
	Body struct {
		Search  route.SearchBody `json:"search" doc:"Cursor and limit are ignored."`
		Columns []string         `json:"columns,omitempty" maxItems:"200" nullable:"false" doc:"Fields in their order; absent: all."`
		Format  sheet.Format     `json:"format" enum:"xlsx,csv"`
		English bool             `json:"english,omitempty"`

		Restricted bool `json:"restricted,omitempty" doc:"Include the restricted records that the officer sees."`
	}
}

func (h Handlers) exportList(
	ctx context.Context, caller route.Caller, in *exportListInput,
) (*huma.StreamResponse, error) {
	c, err := route.Collection(h.Pack(), in.C)
	if err != nil {
		return nil, err
	}
	l := List{
		Pack: h.Pack(), Collection: c, Columns: in.Body.Columns, Format: in.Body.Format,
		English: in.Body.English, SkipSecret: !in.Body.Restricted, Readable: h.Records, Now: h.Now(),
	}
	if h.Communes == nil {
		office, err := h.Desk().Office()
		if err != nil {
			return nil, err
		}
		l.Office, l.Sources = office["name"], h.Sources
	}
	if h.Communes != nil && c.Place == "" {
		l.CommuneOf = func(v *engine.View) string { return overview.SuccessorName(l.Pack, downlink.CommuneOf(v.Scope)) }
	}
	if l.Query, err = caller.Query(ctx, c.ID, in.Body.Search); err != nil {
		return nil, err
	}
	if l.Roll, err = RollFor(c, h.Roll); err != nil {
		return nil, err
	}
	l.Query.Cursor, l.Query.Limit = "", 1
	records, omitted, err := h.Records.ForExport(ctx, l.Query, in.Body.Restricted)
	if err != nil {
		return nil, err
	}
	first, err := records.Search(ctx, l.Query)
	if err != nil {
		return nil, err
	}
	return h.Stream(ctx, func(ctx context.Context, tell func(any) error) (any, error) {
		written, err := l.Send(ctx, records, tell)
		written.Secret = omitted
		return written, err
	}), h.noteExport(ctx, caller.Officer.Name, c.Label.VI, first.Total, l.Format)
}

// noteExport records an export in the audit log before its first byte is sent. It omits the filter, which may name a
// citizen.
func (h Handlers) noteExport(ctx context.Context, officer, what string, rows int, format sheet.Format) error {
	if h.Acts == nil || rows == 0 {
		return nil
	}
	return h.Acts.Note(ctx, audit.Act{Kind: audit.Export, By: officer, About: fmt.Sprintf("%s: %d dòng, %s", what, rows, format)})
}

type exportTableInput struct{ Body ShownTable }

func (h Handlers) exportTable(
	ctx context.Context, caller route.Caller, in *exportTableInput,
) (*huma.StreamResponse, error) {
	t := in.Body
	return h.Stream(ctx, func(_ context.Context, tell func(any) error) (any, error) {
		file := Pieces(tell)
		return Written{Rows: len(t.Rows)}, errors.Join(t.Write(file, h.Pack().Zone()), file.Flush())
	}), h.noteExport(ctx, caller.Officer.Name, t.Title, len(t.Rows), t.Format)
}
