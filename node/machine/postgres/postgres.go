package postgres

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
)

// This file has the part of a node that feeds a PostgreSQL database.
//
// It adds the job through which the command line gets the rows, and notices when a database is no longer kept up to
// date.

// Service feeds a database. Set all of its fields.
type Service struct {
	Records Records
	Acts    *audit.Log
	// Console is the name of the command line's user, for the audit log.
	Console string
	// Serves returns an error while this node may be out of date.
	Serves func() error
}

// Part returns what the Service adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "postgres", Jobs: []part.Job{part.NewJob("database", s.DatabaseRows)}}
}

// DatabaseRows returns the next rows for a database. A full load is audited before its first row leaves.
func (s *Service) DatabaseRows(ctx context.Context, r Order) (Page, error) {
	page, err := s.Records.Page(ctx, r)
	if err == nil {
		err = s.Serves() // Otherwise the database would claim to be up to date.
	}
	if err == nil && page.Anew {
		by := cmp.Or(cmdguard.OperatorOf(ctx).Name, s.Console)
		err = s.Acts.Note(ctx, audit.Act{Kind: audit.Export, By: by, About: "PostgreSQL " + r.Database})
	}
	return page, err
}
