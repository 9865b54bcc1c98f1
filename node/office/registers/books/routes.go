package books

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/schema"
)

// BookPath names a book in a request.
type BookPath struct {
	C    string `path:"c" maxLength:"48"`
	Year int    `path:"year" minimum:"1" maximum:"9999"`
}

func (p BookPath) key() closedbooks.Key { return closedbooks.Key{Register: p.C, Year: p.Year} }

type pageInput struct {
	BookPath
	Offset int `query:"offset" minimum:"0" maximum:"100000000"`
}

type decisionInput struct {
	BookPath
	Body BookDecision
}

// YearPath names a year in a request.
type YearPath struct {
	Year int `path:"year" minimum:"1" maximum:"9999"`
}

// YearClosing is a leader's request to close several books.
type YearClosing struct {
	Totals map[string]int `json:"totals" minProperties:"1" doc:"By register, the number of entries that she has seen."`
}

type yearClosingInput struct {
	YearPath
	Body YearClosing
}

type lockInput struct {
	C  string `path:"c" maxLength:"48"`
	ID string `path:"id" maxLength:"64"`
}

// PrintedBook is a book as a document for the browser to print.
type PrintedBook struct {
	HTML string `json:"html"`
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	const book = "/collections/{c}/books/{year}"
	export := func(path, id, summary string) route.Operation {
		op := route.Post(book+path, schema.Read, id, summary).
			With(route.Policy{Also: []schema.Right{schema.Export}, Access: access.Export})
		op.Slow = true
		return op
	}
	about := func(in *BookPath, form string) string {
		c, _ := s.Pack().Collection(in.C) // The handler has found it.
		return fmt.Sprintf("%s năm %d, %s", formOf(c).Title.VI, in.Year, form)
	}
	return route.Group(route.TagDocuments, route.Office,
		route.New(route.Get("/year-end", schema.Read, "books-due", "How many of last year's books are open."), s.due),
		route.New(route.Get("/year-end/{year}", schema.Read, "year-end", "All books of a year, with what they lack."),
			func(ctx context.Context, caller route.Caller, in *YearPath) (YearEnd, error) {
				return s.yearEnd(ctx, caller, in.Year)
			}),
		route.Raw(route.Post("/year-end/{year}", schema.Write, "close-books", "A leader closes these books, or none."),
			func(ctx context.Context, caller route.Caller, in *yearClosingInput) (*struct{}, error) {
				return nil, s.closeAll(ctx, caller, in.Year, in.Body.Totals)
			}),
		route.New(route.Get(book, schema.Read, "year-book", "One year of a register, with its closing and a page of rows."),
			func(ctx context.Context, caller route.Caller, in *pageInput) (YearBook, error) {
				return s.page(ctx, caller, in.key(), in.Offset)
			}),
		route.Raw(route.Post(book, schema.Write, "decide-book", "A leader closes or reopens a book, or unlocks an entry."),
			func(ctx context.Context, caller route.Caller, in *decisionInput) (*struct{}, error) {
				return nil, s.decide(ctx, caller, in.key(), in.Body)
			}),
		route.New(route.Get("/collections/{c}/records/{id}/lock", schema.Read, "book-lock",
			"Whether a closed book holds a record."),
			func(ctx context.Context, caller route.Caller, in *lockInput) (BookLock, error) {
				id, err := route.RecordID(in.ID)
				if err != nil {
					return BookLock{}, err
				}
				return s.lockOf(ctx, caller, in.C, id)
			}),
		route.New(export("/print", "print-book", "A book with its cover and its closing statement."), s.print,
			route.Audit(audit.Export, func(in *BookPath, _ PrintedBook) string { return about(in, "bản in") })),
		route.Raw(export("/folder", "book-folder",
			"A closed book as a ZIP file. The header X-Missing-Files counts the attachments that it lacks."), s.sendFolder,
			route.Audit(audit.Export, func(in *BookPath, _ *huma.StreamResponse) string { return about(in, "thư mục") })),
	)
}

func (s *Service) print(ctx context.Context, caller route.Caller, in *BookPath) (PrintedBook, error) {
	p, err := s.paper(ctx, caller, in.key())
	if err != nil {
		return PrintedBook{}, err
	}
	var html strings.Builder
	err = p.writeHTML(&html)
	return PrintedBook{html.String()}, err
}

func (s *Service) sendFolder(ctx context.Context, caller route.Caller, in *BookPath) (*huma.StreamResponse, error) {
	p, err := s.paper(ctx, caller, in.key())
	if err != nil {
		return nil, err
	}
	if len(p.Closings) == 0 {
		return nil, errNotClosed
	}
	lacked, err := p.lacking(ctx)
	if err != nil {
		return nil, err
	}
	return &huma.StreamResponse{Body: func(h huma.Context) {
		h.SetHeader("Content-Type", "application/zip")
		h.SetHeader("Content-Disposition", "attachment; filename="+p.folderName()+".zip")
		h.SetHeader("X-Missing-Files", strconv.Itoa(len(lacked)))
		if err := p.writeFolder(ctx, h.BodyWriter(), lacked); err != nil {
			s.Log.Warn("a book's folder wasn't sent whole", "register", in.C, "year", in.Year, "error", err)
			panic(http.ErrAbortHandler) // Half a folder must not look like a whole one.
		}
	}}, nil
}
