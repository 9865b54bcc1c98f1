package api

import (
	"context"
	"errors"
	"fmt"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/exports"
	"github.com/vungxa/vungxa/node/internal/base/access"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

func (s *server) registerExport() {
	add := s.group(route.TagTransfers, route.Everywhere)
	addStream[exports.Written](s, add, route.Raw(route.Post("/collections/{c}/export", schema.Read, "export-list",
		"All pages of a list, as the pieces of a file. It is noted in the log of administration.").
		With(route.Policy{Also: []schema.Right{schema.Export}, Access: access.Export}), s.exportList))
	op := route.Post("/export", route.Anyone, "export-table",
		"A table that the page already has, as the pieces of a file. It is noted too.").
		With(route.Policy{Also: []schema.Right{schema.Export}, Access: access.Export})
	op.MaxBodyBytes = 2 * maxImport // 10,000 rows of work
	addStream[exports.Written](s, add, route.Raw(op, s.exportTable))
}

type exportListInput struct {
	C    string `path:"c" maxLength:"48"`
	Body struct {
		Search  searchBody   `json:"search" doc:"Cursor and limit are ignored."`
		Columns []string     `json:"columns,omitempty" maxItems:"200" nullable:"false" doc:"Fields in their order; absent: all."`
		Format  sheet.Format `json:"format" enum:"xlsx,csv"`
		English bool         `json:"english,omitempty"`
	}
}

func (s *server) exportList(ctx context.Context, _ route.Caller, in *exportListInput) (*huma.StreamResponse, error) {
	c, err := route.Collection(s.Pack(), in.C)
	if err != nil {
		return nil, err
	}
	l := exports.List{Pack: s.Pack(), Collection: c, Columns: in.Body.Columns, Format: in.Body.Format, English: in.Body.English}
	if s.Communes == nil {
		office, err := s.desk().Office()
		if err != nil {
			return nil, err
		}
		l.Office = office["name"]
	}
	if s.Communes != nil && c.Place == "" {
		l.CommuneOf = func(v *engine.View) string { return overview.SuccessorName(l.Pack, downlink.CommuneOf(v.Scope)) }
	}
	if l.Query, err = s.listQuery(ctx, c.ID, in.Body.Search); err != nil {
		return nil, err
	}
	l.Query.Cursor, l.Query.Limit = "", 1
	first, err := s.Engine.Search(ctx, l.Query)
	if err != nil {
		return nil, err
	}
	return s.streamed(ctx, func(ctx context.Context, tell func(any) error) (any, error) {
		return l.Send(ctx, s.Engine, tell)
	}), s.noteExport(ctx, c.Label.VI, first.Total, l.Format)
}

// listQuery converts the "search" part of an export request into a query for the records to export.
func (s *server) listQuery(ctx context.Context, collection string, search searchBody) (q engine.Query, err error) {
	c, err := route.Collection(s.Pack(), collection)
	if err != nil {
		return q, err
	}
	if q, err = s.queryOf(c, search); err != nil {
		return q, route.At("search.", err)
	}
	q.Tags, err = s.registers(ctx).Tags(registers.Whose(search.Whose))
	return q, err
}

// noteExport records an export in the audit log before its first byte is sent. It omits the filter, which may name a
// citizen.
func (s *server) noteExport(ctx context.Context, what string, rows int, format sheet.Format) error {
	if s.Acts == nil || rows == 0 {
		return nil
	}
	return s.Acts.Note(ctx, acts.Act{Kind: acts.Export, By: sessionOf(ctx).Officer.Name, About: fmt.Sprintf("%s: %d dòng, %s", what, rows, format)})
}

type exportTableInput struct{ Body exports.ShownTable }

func (s *server) exportTable(ctx context.Context, _ route.Caller, in *exportTableInput) (*huma.StreamResponse, error) {
	t := in.Body
	return s.streamed(ctx, func(_ context.Context, tell func(any) error) (any, error) {
		file := exports.Pieces(tell)
		return exports.Written{Rows: len(t.Rows)}, errors.Join(t.Write(file, s.Pack().Zone()), file.Flush())
	}), s.noteExport(ctx, t.Title, len(t.Rows), t.Format)
}
